#!/usr/bin/env bash
# A folder that is added to Tests/Hidden runs with the other tests and carries points, even while SwiftPM has cached the
# manifest without it. A filter that names a part which was not built fails. The manual's examples pass, a test's
# mistakes and assertions are reported, and labs vet gives each of its verdicts.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/hidden-check
target=Lab2ATemporaryExample
rm -rf "$work"
mkdir -p "$work"
reserve "Tests/Hidden/$target" Tests/Hidden/{PageExamples,HiddenToVet}

export LAB_SOLUTION=reference LAB_ONLY=Lab2A,HiddenTests LAB_SEEDS=1 LAB_RESULTS=$work/results.jsonl
# A new cache, because the user's may hold the manifest of an earlier run.
swift_test=(swift test --build-system native --disable-swift-testing --scratch-path .build/reference
    --cache-path "$work/cache")

# carries_points TARGET: the hidden test ran as a part of this target, and earned its points.
carries_points() { grep -qE '"passed":true,"points":10,.*"test":"'"$1"'.Lab2AHiddenLeaderTests/' "$LAB_RESULTS"; }

# add OPTION...: adds the folder to a package that was just built without it, and runs the tests.
add() {
    rm -rf "Tests/Hidden/$target"
    expect 0 "Lab2A: " "${swift_test[@]}" --filter Lab2A
    cp -R Tests/Project/HiddenExample "Tests/Hidden/$target"
    expect 0 "Lab2A: " "${swift_test[@]}" --filter Lab2A "$@"
}

add --manifest-cache none
holds "without the cache, it is a target of its own" carries_points "$target"
holds "SwiftPM does not warn of the files beside it" lacks unhandled
add
holds "with the cached manifest, its class's name selects it" carries_points HiddenTests

swift_test+=(--skip-build)
expect 1 "names Lab3A, which was not built. Set LAB_ONLY=$LAB_ONLY,Lab3 " "${swift_test[@]}" --filter Lab3A
expect 1 "names Lab2B, which was not built" "${swift_test[@]}" --filter 'Lab2A|Lab2[ABC]'
holds "the part that was built does not run either" lacks "Test Case"
expect 1 "names Lab7B, which was not built" "${swift_test[@]}" --filter Lab2A --filter='Lab7BTests.*/test'
expect 1 "names Lab9A, which was not built. Set LAB_ONLY=$LAB_ONLY,Lab9 " "${swift_test[@]}" --filter Lab9A
expect 1 "LAB_ONLY=$LAB_ONLY ${LAB_COURSE:+LAB_COURSE=$LAB_COURSE }swift test --build-system native --scratch-path .build/reference --filter Lab2A" \
    "${swift_test[@]}" --filter lab2a
for filter in MIT2A mit2a MIT 'MIT[0-9]'; do
    expect 1 "LAB_SOLUTION=reference LAB_ONLY=$LAB_ONLY,MIT" "${swift_test[@]}" --filter "$filter"
done
expect 1 "the filter testReElektion selects no test" "${swift_test[@]}" --filter testReElektion
expect 1 "that --skip leaves" "${swift_test[@]}" --disable-swift-testing --filter Lab2A --skip Lab2
expect 0 "1 of 1 test" "${swift_test[@]}" --filter '(Lab|MIT)[0-9].*/testReElection$'
expect 0 "1 of 1 test" "${swift_test[@]}" --filter 'Lab[0-9].*/testReElection$' --skip Lab3A
expect 0 "Lab2A: " "${swift_test[@]}"
expect 0 "Lab2ATests.ElectionTests/testReElection" "${swift_test[@]}" --list-tests

# shows PATTERN: the last command printed a line that matches.
shows() { holds "it prints $1" grep -qE -- "$1" "$work/output"; }

# --- Tests that the course leaves out

printf '%s\n' 'format = 3' '[points]' 'Lab2A/testReElection = off' >"$work/off.ini"
printf '%s\n' 'format = 3' 'labs = Lab3' >"$work/other.ini"
for mode in --no-parallel --parallel; do
    rm -f "$LAB_RESULTS"
    LAB_COURSE=$work/off.ini expect 0 testReElection "${swift_test[@]}" "$mode" --filter Lab2A
    if [ "$mode" = --no-parallel ]; then shows "testReElection' skipped"; fi
    holds "a test that is off does not run with $mode" test -z "$(grep /testReElection\" "$LAB_RESULTS")"
    LAB_COURSE=$work/off.ini expect 0 testReElection "${swift_test[@]}" "$mode" --filter=testReElection
    holds "it runs if it is picked" grep -q /testReElection\" "$LAB_RESULTS"
    LAB_COURSE=$work/other.ini expect 1 "has none of these tests" "${swift_test[@]}" "$mode" --filter Lab2A
