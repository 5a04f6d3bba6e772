#!/usr/bin/env bash
# The student's loop: `swift test` and `labs` share a build, a terminal gets few rows and a program gets XCTest's lines, a
# failure stays in view, the printed commands repeat it, and nothing is left behind.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/terminal-check
rm -rf "$work"
mkdir -p "$work"
export LAB_SOLUTION=.build/terminal-check/solution LAB_ONLY=Lab2A
mkdir "$LAB_SOLUTION"
cp -R Sources/Lab2Raft/Reference "$LAB_SOLUTION/Lab2Raft"
sed -i 's/return count > /return count > 9 + /' "$LAB_SOLUTION/Lab2Raft/Quorum.swift"
swift_test="swift test --build-system native --scratch-path .build/reference"

# The compiler's driver writes a module's .priors whenever it runs, even if it then compiles nothing.
compiled() { find .build/reference/debug/ \( -name '*.o' -o -name '*.priors' \) -newer "$work/before"; }

touch "$work/before"
expect 1 ": noLeader (liveness)" on_terminal "$swift_test --filter testInitialElection"
holds "a build is noticed" grep -q priors <(compiled)
touch "$work/before"
expect 1 noLeader on_terminal ".build/reference/debug/labs replay testInitialElection --seed 1"
holds "labs compiles nothing again" test -z "$(compiled)"
expect 1 ": noLeader (liveness)" on_terminal "$swift_test --filter testInitialElection"
holds "nor does swift test" test -z "$(compiled)"

# The notice arrives before the earlier lines that SwiftPM holds back.
expect 0 "First failure: " bash -c "$swift_test --skip-build --filter Lab2A 2>&1 | cat"
holds "it bypasses the buffer" grep -q "First failure" <(sed '/^Test Suite/q' "$work/output")
holds "it gains the departure" grep -q "Departure: " <(sed -n '/^First failure/,/^$/p' "$work/output")

# as_seen: removes from the last output what a terminal does not show: the build's lines, colours and erased lines.
as_seen() {
    sed -i -E 's/\r$//; s/.*\r\x1b\[K//; s/\x1b\[[0-9;?]*[a-zA-Z]//g' "$work/output"
    sed -i -n '/^Lab2A, step /,$p' "$work/output"
}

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

# --- The terminal's form

program=$PWD/.build/reference/debug/QuorumPackageTests.xctest
count() { grep -cE -- "$1" "$work/output" || true; }
# fits COLUMNS ROWS: the output takes at most these rows, and only commands and paths wrap. A student's commands are shorter.
fits() {
    as_seen
    sed -i -E 's/LAB_SOLUTION=[^ ]+ //; s/ --(scratch-path|build-system) [^ ]+//g' "$work/output"
    holds "only commands and paths wrap" test -z "$(grep -E "^.{$1}." "$work/output" | grep -vE '^[^ ].*swift |^ *[^ ]+$')"
    holds "it takes at most $2 rows of $1 columns" test "$(sed 's/[✓✗]/x/' "$work/output" | fold -w "$1" | wc -l)" -le "$2"
    holds "XCTest is silent" test "$(count "^Test (Case|Suite)|Executed ")" -eq 0
    holds "each test has one row" test "$(count '^  (✓|✗|!) test')" -eq "$lab2a_tests"
}
export LC_ALL=C.UTF-8
read -r _ lab2a_tests < <(worth Lab2A)
rm -f .labs/failure.html
for columns in 80 100; do
    expect 1 $'\e[1;31m✗' on_terminal "stty cols $columns rows 24; LAB_SEEDS=2 $swift_test --skip-build --filter Lab2A"
    holds "a line shows the progress" grep -q "\[2/$lab2a_tests\] test" "$work/output"
    fits "$columns" 90
    ends_with "Departure: " "Timeline:    .labs/failure.html"
    holds "the problem appears twice" test "$(count 'no leader among')" -eq 2
    holds "the departure appears once" test "$(count 'Departure: ')" -eq 1
    holds "one command is offered" test "$(count 'swift (test|run) ')" -eq 1
done
holds "the timeline is of that failure" grep -q '"kind":"run".*testReElection' .labs/failure.html
one="$swift_test --skip-build --filter testInitialElection"
expect 1 "✗ testInitialElection" on_terminal "NO_COLOR=1 LAB_RESULTS=$work/shown.jsonl $one"
holds "NO_COLOR is obeyed" test "$(count $'\e\\[[0-9;]*m')" -eq 0
rm .labs/failure.html
for line in "LAB_RESULTS=$work/plain.jsonl $one | tee; exit 1" "CI=true $one" "TERM=dumb $one" "QUORUM_EDITOR=1 $program Lab2ATests.ElectionTests" \
    "$one --parallel"; do
    expect 1 "error: ElectionTests.testInitialElection : failed" on_terminal "$line"
