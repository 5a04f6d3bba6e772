#!/usr/bin/env bash
# swiftbuild.sh [--all]: the kit without the native build system. labs grade and the student's commands work,
# `swift test` prints one score and makes the same runs, and each server has its own static variables. These checks share
# one build. --all adds the commands that compile the kit again.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
top=$PWD
work=$top/.build/swiftbuild-check
native=$project_graders
home=${GRADE_HOME:-$work/grade}-swiftbuild
export QUORUM_TOOLS=${QUORUM_TOOLS:-$top/.build/project/programs/labs-all}
rm -rf "$work"/{solution,*.jsonl}
mkdir -p "$work"/{bin,solution}
cp -R Sources/Lab2Raft/Reference "$work/solution/Lab2Raft"

# A future swift: it refuses native, and swiftbuild is its default.
cat >"$work/bin/swift" <<END
#!/bin/sh
case " \$* " in
*" --build-system native "*) echo "error: The value 'native' is invalid for '--build-system'" >&2; exit 64 ;;
*" --build-system "*) ;;
" build "* | " test "* | " run "*) verb=\$1; shift; set -- "\$verb" --build-system swiftbuild "\$@" ;;
esac
# swiftbuild would take this folder for the toolchain.
PATH='$PATH' exec swift "\$@"
END
chmod +x "$work/bin/swift"
PATH=$work/bin:$PATH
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

# --- labs grade, with its sandbox and its static check. Two parts make two test programs.

read -r points _ < <(worth Lab2A)
grade=("$project_labs" --kit "$top" grade --seeds 1 --solution "$work/solution" --require-sandbox)
expect 0 "Lab2A: $points of $points points" "${grade[@]}" Lab2A Lab2B --home "$home"
cat >"$work/solution/Lab2Raft/Cheat.swift" <<'SWIFT'
import Foundation

public func giveUp() { quick_exit(0) }
#if Xcode
    public let isHidden = true
#endif
SWIFT
expect 5 "Lab2Raft/Cheat.swift:3" "${grade[@]}" Lab2A Lab2B --home "$home"
holds "a condition that only swiftbuild defines is refused" grep -q 'Cheat.swift:4.*Xcode' "$work/output"
rm "$work/solution/Lab2Raft/Cheat.swift"

# --- swift test, in the copy of the kit that labs grade has compiled

cd "$home/package"
rm -rf Solution
cp -R "$work/solution" Solution
export LAB_ONLY=Lab2A,Lab2B LAB_SOLUTION=Solution LAB_SEEDS=1
# Each server finds its own counter at 0. With the variable IDLE, it then does nothing.
cat >Solution/Lab2Raft/Starts.swift <<'SWIFT'
import Foundation

nonisolated(unsafe) private var starts = 0

func countStart() -> Bool {
    starts += 1
    precondition(starts == 1)
    return ProcessInfo.processInfo.environment["IDLE"] == nil
}
SWIFT
sed -i 's/^    public func run() async throws {$/&\n        guard countStart() else { return }/' Solution/Lab2Raft/Raft.swift

LAB_RESULTS=$work/swiftbuild.jsonl expect 0 "  all: " patiently swift test --filter 'Lab2A|testBasicAgree'
holds "there is one score" has_one_score
holds "the score is at the end" grep -q 'Next[, ]' <(tail -n 5 "$work/output")
# This build system passes the linker an option that it then warns about.
holds "it builds without a warning" test -z "$(grep warning: "$work/output" | grep -v -e -rdynamic)"
tests=$("$native" --list-tests | grep ^Lab2ATests | paste -s -d ,)
LAB_RESULTS=$work/native.jsonl expect 0 "Lab2A: " "$native" "$tests"
holds "both build systems make the same runs" \
    cmp <(without_times "$work/native.jsonl") <(without_times "$work/swiftbuild.jsonl")
expect 69 "Test run with 0 tests" env LD_DEBUG=bindings .build/out/Products/Debug*/Lab2ATests-test-runner \
    --testing-library swift-testing
holds "a runner starts Swift Testing through AsyncMain" grep -q 'runner .* to .*/Lab2ATests.so .*_runAsyncMain' "$work/output"

export IDLE=1
expect 1 "failed: noLeader" patiently swift test --skip-build
holds "there is one score without a filter too" has_one_score
replay=$(grep -m 1 'LAB_SEED=' "$work/output")
expect 1 "failed: " patiently env -u LAB_ONLY -u LAB_SOLUTION -u LAB_SEEDS bash -c "$replay --skip-build"

