#!/usr/bin/env bash
# Programs get the same tests, reports and tools as solutions in Swift, and one that breaks the protocol gets one report.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Programs/setup.sh

# --- What is refused

expect 2 "needs a program" labs test Lab2A
onto_a_full_disk() { "$@" >/dev/full; }
expect 2 "output can't be written" onto_a_full_disk labs test testInitialElection --program "python3 '$kit/Labs/Python/raft.py'"
expect 2 "only Lab2, Lab3 and MIT3" labs test Lab4A --program true
expect 2 "takes no --program" labs grade Lab2A --program true
LAB_PROGRAM=true expect 2 "only with solutions in Swift" labs play Lab2A

# --- Programs that break the protocol

done='{"effect":"done","handle":1,"role":"follower","term":0,"commitIndex":0}'
# fails TEXT PROGRAM: the test fails, although the program answers its first event.
fails() { expect 1 "$1" flowing labs test testInitialElection --program "read -r event; echo '${done/1/0}'; $2"; }
# flowing COMMAND...: prints its output as one line, so that it does not matter where a report wraps.
flowing() { "$@" 2>&1 | tr -s ' \n' ' '; }
# answering LINE: a program that gives this answer to every event.
answering() { printf '%s\n' "$1" >answer && echo 'while read -r event; do cat answer; done'; }

expect 2 "could not be started. It printed: sh: 1: ./missing: " flowing labs test Lab2A --program ./missing
holds "no other test tries it" lacks Score
fails "wrote a line that is not JSON: got an event" "read -r event; echo got an event; cat"
fails "has an unknown effect" "$(answering '{"effect":"sned"}')"
fails 'has the unknown field "voted_for"' "$(answering "${done%\}},\"voted_for\":1}")"
fails 'needs an integer from 0 to 2 in "to"' "$(answering '{"effect":"send","to":3,"message":{"type":"A"}}'$'\n'"$done")"
fails "appends at index 2, although the log ends at index 0" "$(answering '{"effect":"append","index":2,"entries":[]}'$'\n'"$done")"
fails 'repeats the key "term"' "$(answering "${done%\}},\"term\":-5}")"
for effect in '"compact","term":1,"data":""' '"apply","term":1,"command":""'; do
    fails 'to 1000000 in "index"' "$(answering "{\"index\":10000000,\"effect\":$effect}"$'\n'"$done")"
done
fails 'to 1000000 in "commitIndex"' "$(answering "${done%0\}}10000000}")"
fails "makes the log longer than" "$(answering '{"effect":"compact","index":999999,"term":1,"data":""}
{"effect":"append","index":1000000,"entries":[{"term":1},{"term":1}]}'$'\n'"$done")"
# refuses TEXT EFFECT...: the fields of each effect are given without their braces.
refuses() { fails "$1" "$(answering "$(printf '{"effect":%s}\n' "${@:2}")"$'\n'"$done")"; }
refuses 'an integer from 0 on in "call"' '"send","to":0,"call":"one","message":{"type":"A"}'
refuses 'with a string "type"' '"send","to":0,"call":1,"message":{}'
refuses 'to 2 in "to"' '"send","to":"C0","message":{"type":"A"}'
refuses 'in base64, with padding, in "bytes"' '"save","bytes":"abc"'
refuses 'in base64, with padding, in "snapshotBytes"' '"save","bytes":"","snapshotBytes":7'
for keeps in '[0,0,4]' '[4,0,1]' '[0,2,1]' '[0,-1,1]' '[0,1]' '"all"'; do
    refuses 'a range of the last save in "keeps"' '"save","bytes":"YWJj"' '"save","bytes":"YWJj","keeps":'"$keeps"
