#!/usr/bin/env bash
# What was written against a released version still works. The released solutions and tests come from git's history.
# That release wrote the files in Compatibility: never regenerate them. installed.sh grades the stored class again, and
# Tests/Kit/CommandLine checks the commands and options.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
release=d48053f
if ! git cat-file -e "$release" 2>/dev/null; then
    echo "skipped: the compatibility check needs git's history"
    exit 0
fi
work=.build/compatibility
stored=$PWD/Tests/Project/Compatibility
labs=$PWD/.build/reference/debug/labs
graders=$PWD/.build/reference/debug/QuorumPackageTests.xctest
rm -rf "$work"
check_out "$release" "$work/tree"
check_out 979cb26 "$work/first"

# --- Solutions and hidden tests. The released graders use all of the API for tests, so they serve as hidden tests.

parts=("$work"/tree/Tests/Lab*/[0-9]*)
hidden=Tests/Hidden/Released
first_parts=("$work"/first/Tests/Lab[2-4]?Tests)
reserve "${parts[@]/*\//$hidden}" "$hidden"{Example,FourTypes} "${first_parts[@]/*\//Tests/Hidden/First}"

# The first release's scenarios are deprecated names now. Its own solution must pass them.
for part in "${first_parts[@]}"; do cp -R "$part" "Tests/Hidden/First${part##*/}"; done
build_spare LAB_SOLUTION="$work/first/Sources/Reference" LAB_ONLY=First
expect 0 Score env LAB_SEEDS=1 "$graders" "$("$graders" --list-tests | grep '^FirstLab[34]' | paste -s -d ,)"
rm -r "${first_parts[@]/*\//Tests/Hidden/First}"

(cd "$work/tree" && copy_reference ../solution)
for part in "${parts[@]}"; do cp -R "$part" "$hidden${part##*/}"; done
cp -R "$work/tree/Tests/Project/HiddenExample" "${hidden}Example"
cp -R "$stored/FourTypes" "${hidden}FourTypes"
build_spare LAB_SOLUTION="$work/solution" LAB_ONLY=Lab1A,Lab2A,Lab4A,Released,ProtocolTesting
expect 0 "2 of 2 tests" env LAB_SEEDS=1 "$graders" \
    ReleasedExample.Lab2AHiddenLeaderTests,ReleasedFourTypes.Lab4BFourTypesTests

# --- Public declarations

tools=$(dirname "$(readlink -f "$(command -v swift)")")
products=$(dirname "$graders")
target=$(swift -print-target-info | sed -n 's/.*"triple": "\(.*\)".*/\1/p' | head -n 1)
maps=()
for map in "$products"/C*.build/module.modulemap; do maps+=(-Xcc "-fmodule-map-file=$map"); done
mkdir "$work/graphs"
for module in Simulation Experiments GradePolicy Wire LabRPC LabKit SimulatedWorld Harness Adversary Linearizability{,Core} \
    ProtocolTesting SimulatedFiles KeyValueClients DeprecatedNames RunRecord MITKit \
    $(printf '%s\n' Sources/*/Rules | cut -d / -f 2- | tr -d /) \
    $(printf '%sGrading\n' Sources/{Lab,MIT}* | cut -d / -f 2); do
    "$tools/swift-symbolgraph-extract" -module-name "$module" -target "$target" -I "$products/Modules" "${maps[@]}" \
        -module-cache-path "$products/ModuleCache" -skip-synthesized-members -output-dir "$work/graphs"
done
swiftc -swift-version 6 "$stored/API/main.swift" -o "$work/declarations"
"$work/declarations" "$work/graphs" >"$work/declarations.txt"
"$work/declarations" "$work/graphs" "$stored"/API/[0-9a-f]*.txt | cut -d '|' -f 1 | LC_ALL=C sort -u >"$work/changed"
holds "every released declaration is still there; deprecate one instead of changing it" \
    diff <(grep -v -e '^#' -e '^$' "$stored/API/known-changes.txt" | LC_ALL=C sort) <(sed 's/ $//' "$work/changed" | LC_ALL=C sort)
Tests/Project/Graders/api.sh "$work/declarations.txt"

# --- Results: a seed still makes the same run, in every part, and its line keeps its keys.

tests=$(sed -E 's/.*"test":"Lab([0-9A-Z]+)Tests([^"]*)".*/Released\1\2/' "$stored/results.jsonl" | paste -s -d ,)
expect 0 Score env LAB_PROFILE='standard 1' LAB_SEED=1 LAB_RESULTS="$work/results.jsonl" "$graders" "$tests"
fields() { sed -E 's/"test":"(Lab|Released)([0-9A-Z]{2})(Tests)?/"test":"\2/' "$1" | tr -d '{}' | tr , '\n' | grep -v wallMilli | sort; }
holds "the results are the same" test -z "$(comm -23 <(fields "$stored/results.jsonl") <(fields "$work/results.jsonl"))"

# --- A run record, a run file, a seeds file and a class's grades

expect 0 "testInitialElection, seed 0x1, passed" "$labs" replay "$stored/record.jsonl"
expect 0 run.html "$labs" replay "$stored/record.jsonl" --html "$work/run.html"
expect 0 "1 of 1 test" env LAB_REPLAY="$stored/run.json" "$graders" Lab2ATests.ElectionTests
holds "it keeps its profile's version" grep -qF "(profile standard 1)" "$work/output"
mkdir -p "$work/.labs/failures"
cp "$stored"/failures/* "$work/.labs/failures"
expect 0 "1 failure was kept earlier" env -C "$work" "$labs" soak testInitialElection --seeds 2 --graders "$graders"
expect 0 "no earlier grade of Lab2A changed" "$labs" merge "$stored/Grades" --to "$work/merged"
holds "the merged table keeps its grades" extends "$work/merged/scores.csv" "$stored/Grades/scores.csv"

# --- Make targets, variables and a deprecated option

while read -r target; do
    holds "make $target is still a target" grep -q "^$target:" Makefile Sources/Tools/Scripts/maintainers.mk
done < <(sed -n 's/^\.PHONY: //p' "$work/tree/Makefile" && printf '%s\n' install dist bench-live requirements calibration)
while read -r variable; do
    holds "$variable is still read" grep -rqF --include='*.swift' "\"$variable\"" Package.swift Sources
done < <(grep -ohE '\bLAB_[A-Z]+' "$work/tree/README.md" "$work/tree/HANDOUT.md" | sort -u)
expect 0 "of all seeds" "$labs" soak --graders "$graders" --lab Lab4A --seeds 1
