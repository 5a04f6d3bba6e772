#!/usr/bin/env bash
# labs pack builds a solution, and runs grading's static check or starts the program. course.sh tries it in a release.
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
expect 1 "my labs/Lab2Raft/Debug.swift:2: error: 'dump' uses reflection" "${pack[@]}"
holds "the archive is written" test -s submission.zip
holds "it is not called ready" lacks "Submit this file"

echo 'let count: Int = ""' >"my labs/Lab2Raft/Debug.swift"
expect 1 "my labs/Lab2Raft/Debug.swift:1:18: error: cannot convert" "${pack[@]}"
holds "it is not called ready" lacks "Submit this file"

rm "my labs/Lab2Raft/Debug.swift"
expect 0 "Submit this file" "${pack[@]}"

cp -R "$kit/Labs/Lab3KVRaft" "my labs"
expect 0 "files of Lab2Raft. Submit" "$project_labs" pack --kit "$kit" --solution "my labs"

if ! command -v python3 >/dev/null; then echo "skipped: programs, because python3 is not installed" && exit; fi
export LAB_COURSE=$work/course.ini
printf 'format = 3\nlabs = Lab2\nforms = python, go\n' >"$LAB_COURSE"
mkdir python packages
touch packages/installed.py python/config.json
cp "$kit/Labs/Python/quorum.py" python
# pack_python LINE: packs a correct Raft that runs this line when it starts.
pack_python() {
    sed "s/^if __name__ == /$1\\n&/" "$kit/Sources/Lab2Raft/ReferenceInPython/raft.py" >python/raft.py
    rm -f submission.zip
    PYTHONPATH=$work/packages "$project_labs" pack --kit "$kit" --solution python
}
expect 0 "Submit this file" pack_python pass
expect 1 "no package that you have installed" pack_python "import installed"
holds "the archive is kept" test -s submission.zip
expect 1 "Grading has only the archive, which takes these files" pack_python "open('config.json')"

if ! command -v go >/dev/null; then echo "skipped: Go, because it is not installed" && exit; fi
# The module is outside the packed folder, and only the student's workspace provides it.
cp -R "$kit/Labs/Go" go
mkdir library
printf 'module example.com/library\n' >library/go.mod
printf 'package library\n' >library/library.go
printf 'package main\nimport _ "example.com/library"\n' >go/uses.go
printf 'go 1.19\nuse ./go\nuse ./library\n' >go.work
expect 1 "no package that you have installed" env GOWORK="$work/go.work" "$project_labs" pack --kit "$kit" --solution go
