#!/usr/bin/env bash
# swiftbuild.sh [--all]: the kit without the native build system. `swift test` prints one score and makes the same runs,
# each server has its own static variables, and the student's commands and labs grade work. --all adds the other commands,
# each of which compiles the kit again. Needs the native build of the reference in .build/reference.
set -euo pipefail
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh
work=.build/swiftbuild-check
solution=$work/solution
options=(--build-system swiftbuild --scratch-path "$work/build")
rm -rf "$solution" "$work"/*.jsonl
copy_reference "$solution"
# Two parts, so that there are two test programs.
export LAB_ONLY=Lab2A,Lab2B LAB_SOLUTION=$solution LAB_SEEDS=2

# A future swift: it refuses native, and swiftbuild is its default.
mkdir -p "$work/bin"
cat >"$work/bin/swift" <<END
#!/bin/sh
case " \$* " in
*" --build-system native "*) echo "error: The value 'native' is invalid for '--build-system'" >&2; exit 64 ;;
*" --build-system "*) ;;
" build "* | " test "* | " run "*) verb=\$1; shift; set -- "\$verb" --build-system swiftbuild "\$@" ;;
esac
exec $(command -v swift) "\$@"
END
chmod +x "$work/bin/swift"
PATH=$PWD/$work/bin:$PATH
expect 64 "'native' is invalid" swift build --build-system native

# The swiftbuild of Swift 6.3 sometimes crashes in its own event loop.
patiently() {
    local status
    for _ in 1 2 3 4; do
        status=0
        "$@" >"$work/try" 2>&1 || status=$?
        if [ "$status" -ne 139 ]; then break; fi
    done
    cat "$work/try"
    return "$status"
}
has_one_score() { [ "$(grep -c '^Score' "$work/output")" -eq 1 ]; }
without_times() { sed 's/,"wallMilliseconds.*//' "$1" | grep '"Lab2ATests' | sort -u; }

LAB_RESULTS=$work/swiftbuild.jsonl expect 0 "  all: " patiently swift test "${options[@]}"
holds "there is one score" has_one_score
holds "the score is at the end" grep -q '^Next' <(tail -n 3 "$work/output")
# This build system passes the linker an option that it then warns about.
holds "it builds without a warning" test -z "$(grep warning: "$work/output" | grep -v -e -rdynamic)"
native=.build/reference/debug/QuorumPackageTests.xctest
LAB_RESULTS=$work/native.jsonl expect 0 "Lab2A: " "$native" "$("$native" --list-tests | grep ^Lab2ATests | paste -s -d ,)"
holds "both build systems make the same runs" \
    cmp <(without_times "$work/native.jsonl") <(without_times "$work/swiftbuild.jsonl")

# Each server finds its own counter at 0, and says so by a trap otherwise.
cat >"$solution/Lab2Raft/Starts.swift" <<'SWIFT'
enum Starts {
    nonisolated(unsafe) static var count = 0
}
SWIFT
sed -i 's/^    public func run() async throws {$/&\n        Starts.count += 1\n        precondition(Starts.count == 1)/' \
    "$solution/Lab2Raft/Raft.swift"
holds "the counter is in the solution" grep -q Starts.count "$solution/Lab2Raft/Raft.swift"
expect 0 "  all: " patiently swift test "${options[@]}" --filter 'testReElection|testBasicAgree'
holds "there is one score with a filter too" has_one_score

sed -i 's/precondition(Starts.count == 1)/if Starts.count == 1 { return }/' "$solution/Lab2Raft/Raft.swift"
expect 1 "failed: noLeader" patiently swift test "${options[@]}" --filter testInitialElection
replay=$(grep -m 1 'LAB_SEED=' "$work/output")
holds "the replay command names the scratch path" grep -qF -- "--scratch-path $work/build" <<<"$replay"
expect 1 "failed: noLeader" patiently env -u LAB_ONLY -u LAB_SOLUTION -u LAB_SEEDS bash -c "$replay"

