#!/usr/bin/env bash
# labs grade builds and grades a class that an earlier release has graded, with one more student.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/class-check
stored=Tests/Project/Compatibility
rm -rf "$work"
mkdir -p "$work"
cp -R "$stored"/{Class,Grades} "$work"
mkdir "$work/Class/zoe"
cp -R Sources/Lab2Raft/Reference "$work/Class/zoe/Lab2Raft"
grade=("$project_labs" grade Lab2A --kit . --class "$work/Class" --to "$work/Grades" --home "${GRADE_HOME:-$PWD/.build/grade}"
    --allow-partial-sandbox)

expect 2 "pass --regrade" "${grade[@]}"
expect 2 "pass --regrade" "${grade[@]}" --dry-run
holds "a command that stops for changed graders writes nothing" diff -r "$stored/Grades" "$work/Grades"
read -r points _ < <(worth Lab2A)
expect 0 "zoe has $points of $points points" "${grade[@]}" --regrade
holds "the others keep their points" \
    cmp <(grep -v ^zoe, "$work/Grades/scores.csv" | cut -d , -f 1-3) <(cut -d , -f 1-3 "$stored/Grades/scores.csv")
holds "their records are kept" cmp "$work/Grades/history/Lab2A/carol.1.json" "$stored/Grades/records/carol.json"
expect 0 "0 graded" "${grade[@]}"
holds "the grades and the submission are private" \
    test -z "$(find "$work/Grades" "${GRADE_HOME:-$PWD/.build/grade}/package/Submission" -mindepth 1 ! -name .lock -perm /007)"

# A limit of real time leaves the grade open, and the same command without it finishes.
echo '// again' >>"$work/Class/zoe/Lab2Raft/Raft.swift"
expect 4 "open: Lab2A of zoe: grading has not finished" "${grade[@]}" --real-seconds 1
expect 0 "zoe has $points of $points points" "${grade[@]}"

# Without namespaces, root runs a submission as a user to whom the home is closed.
if [ "$(id -u)" -eq 0 ]; then
    expect 0 "zoe: $points of $points points" setpriv --bounding-set -sys_admin --inh-caps -sys_admin \
        "${grade[@]:0:5}" --solution "$work/Class/zoe" --seeds 1 "${grade[@]:9}"
fi

mkdir "$work/bin"
printf '#!/bin/sh\nexit 1\n' >"$work/bin/unshare"
chmod +x "$work/bin/unshare"
PATH=$work/bin:$PATH expect 2 "pass --allow-partial-sandbox" "${grade[@]:0:${#grade[@]}-1}"

# Of two shards, only the second runs.
expect 0 "1 graded" "${grade[@]/%\/Grades//Shard}" --seeds-file "$work/Grades/seeds" --shard 2/2
expect 0 "shard 1 of 2 of Lab2A is missing" "$project_labs" merge "$work/Shard" --to "$work/Merged"
holds "the merge says who waits" grep -q "zoe: grading has not finished" "$work/output"
expect 0 "Needs attention:" "$project_labs" report "$work/Merged"

# A shard that stopped before its first record is an error, but the merge still says who waits.
mkdir "$work/Stopped"
cp -R "$work/Shard/shards" "$work/Stopped"
sed -i 's/"isFinished" : true/"isFinished" : false/' "$work"/Stopped/shards/*
expect 2 "zoe: grading has not finished" "$project_labs" merge "$work"/{Stopped,Shard} --to "$work/Merged"
expect 2 "was interrupted" "$project_labs" merge "$work/Stopped" --to "$work/Merged"
expect 2 "was interrupted" "$project_labs" report "$work/Stopped"

LAB_COURSE=$work/new.ini expect 0 "Wrote $work/new.ini" "$project_labs" init Lab2
LAB_COURSE=$work/nowhere/new.ini expect 2 "cannot be written" "$project_labs" init Lab2
