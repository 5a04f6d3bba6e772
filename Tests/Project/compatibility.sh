#!/usr/bin/env bash
# compatibility.sh KIT: what was written against a released version still works. KIT is a copy of this repository in
# which the graders may be built. The released solutions and tests come from git's history. The files in Compatibility
# were written by that release: never regenerate them. installed.sh grades the stored class again.
set -euo pipefail
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh
release=d48053f
kit=$1
work=.build/compatibility
stored=$PWD/Tests/Project/Compatibility
labs=$PWD/.build/reference/debug/labs
rm -rf "$work" "$kit/Released" "$kit"/Tests/Hidden/*/
mkdir -p "$work/tree" "$kit/Released"
trap 'rm -rf "$kit/Released" "$kit"/Tests/Hidden/*/' EXIT
GIT_INDEX_FILE=$work/index git read-tree "$release"
GIT_INDEX_FILE=$work/index git checkout-index --all --prefix="$work/tree/"

# --- Solutions and hidden tests. The released graders use all of the API for tests, so they serve as hidden tests.

(cd "$work/tree" && copy_reference ../solution)
cp -R "$work/solution/." "$kit/Released"
for part in "$work"/tree/Tests/Lab*/[0-9]*; do cp -R "$part" "$kit/Tests/Hidden/Released$(basename "$part")"; done
cp -R "$work/tree/Tests/Project/HiddenExample" "$stored/FourTypes" "$kit/Tests/Hidden/"
expect 0 "Build complete" env LAB_SOLUTION=Released \
    swift build --build-system native --build-tests --manifest-cache none --package-path "$kit"
graders=$(cd "$kit" && pwd)/.build/debug/QuorumPackageTests.xctest
expect 0 "2 of 2 tests" env LAB_SEEDS=1 "$graders" HiddenExample.Lab2AHiddenLeaderTests,FourTypes.Lab4BFourTypesTests

# --- Results: a seed still makes the same run, in every part, and its line keeps its keys.

tests=$(sed -E 's/.*"test":"Lab([0-9A-Z]+)Tests([^"]*)".*/Released\1\2/' "$stored/results.jsonl" | paste -s -d ,)
expect 0 Score env LAB_SEED=1 LAB_RESULTS="$work/results.jsonl" "$graders" "$tests"
fields() { sed -E 's/"test":"(Lab|Released)([0-9A-Z]{2})(Tests)?/"test":"\2/' "$1" | tr -d '{}' | tr , '\n' | grep -v wallMilli | sort; }
holds "the results are the same" test -z "$(comm -23 <(fields "$stored/results.jsonl") <(fields "$work/results.jsonl"))"

# --- A run record, a run file, a seeds file and a class's grades

expect 0 "testInitialElection, seed 0x1, passed" "$labs" replay "$stored/record.jsonl"
expect 0 "the picture: " "$labs" replay "$stored/record.jsonl" --html "$work/run.html"
expect 0 "1 of 1 test" env LAB_REPLAY="$stored/run.json" "$graders" Lab2ATests.ElectionTests
mkdir -p "$work/.labs/failures"
cp "$stored"/failures/* "$work/.labs/failures"
expect 0 "1 failure was kept earlier" env -C "$work" "$labs" soak testInitialElection --seeds 2 --graders "$graders"
expect 0 "carol" "$labs" merge "$stored/Grades" --to "$work/merged"
holds "the merged table keeps its grades" extends "$work/merged/scores.csv" "$stored/Grades/scores.csv"

# --- Command lines

# options FOLDER: every option that the command line's source reads.
options() { grep -rhoE '(option|flag|choice|number)\("--[a-z-]+"' "$1/Sources/labs" | cut -d '"' -f 2 | sort -u; }
holds "every option is still read" test -z "$(comm -23 <(options "$work/tree") <(options .))"
while read -r command; do
    expect 2 "error: " "$labs" "$command" --no-such-option
    holds "labs $command is still a command" lacks "no command"
done < <(sed -nE 's/^ {4}(usage:| {6}) labs ([a-z]+) .*/\2/p' "$work/tree/Sources/labs/Usage.swift" | grep -vx bench | sort -u)
while read -r target; do
    holds "make $target is still a target" grep -q "^$target:" Makefile
done < <(sed -n 's/^\.PHONY: //p' "$work/tree/Makefile")
while read -r variable; do
    holds "$variable is still read" grep -rqF --include='*.swift' "\"$variable\"" Package.swift Sources
done < <(grep -ohE '\bLAB_[A-Z]+' "$work/tree/README.md" "$work/tree/HANDOUT.md" | sort -u)

# The deprecated forms.
expect 0 "of all seeds" "$labs" soak --graders "$graders" --lab Lab4A --seeds 1
expect 0 "ZOO_JSON is deprecated" make --no-print-directory zoo ZOO=Tests/Project/Zoo ZOO_JSON="$work/zoo.json"
holds "ZOO_JSON names the table's file" grep -q expectedTest "$work/zoo.json"
expect 0 "1 of 1 bug killed" "$labs" zoo --bugs Tests/Project/Zoo --only crashes
expect 0 "BENCH_JSON is deprecated" env BENCH_JSON="$work/bench.json" "$labs" bench --lab Lab7
holds "BENCH_JSON names the figures' file" grep -q figures "$work/bench.json"