done
rm -r "Tests/Hidden/$target"

# --- The manual's examples, and tests with mistakes

pages=(Sources/Docs/{hidden-tests,scenarios}.md Sources/*/SCENARIOS.md)
cp -R Tests/Project/HiddenMistakes Tests/Hidden/PageExamples
awk '/^```/ { file = "" } /^import / && !file { file = "Tests/Hidden/PageExamples/Line" NR ".swift" } file { print >file }' \
    "${pages[@]}"
build_spare LAB_ONLY=PageExamples
holds "they compile without a warning" test -z "$(grep 'PageExamples.*warning:' "$work/output")"
graders=.build/reference/debug/QuorumPackageTests.xctest
export SWIFT_BACKTRACE=enable=no
# run PATTERN: runs the tests whose names match.
run() {
    rm -f "$LAB_RESULTS"
    "$graders" "$("$graders" --list-tests | grep -E "$1" | paste -s -d ,)"
}
examples=$(cat "${pages[@]}" | grep -c '^    func test')
LAB_SEEDS=10 expect 0 "Executed $examples tests, with 0 failures" run ExamTests/

expect 1 "0 of " run Mistakes/
while read -r text; do
    holds "a testError says: $text" grep -qF -- "$text" <(grep '"kind":"testError"' "$LAB_RESULTS")
done < <(sed -n 's|^ *// Says: ||p' Tests/Project/HiddenMistakes/*.swift)
holds "no requirement is cited" lacks Requirement:
shows 'failed: testError \(a mistake in the test\)'
holds "no step of the solution is blamed" lacks "violating step"

expect 1 "0 of 2 points" run CitedAssertions/
holds "an assertion cites the requirement from isAbout, and is still no violation of safety" \
    test "$(grep '"requirement":"2A.2"' "$LAB_RESULTS" | grep -c '"severity":"liveness"')" -eq 2

# The crash checks that a corrected score reaches the next process.
for profile in standard mit; do
    LAB_PROFILE=$profile expect 1 "Lab2A: 0 of 5 points, 0 of 5 tests" run 'FalseAssertions/|RareFailures/'
    holds "the results have five failures" test "$(grep -c '"kind":"assertionFailed"' "$LAB_RESULTS")" -eq 5
done
shows 'RareFailures.swift:15: error: RareFailures.testCrash : '
LAB_SEEDS=10 LAB_JOBS=2 expect 1 "failed: 0x5 0x6" run testTwoSeeds
shows 'RareFailures.swift:10: error: RareFailures.testTwoSeeds : '
LAB_SEED=6 expect 1 "RareFailures.swift:10: XCTAssertFalse failed" run testTwoSeeds
rm -r Tests/Hidden/PageExamples

# --- labs vet

expect 2 "is not a folder with Swift files" "$project_labs" vet nowhere
expect 1 "Habit: The server executes" "$project_labs" vet Tests/Project/HiddenToVet --seeds 20
shows 'testUseful +fair +0 of 20 seeds +0 of 2 +[1-9] of [0-9]+ +20 of 20 seeds'
shows 'testIdle +weak +0 of 20 seeds +0 of 2 +0 of [0-9]+ +0 of 20 seeds'
shows 'testOnlySetsAFlag +weak +0 of 20 seeds +0 of 2 +0 of [0-9]+ '
shows 'testOneRequest +UNFAIR +0 of 20 seeds +[12] of 2'
shows 'testRarelyWrong +UNFAIR +1 of 20 seeds'
shows 'testBroken +BROKEN'
for test in testSkipped testTwoScenarios testPlain modern; do shows "$test cannot be scored"; done
holds "the folder's copy is removed" test ! -e Tests/Hidden/HiddenToVet
replay=$(sed -n 's/^ *Replay: \(.*hedged.*\)/\1/p' "$work/output")
cp -R Tests/Project/HiddenToVet Tests/Hidden
expect 1 "testOneRequest failed: assertionFailed" bash -c "$replay --build-system native --scratch-path .build/reference"
rm -r Tests/Hidden/HiddenToVet

# The zoo does not count a test that the reference fails.
mkdir "Tests/Hidden/$target"
cp Tests/Project/HiddenMistakes/FalseAssertions.swift "Tests/Hidden/$target"
expect 1 SURVIVED "$project_labs" zoo Tests/Project/ZooOfFailures --only no-bug-at-all --afresh
shows 'testInside fails the reference'
