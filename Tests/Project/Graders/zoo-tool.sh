#!/usr/bin/env bash
# What labs zoo reports about variants that behave as their headers say, and about variants that do not.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/zoo-check
zoo=("$project_labs" zoo)
rm -rf "$work"
mkdir -p "$work"
for patch in Tests/Project/Zoo/*.patch Tests/Project/ZooOfFailures/*.patch; do
    rm -f ".build/zoo/records/$(basename "$patch" .patch)-"*
done

# row WHAT PATTERN: the last table has a line that begins with this pattern.
row() { holds "$1" grep -qE "^$2" "$work/output"; }

# interrupted: runs the zoo until the first bug is killed, and then sends Ctrl-C.
interrupted() {
    # A terminal also gives each command its own process group.
    setsid "${zoo[@]}" Tests/Project/Zoo >"$work/interrupted" 2>&1 &
    local pid=$! status=0
    for _ in $(seq 600); do
        if grep -q '^crashes' "$work/interrupted" || ! kill -0 "$pid" 2>/dev/null; then break; fi
        sleep 1
    done
    kill -INT -- "-$pid"
    wait "$pid" || status=$?
    cat "$work/interrupted"
    [ "$status" -ne 0 ]
}
expect 0 "1 of 1 bug killed" interrupted
row "an interrupted run says what is left" '.*3 of 4 were not'

expect 0 "3 of 3 bugs killed" "${zoo[@]}" Tests/Project/Zoo --json "$work/zoo.json"
row "it resumes where it stopped" '3 of 3 bugs killed; .*; 1 of 1 .* passed; 1 '
row "a crash of the solution is a kill" 'crashes +killed at seed 1 by testManyElections \(crashed\), and 3 more'
row "it shows the earliest seed, and that of the expected test" \
    'everyone-votes.* +killed at seed 1 by test.* \(votedTwice\), at seed [2-9] by testManyElections as expected, and'
row "a bug is killed although a grader died" 'votes-and-kills-its-process +killed at seed 1 by .*died of signal 9'
row "a correct alternative passes" 'right-in-another-shape +passed [0-9]+ tests with 10 seeds'
holds "the JSON has the table" grep -qF '"expectedTest" : "Lab2ATests.ElectionTests/testManyElections"' "$work/zoo.json"

expect 1 SURVIVED "${zoo[@]}" Tests/Project/ZooOfFailures
row "a bug survives" 'no-bug-at-all +SURVIVED'
row "a patch no longer applies" 'of-another-time +NOT [A-Z]+: the patch no longer applies'
row "the expected test misses a bug" 'unexpected-finder +killed at seed 1 by test.*, but NOT BY testNoSuchTest'
row "a grader dies and finds nothing" 'kills-its-process +NOT [A-Z]+: a grader process died of signal 9'
row "a correct alternative fails" 'not-as-right-as-it-says +FAILED, though it must pass: at seed 1 by test'

expect 0 "the seeds begin at 5000" "${zoo[@]}" Tests/Project/Zoo --only right-in-another-shape --minutes 0.01 --seed 5000
row "a hunt with a time budget runs fresh seeds" 'right-in-another-shape +passed [0-9]+ (runs of|tests with)'
expect 1 "at seed 500" "${zoo[@]}" Tests/Project/ZooOfFailures --only not-as-right-as-it-says --minutes 2 --seed 5000
expect 2 "crashes is a bug" "${zoo[@]}" Tests/Project/Zoo --minutes 1

# Through make. The results are kept, so nothing is built again. Nor is labs, which other steps are using.
make=(make --no-print-directory BUILD_LABS=:)
expect 0 "killed" "${make[@]}" zoo ZOO=Tests/Project/Zoo JSON="$work/made.json"
holds "JSON names the table's file" grep -q expectedTest "$work/made.json"
expect 2 "nowhere holds no" "${make[@]}" right RIGHT=nowhere
