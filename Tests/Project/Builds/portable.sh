#!/usr/bin/env bash
# The portable path, which LAB_PORTABLE=1 selects: it uses no /proc, ELF or .preinit_array, and gives the same verdicts
# and digests as Linux's path.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/portable
solution=.build/portable/solution
products=$PWD/.build/reference/debug
rm -rf "$work"
mkdir -p "$solution"
cp -R Sources/Lab2Raft/Reference "$solution/Lab2Raft"

# The variable PLANTED picks a bug. Each server also logs a Set, so that its digests depend on the hash seed.
cat >"$solution/Lab2Raft/Planted.swift" <<'SWIFT'
import Foundation

let planted = ProcessInfo.processInfo.environment["PLANTED"]

func startWithBugs() -> String {
    if planted == "crash" { _ = [Int]()[0] }
    if planted == "sleep" { sleep(1000) }
    while planted == "spin" {}
    return Set((1...20).map(String.init)).joined()
}
SWIFT
sed -i 's/^    public func run() async throws {$/&\n        node.log(startWithBugs())/' "$solution/Lab2Raft/Raft.swift"
sed -i 's/return count > /return planted == "quorum" \&\& count > 1 || count > /' "$solution/Lab2Raft/Quorum.swift"

export LAB_SOLUTION=$solution LAB_ONLY=Lab2A LAB_SEEDS=2
unset SWIFT_DETERMINISTIC_HASHING SWIFT_BACKTRACE
build() {
    build_spare LAB_SOLUTION="$solution"
    cp "$products/QuorumPackageTests.xctest" "$1"
}
linux=$work/linux.xctest portable=$work/portable.xctest
build "$linux"
export LAB_PORTABLE=1
build "$portable"
holds "the switch compiles no Swift" test -z "$(grep Compiling "$work/output" | grep -v '\.c$')"

# --- What it uses

traces_of_linux() {
    objcopy --strip-all "$1" "$work/stripped"
    {
        grep -ao -m 1 /proc/ "$work/stripped" || true
        readelf --wide --section-headers --dyn-syms "$1" | grep -oE 'PREINIT_ARRAY|dl_iterate_phdr' || true
    } | LC_ALL=C sort -u | paste -s -d ' '
}
holds "Linux's path uses all three" test "$(traces_of_linux "$linux")" = "/proc/ PREINIT_ARRAY dl_iterate_phdr"
holds "the portable path uses none" test -z "$(traces_of_linux "$portable")"

# --- The same verdicts

# alike STATUS TEXT [TESTS]: both paths print TEXT, and write the same results. The portable output stays.
alike() {
    local path
    for path in linux portable; do
        rm -f "$work/results"
        LAB_RESULTS=$work/results expect "$1" "$2" "$work/$path.xctest" "${@:3}"
        sed -E 's/,"wallMilliseconds":[^,}]*//' "$work/results" >"$work/$path.jsonl"
    done
    holds "both paths give the same verdicts and digests" cmp "$work"/{linux,portable}.jsonl
}
elections=Lab2ATests.ElectionTests
first=$elections/testInitialElection
LAB_JOBS=2 alike 0 "Lab2A: "
holds "it says what may prevent a replay" grep -q "If your code changes one, a seed may not replay" "$work/output"
step_one=$(sed -n 's/^\*\*Tests:\*\* .\(test[A-Za-z0-9]*\).*/\1/p' Sources/Lab2Raft/HANDOUT.md)
holds "the test of the page's first step runs first" grep -q "/${step_one%%$'\n'*}\"" <(head -n 1 "$work/results")
PLANTED=sleep LAB_WATCHDOG=1 alike 1 "failed: blocked" "$first"
PLANTED=spin LAB_WATCHDOG=1 alike 1 "failed: blocked" "$first"
PLANTED=crash alike 1 "0 of 3 tests" "$elections"

# --- Each crash leads to a file and a line

PLANTED=crash expect 1 "Planted.swift:6" "$linux" "$elections"
holds "each result names the line" test "$(grep -c 'process at Planted.swift:6' "$work/linux.jsonl")" = 3
replay=$(grep 'LAB_SEED=.* swift test' "$work/output" | tail -n 1)
holds "the replay command keeps the switch" grep -q LAB_PORTABLE=1 <<<"$replay"
PLANTED=crash expect 1 "Planted.swift:6" bash -c "$replay --skip-build --scratch-path .build/reference"

# --- A replay in a new process

export PLANTED=quorum
LAB_SEEDS=20 LAB_FAILURES=1 alike 1 "(safety)" "$elections/testManyElections"
failed=$(grep -m 1 '"passed":false' "$work/portable.jsonl")
seed=$(sed -E 's/.*"seed":([0-9]+).*/\1/' <<<"$failed")
digest=$(grep -oE '"digest":"[0-9a-f]+"' <<<"$failed")
LAB_SEED=$seed LAB_RESULTS=$work/again.jsonl expect 1 "(safety)" "$portable" "$elections/testManyElections"
holds "a new process repeats the failed run" grep -qF "$digest" "$work/again.jsonl"
# shellcheck disable=SC2016 # The inner shell expands them.
expect 1 "a seed may not replay. Set it in the scheme or in the shell" \
    bash -c 'exec -a nameless "$0" "$1"' "$portable" "$elections/testManyElections"

# --- The commands

labs() { env -C "$work" "$products/labs" "$@"; }
# hold_lock: keeps SwiftPM's lock on the scratch path until labs says that it waits, or for five minutes.
hold_lock() {
    local scratch=${products%/debug}
    : >"$work/output"
    exec 9>"${TMPDIR:-/tmp}/${scratch//\//_}.lock"
    flock 9
    for _ in $(seq 1500); do if grep -q waiting "$work/output"; then break; else sleep 0.2; fi; done &
    exec 9>&-
}
hold_lock
expect 1 "waiting for another swift command" labs replay testManyElections --seed "$seed"
run=(testManyElections --seed "$seed" --graders "$portable")
expect 1 "LEADER" labs replay "${run[@]}"
PLANTED=crash SWIFT_BACKTRACE=enable=no expect 1 "crashed" labs replay "${run[@]}"
holds "it names a crash's line" grep -q 'Planted.swift:6' "$work/output"
expect 0 "shrunk.json" labs shrink "${run[@]}" --to shrunk.json
expect 1 "LEADER" labs replay shrunk.json --graders "$portable"
expect 1 "testManyElections" labs soak testManyElections --seeds 20 --graders "$portable"
expect 1 "labs replay" within_runs 1000 labs explore Lab2A --minutes 0.05 --graders "$portable"
expect 0 "Submit this file" labs pack Lab2 --solution solution
for command in grade serve zoo; do expect 2 "labs $command needs Linux" labs "$command" Lab2A; done
LAB_SOLUTION=reference LAB_ONLY='' expect 0 '"labs-all"' swift package --scratch-path "$work/manifest" dump-package
holds "the modules that need Linux are left out" lacks '"LiveServer"'
