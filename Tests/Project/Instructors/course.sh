#!/usr/bin/env bash
# course.sh: a course from labs init, through two releases and a student's merge, to a gradebook.
# Sources/Docs/teaching.md shows the same steps, and $work/transcript keeps their output.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
labs=$project_labs
top=$PWD
work=$top/.build/course
export GIT_{AUTHOR,COMMITTER}_NAME=test GIT_{AUTHOR,COMMITTER}_EMAIL=test@localhost
unset LAB_COURSE

# Builds are kept, so that a second run is quick.
rm -rf "$work"/{public,course,alice,aside,transcript,Submissions,Grades,leaky}
mkdir -p "$work"/{course,students,alice}
find "$work/students" -mindepth 1 -maxdepth 1 ! -name .build -exec rm -rf {} +
git archive "$(snapshot)" | tar --extract --directory "$work/course"
cd "$work/course"
rm -f course.ini
git init --quiet
commit() { git add --all && git commit --quiet --message "$1"; }
# The snapshot is the kit that this course is based on, whether or not its list is up to date.
git add --all
Tests/Project/published.sh --write --skeleton >/dev/null
commit "The kit"
# shown STATUS TEXT COMMAND...: as expect, for the steps on the instructor's page.
shown() { expect "$@" && { echo "\$ ${*:3}" && cat "$work/output"; } >>"$work/transcript"; }

# trade_places: swaps the release and Alice's clone, but leaves the build in students/, because SwiftPM can reuse it
# only at that path. Equal files get equal dates, so that they are not compiled again.
trade_places() {
    local file
    cd "$work/students"
    while IFS= read -r -d '' file; do
        if cmp -s "$file" "../alice/$file"; then touch -r "$file" "../alice/$file"; fi
    done < <(git ls-files -z)
    cd "$work"
    mv students aside
    mv alice students
    mv aside alice
    mv alice/.build students
    cd students
}

# --- The course, with private files where an instructor might put them

