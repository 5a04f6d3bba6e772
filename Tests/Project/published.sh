#!/usr/bin/env bash
# published.sh [--write [--skeleton]]: checks or rewrites published.txt, the list by which labs release tells the kit's
# own files from an instructor's. Whatever is on the list ships without a question, so only Quorum's maintainers
# write it, and a change to Labs/ needs --skeleton.
set -euo pipefail
cd "$(dirname "$0")/../.."
list=Tests/Project/published.txt
export LC_ALL=C
fail() {
    echo "error: $*" >&2
    exit 2
}
case "$*" in
"" | --write | "--write --skeleton") ;;
*) fail "usage: $0 [--write [--skeleton]]" ;;
esac
if [ $# -gt 0 ] && { [ -e course.ini ] || [ "${LAB_COURSE:-none}" != none ]; }; then
    fail "this clone holds a course. Name your own files with release-also in the course file instead."
fi

# The tracked files that a release may hold, as they are now.
files=$(
    git -c core.quotePath=false ls-files -- Package.swift Makefile HANDOUT.md LICENSE .editorconfig .gitattributes \
        .gitignore .swift-format .devcontainer .github/workflows/labs.yml .sourcekit-lsp \
        Labs Sources 'Tests/Lab*/[0-9]*' 'Tests/Lab*/MIT/*' Tests/Hidden/NewFolders.swift \
        'Tests/MIT*/[0-9]*' ':(exclude,glob)Sources/*/Reference*/**' ':(exclude,glob)Tests/*/[!0-9M]*/**' \
        ':!Sources/Kit/MAINTAINING.md' ':!Sources/Docs/measurements.md' |
        while IFS= read -r file; do if [ -f "$file" ]; then echo "$file"; fi; done
)
new=$(
    echo "# The kit's own files, by git's blob ID. published.sh writes this list; do not edit it."
    paste -d ' ' <(git hash-object --stdin-paths <<<"$files") - <<<"$files"
)
old=$(cat "$list" 2>/dev/null || true)
changed=$(comm -3 <(sort <<<"$old") <(sort <<<"$new") | tr -d '\t' | sed '/^#/d; /^$/d' | cut -d ' ' -f 2- | sort -u)
if [ -z "$changed" ]; then exit 0; fi
echo "$changed"
if [ $# -eq 0 ]; then
    echo "$list is out of date for these files. If all students may see them, run Tests/Project/published.sh --write"
    exit 1
fi
if [ $# -eq 1 ] && grep -q '^Labs/' <<<"$changed"; then
    fail "the skeleton has changed. Read the files in Labs/ above, and add --skeleton if they hold no solution."
fi
echo "$new" >"$list"
echo "$list now lists these files as the kit's own."
