#!/usr/bin/env bash
# lint.sh [FILE...]: runs shellcheck on shell scripts, eslint on JavaScript, ruff and mypy on Python, and gofmt and go vet
# on Go. By default it takes every such file except those in unlinted.txt, which predate their language's check.
set -euo pipefail
cd "$(dirname "$0")/../../.."

files=("$@")
if [ $# -eq 0 ]; then
    mapfile -t files < <(
        {
            find .ci Labs Sources Tests -type f \( -name '*.sh' -o -name '*.js' -o -name '*.mjs' -o -name '*.py' -o -name '*.go' \)
            grep -rlIE -m 1 '^#!.*\b(ba)?sh$' --exclude='*.*' .ci Labs Sources Tests
        } | sort -u | grep -vxFf Tests/Project/unlinted.txt
    )
fi
scripts=()
javascript=()
python=()
go=()
for file in "${files[@]}"; do
    case $file in
    *.js | *.mjs) javascript+=("$file") ;;
    *.py) python+=("$file") ;;
    *.go) go+=("$(dirname "$file")") ;;
    *) scripts+=("$file") ;;
    esac
done

# Debian's eslint keeps its modules where only Debian's own Node.js looks.
export NODE_PATH=${NODE_PATH:+$NODE_PATH:}/usr/share/nodejs:/usr/lib/nodejs
status=0
# lint PROGRAM ARGUMENT...
lint() {
    if command -v "$1" >/dev/null; then "$@" || status=1; else echo "skipped: $1 is not installed"; fi
}
if [ ${#scripts[@]} -gt 0 ]; then lint shellcheck --external-sources "${scripts[@]}"; fi
if [ ${#javascript[@]} -gt 0 ]; then lint eslint --no-ignore --max-warnings 0 "${javascript[@]}"; fi
if [ ${#python[@]} -gt 0 ]; then
    lint ruff check --no-cache --line-length 120 "${python[@]}"
    lint ruff format --no-cache --line-length 120 --check "${python[@]}"
fi
# One at a time, because several are called raft.py.
for file in "${python[@]}"; do
    if [[ $file != Tests/* ]]; then MYPYPATH=Labs/Python lint mypy --strict --cache-dir=/dev/null "$file"; fi
done
while IFS= read -r folder; do
    if ! command -v go >/dev/null; then echo "skipped: go is not installed" && break; fi
    if gofmt -l "$folder" | grep .; then status=1; fi
    if [ "$(cd "$folder" && go env GOMOD)" != /dev/null ]; then (cd "$folder" && go vet) || status=1 && continue; fi
    if [ ! -d /usr/share/gocode/src/go.etcd.io ]; then echo "skipped: etcd's sources are not installed" && continue; fi
    (cd "$folder" && GO111MODULE=off GOPATH=/usr/share/gocode go vet) || status=1
done < <(for folder in "${go[@]}"; do echo "$folder"; done | sort -u)
exit "$status"
