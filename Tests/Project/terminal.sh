#!/usr/bin/env bash
# The student's loop: `swift test` and `labs` share a build on a terminal, and a pipe does not delay the first failure.
# Needs the project's build in .build/reference.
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
swift_test="swift test --build-system native --disable-swift-testing --scratch-path .build/reference"

on_terminal() { env -u NO_COLOR TERM=xterm script --quiet --return --command "$1" /dev/null; }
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
holds "it has its step's command" grep -q "LAB_STEP=[0-9]* swift test" <(sed '/^Test Suite/q' "$work/output")
