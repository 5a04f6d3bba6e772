#!/usr/bin/env bash
# The student's loop: `swift test` and `labs` share a build on a terminal, a failure stays in view, the printed commands
# repeat it, and nothing is left behind. Needs the project's build in .build/reference.
set -euo pipefail
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh
work=$PWD/.build/terminal-check
rm -rf "$work"
# shellcheck disable=SC2119 # It creates no folder.
borrow_build
export LAB_SOLUTION=.build/terminal-check/solution LAB_ONLY=Lab2A
mkdir "$LAB_SOLUTION"
cp -R Sources/Lab2Raft/Reference "$LAB_SOLUTION/Lab2Raft"
sed -i 's/return count > /return count > 9 + /' "$LAB_SOLUTION/Lab2Raft/Quorum.swift"
swift_test="swift test --build-system native --scratch-path .build/reference"

# The compiler's driver writes a module's .priors whenever it runs, even if it then compiles nothing.
compiled() { find .build/reference/debug/ \( -name '*.o' -o -name '*.priors' \) -newer "$work/before"; }

touch "$work/before"
expect 1 "failed: noLeader" on_terminal "$swift_test --filter testInitialElection"
holds "a build is noticed" grep -q priors <(compiled)
touch "$work/before"
expect 1 noLeader on_terminal ".build/reference/debug/labs replay testInitialElection --seed 1"
holds "labs compiles nothing again" test -z "$(compiled)"
expect 1 "failed: noLeader" on_terminal "$swift_test --filter testInitialElection"
holds "nor does swift test" test -z "$(compiled)"

# The notice arrives before the earlier lines that SwiftPM holds back.
expect 0 "First failure: " bash -c "$swift_test --skip-build --filter Lab2A 2>&1 | cat"
holds "it bypasses the buffer" grep -q "First failure" <(sed '/^Test Suite/q' "$work/output")
holds "it gains the departure" grep -q "Departure: " <(sed -n '/^First failure/,/^$/p' "$work/output")

# ends_with TEXT...: each text is in the last 24 rows of 100 columns, one of which holds the cursor.
ends_with() {
    local text
    tr -d '\r' <"$work/output" | fold -w 100 | tail -n 23 >"$work/screen"
    for text in "What is wrong in" "Problem: " "Lab2A: " "swift test" "$@"; do
        holds "the last screen shows $text" grep -qF -- "$text" "$work/screen"
    done
    holds "Swift Testing is silent" lacks "Test run"
}
ends_with "Departure: " "Exchange: "

# The next solution crashes in a few runs, none of which has one of the first ten seeds. With ACCIDENT, it crashes or spins
# in many.
cp Sources/Lab2Raft/Reference/Quorum.swift "$LAB_SOLUTION/Lab2Raft"
cat >"$work/accident" <<'SWIFT'
let draw = Int.random(in: 0..<60, using: &node.random), accident = getenv("ACCIDENT").map { String(cString: $0) }
if accident == "spin", getenv("LAB_SHARE") != nil { while true {} }
if accident == "crash", getenv("LAB_SHARE") == nil { print("open:", (0..<999).count { fcntl($0, F_GETFD) >= 0 }) }
if accident == "chatter", node.name == "S0" { for line in 1...2000 { print("第\(line)次选举") }; node.log("再见"); abort() }
precondition(draw != 7 && (accident != "crash" || draw > 3))
SWIFT
sed -i -e '1i import Foundation' -e "/func run()/r $work/accident" "$LAB_SOLUTION/Lab2Raft/Raft.swift"
expect 1 "First failure: " on_terminal "LAB_SEEDS=99 $swift_test --filter 'testInitialElection|testReElection'"
ends_with "precondition(draw"
first=$(grep -A 1 'repeat only this run' "$work/output" | tail -n 1 | tr -d '\r') next=$(tail -n 1 "$work/output" | tr -d '\r')
seed=$(sed -nE 's/^First failure: .*(0x[0-9a-f]+).*/\1/p' "$work/output")
holds "the seed is not a usual one" test $((seed)) -gt 10
problem=$(grep '^What is wrong' "$work/screen")
expect 1 "notes: 再见" bash -c "ACCIDENT=chatter LAB_SEED=1 $swift_test --skip-build --filter testInitialElection"
holds "swift test drops no text" test "$(grep -c '^第[0-9]*次选举$' "$work/output")" -eq 2000
expect 1 "What is wrong in testInitialElection, with seed $seed" bash -c "$first --skip-build"
ends_with "precondition(draw"
holds "the first command runs one seed" grep -q "with 1 seed" "$work/screen"
expect 1 "$problem" bash -c "$next --skip-build"

program=$PWD/.build/reference/debug/QuorumPackageTests.xctest
tests=$("$program" --list-tests | grep '^Lab2ATests.ElectionTests' | paste -s -d ,)
for jobs in 1 16; do
    expect 1 "Score, " env ACCIDENT=crash LAB_SEEDS=99 LAB_JOBS=$jobs "$program" "$tests"
    sed -n '/^Failures, /,$p' "$work/output" >"$work/summary-$jobs"
done
holds "sixteen jobs end as one does" cmp "$work"/summary-{1,16}
# The number of open descriptors in each test's first run, before it has workers. Dispatch may have opened one more.
mapfile -t open < <(awk '/^Test Case .* started/ { is_first = 1 } /^open: / && is_first { print $2; is_first = 0 }' "$work/output")
holds "no descriptor survives a crash" test "${open[2]}" -le $((open[0] + 1))

workers() { grep -lsz "^SPINS_FOR=$$\$" /proc/[0-9]*/environ || true; }
has_processes() { [ "$(workers | wc -l)" -eq "$1" ]; }
spin="echo \$\$ >$work/parent; exec env SPINS_FOR=$$ ACCIDENT=spin LAB_WATCHDOG=200 LAB_SEEDS=99 LAB_JOBS=2 $program $tests"
on_terminal "$spin" >"$work/output" &
holds "a slow test says what it is doing" eventually grep -q "^Still in test.* running seed" "$work/output"
holds "two workers spin" eventually has_processes 3
kill -9 "$(cat "$work/parent")"
holds "they end with their parent" eventually has_processes 0

# SwiftPM reports every test that it has started as passed, unless its process fails.
LAB_PROFILE=standard-5 LAB_ONLY=Lab2B LAB_SEEDS=1 $swift_test --parallel --xunit-output "$work/tests.xml" --filter 'Lab2B.*testCo(unt|mmand)' || true
holds "the XML lists the test that ran" grep -q testCount "$work/tests.xml"
holds "but no extra test that the profile lacks" test -z "$(grep AsExtra "$work/tests.xml")"
