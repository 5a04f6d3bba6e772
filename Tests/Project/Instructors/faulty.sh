#!/usr/bin/env bash
# What labs grade tells an instructor whose hidden tests are faulty.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/faulty-check
rm -rf "$work"
mkdir -p "$work"/{Exam,Class/ann}
cp -R Sources/Lab2Raft/Reference "$work/Class/ann/Lab2Raft"
cp Tests/Project/HiddenMistakes/FalseAssertions.swift "$work/Exam"
echo 'final class Lab2APlain: XCTestCase { func testPlain() {} }' >>"$work/Exam/FalseAssertions.swift"
export LAB_COURSE=$work/course.ini
printf '%s\n' 'format = 3' 'profile = mit' 'seeds = 2' '[hidden points]' >"$LAB_COURSE"
grade=("$project_labs" grade Lab2A --class "$work/Class" --to "$work/Grades" --hidden "$work/Exam"
    --home "${GRADE_HOME:-$PWD/.build/grade}")

# A test that is named but missing stops the command before the build, and one that cannot be scored stops it after.
cp "$LAB_COURSE" "$work/misspelt.ini"
echo 'testAftre = off' >>"$work/misspelt.ini"
LAB_COURSE=$work/misspelt.ini expect 2 "names the hidden test testAftre" "${grade[@]}" --dry-run
LAB_COURSE=$work/misspelt.ini expect 2 "names the hidden test testAftre" "${grade[@]}"
holds "a command that stops for a doubt writes nothing" test ! -e "$work/Grades"
expect 2 "testPlain cannot be scored" "${grade[@]}"
holds "nobody is graded" test ! -e "$work/Grades/records"
read -ra confirmations < <(grep -oE -- '--confirm [0-9a-f]{8}' "$work/output" | xargs)
expect 0 "ann has 25 of 30 points" "${grade[@]}" "${confirmations[@]}"
warning='testAfter fails the reference with seed 0x.*: failed - after'
holds "the warning comes first" grep -q "$warning" <(sed '/ann has/q' "$work/output")
holds "the grade is open" grep -q '^open: Lab2A of ann: the hidden test testAfter fails the reference' "$work/output"
grep -o 'Lab2A/testAfter = off' "$work/output" | uniq >>"$LAB_COURSE"

expect 0 "testInside fails the reference" "${grade[@]}"
holds "the reference runs only once" lacks "on the reference"
holds "the line turns the test off" lacks "testAfter fails"
expect 0 "" "$project_labs" merge "$work/Grades" --to "$work/Merged"
expect 0 Wrote "$project_labs" report "$work/Merged"
holds "the class page marks the test" grep -q 'testInside fails the reference' "$work/Merged/class.html"

echo 'Lab2A/testBefore = off' >>"$LAB_COURSE"
# Other seeds need another check. A refused submission needs no build.
touch "$work/Class/ann/Lab2Raft/main.swift"
expect 0 "running 3 hidden tests on the reference" "${grade[@]}" --seeds 3