shown 0 "The course has Lab1A, Lab2A, Lab3A, Lab3B." "$labs" init Lab1 Lab2A Lab3 --name "Distributed Systems"
sed -i 's/^seeds = 10/seeds = 2 /' course.ini
printf '%s\r\n' 'Lab2A = 30' 'testReElection = 12' 'testManyElection = off' >>course.ini
shown 2 "The nearest valid name is 'testManyElections'" "$labs" init
sed -i 's/testManyElection /testManyElections /' course.ini
mkdir -p Tests/Hidden/Exam Tests/Lab1WarmupTests Submissions/bob Grades
cp Tests/Project/HiddenExample/*.swift Tests/Hidden/Exam
echo 'testLeaderSurvivesOthersComingAndGoing = 5' >>course.ini
cp -R Labs/Lab2Raft Submissions/bob
echo private | tee exam.seeds Grades/scores.csv Sources/Docs/answers.md Tests/Lab1WarmupTests/answers.swift >/dev/null
sed -i '/^forms = /d; /^seeds = /a forms = swift, python' course.ini
git add --force Tests/Hidden/Exam
commit "Set up the course"
sed -i '/^format = /d; /^safety-cap = /d' course.ini
expect 2 "names no format" "$labs" init
expect 2 "names no format" "$labs" release --to ../leaky
git checkout --quiet course.ini

# The reference, a hidden test, an added file and a dead link each stop a release before it is built.
tail -n 20 Sources/Lab2Raft/Reference/RaftCore.swift >>Sources/Lab2Raft/Grading/Exports.swift
cp Sources/Lab2Raft/Reference/RaftCore.swift Labs/Lab2Raft
cp Tests/Hidden/Exam/Lab2AHiddenLeaderTests.swift Tests/Lab2Raft/2A/Exam.swift
echo '<svg/>' >Sources/Docs/midterm.svg
git add --all
expect 1 "repeats Sources/Lab2Raft/Reference/RaftCore.swift" "$labs" release --to ../leaky
holds "the line to add names all four" grep -qxF "    release-also = Labs/Lab2Raft/RaftCore.swift, \
Sources/Docs/midterm.svg, Sources/Lab2Raft/Grading/Exports.swift, Tests/Lab2Raft/2A/Exam.swift" "$work/output"
holds "nothing is written" test ! -e ../leaky
expect 2 "this clone holds a course" Tests/Project/published.sh --write --skeleton
git reset --quiet --hard
echo 'See [there](nowhere.md).' >>HANDOUT.md
expect 1 "links to nowhere.md" "$labs" release --through Lab1 --to ../leaky
holds "the change is listed" grep -qF "changed  HANDOUT.md (not committed)" "$work/output"
holds "it is not committed" test ! -e ../leaky/.git
git checkout --quiet .
expect 2 "holds files that would be lost" "$labs" release --to Sources

# --- The first week

shown 0 "is ready" "$labs" release --through Lab1 --to ../students
holds "what is left out is listed" grep -q 'exam.seeds' "$work/output"
holds "no private file ships" test -z "$(git -C ../students ls-files | grep -E 'Hidden/Exam|seeds$|^Submissions|^Grades|answers|teaching|Lab[23]|MIT[0-9K]|mit.md')"
cd "$work/alice"
git init --quiet --initial-branch=main
git remote add -t main origin ../students
git pull --quiet origin main
git branch --quiet --set-upstream-to origin/main
trade_places
LAB_COURSE=none "$top/Tests/Project/Students/tutorial.sh" "$PWD"
# shellcheck disable=SC2016 # The backticks are those of Markdown.
while read -r command; do
    status=0
    [[ $command != *"swift test"* ]] || status=1
    expect "$status" "" bash -c "$command"
done < <(sed -n '/^```sh/,/^```$/{/^```/!p}' README.md)
expect 0 "make grade" make help
holds "make lists nothing for maintainers" lacks "make zoo"
sed -i '1i // Alice was here.' Labs/Lab1Warmup/*.swift
commit "Do Lab 1"
trade_places

# --- The second week. The instructor has changed the same lines as the student.

cd "$work/course"
sed -i '1i // Corrected.' Labs/Lab1Warmup/*.swift
printf '%s\n' '[puzzles]' '1 = 2' >>course.ini
shown 0 "Labs/Lab1Warmup/ stays as it was released" "$labs" release --through Lab2 --to ../students
holds "a puzzle that solves the lab is held back" grep -q "puzzle 1 is held back" "$work/output"
holds "neither it nor its code ships" test ! -e ../students/Sources/Puzzles
git checkout --quiet course.ini
git clone --quiet ../students ../public
holds "a release is fit for a public image" env -C ../public sh Sources/Kit/Grading/Examples/is-public.sh
holds "the release holds only the course's starter" test ! -e ../public/Labs/Go -a -e ../public/Labs/Python
expect 2 "already holds Lab2A" "$labs" release --through Lab1 --to ../students
cd "$work/alice"
shown 0 "Merge made" git pull --no-rebase --no-edit --no-stat
trade_places
page=Sources/Lab2Raft/TESTS.md
holds "the page follows the course" grep -q '^| .testReElection. | 12 |' "$page"
holds "it omits a test that is off" test -z "$(grep '^| .testManyElections' "$page")"
holds "the course file names no hidden test" test -z "$(grep testLeaderSurvives course.ini)"
expect 1 "Lab2A: 0 of 30 points" swift test --filter Lab2A
holds "Lab 3 is not released yet" test ! -e Sources/Lab3KVRaft -a ! -e Labs/Lab3KVRaft
expect 1 "Lab2A: 0 of 30 points" swift test --skip-build --filter Lab2A
tests=$(grep -c "^Test Case .* started" "$work/output")
notice=$(sed -n '/^First failure: /,/^$/p' "$work/output" | wc -l)
holds "the first failure takes a few lines" test "$notice" -gt 0 -a "$notice" -le 10
# A blank line precedes the notice.
holds "the rest of a first run is short" test $(($(wc -l <"$work/output") - notice - 1)) -le $((70 + 3 * tests))
cp "$top"/Sources/Lab2Raft/Reference/*.swift Labs/Lab2Raft
shown 0 "Lab2A: 30 of 30 points" swift test --filter Lab2A
holds "the course's seeds are used" grep -q "with 2 seeds" "$work/output"
shown 0 "submission.zip" swift run labs pack Lab2
"$top/Tests/Project/Students/own-tests.sh" "$PWD"
trade_places

# --- Grading. Bob hands in the skeleton with a course file of his own, and Carol hands in nothing.

mkdir -p "$work/Submissions" "$work/bob/Labs"
mv "$work/alice/submission.zip" "$work/Submissions/adamsalice_101_9001_submission.zip"
cp -R "$top/Labs/Lab2Raft" "$work/bob/Labs"
printf '[points]\nLab2A = 1000\n' >"$work/bob/course.ini"
tar --create --gzip --file "$work/Submissions/brownbob_LATE_102_9002_lab2.tar.gz" --directory "$work" bob
cat >"$work/canvas.csv" <<'CSV'
Student,ID,SIS User ID,SIS Login ID,Section,Lab2A (77)
    Points Possible,,,,,30
"Adams, Alice",101,s1,alice,A,
"Brown, Bob",102,s2,bob,A,
"Clark, Carol",103,s3,carol,A,
CSV
cd "$work/course"
# The sandbox's user may be unable to enter the checkout.
home=$(mktemp -d)
trap 'rm -rf "$home"' EXIT
chmod 755 "$home"
grade=("$labs" grade Lab2A --class ../Submissions --roster ../canvas.csv --home "${GRADE_HOME:-$home/grade}")
shown 0 "Clark, Carol" "${grade[@]}" --dry-run
expect 2 "Lab4 is not in this course" "$labs" grade Lab4 --solution ../alice
shown 0 "2 graded" "${grade[@]}" --to ../Grades
shown 0 '"Adams, Alice",101,s1,alice,A,30' cat ../Grades/gradebook.csv
holds "Bob has earned nothing" grep -q '^"Brown, Bob",102,s2,bob,A,0' "$work/output"
holds "his sheet describes the tests that failed" grep -q '^ *Test: ' ../Grades/reports/brownbob*
holds "Bob's course file is ignored" grep -q ': 0 of 30 points, with 2 seeds' ../Grades/reports/brownbob*
holds "the hidden test counts as the course says" grep -q 'testLeaderSurvivesOthersComingAndGoing (5)' ../Grades/reports/brownbob*
holds "the test that is off does not run" test -z "$(grep -l testManyElections ../Grades/reports/*)"
"$top/Tests/Project/Instructors/transcript.sh" "$top/Sources/Docs/teaching.md" "$work/transcript"

# --- Seeing the class

expect 0 "Wrote ../Grades/class.html" "$labs" report ../Grades
holds "the page counts both submissions" grep -q '2 of 2 submissions graded' ../Grades/class.html
expect 0 "Wrote 2 of 2 submissions" "$labs" jplag Lab2A --class ../Submissions --to "$home/similarity"
holds "JPlag gets the skeleton, with a class for its actor" \
    grep -q '^public class Raft' "$home/similarity/skeleton/Lab2Raft/Raft.swift"

# --- A course on the 6.5840 track. It reuses the builds of the release and of grading.

git reset --quiet --hard
git rm --quiet -r course.ini Tests/Hidden/Exam
expect 2 "there is no track '6.824'" "$labs" init --track 6.824
expect 0 "The course has MIT1, MIT2A, MIT2B, MIT3A" "$labs" init --track 6.5840
sed -i 's/^labs = .*/labs = MIT2/; s/^seeds = 10/seeds = 1 /' course.ini
cp -R Tests/Project/HiddenTrackExample Tests/Hidden/Exam
# As after a first release that failed its checks, so that the kit's files keep their dates and are not compiled again.
rm -rf ../students/.git
touch ../students/.build/unproven
expect 0 "is ready" "$labs" release --through MIT2A --to ../students
holds "only that lab and the tutorial are released" test "$(cd ../students && echo Labs/* Tests/[LM]*/*)" = \
    "Labs/Lab1Warmup Labs/MIT2KVServer Labs/README.md Tests/Lab1Warmup/1A Tests/MIT2KVServer/2A"
expect 1 "MIT2A: 0 of " env -C ../students swift test --filter MIT2A
holds "the next command names the lab" grep -q '^LAB_ONLY=MIT2 .*swift test' "$work/output"

# The submission also holds Raft, which does not compile and must not be read.
rm -rf "$work/dora"
mkdir -p "$work/dora/Lab2Raft"
echo 'not Swift' >"$work/dora/Lab2Raft/Raft.swift"
cp -R Sources/MIT2KVServer/Reference "$work/dora/MIT2KVServer"
grade=("$labs" grade MIT2A --solution ../dora --home "${GRADE_HOME:-$home/grade}")
expect 2 "is commit 2e2deecd" "${grade[@]}" --profile 'standard 1'
expect 0 "MIT2A: " "${grade[@]}" --strict
tests=$(($(cat Tests/MIT2KVServer/2A/*.swift | grep -c 'func test') + 1))
holds "the hidden test counts for its part" grep -q "MIT2A: .* $tests of $tests tests" "$work/output"
