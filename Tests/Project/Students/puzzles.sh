#!/usr/bin/env bash
# labs puzzles: every stored solution, the page in a real browser, and the way from labs pack to a class's grades.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
top=$PWD
work=$top/.build/puzzles-test
labs=$top/.build/reference/debug/labs
export QUORUM_TOOLS=${QUORUM_TOOLS:-$top/.build/project/programs/labs-all} LAB_COURSE=none
unset DISPLAY WAYLAND_DISPLAY BROWSER
rm -rf "$work"
mkdir -p "$work"/{alice,Class/bob,Class/carol,Class/dave}
cd "$work"

count=$(find "$top/Sources/Puzzles" -name '*.edit' | wc -l)
expect 0 "$count of $count puzzles passed" "$labs" puzzles --check
expect 0 "0 of $count solved" "$labs" puzzles --progress alice/puzzles.json
expect 2 "there is no puzzle '0'" "$labs" puzzles 0
echo '{"format": "quorum puzzles", "version": 1, "puzzles": {"1": {"solutoin": []}}}' | tee Class/dave/puzzles.json >damaged.json
expect 2 'has the unknown key "solutoin"' "$labs" puzzles 1 --progress damaged.json
holds "a damaged file is left alone" cmp damaged.json Class/dave/puzzles.json

# A released kit wrote the progress file, the course file and ReleasedPuzzles. Each puzzle is worth one point.
stored=$top/Tests/Project/Compatibility/Course
mkdir Stored erin
cp "$stored/typed-in-windows.ini" Stored/course.ini
cp "$stored/puzzles.json" erin
expect 0 "24 of $count solved" "$labs" puzzles --progress erin/puzzles.json
grade_erin() { LAB_COURSE=$work/Stored/course.ini "$labs" grade Puzzles --solution erin; }
expect 0 "erin: 24 of 24 points" grade_erin
holds "grading says which code it uses" grep -q "so today's code is used" output
holds "the old course file gets one note" test "$(grep -c "write 'format = 3'" output)" = 1
# In this copy of the edition, puzzle 1 is today's puzzle 2, on code with other names.
tar --extract --file "$stored/ReleasedPuzzles.tar.gz" --directory Stored
released=$(echo Stored/ReleasedPuzzles/*/Sources/Puzzles)
cp "$released/02.edit" "$released/01.edit"
sed -i 's/\bRaftCore\b/OldCore/g' "$released"/*.edit "$released"/Code/*/*.swift
expect 0 "erin: 23 of 24 points" grade_erin
holds "only the changed puzzle is lost" grep -q "puzzle1 " output
sed -i 's/"1" :/"25" :/; s/"2" :/"1" :/' erin/puzzles.json
expect 0 "erin: 23 of 24 points" grade_erin
holds "the edition decides what solves puzzle 1" lacks "puzzle1 "

browser=$(command -v chromium || command -v chromium-browser || command -v google-chrome || true)
if [ -z "$browser" ] || ! command -v node >/dev/null; then
    echo "skipped: Chromium or Node.js is not installed"
    exit
fi
# Alice solves puzzles 1 and 3.
node "$top/Tests/Project/Play/puzzles.js" "$labs" "$browser" alice/puzzles.json
expect 0 "2 of $count solved" "$labs" puzzles --progress alice/puzzles.json

expect 2 "this course sets no puzzles" "$labs" grade Puzzles --solution alice
course() { printf '%s\n' 'format = 3' 'labs = Lab2' '[puzzles]' "$@" >course.ini; }
export LAB_COURSE=$work/course.ini
course '1 = 2' '2 = 3' '3 = 5'
expect 0 "write 'reveal = Lab2A, Lab2B, Lab2C' below [puzzles]" "$labs" init
expect 0 "the moves for 2 puzzles (1, 3)" "$labs" pack Puzzles --solution alice --to Class/alice.zip
holds "labs pack names what is missing" grep -q "puzzle 2 is not solved" output
expect 0 "alice.zip: 7 of 10 points" "$labs" grade Puzzles --solution Class/alice.zip
expect 2 "separate commands" "$labs" grade Puzzles Lab2 --solution Class/alice.zip

# Bob hands in moves that do nothing, moves that do not fit, and a real solution, beside code that does not build.
cat >Class/bob/puzzles.json <<'JSON'
{"format": "quorum puzzles", "version": 1, "puzzles": {"1": {"solution": ["run 2000"]}, "3": {"solution": ["elect S7"]},
 "2": {"solution": ["timeout S3", "timeout S2", "settle S3 S0", "settle S2 S1"]}}}
JSON
echo 'not Swift' | tee Class/bob/Raft.swift >Class/carol/Raft.swift
expect 0 "bob: 3 of 10 points" "$labs" grade Puzzles --solution Class/bob
holds "the sheet says that the moves do not repeat" grep -q "notRepeated" output
holds "the sheet says why" grep -q "Move 1 cannot be made: there is no machine S7" output
expect 0 "no longer solve puzzle 3" "$labs" pack Puzzles --solution Class/bob --to bob.zip
holds "moves that work get no warning" lacks "solve puzzle 2"
expect 5 "4 submissions: 2 ok, 2 refused" "$labs" grade Puzzles --class Class --dry-run
expect 0 "4 graded" "$labs" grade Puzzles --class Class --to Grades
holds "the instructor is told" grep -q "check: the moves of bob do not repeat, and earn nothing, in puzzle1, puzzle3" output
holds "moves that work need no check" lacks "moves of alice"
holds "the table has the part" grep -q '^alice[^,]*,7,7,10,' Grades/scores.csv
course '1 = 4' '2 = 3' '3 = 5'
expect 0 "7 of 10 -> 9 of 12" "$labs" merge Grades --to Grades
expect 0 "0 graded, 4 unchanged" "$labs" grade Puzzles --class Class --to Grades
expect 0 "Wrote Grades/class.html" "$labs" report Grades
holds "the class page names the unsolved puzzle" grep -q puzzle2 Grades/class.html
node "$top/Tests/Project/Play/class-page.js" "$browser" Grades/class.html
course '1 = 4' '2 = 3' '3 = 5' '4 = 1' 'deadline = 2027-02-09 23:59'
expect 0 "stale: Puzzles lacks 1 test" "$labs" merge Grades --to Grades
expect 0 "labs pack by 2027-02-09" "$labs" puzzles --progress alice/puzzles.json

# An option belongs to one assignment.
mkdir Capped
cp -R "$top"/Tests/Project/Compatibility/Facts/* Capped
sed -i 's/"safetyCap" : 75/"safetyCap" : 50/' Capped/records/*.json
holds "the first assignment has another cap" grep -q '"safetyCap" : 50' Capped/records/al.json
expect 0 "4 graded" "$labs" grade Puzzles --class Class --to Capped
holds "the next one does not inherit it" grep -q '"safetyCap" : 85' Capped/records/Puzzles/bob.json
