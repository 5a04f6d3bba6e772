#!/bin/sh
# Fails unless the current folder is a clone of the students' release, and holds nothing else.
set -eu
refuse() {
    echo "error: this folder is not fit for a public image, because $1" >&2
    echo "Build it in a fresh clone of the students' release, or keep it private and pass --build-arg PRIVATE=yes." >&2
    exit 1
}
if [ ! -f .release ] || [ ! -d .git ]; then refuse "it is no clone of a release."; fi
added=$(git ls-files --others --modified --exclude=/.build --exclude=/.swiftpm)
# These may have been committed after the release.
secret=$(git ls-files -- ':(glob)Sources/*/Reference*/**' 'Tests/Hidden/*/*' '*.seeds' seeds '*/seeds')
solved=$(git ls-files -- 'Labs/*.swift' | while IFS= read -r file; do
    grep -qxF "$(git hash-object --no-filters -- "$file") $file" .release || echo "$file"
done)
found=$(printf '%s\n' "$added" "$secret" "$solved" | sed '/^$/d' | sort -u | head -n 10)
if [ -n "$found" ]; then refuse "these files are not the release's:
$found"; fi
