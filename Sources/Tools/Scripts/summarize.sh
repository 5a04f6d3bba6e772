#!/usr/bin/env bash
# summarize.sh LOG COMMAND...: runs `swift test`, keeps all of its output in LOG, and prints only the progress, the
# failures and the score. Ends with the command's status.
set -uo pipefail
log=$1
shift
mkdir -p "$(dirname "$log")"

summarize() {
    local line state=building next=$((SECONDS + 10)) tests=0 failures=0 is_reporting=false
    echo "Building. The tests' output will be in $log."
    while IFS= read -r line; do
        case $state:$line in
        building:'['*'] '*)
            if ((SECONDS >= next)); then
                line=${line#*] }
                echo "  $SECONDS s: ${line% *.swift}"
                next=$((SECONDS + 15))
            fi
            ;;
        building:'Test Suite '*)
            state=testing
            echo "Testing, after $SECONDS s."
            ;;
        testing:"Test Case '"*"' started"*) is_reporting=false ;;
        testing:"Test Case '"*)
            is_reporting=false
            tests=$((tests + 1))
            if [[ $line == *"' failed"* ]]; then failures=$((failures + 1)); fi
            if ((SECONDS >= next)); then
                echo "  $SECONDS s: $tests tests have run, $failures failed"
                next=$((SECONDS + 15))
            fi
            ;;
        testing:Score* | 'testing:Failures, '* | 'testing:Not started yet' | 'testing:Warnings, '*)
            state=scoring
            printf '\n%s\n' "$line"
            ;;
        scoring:*) echo "$line" ;;
        *error:*)
            is_reporting=true
            echo "$line"
            ;;
        testing:*) if "$is_reporting"; then echo "$line"; fi ;;
        esac
    done
}

"$@" 2>&1 | tee "$log" | summarize
status=${PIPESTATUS[0]}
if [ "$status" -ne 0 ] && [ -s "$log" ]; then echo "It failed with status $status. The whole log is in $log."; fi
exit "$status"
