#!/usr/bin/env bash
# autograders.sh LABS: runs each autograder of Sources/Kit/Grading/Examples with the real labs, inside a stub of its
# system: the same folders, variables and working directory, and the same checks of the result. Only the paths, the
# home and the lab's name are changed in the examples, and the course has one seed.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
if ! command -v python3 >/dev/null; then
    echo "skipped: python3 is not installed"
    exit 0
fi
kit=$PWD
labs=$(realpath "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
read -r points _ < <(worth Lab2A)

cp -R Sources/Kit/Grading/Examples "$work/examples"
find "$work/examples" -type f -exec sed -i -E "s#\bLab2\b#Lab2A#; s#\"--solution\"#\"--seeds\", \"1\", \"--home\", \"@HOME@\", &#; s# --solution # --home @HOME@&#
    s#(/opt/quorum|/autograder/quorum|\{KIT\})/\.build/debug/labs#@LABS@#; s#/autograder/quorum/exam#@WORK@/exam#
    s#/opt/quorum|/autograder/quorum#@KIT@#; s#--kit \. #--kit @KIT@ #; s#/(autograder|grade)/#@WORK@/\1/#g; s#.HOME/.cache/quorum-grade/.HOSTNAME#@HOME@#
    s#@LABS@#$labs#; s#@KIT@#$kit#; s#@WORK@#$work#g; s#@HOME@#${GRADE_HOME:-$kit/.build/grade}#" {} +
printf '%s\n' 'format = 3' 'seeds = 1' >"$work/course.ini"
export LAB_COURSE=$work/course.ini
expect 0 "Wrote 1 seed" "$labs" grade --seeds-file "$work/exam.seeds"
mkdir -p "$work"/{correct,refused,broken}/Labs/Lab2Raft
cp Sources/Lab2Raft/Reference/*.swift "$work/correct/Labs/Lab2Raft"
echo 'let a = 1' >"$work/refused/Labs/Lab2Raft/main.swift"
echo 'func broken( {' >"$work/broken/Labs/Lab2Raft/Raft.swift"

# json FILE CONDITION: a Python expression about r, the file's contents.
json() { python3 -c 'import json, os, sys; r = json.load(open(sys.argv[1])); sys.exit(not eval(f"({sys.argv[2]})"))' "$@"; }

gradescope() {
    rm -rf "$work/autograder"
    mkdir -p "$work/autograder/results" "$work/autograder/submission"
    cp -R "$work/$1" "$work/autograder/submission/quorum-main"
    env -C "$work/autograder" "$work/examples/gradescope/run_autograder"
    json "$work/autograder/results/results.json" "r['score'] == $2 and sum(t['max_score'] for t in r['tests']) == $points
        and all(t['status'] in ('passed', 'failed') for t in r['tests']) and '$3' in r['output']"
}

classroom50() {
    rm -rf "$work/checkout"
    cp -R "$work/$1" "$work/checkout"
    # The student's checkout is a kit too, but its manifest must never run.
    mkdir -p "$work/checkout/Sources/Tools/Launcher"
    echo 'not a manifest' >"$work/checkout/Package.swift"
    env -C "$work/checkout" CLASSROOM=ds ASSIGNMENT=raft SUBMISSION_TAG=submit/1 OWNER=jo ASSIGNMENT_TYPE=individual \
        COMMIT_URL=c RELEASE_URL=l REVIEW_URL=v python3 "$work/examples/classroom50/autograder.py"
    json "$work/checkout/result.json" "[r[k] for k in ('schema', 'classroom', 'assignment', 'submission', 'owner', 'commit',
        'release', 'review')] == ['classroom50/result/v1', 'ds', 'raft', 'submit/1', 'jo', 'c', 'l', 'v']
        and (r['score'], r['max-score']) == ($2, $points) and any('$3' in t['test-name'] for t in r['tests'])"
    grep -q "^    .*$3" "$work/checkout/release-body.md"
}

autolab() {
    rm -rf "$work/autolab"
    mkdir "$work/autolab"
    tar -czf "$work/autolab/handin.zip" -C "$work" "$1"
    tar -cf "$work/autolab/autograde.tar" -C "$work" exam.seeds
    cp "$work/examples/autolab/autograde-Makefile" "$work/autolab/Makefile"
    env -C "$work/autolab" -u MAKELEVEL -u MAKEFLAGS make >"$work/feedback" 2>&1
    tail -n 1 "$work/feedback" >"$work/autoresult"
    grep -qF "$3" "$work/feedback"
    json "$work/autoresult" "r['scores'] == {'Lab2A': $2}"
}

prairielearn() {
    rm -rf "$work/grade"
    mkdir -p "$work/grade/student"
    cp -R "$work/examples/prairielearn/tests" "$work/grade"
    cp "$work/exam.seeds" "$work/grade/tests"
    "$labs" pack Lab2 --solution "$work/$1" --to "$work/grade/student/submission.zip" || [ "$1" = broken ]
    "$(python3 -c 'import json, sys; print(json.load(sys.stdin)["externalGradingOptions"]["entrypoint"])' \
        <"$work/examples/prairielearn/info.json")"
    json "$work/grade/results/results.json" "(r['score'] == 1 if $2 else r['gradable'] is False) and '$3' in r['message']"
}

# try SYSTEM SUBMISSION POINTS TEXT
try() {
    "$@"
    echo "ok: $1 gives $3 points to the $2 submission"
}
for system in gradescope classroom50 autolab prairielearn; do try "$system" correct "$points" "standard"; done
for system in gradescope classroom50 autolab; do try "$system" refused 0 "main.swift"; done
for system in autolab prairielearn; do try "$system" broken 0 "Raft.swift:1"; done

# When the real time runs out, Gradescope must find no results, which it reports as a failure. Here the compiler hangs.
mkdir "$work/slow"
cat >"$work/slow/swift" <<END
#!/bin/sh
[ "\$LAB_SOLUTION" != Submission ] || exec sleep 100
exec $(command -v swift) "\$@"
END
chmod +x "$work/slow/swift"
sed -i -E 's/--real-seconds [0-9]+/--real-seconds 10/' "$work/examples/gradescope/run_autograder"
rm -r "$work/autograder/submission" && cp -R "$work/correct" "$work/autograder/submission"
echo '{"score": 1}' >"$work/autograder/results/results.json"
PATH=$work/slow:$PATH expect 4 "no score, because grading did not finish" "$work/examples/gradescope/run_autograder"
holds "the sheet names the cause" grep -qF "run out of real time" "$work/output"
holds "there are no results" test ! -e "$work/autograder/results/results.json"

# Slurm runs one task again: it must grade that shard only.
mkdir -p "$work/cluster/Submissions"
cp "$work/exam.seeds" "$work/cluster"
for name in alice bob; do cp -R "$work/refused" "$work/cluster/Submissions/$name"; done
PATH=$(dirname "$labs"):$PATH expect 0 "1 of 1: bob" env -C "$work/cluster" SLURM_ARRAY_TASK_ID=2 SLURM_ARRAY_TASK_COUNT=1 \
    "$work/examples/slurm.sh"

# An image is ready for each form of its course.
prepare() {
    printf '%s\n' 'format = 3' 'labs = Lab2' "forms = $1" >"$work/forms.ini"
    LAB_COURSE=$work/forms.ini LABS=$labs Sources/Kit/Grading/Examples/prepare-image.sh Lab2A
}
if use_current_go; then
    cache=${GRADE_HOME:-$kit/.build/grade}/programs
    rm -f "$cache/go-builder"
    expect 0 "Ready for submissions in mit-go" prepare 'go, mit-go'
    holds "the other form is ready too" grep -q "Ready for submissions in go" "$work/output"
    holds "a form that the course lacks is left out" lacks "in python"
    holds "Go's cache is filled" test -x "$cache/go-builder" -a -n "$(ls "$cache/go-cache")"
else
    echo "skipped: Go 1.22 or later is not installed"
fi

# A public image takes only what students have.
mkdir -p "$work/release/Labs/Lab2Raft"
cd "$work/release"
public=$kit/Sources/Kit/Grading/Examples/is-public.sh
commit() { git add --all && git -c user.name=test -c user.email=test@localhost commit --quiet --message "$1"; }
expect 1 "no clone of a release" "$public"
echo '// TODO' >Labs/Lab2Raft/Raft.swift
echo "$(git hash-object Labs/Lab2Raft/Raft.swift) Labs/Lab2Raft/Raft.swift" >.release
git init --quiet && commit Release
holds "a release is public" "$public"
for file in Labs/Lab2Raft/Raft.swift Tests/Hidden/Exam/Exam.swift Sources/Lab2Raft/Reference/Raft.swift exam.seeds; do
    mkdir -p "$(dirname "$file")" && echo 42 >"$file"
    expect 1 "$file" "$public"
    commit Secret
    expect 1 "$file" "$public"
    git reset --quiet --hard HEAD^
done
