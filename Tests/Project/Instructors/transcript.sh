#!/usr/bin/env bash
# transcript.sh PAGE TRANSCRIPT: the output that a page shows is in a script's transcript, in the same order.
# It reads the page's code blocks that begin with "$ ". In a line of output, "…" matches any text.
set -euo pipefail
page=${1:?usage: transcript.sh PAGE TRANSCRIPT}
mapfile -t printed <"${2:?usage: transcript.sh PAGE TRANSCRIPT}"

next=0
count=0
while IFS= read -r line; do
    # shellcheck disable=SC2001 # Bash's own substitution cannot refer to the match in all versions.
    pattern=$(sed 's/[][\\*?()]/\\&/g; s/…/*/g' <<<"$line")
    # shellcheck disable=SC2053 # The right side is a pattern.
    until [[ $next -ge ${#printed[@]} || ${printed[next]%$'\r'} == $pattern ]]; do next=$((next + 1)); done
    if [ "$next" -ge "${#printed[@]}" ]; then
        echo "error: $page shows a line that is missing from $2, or out of order. Update the page: $line"
        exit 1
    fi
    next=$((next + 1))
    count=$((count + 1))
done < <(awk '/^```/ { inside = !inside; first = NR + 1; shown = 0; next }
    inside && NR == first { shown = /^\$ / }
    shown && !/^\$ / && !/^ *…$/' "$page")
if [ "$count" -eq 0 ]; then
    echo "error: $page shows no output."
    exit 1
fi
echo "ok: the $count lines of output in $page are in the transcript"