done
refuses 'to 1000000 in "index"' '"snapshotAt","index":-1,"term":1'
refuses 'lacks the field "term"' '"snapshotAt","index":1'
refuses "outside the event command" '"accept","index":1,"term":1'
refuses 'true or false in "isAside"' '"log","text":"a","isAside":"yes"'
refuses 'crashed, blocked or misuse in "kind"' '"abort","kind":"twoLeaders","text":"a"'
refuses 'crashed, blocked or misuse in "kind"' '"abort","kind":"notJudged","text":"a"'
refuses 'a list in "lines"' '"abort","kind":"crashed","text":"a","lines":"b"'
refuses "which only a clerk does" '"return"'
fails 'true or false in "continues"' "$(answering "${done%\}},\"continues\":1}")"
fails "names another handle" "$(answering "${done/1/0}")"
fails "beyond the limit of 64" "$(answering "$(printf '{"effect":"send","to":0,"message":{"type":"%s"}}\n' {1..65})"$'\n'"$done")"
fails "follows done" "$(answering "$done"$'\n'"$done")"
fails "ended with status 3. It printed: the cause" "read -r event; echo the cause >&2; exit 3"
fails "It printed: TypeError: the cause" "read -r event; printf 'TypeError: the cause\\n  at f\\nNode.js\\n' >&2; exit 1"
fails "only for effects" "$(answering '{ term: 1 }')"
fails 'The event: {"event":"start"' "read -r event; kill -9 \$\$"
fails "over 100,000 effects" "read -r event; yes '{\"effect\":\"log\",\"text\":\"again\"}'"
fails "is longer than 16 MB" "read -r event; yes | tr -d '\\n'"
LAB_WATCHDOG=1 fails "wrote no done within 1 s" "yes >&2"
LAB_WATCHDOG=1 fails "wrote no done within 1 s" "sleep 600"
LAB_WATCHDOG=1 fails "wrote no done within 1 s" "while :; do /bin/true; done"

# --- Programs that keep the protocol, and only elect nobody

# idle [COMMAND]: a program that runs the command for each event, and then ends the step.
idle() { echo "while read -r event; do ${1:-:}; h=\${event#*handle\\\":}; echo '${done/1/\'\$\{h%%,*\}\'}'; done"; }
printf '%s\n' '{"effect":"log","text":"\ud83d"}' '{"effect":"timer","name":"t","after":1.0E8}' \
    '{"effect":"append","index":1.0,"entries":null}' >spellings
expect 1 noLeader labs test testInitialElection --program "$(idle 'cat spellings')"
# A server that always continues lets no time pass.
expect 1 livelock labs test testInitialElection --program "$(done="${done%\}},\"continues\":true}" idle)"
expect 1 noLeader labs test testInitialElection --program "[ \$(ulimit -d) = $(ulimit -H -d) ] && $(idle)"

# This program takes two seconds to start, but spends most of them waiting for a processor.
processor=$(taskset -cp $$ | grep -oE '[0-9]+$')
neighbours=()
for _ in 1 2 3 4; do
    setsid taskset -c "$processor" timeout 20 sh -c 'while :; do :; done' &
    neighbours+=($!)
done
LAB_WATCHDOG=1 expect 1 noLeader labs test testInitialElection --program \
    "timeout 2 taskset -c $processor sh -c 'while :; do :; done'; $(idle)"
kill "${neighbours[@]}" || true

# --- A program's text stays text

# is_text: the last command of `expect` printed no escape, bell or C1 control.
is_text() { ! LC_ALL=C grep -aP '\x1b|\x07|\xc2[\x80-\x9f]' "$work/output"; }
code='\u001b[2J\u0007\u009b'
printf '%s\n' "{\"effect\":\"log\",\"text\":\"$code\"}" \
    "{\"effect\":\"send\",\"to\":1,\"message\":{\"type\":\"T$code\",\"f$code\":\"$code\"}}" >codes