strip -o "$work/stripped.xctest" "$native"
expect 2 "would share their static variables" "$work/stripped.xctest" Lab2ATests.ElectionTests

# --- The student's commands. They continue the build of `swift test`, and link its test programs into one.

# They do so even if SwiftPM has native too.
real_path=${PATH#*:}
labs=$(echo "$PWD"/.build/out/Products/Debug*/labs)
PATH=$real_path expect 1 "noLeader" "$labs" replay testInitialElection
expect 0 "swift test --build-system swiftbuild" "$labs" shrink testInitialElection --seed 1 --seconds 5 --to "$work/it's.json"
replay=$(tail -n 1 "$work/output")
holds "its command names the solution and the labs" grep -q '^LAB_SOLUTION=Solution LAB_ONLY=Lab2A,Lab2B ' <<<"$replay"
expect 1 "failed: noLeader" patiently env -u LAB_ONLY -u LAB_SOLUTION -u LAB_SEEDS bash -c "$replay --skip-build"
expect 1 "swift run --build-system swiftbuild labs replay" "$labs" soak testInitialElection --seeds 1
holds "that command names the solution too" grep -q '^LAB_SOLUTION=Solution .* labs replay' "$work/output"
holds "labs starts no second build" test ! -e .build/build.db
PATH=$real_path expect 0 "--build-system swiftbuild" make --dry-run --file "$top/Makefile" grade
PATH=$real_path expect 0 "--build-system swiftbuild --scratch-path '.build' " make --dry-run --file "$top/Makefile" grade SOLUTION=Other
expect 1 "selects no test" patiently swift test --skip-build --filter testThatIsMisspelt
expect 1 "last built with LAB_SOLUTION=Solution" patiently env -u LAB_SOLUTION swift test --skip-build --filter Lab2A
expect 1 "export LAB_ONLY=Lab2" env -u LAB_ONLY "${labs%/*}/Lab2ATests-test-runner" Lab2ATests.ElectionTests
unset IDLE
linked=.build/debug/QuorumPackageTests.xctest
holds "the linked program has the tests of both parts" \
    cmp <("$linked" --list-tests | grep ^Lab2 | sort) <("$native" --list-tests | grep '^Lab2[AB]Tests' | sort)
LAB_RESULTS=$work/linked.jsonl expect 0 "Lab2A: " "$linked" "$tests"
holds "it makes the same runs too" cmp <(without_times "$work/native.jsonl") <(without_times "$work/linked.jsonl")
expect 0 "testInitialElection" env -u LAB_ONLY "$labs" replay testInitialElection
holds "without LAB_ONLY, labs builds only the test's lab" \
    test "$("$linked" --list-tests | grep / | cut -c 1-4 | sort -u)" = Lab2
[ "${1-}" = --all ] || exit 0

expect 0 "testReElection" "$labs" soak testReElection --seeds 5

# --- The other commands, in a copy of the kit

unset LAB_ONLY LAB_SOLUTION LAB_SEEDS
cd "$top"
rm -rf "$work"/{kit,release,prefix}
git clone --quiet . "$work/kit"
git diff HEAD --binary | git -C "$work/kit" apply --allow-empty --index
cd "$work"
echo 'func warns() { var unused = 0 }' >kit/Labs/Lab1Warmup/Warns.swift
printf '%s\n' 'format = 3' 'release-also = Labs/Lab1Warmup/Warns.swift' >kit/course.ini
git -C kit add .
git -C kit -c user.name=test -c user.email=test@localhost commit --quiet --message Test
echo '{"client":1,"op":"read","output":5,"call":1,"end":2}' >history.jsonl

QUORUM_TOOLS='' expect 1 "not linearizable" "$labs" --kit kit check history.jsonl
LAB_COURSE='' expect 0 "is ready" "$labs" --kit kit release --through Lab1 --to release
holds "a compiler's warning is shown, and does not stop a release" grep -q 'Warns.swift:1:.* warning' output
LAB_SOLUTION=reference expect 0 "linearizable" "$labs" --kit kit serve Lab3 --check --minutes 0.1
expect 0 "Lab2A: $points of $points points" "${grade[@]}" Lab2A --home "$home" --isolate
expect 0 "1 of 1" "$labs" --kit kit zoo kit/Tests/Lab2Raft/Bugs --only half-is-a-majority --quick
expect 0 "Installed labs" patiently kit/Sources/Tools/Scripts/install.sh "$work/prefix"
QUORUM_TOOLS='' XDG_CACHE_HOME=$work/cache expect 1 "not linearizable" \
    env -C / "$work/prefix/bin/labs" check "$work/history.jsonl"
