#!/usr/bin/env bash
# All tests of the project (`make test`): lint, the framework's tests and the graders on the reference, and what a
# student release must do. The last line is a summary.
set -u
cd "$(dirname "$0")/../.."
export SWIFT_DETERMINISTIC_HASHING=1
unset LAB_SOLUTION LAB_ONLY LAB_SEED LAB_SEEDS LAB_RESULTS LAB_FAILURES LAB_WATCHDOG LAB_EVENTS LAB_TRACE LAB_PICTURES
unset LAB_RERUNS LAB_REPLAY LAB_JOBS LAB_GUEST LAB_SERVERS LAB_TOOL LAB_PROFILE LAB_SAFETY_CAP LAB_SURVEY LAB_AUDIT LAB_SERVE

logs=.build/project-logs
mkdir -p "$logs"
passed=0
failed=0
skipped=0

ok() { passed=$((passed + 1)); echo "ok: $1"; }

# Says what went wrong and shows the log that tells why: its errors, wherever they stand, and its end.
fail() {
    failed=$((failed + 1))
    echo "FAILED: $1"
    if [ -n "${2:-}" ]; then
        { grep -iE '(^|[^a-z])error:|no space left|killed|signal' "$2" | head -n 20; tail -n 40 "$2"; } | sed 's/^/    /'
    fi
}

# check NAME LOG COMMAND...: passes if the command succeeds.
check() {
    local name=$1 log=$logs/$2
    shift 2
    if "$@" >"$log" 2>&1; then ok "$name"; else fail "$name" "$log"; fi
}

# refused NAME LOG TEXT COMMAND...: passes if the command fails and says TEXT.
refused() {
    local name=$1 log=$logs/$2 text=$3
    shift 3
    if "$@" >"$log" 2>&1; then
        fail "$name: the command succeeded" "$log"
    elif grep -qF -- "$text" "$log"; then
        ok "$name"
    else
        fail "$name: it did not say '$text'" "$log"
    fi
}

# ends NAME LOG STATUS TEXT COMMAND...: passes if the command ends with this status and says TEXT.
ends() {
    local name=$1 log=$logs/$2 wanted=$3 text=$4 status=0
    shift 4
    "$@" >"$log" 2>&1 || status=$?
    if [ "$status" -ne "$wanted" ]; then
        fail "$name: status $status, not $wanted" "$log"
    elif grep -qF -- "$text" "$log"; then
        ok "$name"
    else
        fail "$name: it did not say '$text'" "$log"
    fi
}

# forget SCRATCH MODULE...: removes the object files of these modules, so that the next build compiles them, and warns.
forget() {
    local module scratch=$1
    shift
    for module in "$@"; do
        if [ -d "$scratch/debug/$module.build" ]; then
            find "$scratch/debug/$module.build" \( -name '*.o' -o -name '*.swiftdeps' \) -delete
        fi
    done
}

# no_warnings LOG MODULE...: the build has compiled each of these modules, and warned of nothing.
no_warnings() {
    local module log=$1
    shift
    for module in "$@"; do
        if ! grep -qE "(Compiling|Emitting module) $module( |$)" "$log"; then
            echo "$module was not compiled, so nothing is known of its warnings"
            return 1
        fi
    done
    ! grep -E 'warning:' "$log" | grep -vF -- --build-system
}

# --- Style

check "swift format, shellcheck and eslint find nothing" lint.log make --no-print-directory lint
if grep '^skipped' "$logs/lint.log"; then skipped=$((skipped + 1)); fi
echo 'echo $unquoted' >"$logs/mistake.sh"
echo 'const unused = missing;' >"$logs/mistake.js"
for linter in shellcheck:sh:SC2086 eslint:js:no-undef; do
    IFS=: read -r program suffix text <<<"$linter"
    if command -v "$program" >/dev/null; then
        refused "$program finds a mistake" lint-mistake.log "$text" Tests/Project/lint.sh "$logs/mistake.$suffix"
    fi
done

