#!/usr/bin/env bash
# Lints everything, or the files that CHANGED lists, and sees the linters of scripts find a mistake.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
if [ -n "${CHANGED:-}" ]; then
    changed() { grep -E "$1" "$CHANGED" | grep -vxFf Tests/Project/unlinted.txt | xargs -rd '\n' ls -d 2>/dev/null || true; }
    changed '\.swift$' | xargs -rd '\n' swift format lint --strict
    changed '\.(sh|m?js|py|go)$' | xargs -rd '\n' Tests/Project/Suite/lint.sh
    exit
fi
# Most users have this limit on open files, but CI has a higher one.
ulimit -S -n 1024 || true
make --no-print-directory lint
# shellcheck disable=SC2016 # This is the planted mistake.
echo 'echo $unquoted' >"${work:?}/mistake.sh"
echo 'const unused = missing;' >"$work/mistake.js"
echo 'number: int = "one"' >"$work/mistake.py"
mkdir "$work/go"
echo 'module mistake' >"$work/go/go.mod"
printf 'package main\n\nfunc main() {\n\treturn\n\tmain()\n}\n' >"$work/go/mistake.go"
if command -v mypy; then expect 1 assignment Tests/Project/Suite/lint.sh "$work/mistake.py"; fi
if command -v go; then expect 1 unreachable Tests/Project/Suite/lint.sh "$work/go/mistake.go"; fi
if command -v shellcheck; then expect 1 SC2086 Tests/Project/Suite/lint.sh "$work/mistake.sh"; fi
if command -v eslint; then expect 1 no-undef Tests/Project/Suite/lint.sh "$work/mistake.js"; fi
