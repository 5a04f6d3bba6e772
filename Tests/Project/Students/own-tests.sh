#!/usr/bin/env bash
# own-tests.sh KIT: a student adds the tests of the manual's page. They run, follow an edit, stay out of the score, and
# are never ignored silently. KIT is already built, and its Labs/Lab2Raft is the reference.
set -euo pipefail
kit=$(cd "${1:?usage: own-tests.sh KIT}" && pwd)
# shellcheck source=Tests/Project/Runner/expect.sh
. "$(dirname "$0")/../Runner/expect.sh"
runner=$(realpath "$(dirname "$0")/../Builds/imitated-runner.sh")
cd "$kit"
own=Tests/Lab2RaftTests log=Labs/Lab2Raft/Log.swift
holds "the kit has no own tests yet" test ! -e "$own" -a ! -e Tests/MyTests
work=$(mktemp -d)
cp "$log" "$work"
trap 'cp "$work/Log.swift" "$log"; rm -rf "$work" "$own" Tests/MyTests Tests/Lab2Raft/2A/LogTests.swift' EXIT
# A new cache, so that the user's is not purged.
cache=(--cache-path "$work/cache")
swift_test=(swift test "${cache[@]}")
export LAB_SEEDS=1 SWIFT_BACKTRACE=enable=no
score() { awk '/^[^ ]/ { is_score = /^(Details of the score|Score)/; next } is_score && NF' "$work/output" | sort; }

expect 0 "Lab2A: " "${swift_test[@]}" --filter Lab2A
without=$(score)

mkdir "$own" Tests/MyTests
awk -v own="$own" '/^## A service/ { exit } /^```/ { file = "" } file { print >file } /^```swift/ { file = own "/Line" NR ".swift" }' \
    Sources/Docs/own-tests.md
unit_test=$(grep -l 'class LogTests' "$own"/*)
cp "$unit_test" Tests/MyTests
sed 's/class LogTests/class MyLogTests/' "$unit_test" >Tests/Lab2Raft/2A/LogTests.swift
expect 1 "has not noticed the new folder $own" "${swift_test[@]}" --skip-build --filter LogTests
holds "another folder gets a pointer" grep -q "error: Tests/MyTests is not built.* $own" "$work/output"
holds "so does a test among the graders" grep -q "2A/LogTests.swift is among .* Move it to $own" "$work/output"
rm -r Tests/MyTests

cat >"$own/Others.swift" <<'SWIFT'
import Lab2RaftGrading
import Testing

@testable import Lab2Raft

@Test func emptyLog() { #expect(Log().lastTerm == 0) }

final class Unsafe: LabTestCase {
    func testCrash() { raft(Raft.self, servers: 3, points: 50) { _ in fatalError() } }

    func testHarm() {
        raft(Raft.self, servers: 3, points: 50) { _ in
            throw LabFailure(.init(rawValue: "lostWrite", severity: .safety), message: "A write was lost.")
        }
    }
}
SWIFT
swift package "${cache[@]}" purge-cache
expect 0 "Executed 2 tests, with 0 failures" "${swift_test[@]}" --filter Lab2RaftTests --skip Unsafe
holds "Swift Testing runs too" grep -q 'Test emptyLog() passed' "$work/output"
holds "there is no other warning" test -z "$(grep warning: "$work/output" | grep -v 'among the graders')"
holds "there is no score" lacks Score
expect 0 "Test emptyLog() passed" "$runner" .build/debug
expect 1 "A write was lost." "${swift_test[@]}" --skip-build --filter 'Lab2A|Lab2RaftTests'
holds "they neither raise nor cap the score" test "$(score)" = "$without"

sed -i '/^struct Log:/a var first = 7, second = 7' "$log"
expect 0 "Executed 2 tests, with 0 failures" "${swift_test[@]}" --filter LogTests
rm Tests/Lab2Raft/2A/LogTests.swift

LAB_SOLUTION=Labs expect 1 "$own was not built" "${swift_test[@]}" --filter Lab2RaftTests

# The cached manifest still lists the folder.
rm -r "$own"
expect 0 "Lab2A: " "${swift_test[@]}" --filter Lab2A