done
holds "programs get no timeline" test ! -e .labs/failure.html
holds "both forms have the same results" diff <(grep -o '"digest":"[^"]*' "$work/shown.jsonl") <(grep -o '"digest":"[^"]*' "$work/plain.jsonl")
touch "$work/.labs"
expect 1 "Draw the run as a timeline" on_terminal "cd $work; $program Lab2ATests.ElectionTests/testInitialElection"

has_shown() { grep -q "$1" "$work/output"; }
: >"$work/output"
{ eventually has_shown '\[3/' && printf '\003'; } | on_terminal "LAB_SEEDS=99 $swift_test --skip-build --filter Lab2A" >"$work/output" || true
holds "Ctrl-C leaves the cause on the screen" grep -q "Departure: " <(sed -n '/Stopped at/,$p' "$work/output")

# The next solution crashes in a few runs, none of which has one of the first ten seeds. With ACCIDENT, it crashes or spins
# in many.
cp Sources/Lab2Raft/Reference/Quorum.swift "$LAB_SOLUTION/Lab2Raft"
cat >"$work/accident" <<'SWIFT'
let draw = Int.random(in: 0..<60, using: &node.random), accident = getenv("ACCIDENT").map { String(cString: $0) }
if accident == "spin", getenv("LAB_SHARE") != nil { while true {} }
if accident == "crash", getenv("LAB_SHARE") == nil { print("open:", (0..<999).count { fcntl($0, F_GETFD) >= 0 }) }
if accident == "words" { print("unfinished", terminator: ""); FileHandle.standardError.write(Data("<error>".utf8)) }
if accident == "chatter", node.name == "S0" { for line in 1...2000 { print("第\(line)次选举") }; node.log("再见"); abort() }
final class Box { var list = [1] }
if accident == "overlap" { let box = Box(); box.list.removeAll { $0 > box.list.count } }
precondition(draw != 7 && (accident != "crash" || draw > 3) || accident == "words" || accident == "none")
SWIFT
sed -i -e '1i import Foundation' -e "/func run()/r $work/accident" "$LAB_SOLUTION/Lab2Raft/Raft.swift"
expect 1 "First failure: " on_terminal "CI=true LAB_SEEDS=99 $swift_test --filter 'testInitialElection|testReElection'"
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

expect 0 "Score, " on_terminal "stty cols 80; ACCIDENT=none $swift_test --skip-build --filter Lab2A"
fits 80 40
expect 1 "Score, " on_terminal "stty cols 80; LAB_SEEDS=99 $swift_test --skip-build --filter Lab2ATests.ElectionTests"
as_seen
holds "each crash has a row" test "$(count '✗ test.* crashed')" -eq 3
holds "Swift's message appears once" test "$(count '^Lab2Raft/Raft.swift:[0-9]+: Precondition failed')" -eq 1
ends_with "precondition(draw"
expect 1 "because two accesses" on_terminal "ACCIDENT=overlap LAB_SEED=1 $one"
holds "Swift's raw frames are left out" lacks libswiftCore
holds "its message is not" grep -q "Fatal access conflict" "$work/output"
expect 0 "Score, " on_terminal "ACCIDENT=words LAB_SEED=1 $one"
as_seen
for word in unfinished '<error>'; do
    holds "nothing that is printed is erased" test "$(grep -o "$word" "$work/output" | wc -l)" -eq 3
done
holds "a row begins on a new line" grep -q '^  ✓ testInitialElection' "$work/output"

: >"$work/output"
{ eventually has_shown ' s: running seed' && printf '\003'; } |
    on_terminal "ACCIDENT=none LAB_SEEDS=99999 $one" >"$work/output" || true
as_seen
holds "Ctrl-C leaves a note in place of the progress" grep -q '^Stopped at \[1/1\] testInitialElection' "$work/output"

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
spin="echo \$\$ >$work/parent; exec env CI=true SPINS_FOR=$$ ACCIDENT=spin LAB_WATCHDOG=200 LAB_SEEDS=99 LAB_JOBS=2 $program $tests"
on_terminal "$spin" >"$work/output" &
holds "a slow test says what it is doing" eventually grep -q "^Still in test.* running seed" "$work/output"
holds "two workers spin" eventually has_processes 3
kill -9 "$(cat "$work/parent")"
holds "they end with their parent" eventually has_processes 0

