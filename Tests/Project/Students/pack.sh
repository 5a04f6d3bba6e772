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
LAB_COURSE=none expect 5 "set LAB_COURSE to the path" pack_python pass

if ! command -v go >/dev/null; then echo "skipped: Go, because it is not installed" && exit; fi
# The module is outside the packed folder, and only the student's workspace provides it.
cp -R "$kit/Labs/Go" go
mkdir library
printf 'module example.com/library\n' >library/go.mod
printf 'package library\n' >library/library.go
printf 'package main\nimport _ "example.com/library"\n' >go/uses.go
printf 'go 1.19\nuse ./go\nuse ./library\n' >go.work
expect 1 "no package that you have installed" env GOWORK="$work/go.work" "$project_labs" pack --kit "$kit" --solution go
rm go.work
printf 'require example.com/library v0.0.0\nreplace example.com/library => ../library\n' >>go/go.mod
(cd go && GOPROXY=off GOFLAGS='' go mod vendor)
expect 0 "Submit this file" "$project_labs" pack --kit "$kit" --solution go

# --- Go for MIT's labs

GOCACHE=$(go env GOCACHE)
export GOCACHE XDG_CACHE_HOME=$work/cache
takes() { printf 'format = 3\nlabs = Lab2, MIT3\nforms = %s\n' "$1" >"$LAB_COURSE"; }
# pack_mit FOLDER [LAB]: packs within that folder, as a student does.
pack_mit() { (cd "$1" && "$project_labs" pack --kit "$kit" --solution . "${@:2}"); }
cp -R "$kit"/Tests/Project/Programs/Go/{2020,2021} .

# The module is beside the folder src, and has a Raft of its own.
mv library 2021
printf 'package library\n' >2021/library/raft.go
printf 'package raft\nimport _ "example.com/library"\n' >2021/src/raft/uses.go
printf 'require example.com/library v0.0.0\nreplace example.com/library => ../library\n' >>2021/src/go.mod
takes mit-go-2021
for folder in 2021 2021 2021/src; do
    expect 0 "Submit this file" pack_mit $folder
    holds "nothing is amiss in $folder" lacks warning
    rm -f 2021/src/submission.zip
done
(cd 2021/src && GOPROXY=off GOFLAGS='' go mod vendor) && rm -r 2021/library
expect 0 "Submit this file" pack_mit 2021
holds "nothing is amiss with vendor" lacks warning
# No field of this Raft has the index of its snapshot.
sed -i.old 's/^func (rf \*Raft) Snapshot(.*{$/& index--/' 2021/src/raft/raft.go
expect 1 "the tests cannot find the snapshot's index" pack_mit 2021

takes mit-go
expect 1 "the course names no year" pack_mit 2021
expect 0 "Submit this file" pack_mit 2021 MIT3C
expect 1 "has no method Snapshot" pack_mit 2020
expect 0 "Submit this file" pack_mit 2020 Lab2