# Comments and literals, which the formatter leaves alone.
short_lines() { ! LC_ALL=C.UTF-8 grep -rnE '^.{121}' --include='*.swift' Package.swift Sources Labs Tests; }
check "no line of Swift is over 120 columns" columns.log short_lines

# What belongs to one lab stands in its own folder.
knows_no_lab() { ! grep -rniE 'raft|shard|paxos|curp' Sources/Kit/Harness Sources/Kit/SimulatedWorld; }
check "the harness knows no lab" harness.log knows_no_lab

check "README counts the tests, points, bugs and right solutions that there are" counts.log Tests/Project/counts.sh

# --- The reference: framework tests and graders

reference=(--scratch-path .build/reference)
# What the manifest makes of the folders.
mapfile -t modules < <(env LAB_SOLUTION=reference swift package describe | sed -n 's/^    Name: //p' |
    grep -vx -e macos -e HiddenTests | sort -u)
forget .build/reference "${modules[@]}"
# Everything else rests on this build. What is wrong with the code fails again; a compiler that was killed on a crowded
# machine doesn't.
build_reference() {
    local try
    for try in first second; do
        env LAB_SOLUTION=reference swift build --build-system native --build-tests "${reference[@]}" && return
        echo "error: the $try try to build has failed, with $(df -h --output=avail . | tail -n 1) of disk left"
    done
    return 1
}
check "the reference builds" build-reference.log build_reference
check "it builds without a warning" warnings-reference.log \
    no_warnings "$logs/build-reference.log" "${modules[@]}"

log=$logs/test-reference.log
audit=$PWD/$logs/audit.jsonl
rm -f "$audit"
env LAB_SOLUTION=reference LAB_AUDIT="$audit" swift test --build-system native --skip-build --disable-swift-testing "${reference[@]}" >"$log" 2>&1
status=$?
grep -E '[a-z] passed: ' "$log"
executed=$(grep -oE 'Executed [0-9]+ tests?' "$log" | tail -n 1 | grep -oE '[0-9]+' || echo 0)
broken=$(grep -cE "^Test Case '.*' failed" "$log")
left_out=$(grep -cE "^Test Case '.*' skipped" "$log")
skipped=$((skipped + left_out))
passed=$((passed + executed - broken - left_out))
failed=$((failed + broken))
if [ "$executed" -lt 600 ]; then fail "only $executed tests were executed" "$log"; fi
if [ "$status" -ne 0 ]; then
    echo "FAILED: swift test on the reference ended with status $status"
    if [ "$broken" -eq 0 ]; then failed=$((failed + 1)); fi
    grep -vE "^Test (Case|Suite)" "$log" | tail -n 150 | sed 's/^/    /'
fi

check "the reference has no warning" warnings-of-runs.log test "$(grep -c '^Warnings, ' "$log")" -eq 0
check "requirements, tests, pages and published profiles agree" requirements.log Tests/Project/requirements.sh "$audit"

# --- Bad input: one clear line, and a status that isn't zero

grade=(env LAB_SOLUTION=reference swift test --build-system native --skip-build --disable-swift-testing "${reference[@]}"
    --filter testInitialElection)
refused "a malformed seed" bad-seed.log 'LAB_SEED="abc" is not a seed' env LAB_SEED=abc "${grade[@]}"
refused "zero seeds" zero-seeds.log 'LAB_SEEDS="0" is not a number of seeds' env LAB_SEEDS=0 "${grade[@]}"
refused "malformed seeds beside a good one" bad-seeds.log 'LAB_SEEDS="abc" is not a number of seeds' \
    env LAB_SEED=1 LAB_SEEDS=abc "${grade[@]}"
for patience in abc 0; do
    refused "a watchdog that waits for $patience" bad-watchdog.log \
        "LAB_WATCHDOG=\"$patience\" is not a number of seconds" env LAB_WATCHDOG=$patience "${grade[@]}"
done
refused "a results file that can't be written" bad-results.log "LAB_RESULTS=/no/such/file can't be written" \
    env LAB_RESULTS=/no/such/file "${grade[@]}"