strip -o "$work/stripped.xctest" "$native"
expect 2 "would share their static variables" "$work/stripped.xctest" Lab2ATests.ElectionTests

# --- The student's commands. They continue the build of `swift test`, and link its test programs into one.

labs=$(echo "$PWD/$work"/build/out/Products/Debug*/labs)
labs() { env -C "$work" "$labs" "$@"; }
expect 0 "noLeader" labs replay testInitialElection
sed -i '/Starts.count/d' "$solution/Lab2Raft/Raft.swift"
expect 0 "LEADER" labs replay testInitialElection
linked=$work/build/debug/QuorumPackageTests.xctest
holds "the linked program has the tests of both parts" \
    cmp <("$linked" --list-tests | grep ^Lab2 | sort) <("$native" --list-tests | grep '^Lab2[AB]Tests' | sort)
LAB_RESULTS=$work/linked.jsonl expect 0 "Lab2A: " "$linked" "$("$linked" --list-tests | grep ^Lab2ATests | paste -s -d ,)"
holds "it makes the same runs too" cmp <(without_times "$work/native.jsonl") <(without_times "$work/linked.jsonl")
touch "$work/linked"
expect 0 "testReElection" labs soak testReElection --seeds 5
holds "it is linked only after a change" test "$work/linked" -nt "$linked"

# --- labs grade, with its static check and its sandbox

unset LAB_ONLY LAB_SOLUTION LAB_SEEDS
read -r points _ < <(worth Lab2A)
grade=(labs grade Lab2A --seeds 1 --solution solution --require-sandbox --allow-untested-compiler)
expect 0 "Lab2A: $points of $points points" "${grade[@]}" --home home
cat >"$solution/Lab2Raft/Cheat.swift" <<'SWIFT'
import Foundation

public func giveUp() { exit(0) }
#if Xcode
    public let isHidden = true
#endif
SWIFT
expect 5 "Lab2Raft/Cheat.swift:3" "${grade[@]}" --home home
holds "a condition that only swiftbuild defines is refused" grep -q 'Cheat.swift:4.*Xcode' "$work/output"
rm "$solution/Lab2Raft/Cheat.swift"
[ "${1-}" = --all ] || exit 0

# --- The other commands, in a copy of the kit

expect 0 "Lab2A: $points of $points points" "${grade[@]}" --home isolated --isolate
kit=$PWD/$work/kit
rm -rf "$kit" "$work/release" "$work/prefix"
git clone --quiet . "$kit"
git diff HEAD --binary | git -C "$kit" apply --allow-empty --index
echo 'func warns() { var unused = 0 }' >"$kit/Labs/Lab1Warmup/Warns.swift"
git -C "$kit" add .
git -C "$kit" -c user.name=test -c user.email=test@localhost commit --quiet --message Test
echo '{"client":1,"op":"read","output":5,"call":1,"end":2}' >"$work/history.jsonl"
QUORUM_TOOLS='' expect 1 "not linearizable" labs --kit kit check history.jsonl
expect 0 "1 of 1" labs --kit kit zoo kit/Tests/Lab2Raft/Bugs --only half-is-a-majority --quick
LAB_SOLUTION=reference expect 0 "linearizable" labs --kit kit serve Lab3 --check --minutes 0.1 --port 0
LAB_COURSE='' expect 0 "is ready" labs --kit kit release --through Lab1 --to release
holds "a compiler's warning is shown, and does not stop a release" grep -q 'Warns.swift:1:.* warning' "$work/output"
expect 0 "Installed labs" patiently "$kit/Sources/Scripts/install.sh" "$PWD/$work/prefix"
QUORUM_TOOLS='' XDG_CACHE_HOME=$PWD/$work/cache expect 1 "not linearizable" \
    env -C / "$PWD/$work/prefix/bin/labs" check "$PWD/$work/history.jsonl"
