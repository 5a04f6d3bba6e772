#!/usr/bin/env bash
# labs checkoff makes exercises for an untidy class, keeps their answers apart, and resumes.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/checkoff-check
rm -rf "$work"
mkdir -p "$work"/Class/{ann,bad,cheat,skeleton} "$work/Out"
cp -R Sources/Lab2Raft/Reference "$work/Class/ann/Lab2Raft"
mkdir "$work/Class/ann/Lab2Raft/Core"
mv "$work/Class/ann/Lab2Raft"/{RaftCore.swift,Core}
# shellcheck disable=SC2016 # It is sed's address.
find "$work/Class/ann" -name '*.swift' -exec sed -i '$a // </table><script>alert(1)</script>' {} +
for name in bad cheat skeleton; do cp -R Labs/Lab2Raft "$work/Class/$name"; done
echo 'let mistake: Int = "one"' >"$work/Class/bad/Lab2Raft/More.swift"
printf 'import Foundation\nfunc cheat() { _ = fopen("/etc/hostname", "r") }\n' >"$work/Class/cheat/Lab2Raft/More.swift"
cp -R "$work/Class" "$work/Before"
echo 0x1 >"$work/Out/checkoff-seed"
home=${GRADE_HOME:-$PWD/.build/grade}
checkoff=("$project_labs" checkoff Lab2A --kit . --class "$work/Class" --to "$work/Out" --home "$home" --allow-partial-sandbox)

expect 2 "do not cover Lab5A" "${checkoff[@]/Lab2A/Lab5A}"
expect 1 "1 of 4 submissions have an exercise" "${checkoff[@]}"
for line in "bad: no exercise, because it does not build" "cheat: no exercise, because it is refused" \
    "skeleton: no exercise, because it fails its tests"; do
    holds "$line" grep -q "^$line" "$work/output"
done
holds "the submissions are as they were" diff -r "$work/Before" "$work/Class"
holds "the students' folder has only their pages" \
    test "$(cd "$work/Out/students" && echo */*)" = "ann/Lab2A-1-spare.html ann/Lab2A-1.html"

# code PAGE: prints the lines of a page's listing.
code() { sed -n '/^<table class="code">/,/^<\/table>/s/^<tr><td>[0-9]*<td>//p' "$1" | unescaped; }
unescaped() { sed 's/&lt;/</g; s/&gt;/>/g; s/&quot;/"/g; s/&amp;/\&/g'; }
# fact LABEL PAGE: prints a row of the assistant's page, without its markup.
fact() { sed -n "s/^<tr><th>$1<td>//p" "$2" | head -n 1 | sed 's/<[^>]*>//g' | unescaped; }
for name in Lab2A-1 Lab2A-1-spare; do
    page=$work/Out/students/ann/$name.html answer=$work/Out/assistants/ann/$name.html
    file=$work/Class/ann/$(fact Where "$answer" | sed -E 's/.* of (.*\.swift), in .*/\1/')
    holds "one line differs, and the answer names it" \
        test "$(diff "$file" <(code "$page") | sed -n 's/^< *//p')" = "$(fact 'As submitted' "$answer")"
    for secret in "$(fact Failure "$answer" | cut -d ' ' -f 1)" "$(fact Test "$answer" | cut -d , -f 1)" \
        "$(fact Requirement "$answer")" 'class="marked"' '<script>alert'; do
        holds "the student's page lacks $secret" test -z "$(grep -oF -- "$secret" "$page")"
    done
done

cp -R "$work/Out" "$work/First"
expect 1 "skeleton: no exercise" "${checkoff[@]}"
holds "a repeated command tries nothing again that took long" test -z "$(grep -E 'of 4: (ann|skeleton)' "$work/output")"
rm "$work/Out/students/ann/Lab2A-1.html"
expect 1 "1 of 4: ann: an exercise and a spare" "${checkoff[@]}"
holds "the same seed gives the same pages" diff -r "$work/First" "$work/Out"

one=("$project_labs" checkoff Lab2A --kit . --home "$home" --allow-partial-sandbox --solution)
expect 2 "is inside a submission" "${one[@]}" "$work/Class/ann" --to "$work/Class/ann/out"
mv "$work"/Out/{checkoff-seed,students} "$work"
expect 2 "checkoff-seed is missing" "${checkoff[@]}"
mv "$work"/{checkoff-seed,students} "$work/Out"
rm "$work"/Out/*/ann/*.html
expect 1 "is lost, and was not made again" env LAB_PROFILE=mit "${one[@]}" "$work/Class/ann" --to "$work/Out"
holds "other settings put nothing else in the place of lost pages" \
    test -z "$(diff -rq "$work/First" "$work/Out" | grep -vF "Only in $work/First")"
sed -i '/"pages"/,/]/d' "$work/Out/assistants/ann/Lab2A-1.json"
expect 1 "its record is too old" env LAB_PROFILE=mit "${one[@]}" "$work/Class/ann" --to "$work/Out"
cp -R "$work/First/." "$work/Out"
echo "// A later version." >>"$work/Class/ann/Lab2Raft/Log.swift"
tar -czf "$work/ann.tar.gz" -C "$work/Class" ann
expect 1 "its pages were made from another version" "${one[@]}" "$work/ann.tar.gz" --to "$work/Out"
holds "and they are kept" diff -r "$work/First" "$work/Out"
mkdir "$work/Unfinished"
cp -R "$work/Class/bad" "$work/Unfinished/ann"
mv "$work/Out/assistants/ann/Lab2A-1.json" "$work"
expect 1 "The record was not made again, because it does not build" "${one[@]}" "$work/Unfinished/ann" --to "$work/Out"
mv "$work/Lab2A-1.json" "$work/Out/assistants/ann"
holds "also without their record" diff -r "$work/First" "$work/Out"
expect 0 "students/ann/Lab2A-2.html" "${one[@]}" "$work/ann.tar.gz" --to "$work/Out" --attempt 2
holds "a second attempt changes other lines" \
    test -z "$(grep -h '\.swift: ' "$work"/Out/assistants/ann/*.json | sed 's/,$//' | sort | uniq -d)"

# A released kit made this folder, whose pages may have been handed out.
mkdir "$work/Stored"
tar -xzf Tests/Project/Compatibility/checkoffs.tar.gz -C "$work/Stored"
cp -R "$work/Stored/Checkoffs" "$work/Stored/Out"
expect 0 "The exercise: " "$project_labs" checkoff Lab2A --kit . --class "$work/Stored/Class" --to "$work/Stored/Out" --home "$home"
holds "a stored folder keeps its pages and records" diff -r -x .lock "$work/Stored/Checkoffs" "$work/Stored/Out"
