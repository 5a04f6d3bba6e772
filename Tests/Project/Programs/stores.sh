#!/usr/bin/env bash
# Programs solve Lab 3. The store in Python is correct, and each planted bug is one of Tests/Lab3KVRaft/Bugs.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Programs/setup.sh
if ! command -v python3 >/dev/null; then echo "skipped: python3 is not installed" && exit; fi
solution=$kit/Sources/Lab3KVRaft/ReferenceInPython/store.py
# says TEXT: the last command of `expect` printed TEXT, perhaps across lines.
says() { holds "it says: $1" grep -qF -- "$1" <(tr -s ' \n' ' ' <"$work/output"); }

# --- The starters, and their pages after copying

cp -R "$kit/Labs/Python" "$kit/Labs/Go" .
for page in {Python,Go}/*.md; do
    while read -r link; do
        holds "$page leads to $link" test -f "$(dirname "$page")/${link%#*}"
    done < <(grep -oP '\]\(\K[^)]+' "$page")
done
if command -v go >/dev/null; then
    (cd Go && go build -buildvcs=false -o raft .)
    expect 1 "begin here" labs test Lab3ATests.KeyValueTests/testBasic --program Go/raft
else
    echo "skipped: go is not installed"
fi
cd Python
cp "$kit/Sources/Lab2Raft/ReferenceInPython/raft.py" .
expect 1 unanswered labs test testWhoDoesNotLeadSaysSo --program 'python3 store.py'
says '"begin here (Lab 3A)", which should pass'
expect 1 misuse labs test testWhoDoesNotLeadSaysSo --program 'python3 raft.py'
says 'its done has no field "store"'
expect 0 "1 of 1" labs test Lab3BTests.LateMessageTests/testASnapshotIsPassedOn --program 'python3 raft.py'

# --- A correct store

export LAB_PROGRAM='python3 store.py'
cp "$solution" .
read -r points _ < <(worth Lab3)
expect 0 "$points of $points" labs test Lab3
holds "it gets no warning" lacks "Warnings, "

# plant OLD NEW...: makes store.py the solution with these changes.
plant() {
    local text
    text=$(<"$solution")
    while (($#)); do
        holds "the solution has: $1" grep -qF -- "$1" "$solution"
        text=${text/"$1"/"$2"}
        shift 2
    done
    echo "$text" >store.py
}

# --- Stores and clerks that break the protocol

# breaks TEXT OLD NEW
breaks() {
    plant "${@:2}"
    expect 1 misuse labs test testWhoDoesNotLeadSaysSo
    says "$1"
}
finish='self.node.finish(reply.value)'
breaks "returns although no operation is under way" "$finish" "$finish; $finish"
breaks "has an effect of a server" "$finish" $'self.node._emit(\'{"effect":"truncate","index":1}\\n\')'
breaks "an address that an event has named" 'self.node = node
        self.id' 'self.node = node; node._addresses = ["C1"] * node.server_count
        self.id'
plant 'len(self.waiting))' '-1)'
expect 2 'the counts "duplicateTableEntries"' labs test testWhoDoesNotLeadSaysSo

# --- Known bugs

# catches BUG KIND OLD NEW...: the test that catches the bug in Swift catches it in Python too.
catches() {
    local test
    test=$(sed -n 's/^Expect: //p' "$kit/Tests/Lab3KVRaft/Bugs/$1.edit")
    plant "${@:3}"
    echo "$1:"
    LAB_SEEDS=10 LAB_FAILURES=1 expect 1 "failed: $2" labs test "$test"
}
is_new='request.sequence > self.last_writes.get(request.client, 0)'
remember='self.last_writes[request.client] = request.sequence'
submit='index = self.raft.start(to_bytes(request))'
catches no-duplicate-table wrongValue "$is_new" True
says 'took effect twice'
says 'state.last_writes = ['
catches numbers-below-the-last-are-new wrongValue 'request.sequence > self' 'request.sequence != self'
catches puts-are-not-remembered notLinearizable "$is_new" "operation.kind == 'put' or $is_new"
catches append-replaces wrongValue 'before + operation.value' operation.value
catches a-put-of-nothing-changes-nothing wrongValue 'before + operation.value' \
    'before + operation.value or self.values.get(operation.key, "")'
catches gets-are-remembered memoryGrows 'if operation.kind == "get":' \
    $'if operation.kind == "get":\n            self.last_writes.setdefault(request.client, 0)'
catches duplicate-table-of-a-few wrongValue "$remember" \
    "$remember; self.last_writes = dict(list(self.last_writes.items())[-16:])"
catches leader-reads-locally notLinearizable "$submit" "if request.operation.kind == 'get' and self.raft.inspect().role is Role.LEADER:
            return self.answer(request, self.state.execute(request))
        $submit"
catches answers-before-the-commit unexpectedAnswer 'self.waiting[index] = request' \
    "if request.operation.kind != 'get':
                return self.answer(request, '')
            self.waiting[index] = request"
catches followers-let-clerks-wait tooSlow 'self.answer(request, None)' pass
catches a-deposed-leader-keeps-who-waits memoryGrows 'not self.still_leads()' False
catches clerks-share-a-name wrongValue 'node.random(1, 2**52)' 1
catches clerk-numbers-each-attempt wrongValue 'self.attempt += 1' 'self.attempt += 1; self.sequence += 1'
catches clerk-forgets-the-leader timeLimit 'self.server = server' 'self.server = 0'
catches gets-have-no-time-out unanswered 'self.node.set_timer("reply", REPLY_TIMEOUT)' \
    'self.node.set_timer("reply", 10**9 if self.operation.kind == "get" else REPLY_TIMEOUT)'
catches no-snapshots logNeverCompacted 'if is_due and' 'if False and'
catches snapshots-without-being-asked unrequestedSnapshot 'self.max_raft_state = max_raft_state' \
    'self.max_raft_state = max_raft_state or 0'
catches table-not-in-the-snapshot notLinearizable 'to_bytes(self.state)' 'to_bytes(State(self.state.values, {}))'
catches restart-ignores-the-snapshot wrongValue 'self.state = from_bytes(State, data)' \
    'self.state = from_bytes(State, data) if self.node.now > self.began else self.state' \
    'self.last_executed = 0' 'self.last_executed = 0; self.began = node.now'

# --- The tools

plant "$is_new" True
expect 1 wrongValue labs replay testUnreliableOneKey --seed 1 --html run.html
expect 0 wrongValue labs shrink testUnreliableOneKey --seed 1 --seconds 2
expect 1 notLinearizable labs replay .labs/runs/testUnreliableOneKey.json

# has_shown COUNT: labs watch has ended so many rounds.
has_shown() { [ "$(grep -c 'waiting for the next save' watched)" -ge "$1" ]; }
# watches OPTION...: labs watch shows a failure, and then that its fix works.
watches() {
    plant 'self.answer(request, None)' pass
    : >watched
    LAB_STEP=1 "$project_labs" --kit "$kit" watch Lab3A --seeds 1 "$@" >>watched 2>&1 &
    holds "it tests" eventually has_shown 1
    holds "it shows the failure" grep -q tooSlow watched
    cp "$solution" store.py
    holds "it tests again after a save" eventually has_shown 2
    kill $!
    holds "it shows the fix" grep -q "now passes" watched
}
watches --program 'python3 store.py 2>>errors.log'
watches --program 'python3 built' --build 'cp store.py built'
expect 2 "names no file here" labs watch Lab3A --program true