for lab in Lab9 'Lab2A Lab9' %; do
    refused "LAB='$lab'" bad-lab.log "there is no lab '$lab': write LAB= with one of Lab2 Lab2A Lab2B Lab2C" \
        make --no-print-directory grade LAB="$lab"
done
for time in first second; do
    refused "an unknown solution, the $time time" bad-solution.log "LAB_SOLUTION=nope names no solution" \
        env LAB_SOLUTION=nope swift build --scratch-path .build/nope
done

refused "a lab alone that does not exist" bad-only.log "LAB_ONLY=Lab9 names no lab" \
    env LAB_ONLY=Lab9 swift build --scratch-path .build/nope

# --- Histories in files: the verdict is the status

histories=.build/histories
rm -rf "$histories"
mkdir -p "$histories/folder"
put='{"client":1,"op":"put","key":"x","value":"a","call":1,"end":2}'
echo "$put" >"$histories/good.jsonl"
printf '%s\n{"client":2,"op":"get","key":"x","output":"","call":3,"end":4}\n' "$put" >"$histories/bad.jsonl"
printf '%s\n{"client":2,"op":"get","key":' "$put" >"$histories/broken.jsonl"
printf 'INFO  jepsen.util - 1\t:invoke\t:read\tnil\nINFO  jepsen.util - 1\t:ok\t:read\tnil\n' >"$histories/good.log"
printf '{:process 1, :type :invoke, :f :get, :key "x", :value nil}\n' >"$histories/good.txt"
: >"$histories/empty"
# More operations than the budget has steps, and a read that is wrong at once.
for client in 1 2 3 4 5 6; do
    echo '{"client":'$client',"op":"cas","old":1,"new":1,"output":false,"call":1,"end":9}'
    echo '{"client":'$client',"op":"write","value":'$((client % 2))',"call":10,"end":19}'
done >"$histories/long.jsonl"
echo '{"client":1,"op":"read","output":5,"call":1,"end":2}' >"$histories/short.jsonl"
labs=.build/reference/debug/labs
# checked NAME STATUS TEXT ARGUMENT...
checked() {
    local name=$1
    shift
    ends "labs check: $name" check.log "$1" "$2" "$labs" check "${@:3}"
}
for file in good.jsonl good.log good.txt; do
    checked "$file" 0 "$file: linearizable" "$histories/$file"
done
checked "a history that is not linearizable" 1 "it must see everything that had finished" "$histories/bad.jsonl"
checked "the same as JSON" 1 '"verdict":"not linearizable"' --format json "$histories/bad.jsonl"
checked "its page" 1 "not linearizable" "$histories/bad.jsonl" --html "$histories/page.html"
check "it is a page" page.log grep -q '</html>' "$histories/page.html"
checked "pages of several" 1 "not linearizable" "$histories/bad.jsonl" "$histories/good.log" --html "$histories/pages"
check "they are pages" pages.log grep -q '</html>' "$histories/pages/bad.jsonl.html" "$histories/pages/good.log.html"
checked "a budget that is too small" 4 "undecided" --budget 3 "$histories/long.jsonl"
checked "bad comes before undecided" 1 "undecided" --budget 3 "$histories/long.jsonl" "$histories/short.jsonl"
checked "malformed comes before bad" 2 "broken.jsonl:2: this is no complete JSON object" \
    "$histories/broken.jsonl" "$histories/bad.jsonl"
checked "malformed, as JSON" 2 '"line":2' --format json "$histories/broken.jsonl"
checked "an empty file" 0 "empty: linearizable (no model needed, 0 operations" "$histories/empty"
checked "an empty file of a model" 0 "empty: linearizable (no model needed" --model key-value "$histories/empty"
checked "an empty file as JSON" 0 '"verdict":"linearizable"' --format json "$histories/empty"
checked "memory of each file" 0 '"peakBytes":' --format json "$histories/good.log" "$histories/empty"
checked "a file of another model" 2 "not of cas-register" --model cas-register "$histories/good.jsonl"
checked "no such file" 2 "there is no such file" "$histories/nowhere"
checked "a folder" 2 "this is a folder" "$histories/folder"
checked "no file" 2 "a file to check is missing"
checked "an unknown option" 2 "'--speed' is not understood" --speed "$histories/good.log"
checked "an unknown model" 2 "--model queue is not known; write cas-register or key-value" \
    --model queue "$histories/good.log"

