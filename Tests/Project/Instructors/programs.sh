#!/usr/bin/env bash
# A class in Swift, Python, Go and a form of the instructor's goes from a download to a gradebook.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
for program in python3 go; do
    if ! command -v "$program" >/dev/null; then echo "skipped: $program is not installed" && exit; fi
done
old_path=$PATH
if ! use_current_go; then echo "skipped: Go is older than 1.22" && exit; fi
work=$PWD/.build/programs-check
rm -rf "$work"
class=$work/Class
mkdir -p "$class"/{ada,bob,cy,di,ed,flo,gus,hal,ida,jo}
GOCACHE=$(go env GOCACHE)
export LAB_COURSE=$work/course.ini XDG_CACHE_HOME=$work/cache GOCACHE
cat >"$LAB_COURSE" <<'END'
format = 3
labs = Lab2, Lab3
forms = swift, python, go, mit-go, bundled
seeds = 1

[form bundled]
files = main.pyw, *.py
build = ! cat "$(cat secret.py)" && cp main.pyw __main__.py
run = python3 -S .
END
raft=Sources/Lab2Raft/ReferenceInPython/raft.py
sheet() { cat "$work/Grades/reports/$1.txt"; }
has_row() { holds "$1 has $2" grep -qxE "$1,$2"$'\r?' "$work/Grades/gradebook.csv"; }
labs() { "$project_labs" --kit . "$@"; }

cp -R Sources/Lab2Raft/Reference "$class/ada/Lab2Raft"
# A whole repository, in which only one starter was used.
cp -R Labs "$class/bob"
cp "$raft" "$class/bob/Labs/Python"
echo "this is not Python" >"$class/bob/Labs/Python/store.py"
cp -R Labs/Go "$work/go"
echo '// Not begun.' >>"$work/go/raft.go"
expect 0 "in Go on Quorum's starter. Submit this file." labs pack Lab2 --solution "$work/go" --to "$class/cy/submission.zip"
expect 0 "in Go for MIT's labs. Submit this file." \
    labs pack Lab2 --solution Tests/Project/Programs/Go/2021 --to "$class/di/submission.zip"
# One loose file, which votes for every candidate.
sed 's/is_free = .*/is_free = True/' "$raft" >"$class/ed/raft.py"
echo "def broken(:" >"$class/flo/raft.py"
expect 1 "It does not build, so" labs pack Lab2 --solution "$class/flo" --to "$work/flo.zip"
# This form builds only if its build cannot read another submission.
cp "$raft" "$class/gus/main.pyw"
cp Labs/Python/quorum.py "$class/gus"
echo "$class/ed/raft.py" >"$class/gus/secret.py"
cp -R Sources/Lab2Raft/Reference "$class/hal/Lab2Raft"
cp "$raft" "$class/hal"
# The tests cannot read one correct Raft, and another asks for a Go of the future.
cp -R Tests/Project/Programs/Go/2021 "$class/ida"
sed -i 's/\bcommitted\b/settled/g' "$class/ida/2021/src/raft/raft.go"
cp Labs/Go/*.go "$class/jo"
printf 'module raft\ngo 1.999\n' >"$class/jo/go.mod"
printf 'id,Lab2A\n' >"$work/roster.csv"
printf '%s,\n' ada bob cy di ed flo gus hal ida jo >>"$work/roster.csv"

grade=(labs grade --home "${GRADE_HOME:-$PWD/.build/grade}")
read -r points _ < <(worth Lab2A)
expect 0 "10 graded" "${grade[@]}" Lab2A --class "$class" --to "$work/Grades" --roster "$work/roster.csv" --replay-commands
for student in ada bob di gus; do has_row "$student" "$points"; done
has_row cy 0
expect 0 "votedTwice" sheet ed
holds "the sheet replays the program" grep -q "labs test .* --program 'python3 raft.py'" "$work/output"
expect 0 "it does not build: raft.py:1: SyntaxError" sheet flo
expect 0 "holds two solutions" sheet hal
for student in ida jo; do has_row "$student" ""; done
expect 0 "go.mod asks for Go 1.999" sheet jo
expect 0 "ida: no score, because the submission could not be judged" sheet ida
sed -n '/package raft/,/^    }/p' "$work/output" >"$work/view.go"
holds "the sheet has a whole method" gofmt -e "$work/view.go"
holds "the method ends" grep -q 'return view' "$work/view.go"
rm -r "$class"/{ida,jo}
expect 0 "0 graded" "${grade[@]}" Lab2A --class "$class" --to "$work/Grades"
if [ "$old_path" != "$PATH" ]; then
    PATH=$old_path expect 2 "need Go 1.22" "${grade[@]}" Lab2A --class "$class" --to "$work/Grades"
fi
expect 1 "there is no package kvraft" labs pack Lab3A --solution Tests/Project/Programs/Go/2025 --to "$work/2025.zip"
holds "grading would refuse it" grep -q "would refuse it" "$work/output"

LAB_COURSE=none expect 5 "takes only Swift" "${grade[@]}" Lab2A --solution "$class/ed" --dry-run
echo $'format = 3\nforms = swift, python' >"$work/longer.ini"
LAB_COURSE=$work/longer.ini expect 5 "takes only Swift" labs grade Lab4A --solution "$class/ed" --dry-run
# Without namespaces, root runs a program as another user.
if [ "$(id -u)" -eq 0 ]; then
    expect 0 "bob: $points of $points points" setpriv --bounding-set -sys_admin --inh-caps -sys_admin \
        "$project_labs" --kit . "${grade[@]:1}" Lab2A --solution "$class/bob" --allow-partial-sandbox
fi