printf 'panic: \033[2J\007\nmain.main()\n' >errors
crashing=$(idle "case \$event in *start*) cat codes ;; *) cat errors >&2; exit 2 ;; esac")
for tool in test "replay --seed 1" "shrink --seed 1" "soak --seeds 2"; do
    read -ra words <<<"$tool"
    status=1
    if [[ $tool == shrink* ]]; then status=0; fi
    expect "$status" crashed labs "${words[@]}" testInitialElection --program "$crashing"
    holds "labs $tool prints only text" is_text
done
expect 1 "main.main()" labs replay testInitialElection --seed 1 --program "$crashing"
rm -r .labs

# A program that ignores its input, and its child, end with the tests.
is_gone() { ! pgrep -f "^sleep 86399.$$" >/dev/null; }
is_running() { ! is_gone; }
for ending in test:TERM test:KILL replay:KILL; do
    LAB_WATCHDOG=600 "$project_labs" --kit "$kit" "${ending%:*}" testInitialElection --program "sleep 86399.$$ & sleep 86399.$$" >/dev/null &
    holds "the program starts" eventually is_running
    disown && kill -s "${ending#*:}" $!
    holds "it does not outlive $ending" eventually is_gone
done

# --- The starters

if command -v go >/dev/null; then
    (cd "$kit/Labs/Go" && go build -buildvcs=false -o "$folder/raft" .)
    expect 1 'begin here (Lab 2A)' flowing labs test testInitialElection --program ./raft
else
    echo "skipped: go is not installed"
fi
if ! command -v python3 >/dev/null; then echo "skipped: python3 is not installed" && exit; fi
cp "$kit/Labs/Python/quorum.py" .
solution=$kit/Sources/Lab2Raft/ReferenceInPython/raft.py
cp "$solution" raft.py
export LAB_PROGRAM='python3 raft.py'
expect 0 "285 of 285" labs test Lab2
holds "it gets no warning" lacks "Warnings, "
expect 0 "MIT3D" labs test MIT3D

# plant OLD NEW: makes raft.py the solution with one change.
plant() {
    local text
    text=$(<"$solution")
    holds "the solution has: $1" grep -qF -- "$1" "$solution"
    echo "${text/"$1"/"$2"}" >raft.py
}

# --- Seed 1 of every test comes first

few='Lab2.*/(testInitialElection|testBasicAgree|testCrashAfterVote)$'
# recorded NAME COMMAND...: keeps the results, and the events of each process of the program, in files of that name.
recorded() { LAB_RESULTS=$1.jsonl LAB_PROGRAM="tee $1.events.\$\$ | python3 raft.py" "${@:2}"; }
# Each process of the tests sends one start of its own, to learn the program's traits.
events() { cat "$1".events.* | grep -vc '"event":"start"'; }
runs() { grep -oE '"(digest|seed|test)":[^,]+' "$1.jsonl"; }
LAB_SEEDS=3 recorded usual expect 0 "3 of 3" "$QUORUM_PROGRAM_TESTS" "$("$QUORUM_PROGRAM_TESTS" --list-tests | grep -E "$few" | paste -sd ,)"
for jobs in 1 2; do
    LAB_JOBS=$jobs LAB_SEEDS=3 recorded "jobs$jobs" expect 0 "Seed 1 of 3 tests: no unsafe behaviour" labs test "$few"
    holds "the results are those of one pass" cmp <(runs usual) <(runs "jobs$jobs")
    holds "and so is the work" test "$(events usual)" -eq "$(events "jobs$jobs")"
done
plant 'PersistentState(self.term, self.voted_for)' 'PersistentState(self.term, None)'
LAB_SEEDS='' LAB_RESULTS=failed.jsonl expect 1 "Seed 1 has failed, so no other ran" labs test "$few"
holds "the score is for one seed" grep -q "Score, with 1 seed for each test" "$work/output"
holds "each test has run once" test "$(wc -l <failed.jsonl)" -eq 3
LAB_SEEDS=2 expect 1 "Score, with 2 seeds for each test" labs test "$few"
# Only the tests that follow the first are nondeterministic, so the second runs that have waited must find it.
plant 'self.node.random(*' '(__import__("random").randint if len(self.node.peers) > 3 else self.node.random)(*'
LAB_SEEDS=2 expect 1 'The first output that differs' labs test 'Lab2.*/(testInitialElection|testManyElections)$'