# --- labs replay

# replayed NAME STATUS TEXT ARGUMENT...
replayed() {
    local name=$1
    shift
    ends "labs replay: $name" replay.log "$1" "$2" "$labs" replay "${@:3}"
}
bundle=(--graders .build/reference/debug/QuorumPackageTests.xctest)
record=$histories/run.jsonl
replayed "a run that passes" 0 "LEADER" testReElection --seed 2 "${bundle[@]}"
replayed "its record" 0 "the record: $record" testReElection --seed 2 "${bundle[@]}" --trace "$record"
replayed "a record, read back" 0 "LEADER" "$record" --levels roles --last 100
replayed "its picture" 0 "the picture: " "$record" --html "$histories/run.html"
replayed "logs for other viewers" 0 "the log for ShiViz: " "$record" --shiviz "$histories/run.log" \
    --perfetto "$histories/run.json"
replayed "no such test" 2 "there is no test testNoSuchThing" testNoSuchThing "${bundle[@]}"
replayed "several tests" 2 "may be one of" testBasic "${bundle[@]}"
replayed "a file that is no record" 2 "it is no record of a run" "$histories/good.jsonl"
replayed "a level that there isn't" 2 "--levels words is not understood" "$record" --levels words
replayed "a server that there isn't" 2 "there is no S9 in this run: its servers are S0, S1, S2" "$record" --server S9
replayed "an end before the beginning" 2 "--from is later than --to" "$record" --from 5s --to 3s
replayed "help" 0 "--around" --help
checked "an unknown format" 2 "--format xml is not known; write text or json" --format xml "$histories/good.log"
checked "no budget" 2 "--budget 0 is not a number of steps" --budget 0 "$histories/good.log"
checked "a page over a history" 2 "would overwrite a history" --html "$histories/good.log" "$histories/good.log"
checked "a page that can't be written" 2 "can't be" --html /dev/null/page.html "$histories/good.log"

# --- labs soak: what passes; what fails is tried with the skeleton, below

ends "labs soak: what passes" soak.log 0 "of all seeds, with 95 % confidence" \
    "$labs" soak testInitialElection --seeds 20 "${bundle[@]}"
ends "labs soak: no such lab" soak.log 2 "has no tests of Lab99" "$labs" soak Lab99 "${bundle[@]}"
ends "labs soak: no seeds" soak.log 2 "--seeds 0 is not a number of seeds" "$labs" soak --seeds 0 "${bundle[@]}"

# --- The zoo: what it says of bugs and right solutions that are as promised, and of those that are not

