#!/usr/bin/env bash
# labs pack builds a solution and runs grading's static check. course.sh tries it in a release.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
kit=$PWD
work=$kit/.build/pack-check
rm -rf "$work"
mkdir -p "$work/my labs"
cp -R Sources/Lab2Raft/Reference "$work/my labs/Lab2Raft"
cd "$work"
pack=("$project_labs" pack Lab2 --kit "$kit" --solution "my labs")

printf 'func show(_ raft: Raft) {\n    dump(raft)\n}\n' >"my labs/Lab2Raft/Debug.swift"
expect 0 "my labs/Lab2Raft/Debug.swift:2: error: 'dump' uses reflection" "${pack[@]}"
holds "the archive is written" test -s submission.zip
holds "it is not called ready" lacks "Submit this file"

echo 'let count: Int = ""' >"my labs/Lab2Raft/Debug.swift"
expect 0 "my labs/Lab2Raft/Debug.swift:1:18: error: cannot convert" "${pack[@]}"
holds "it is not called ready" lacks "Submit this file"

rm "my labs/Lab2Raft/Debug.swift"
expect 0 "Submit this file" "${pack[@]}"

cp -R "$kit/Labs/Lab3KVRaft" "my labs"
expect 0 "files of Lab2Raft. Submit" "$project_labs" pack --kit "$kit" --solution "my labs"
