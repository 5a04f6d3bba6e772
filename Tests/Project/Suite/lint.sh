#!/usr/bin/env bash
# lint.sh [FILE...]: runs shellcheck on shell scripts and eslint on JavaScript. By default it takes every such file
# except those in unlinted.txt, which predate these checks. Add nothing to that list.
set -euo pipefail
cd "$(dirname "$0")/../../.."

files=("$@")
if [ $# -eq 0 ]; then
    mapfile -t files < <(
        {
            find .ci Labs Sources Tests -type f \( -name '*.sh' -o -name '*.js' -o -name '*.mjs' \)
            grep -rlIE -m 1 '^#!.*\b(ba)?sh$' --exclude='*.*' .ci Labs Sources Tests
        } | sort -u | grep -vxFf Tests/Project/unlinted.txt
    )
fi
scripts=()
javascript=()
for file in "${files[@]}"; do
    case $file in
    *.js | *.mjs) javascript+=("$file") ;;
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
exit "$status"