zoo=(make --no-print-directory zoo ZOO=Tests/Project/Zoo)
for patch in Tests/Project/Zoo/*.patch Tests/Project/ZooOfFailures/*.patch; do
    rm -f ".build/zoo/records/$(basename "$patch" .patch)-"*
done
# row NAME LOG PATTERN: the table in LOG has a line that begins so.
row() { check "$1" zoo-row.log grep -E "^$3" "$logs/$2"; }

# interrupted LOG: hunts until the first bug is killed, and types Ctrl-C.
interrupted() {
    local log=$1 status=0
    # A process group of its own, as a terminal gives to each command.
    setsid "${zoo[@]}" >"$log" 2>&1 &
    local hunt=$!
    for _ in $(seq 600); do
        if grep -q '^crashes' "$log" || ! kill -0 "$hunt" 2>/dev/null; then break; fi
        sleep 1
    done
    kill -INT -- "-$hunt"
    wait "$hunt" || status=$?
    [ "$status" -ne 0 ] && grep -E '^1 of 1 bug killed' "$log" && grep -F '3 of 4 were not hunted yet' "$log"
}
check "a hunt that is interrupted tells what it knows" zoo-interrupted-check.log interrupted "$logs/zoo-interrupted.log"
check "a zoo in which all is as promised" zoo.log "${zoo[@]}"
row "it goes on where it stopped" zoo.log '3 of 3 bugs killed; .*; 1 of 1 right solution passed; 1 taken over'
row "a crash of the solution is a kill" zoo.log 'crashes +killed at seed 1 by testManyElections \(crashed\), alone'
row "the earliest seed, and that of the expected test" zoo.log \
    'everyone-votes.* +killed at seed 1 by test.* \(votedTwice\), at seed [2-9] by testManyElections as expected, and'
row "a bug that was killed although a grader died" zoo.log \
    'votes-and-kills-its-process +killed at seed 1 by .*; besides, a grader process died of signal 9'
row "a right solution" zoo.log 'right-in-another-shape +passed [0-9]+ tests with 10 seeds'
check "the table as data" zoo-json.log "${zoo[@]}" JSON="$PWD/$logs/zoo.json"
check "it holds all of it" zoo-json.log \
    grep -F '"expectedTest" : "Lab2ATests.ElectionTests/testManyElections"' "$logs/zoo.json"
refused "a zoo with a bug that survives" zoo-of-failures.log "no-bug-at-all                      SURVIVED" \
    make --no-print-directory zoo ZOO=Tests/Project/ZooOfFailures
row "and a patch that no longer applies" zoo-of-failures.log \
    'of-another-time +NOT HUNTED: the patch no longer applies'
row "and a bug that the expected test does not find" zoo-of-failures.log \
    'unexpected-finder +killed at seed 1 by test.*, but NOT BY testNoSuchTest'
row "and a grader that died and found nothing" zoo-of-failures.log \
    'kills-its-process +NOT HUNTED: a grader process died of signal 9, [0-9]+ of its [0-9]+ tests without a result'
row "and a right solution that fails" zoo-of-failures.log \
    'not-as-right-as-it-says +FAILED, though it must pass: at seed 1 by test'

# --- labs compare: a solution beside itself, and beside one that is right but poor (the others: make poor)

compared() {
    local name=$1
    shift
    ends "labs compare: $name" compare.log "$1" "$2" "$labs" compare "${@:3}" "${bundle[@]}"
}
compared "the same" 0 "a command is committed" Lab2A --seeds 1 --with "${bundle[1]}" --html "$histories/compare.html" \
    --json "$histories/compare.json"
check "its page" compare-page.log grep -q "</svg>" "$histories/compare.html"
check "it as data" compare-json.log grep -q '"isWorse" : false' "$histories/compare.json"
compared "two runs in one picture" 0 "both in one picture: " testReElection --seed 2 --with "${bundle[1]}" \
    --html "$histories/both.html"
compared "no lab" 2 "Raft is no lab: write Lab2 and so on" Raft
compared "no such solution" 2 "there is no folder nowhere" Lab2A --with nowhere
check "labs compare says what is poor" poor.log Tests/Project/poor.sh heartbeats-only

# assemble DIR: the reference of all labs in one folder, as a solution.
assemble() {
    rm -rf "$1"
    (. Tests/Project/expect.sh && copy_reference "$1")
}
# applies: each submission that is made of the reference still is a patch to it.
applies() {
    local patch stale=0
    rm -rf .build/assembled
    mkdir -p .build/assembled
    cp -R Sources/Lab2Raft/Reference .build/assembled/Lab2Raft
    for patch in $(grep -l '^Base: reference' "$PWD"/Tests/Project/Cheats/*.patch); do
        (cd .build/assembled && GIT_CEILING_DIRECTORIES=$(dirname "$PWD") git apply --check "$patch") || stale=1
    done
    return "$stale"
}
check "cheats apply to the reference" patches-apply.log applies
check "bugs and correct alternatives apply, and survive a refactoring" variants.log Tests/Project/variants.sh
refused "right solutions that do not exist" right-nowhere.log "nowhere holds no *.patch" \
    make --no-print-directory right RIGHT=nowhere
refused "a zoo that does not exist" zoo-nowhere.log "nowhere holds no *.patch" \
    make --no-print-directory zoo ZOO=nowhere

# --- Mutants: what is found in a small file, and that the copy with all of it compiles

check "labs mutants finds what it should" mutants.log Tests/Project/mutants.sh

# --- A new lab is new files and nothing else

check "a toy lab is found by its files alone" toy.log Tests/Project/toy.sh

# --- A student release

release=.build/student-release
mkdir -p "$release"
# What was built stays, but for the labs: they must be compiled again to warn again.
find "$release" -mindepth 1 -maxdepth 1 ! -name .build -exec rm -rf {} +
forget "$release/.build" $(ls Labs)
check "a release gives nothing away, builds without a warning, and its skeleton has no points" release.log \
    "$labs" release --to "$release"
cat "$logs/release.log"

# Something that gives a solution away, and a link to nowhere, in a copy of the repository.
leaky=.build/leaky
rm -rf "$leaky"
git clone --quiet . "$leaky"
tail -n 20 Sources/Lab2Raft/Reference/RaftCore.swift >>"$leaky/Sources/Lab2Raft/Grading/Exports.swift"
echo 'See [there](nowhere.md) and [here](HANDOUT.md#nowhere).' >>"$leaky/README.md"
refused "a release that shows a piece of the reference" release-leaky.log "says what Sources/Lab2Raft/Reference/RaftCore.swift says" \
    env -C "$leaky" "$PWD/$labs" release --to "$PWD/.build/leaky-release"
for text in "leads to nowhere.md, which isn't there" "leads to HANDOUT.md#nowhere, and there is no such chapter"; do
    check "it says: $text" release-text.log grep -qF -- "$text" "$logs/release-leaky.log"
done
refused "a release over files of others" release-over.log "holds files that would be lost" "$labs" release --to Sources

# targets NAMES [LAB]: what a student builds besides the kit, of all labs or of LAB alone, is just that.
targets() {
    local found
    found=$(env LAB_ONLY="${2:-}" swift package --package-path "$release" describe |
        sed -n 's/^    Name: \(Lab[0-9].*\|.*Tests\|labs\)$/\1/p' | grep -v -e Grading -e Rules -e Solution | sort -u | paste -s -d ' ')
    echo "$found"
    [ "$found" = "$1" ]
}
all=$(
    {
        printf '%s\n' HiddenTests labs
        ls -d Tests/Lab*/[0-9]* | sed -E 's|.*/(.*)|Lab\1Tests|'
        ls Sources/*/lab.json | sed -E 's|Sources/(.*)/lab.json|\1|'
    } | sort -u | paste -s -d ' '
)
check "a student builds the graders of all labs, and no tests of the kit" targets.log targets "$all"
check "with LAB_ONLY a lab, and what it needs" targets-only.log targets \
    "Lab2Raft Lab3ATests Lab3BTests Lab3KVRaft labs" Lab3

# What a student reads before anything is written.
log=$logs/test-skeleton.log
timeout 180 swift test --build-system native --skip-build --disable-swift-testing --package-path "$release" --filter '^Lab2' >"$log" 2>&1
status=$?
tests=$(grep -cE "^Test Case '.*' started" "$log")
failures=$(grep -cE "Tests(\+[A-Za-z]+)?\.swift:[0-9]+: error: .* : failed - " "$log")
if [ "$status" -eq 1 ] && [ "$tests" -ge 21 ] && [ "$failures" -eq "$tests" ]; then
    ok "the skeleton fails each of $tests tests of Lab2, and ends"
else
    fail "the skeleton: status $status, $tests tests of Lab2, $failures of them failed" "$log"
fi
hints=$(tr '\n' ' ' <"$log" | tr -s ' ' | grep -oF 'begin with run() in Lab2Raft/Raft.swift' | wc -l)
if [ "$hints" -ge "$tests" ]; then
    ok "each failure of the skeleton says where to begin"
else
    fail "only $hints of $tests failures of the skeleton say where to begin" "$log"
fi

# --- labs why and labs shrink: the skeleton has runs that fail

skeleton=$release/.build/debug/QuorumPackageTests.xctest
skeleton_copy=$histories/skeleton.xctest
cp "$skeleton" "$skeleton_copy"
smallest=$histories/smallest.json
ends "labs why: when a run was lost" why.log 0 "had this very failure" \
    "$labs" why testInitialElection --seed 1 --graders "$skeleton"
ends "labs why: a run that passes" why.log 1 "there is no failure to look at" \
    "$labs" why testInitialElection --seed 1 "${bundle[@]}"
ends "labs why: no seed" why.log 2 "name one test and its seed" "$labs" why testInitialElection "${bundle[@]}"
ends "labs shrink: the smallest run" shrink.log 0 "LAB_REPLAY=$smallest" \
    "$labs" shrink testInitialElection --seed 1 --to "$smallest" --graders "$skeleton"
ends "the smallest run fails again" shrink.log 1 "testInitialElection failed: noLeader" \
    env LAB_REPLAY="$smallest" "$skeleton" Lab2ATests.ElectionTests
ends "labs replay shows it" shrink.log 1 "noLeader" "$labs" replay "$smallest" --graders "$skeleton"

# soaked DIR: a failure is found, kept in DIR, tried first the next time, and can be run again.
soaked() (
    local labs=$PWD/$labs skeleton=$PWD/$skeleton kept status=0
    rm -rf "$1"
    mkdir -p "$1"
    cd "$1" || return 1
    "$labs" soak testInitialElection --seeds 5 --graders "$skeleton" || status=$?
    [ "$status" -eq 1 ] || return 1
    kept=$(ls .labs/failures/*testInitialElection-noLeader.json) || return 1
    "$labs" soak testInitialElection --seeds 5 --graders "$skeleton" | grep "1 failure was kept earlier: 1 still fails" &&
        LAB_REPLAY=$kept "$skeleton" Lab2ATests.ElectionTests | grep "testInitialElection failed: noLeader"
)
check "labs soak keeps a failure and tries it first" soak-kept.log soaked .build/soaked

# watched: labs watch tests again when a file is saved, and ends at Ctrl-C with a status.
watched() {
    local log=$logs/watch-screen.log file=Labs/Lab2Raft/Raft.swift status=0 watch
    setsid "$labs" watch Lab2A --seeds 1 --graders "$skeleton" >"$log" &
    watch=$!
    for times in 1 2; do
        for _ in $(seq 60); do
            if [ "$(grep -c "waiting for the next save" "$log")" -ge "$times" ]; then break; fi
            sleep 1
        done
        touch "$file"
    done
    kill -INT -- "-$watch"
    wait "$watch" || status=$?
    [ "$status" -eq 1 ] && [ "$(grep -c "0 points so far   0 passed, .* failed, 0 to come" "$log")" -ge 2 ]
}
check "labs watch tests at each save" watch.log watched

# What is missing is explained once in a student's first run, and then in one line of the three that XCTest prints for a test.
log=$logs/test-first-run.log
swift test --build-system native --skip-build --disable-swift-testing --package-path "$release" --filter Lab2A >"$log" 2>&1
length=$(wc -l <"$log")
tests=$(grep -cE "^Test Case '.*' started" "$log")
if [ "$length" -le $((80 + 3 * tests)) ] && grep -qE 'Lab2A: 0 of [0-9]+ points, 0 of [0-9]+ tests' "$log"; then
    ok "a student's first run prints $length lines, and the score"
else
    fail "a student's first run prints $length lines" "$log"
fi

# --- Hidden tests: dropped in, they run with the others and carry points

assemble "$release/Submission"
results=$PWD/$logs/hidden.jsonl
# A cache of its own: that of the user may remember what an earlier run of this script left there.
hidden=(env LAB_SOLUTION=Submission LAB_RESULTS="$results" LAB_SEEDS=2
    swift test --build-system native --disable-swift-testing --package-path "$release" --cache-path "$PWD/$release/.cache" --filter Lab2A)

# carries_points TARGET: the hidden test ran as a part of this target, and its line says what it is worth.
carries_points() {
    grep -E '"passed":true,"points":10,.*"test":"'"$1"'.Lab2AHiddenLeaderTests/testLeaderSurvives' "$results"
}

# added NAME LOG TARGET OPTION...: a folder that is added to a package just built runs as a part of TARGET. SwiftPM
# remembers the manifest without the folder, and that is the case to try.
added() {
    local name=$1 log=$2 target=$3
    shift 3
    rm -rf "$release/Tests/Hidden/Lab2AHiddenExample" "$results"
    check "the submission passes without hidden tests" "$log-before.log" "${hidden[@]}"
    mkdir -p "$release/Tests/Hidden/Lab2AHiddenExample"
    cp Tests/Project/HiddenExample/*.swift "$release/Tests/Hidden/Lab2AHiddenExample/"
    rm -f "$results"
    check "$name" "$log.log" "${hidden[@]}" "$@"
    check "it carries points like any other, in $target" "$log-points.log" carries_points "$target"
}
added "a hidden test runs under --manifest-cache none --filter Lab2A" hidden Lab2AHiddenExample --manifest-cache none
added "without that option it runs for its class's name" hidden-cached HiddenTests

# The hand-out shows this very test.
example=$(sed 's/[[:space:]]*$//' Tests/Project/HiddenExample/Lab2AHiddenLeaderTests.swift)
if [[ "$(sed 's/[[:space:]]*$//' HANDOUT.md)" == *"$example"* ]]; then
    ok "HANDOUT shows the hidden test that is tried here"
else
    fail "HANDOUT does not show Tests/Project/HiddenExample/Lab2AHiddenLeaderTests.swift word for word"
fi

check "typical solutions get the points that they deserve" calibration.log Tests/Project/calibration.sh
cat "$logs/calibration.log"

# --- Other ways to build and to use the kit

check "Lab 2A under the swiftbuild build system" swiftbuild.log Tests/Project/swiftbuild.sh
check "another package depends on Quorum" package.log Tests/Project/package.sh
check "labs works where it is installed" installed.log Tests/Project/installed.sh
check "labs serve runs a real cluster" serve.log Tests/Project/serve.sh
if grep '^skipped' "$logs/serve.log"; then skipped=$((skipped + 1)); fi
if git cat-file -e d48053f 2>/dev/null; then
    check "what was written against a release still works" compatibility.log Tests/Project/compatibility.sh "$release"
else
    skipped=$((skipped + 1))
    echo "skipped: the compatibility check needs git's history"
fi

# summarized: make reference prints a few lines, and keeps the rest in its log.
summarized() {
    make --no-print-directory reference LAB=Lab2A SEEDS=1 | tee "$logs/summary.log"
    grep -E 'Lab2A: ([0-9]+) of \1 points' "$logs/summary.log" && [ "$(wc -l <"$logs/summary.log")" -le 20 ] &&
        grep -F 'testReElection ' .build/reference.log
}
check "make reference prints progress and the score" summarized.log summarized
ends "the summary shows a failure's report" summarized-failure.log 1 "Replay it with:" \
    Sources/Scripts/summarize.sh "$logs/summarized-whole.log" "$skeleton_copy" Lab2ATests.ElectionTests

# --- Servers in processes of their own (labs grade --isolate). The last, since it builds something else where the reference was

check "servers in processes of their own take the same steps" isolated.log Tests/Project/isolated.sh

echo "$passed passed, $failed failed, $skipped skipped"
[ "$failed" -eq 0 ]
