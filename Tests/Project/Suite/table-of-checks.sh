#!/usr/bin/env bash
# The table of checks fits the tree, and a changed file leads the quick gate to the checks that guard it.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
. Tests/Project/Runner/table.sh

files=$(find . -name .build -prune -o -name .git -prune -o -printf '/%P/\n')
for folder in Tests/Kit/*/; do holds "$folder has a row" test -n "${tiers[$(basename "$folder")]:-}"; done
for name in "${names[@]}"; do
    holds "$name has a tier" grep -qxE 'check|test|ci|ci-second|test-builds|test-all|by-hand' <<<"${tiers[$name]}"
    read -ra patterns <<<"${guards[$name]}"
    for pattern in "${patterns[@]}"; do holds "$pattern, which $name guards, exists" grep -q "/${pattern//\*/.*}/" <<<"$files"; done
    for word in $(command_of "$name") $(FULL_SIZE=1 command_of "$name"); do
        if [[ $word == *.sh ]]; then holds "$word can be run" test -x "$word"; fi
    done
done
declared=$(grep -rhoE --include='*.swift' '(class|func) \w+' Tests)
while read -r name; do
    holds "$name, which slow-tests.txt lists, exists" grep -qw "${name##*[./]}" <<<"$declared"
done < <(grep -v '^#' Tests/Project/Suite/slow-tests.txt)

# adds FILE CHECKS: a change of the file adds exactly these.
adds() { holds "$1 adds $2" test "$(choose_guards "$1" && printf '%s\n' "${!chosen[@]}" | LC_ALL=C sort | xargs)" = "$2"; }
adds Sources/Kit/Grading/Bookkeeping/New.swift "Bookkeeping units"
adds Sources/Lab4ShardKV/Grading/New.swift "Lab4 units"
adds Sources/Lab4ShardKV/HANDOUT.md "Documents units"
adds Package.swift "build manifest"
expect 2 "there is no check, lab or module 'Lab99'" Tests/Project/run.sh Lab99
