#!/usr/bin/env bash
# make reference, make grade and labs compare share the student's scratch path. They compile no part of the kit again,
# and no command runs the wrong solution. The spare build stands in for .build.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/reference-check
scratch=.build/reference
rm -rf "$work" "$scratch/compared"
mkdir -p "$work"

# The student's Raft differs from the reference in one line, so a stale object file would link.
export LAB_SOLUTION=.build/reference-check/solution LAB_ONLY=Lab2A LAB_SEEDS=1
mkdir "$LAB_SOLUTION"
cp -R Sources/Lab2Raft/Reference "$LAB_SOLUTION/Lab2Raft"
sed -i 's/return count > /return count > 9 + /' "$LAB_SOLUTION/Lab2Raft/Quorum.swift"
read -r points _ < <(worth Lab2A)
passes="Lab2A: $points of $points points" fails=": noLeader (liveness)"
own=$scratch/debug/QuorumPackageTests.xctest labs=$scratch/debug/labs
options="--build-system native --scratch-path $scratch"
swift_test="swift test $options --filter testInitialElection"
make="make --no-print-directory SCRATCH=$scratch"
in_pipe() { bash -o pipefail -c "$1 2>&1 | cat"; }
compiled() { find "$scratch"/debug/{Wire,Simulation,Harness,Lab2RaftGrading}.build -name "$1" -newer "$work/before"; }

# --- Both directions, on a terminal and in a pipe

touch "$work/start"
for run in on_terminal in_pipe; do
    expect 1 "$fails" "$run" "$swift_test"
    cp "$own" "$work/own"
    touch "$work/before"
    expect 0 "$passes" "$run" "$make reference LAB=Lab2A"
    holds "it prints a short summary" test "$(wc -l <"$work/output")" -le 22
    holds "the score is the reference's" grep -q "^Score, .*, of the reference" "$work/output"
    holds "it leads to the student's code" grep -q "^LAB_ONLY=Lab2 swift test .*--filter Lab2A" <(tail -n 1 "$work/output")
    holds "its log has the rest" grep -qF 'testReElection ' .build/reference.log
    holds "it starts no compiler for the kit" test -z "$(compiled '*.priors')"
    holds "the student's program is the only one" cmp "$work/own" <(cat "$scratch"/debug/*.xctest)
done
expect 1 "$fails" in_pipe "$swift_test --skip-build"
expect 2 "there is no solution 'refrence'" in_pipe "$make grade SOLUTION=refrence"
expect 2 "$fails" in_pipe "LAB_SOLUTION= $make grade LAB=Lab2A SOLUTION=$LAB_SOLUTION"
holds "its commands keep the scratch path" grep -q "^ *LAB_SOLUTION=$LAB_SOLUTION .*--scratch-path $scratch " "$work/output"

# The graders of these labs name the reference's extended Raft, which other solutions lack.
later=Lab6A,Lab7A,Lab8A
expect 0 "Build complete" in_pipe "LAB_SOLUTION= LAB_ONLY=$later swift build --build-tests $options"
expect 0 "Lab8A: " on_terminal "LAB_ONLY=$later $make reference"
expect 0 "Build complete" on_terminal "LAB_SOLUTION= LAB_ONLY=$later swift build --build-tests $options"

# --- Ctrl-C or a sudden end, while the reference's object files replace the student's

has_replaced() { [ "$scratch/debug/Lab2Raft.build/Quorum.swift.o" -nt "$work/before" ]; }
press_ctrl_c() { printf '\003'; }
kill_all() { grep -lsz "^BUILDS_FOR=$$\$" /proc/[0-9]*/environ | cut -d / -f 3 | xargs kill -KILL; }
expect 1 "$fails" on_terminal "$swift_test"
for stop in press_ctrl_c kill_all; do
    touch "$work/before"
    { eventually has_replaced && "$stop"; } | on_terminal "BUILDS_FOR=$$ $make reference LAB=Lab2A" >"$work/output" || true
    holds "it was interrupted" lacks "$passes"
    expect 1 "$fails" on_terminal "$swift_test --skip-build"
    expect 1 "$fails" on_terminal "$swift_test"
done

# --- labs watch is paused in its first pass, while swift test puts the reference in place of the student's program.


"$labs" watch Lab2A --seeds 2 >"$work/watch" 2>&1 &
watch=$!
trap 'kill -KILL "$watch" 2>/dev/null || true' EXIT
has_started_tests() { grep -qsz "^QUORUM_OWNER=$watch\$" /proc/[0-9]*/environ; }
holds "watch runs the tests" eventually has_started_tests
kill -STOP "$watch"
expect 0 "1 of 1 test" in_pipe "LAB_SOLUTION=reference $swift_test"
kill -CONT "$watch"
holds "it finishes its round" eventually grep -q "the next save" "$work/watch"
kill "$watch"
holds "it has run only the student's code" test -n "$(grep noLeader "$work/watch")" -a -z "$(grep "$passes" "$work/watch")"

# --- Commands that build nothing stop, now that the program is the reference's.

expect 1 "last built with LAB_SOLUTION=reference, not with LAB_SOLUTION=$LAB_SOLUTION" in_pipe "$swift_test --skip-build"
expect 0 "1 of 1 test" in_pipe "LAB_SOLUTION= $swift_test --skip-build"
# In .build, an unset variable means the code in Labs.
mkdir "$work/debug"
cp "$own" "$work/debug/graders.xctest"
cp "$(command -v bash)" "$work/swift-test"
expect 78 "not with the code in Labs." \
    env LAB_SOLUTION= "$work/swift-test" -c "'$work/debug/graders.xctest' --list-tests || exit"
expect 2 "Leave out --graders" "$labs" replay testInitialElection --graders "$work/debug/graders.xctest"

# The reference is built after a command's own build, but before it has copied the program.
mkdir "$work/bin"
# shellcheck disable=SC2016 # The script expands them.
printf '#!/bin/sh\nPATH=${PATH#*:}\nswift "$@" && LAB_SOLUTION=reference exec swift "$@"\n' >"$work/bin/swift"
chmod +x "$work/bin/swift"
PATH=$work/bin:$PATH expect 3 "another command has replaced" "$labs" replay testInitialElection

# --- labs compare

compare=("$labs" compare Lab2A --html "$work/page.html")
expect 1 "The page: $work/page.html" "${compare[@]}"
holds "the student's program is in place" grep -q "$fails" <("$own" Lab2ATests.ElectionTests/testInitialElection)
holds "it builds only that lab" test "$(for program in "$own" "$scratch"/compared/*/*.xctest; do
    "$program" --list-tests
done | grep / | cut -c 1-4 | sort -u)" = Lab2
holds "the page begins with the violations" grep -q 'Violated requirements' <(grep -m 1 '<h2>' "$work/page.html")
sed -n '/^points/,/^$/p' "$work/output" >"$work/points"
show=$(tail -n 10 "$work/output" | sed -n 's/^  Show: *//p')
holds "the last screen repeats a command" test "$(grep -cxF -- "  Show:      $show" "$work/output")" -eq 2
expect 0 "func " bash -c "${show/swift run*labs/$labs}"

# From now on, the reference cannot run.
chmod -x "$scratch"/compared/*/*.xctest
expect 1 "kept from an earlier comparison" "${compare[@]}"
holds "its results were kept" diff "$work/points" <(sed -n '/^points/,/^$/p' "$work/output")
expect 2 "cannot be run" "${compare[@]}" --profile mit
rm -r "$scratch/compared"

mv "$work/start" "$work/before"
holds "no command has compiled the kit" test -z "$(compiled '*.o')"
