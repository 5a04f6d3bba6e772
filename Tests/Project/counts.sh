#!/usr/bin/env bash
# counts.sh: the table of the labs in README against the folders: how many tests, points, bugs in the zoo and right solutions each
# lab has. Prints the rows that it should have where they differ.
set -u
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh

wrong=0
for lab in $(printf '%s\n' Sources/Lab*/lab.json | sed 's|Sources/Lab\([0-9]*\).*|\1|' | sort -nu); do
    read -r points tests < <(worth "Lab$lab")
    bugs=$(find Tests/Lab"$lab"*/Bugs -name '*.edit' | wc -l)
    right=$(find Tests/Lab"$lab"*/Alternatives -name '*.edit' | wc -l)
    row="| $tests | $points | $bugs | $right |"
    if ! grep -E "^\| $lab, " README.md | grep -qF -- "$row"; then
        echo "README: the row of Lab $lab must end with $row"
        wrong=1
    fi
done
exit "$wrong"
