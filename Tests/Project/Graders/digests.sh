#!/usr/bin/env bash
# Tests/Project/digests.txt holds each test's points, and the reference's run with seed 1.
#   digests.sh GRADERS RESULTS...  compares the parts that these results files hold with it
#   digests.sh GRADERS             runs all tests, shows what has changed, and rewrites it
set -euo pipefail
cd "$(dirname "$0")/../../.."
export SWIFT_DETERMINISTIC_HASHING=1 LAB_COURSE=none LC_ALL=C
golden=Tests/Project/digests.txt graders=${1:?usage: digests.sh GRADERS [RESULTS...]} results=("${@:2}")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tests=$("$graders" --list-tests | grep -E '^(Lab|MIT)[0-9]' | paste -s -d ,)
LAB_SURVEY=$work/survey "$graders" "$tests" >/dev/null
if [ $# -eq 1 ]; then
    results=("$work/results")
    LAB_SEEDS=1 LAB_RERUNS=0 LAB_RESULTS=$work/results "$graders" "$tests" >"$work/log" 2>&1 ||
        { grep error: "$work/log"; echo "error: the reference fails, so $golden stays as it is."; exit 1; }
fi

# Each test with its points in mit and in standard.
points() {
    awk 'function value(key) { return match($0, "\"" key "\":[0-9]+") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 3) : "-" }
        match($0, /"test":"[^"]+/) { test = substr($0, RSTART + 8, RLENGTH - 8); sub(/\\/, "", test); print test, value("mit"), value("standard") }' \
        "$work/survey" | sort
}

# The digest of a search covers only its first run, so the calls and bytes stand for the others.
runs() {
    sed -nE '/"seed":1,/s/^\{"bytes":([0-9]+),.*"digest":"([0-9a-z]+)",.*"rpcs":([0-9]+),.*"test":"([^"]+)".*/\4 \2 \3 \1/p' "${results[@]}" | sort -u
}

{ echo "test mit standard digest calls bytes" && join <(points) <(runs); } >"$work/new"
if [ $# -eq 1 ]; then
    diff "$golden" "$work/new" || cp "$work/new" "$golden"
    echo "$golden has the points and runs of $(($(wc -l <"$golden") - 1)) tests."
    exit
fi
parts=$(sed -nE 's/.*"test":"([^".]+)\..*/\1/p' "${results[@]}" | sort -u | paste -s -d '|')
if ! diff <(grep -E "^(test |($parts)\.)" "$golden") "$work/new"; then
    echo "error: these points or runs differ from $golden. If you have changed them on purpose, run make digests."
    exit 1
fi
echo "ok: $(($(wc -l <"$work/new") - 1)) tests have their recorded points and runs"