# --- A program says what it lacks, and which words its reports use

about() { idle | sed "s/\"role\"/\"about\":$1,&/"; }
expect 1 "of the engine" flowing labs test 'Lab2B.*(ClusterOfOne|BasicAgree)' --program \
    "$(about '{"lacks":["clusterOfOne"],"words":{"solution":"engine"}}')"
holds "the summary says what was left out" grep -qF "Left out: the tests of a cluster of one" "$work/output"
expect 2 'has the unknown name "elections"' flowing labs test Lab2A --program "$(about '{"lacks":["elections"]}')"

# --- The order of a step's messages does not matter, but other randomness does

plant 'in self.node.peers:' 'in __import__("random").sample(list(self.node.peers), len(self.node.peers)):'
expect 0 "1 of 1" labs test testManyElections
plant 'self.node.random(*' '__import__("random").randint(*'
expect 1 'The first output that differs, from S0' labs test testInitialElection
holds "the report shows the timer" grep -q 'second run: .*"effect":"timer"' "$work/output"
# Only one of the two runs has the first done of the process. S2 times out first, and later in each run.
plant 'self.node.random(*' 'next(TIMEOUTS) if self.node.me == 2 else self.node.random(*'
sed -i '/^ELECTION_TIMEOUTS/a TIMEOUTS = __import__("itertools").count(200)' raft.py
expect 1 'The first output that differs, from S2' labs test testInitialElection --program \
    "python3 raft.py | sed -u '0,/\"effect\":\"done\"/s//&,\"about\":{}/'"

# --- A bug gets its report, and every printed command works

plant 'PersistentState(self.term, self.voted_for)' 'PersistentState(self.term, None)'
expect 1 "notDurable" labs test testCrashAfterVote
plant ' and is_up_to_date' ''
unset LAB_PROGRAM
LAB_SEEDS=10 expect 1 "votedForOutdated" labs test testRejoin --program 'python3 raft.py'
cp "$work/output" report
holds "it has the program's variables" grep -q 'S[0-9]: .*voted_for = ' report
holds "it has nothing of the adapter" lacks adapter
holds "it offers commands" test "$(grep -c " --program 'python3 raft.py'$" report)" -ge 3
while IFS= read -r command; do
    status=1
    if [[ $command == *" shrink "* ]]; then status=0; fi
    expect "$status" votedForOutdated bash -c "$command"
done < <(grep " --program 'python3 raft.py'$" report | sort -u)
export LAB_PROGRAM='python3 raft.py'
run=$(echo .labs/runs/*.json)
expect 1 "the timeline" labs replay "$run" --html run.html --trace run.jsonl
expect 1 votedForOutdated labs soak testRejoin --seeds 5
holds "no stored file names the program" test -z "$(grep -rl raft.py .labs run.html run.jsonl)"

# The spare copies share no global variable with the servers.
plant 'PersistentState(self.term, self.voted_for))' 'PersistentState(self.term, None)); VOTES[self.node.me, self.term] = self.voted_for'
sed -i 's/= saved.voted_for/= VOTES.get((node.me, saved.term))/; s/^BATCH_SIZE = 64/&; VOTES = {}/' raft.py
expect 1 "notDurable" labs test testCrashAfterVote

# A message that names its request is a reply, also for the invariants.
plant 'if message.term > self.term:' 'if message.term > self.term and isinstance(message, (RequestVote, AppendEntries)):'
expect 1 "termIgnored" labs test testRefusalsComeLate

plant 'request.leader_commit, reply.request_index))' '0, reply.request_index))'
expect 1 "Departure" labs test testBasicAgree
