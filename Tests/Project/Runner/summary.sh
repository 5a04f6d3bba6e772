# shellcheck shell=bash
# What run.sh reads from the steps' logs.

# skips LOG: prints a reason for each test that a step skipped. A fixture is no skip, because another test runs it in a
# child process. Nor is a grader that the profile or the course leaves out.
skips() {
    LC_ALL=C sed -nE 's/(\S+) : Test skipped[^-]*$/& - \1 gives no reason/; s/^skipped: |.*: Test skipped[^-]*- //p' "$1" |
        grep -vxE 'run by \w+Tests|runs in a process that another test starts|it is not in the (course|profile .*)'
}

# count_skips: reads reasons, and prints one line for each different one.
count_skips() { sort | uniq -c | sed -E 's/^ *([0-9]+) /Skipped \1: /'; }

# cases LOG: prints the outcome, the seconds and the name of each XCTest case that ran.
cases() { LC_ALL=C sed -nE "s/.*Test Case '(.*)' (passed|failed) \(([0-9.]+) .*/\2 \3 \1/p" "$1"; }

# excerpt LOG: prints a failed step's errors and its last lines, each once, without XCTest's progress.
excerpt() {
    { grep -aiE '(^|[^a-z])error:|no space left' "$1" | head -n 30; tail -n 40 "$1"; } |
        awk '!/^\[[0-9]+\/[0-9]+\] |^Test (Case|Suite) |^\t Executed / && !seen[$0]++'
}

# slowest: reads the lines of `cases`, and prints the five slowest tests.
slowest() {
    LC_ALL=C sort -k 2,2rn | LC_ALL=C awk 'NR == 1 { print "The slowest tests:" } NR <= 5 { printf "%7.1f s  %s\n", $2, $3 }'
}
