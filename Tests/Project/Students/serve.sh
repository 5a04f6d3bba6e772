#!/usr/bin/env bash
# `labs serve` with real processes, sockets and disks. Needs the launcher in .build/reference, or LABS naming another.
# What needs redis-cli, Python's redis, node-redis, mounts or network namespaces is skipped without them. Nothing here
# depends on how long something takes, except the long checks that `serve.sh --all` adds, which need an idle machine.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
labs=$project_labs
work=.build/serve-check
rm -rf "$work"
mkdir -p "$work"
export LAB_SOLUTION=reference
ulimit -c 0
started=()
namespaces=()

clean_up() {
    local pid namespace
    for pid in $(jobs -p); do kill "$pid" 2>/dev/null || true; done
    wait || true
    for namespace in "${namespaces[@]}"; do ip netns delete "$namespace"; done
    umount "$work/small" 2>/dev/null || true
}
trap clean_up EXIT

# eventually WHAT COMMAND...: the command succeeds within `patience` seconds, by default a minute.
eventually() {
    local what=$1 end=$((SECONDS + ${patience:-60}))
    shift
    until "$@" >"$work/output" 2>&1; do
        if [ "$SECONDS" -ge "$end" ]; then
            tail -n 20 "$work/output" "$work"/*.log
            echo "error: never true: $what"
            exit 1
        fi
        sleep 0.1
    done
    echo "ok: $what"
}

is_gone() { ! kill -0 "$1" 2>/dev/null; }
has_started() { grep -q '^Try' "$work/cluster.log" || is_gone "$supervisor"; }

# start LAB OPTION...: starts a local cluster on free ports, and sets `ports` and `started`.
start() {
    # The job opens the file later, so the last cluster's log could still be read.
    : >"$work/cluster.log"
    "$labs" serve "$@" --port 0 >"$work/cluster.log" 2>&1 &
    supervisor=$!
    patience=900 eventually "labs serve $* starts" has_started
    expect 0 "Try: redis-cli -p " cat "$work/cluster.log"
    mapfile -t ports < <(sed -n 's/^  S[0-9]*  127.0.0.1:\([0-9]*\) .*/\1/p' "$work/cluster.log")
    mapfile -t started < <(awk '/^  S[0-9]/ { print $4 }' "$work/cluster.log")
}

# stop: types Ctrl-C.
stop() {
    local pid
    kill -INT "$supervisor"
    holds "Ctrl-C ends it with status 0" wait "$supervisor"
    while read -r pid; do holds "it leaves no server running" is_gone "$pid"; done \
        < <(sed -n 's/.* pid //p' "$work/cluster.log")
}

# send HOST PORT COMMAND...: sends inline commands without any Redis client, and prints the answers.
send() {
    exec 3<>"/dev/tcp/$1/$2" || return
    printf '%s\n' "${@:3}" QUIT >&3
    tr -d '\r' <&3 | sed '$d'
}
ask() { (send 127.0.0.1 "${ports[$1]}" "${@:2}"); }
# says TEXT COMMAND...: the command prints this line.
says() { "${@:2}" | grep -xF -- "$1" >/dev/null; }
# set_large KEY SIZE: writes a value of this many bytes at the first server.
set_large() { says +OK ask 0 "$(printf '%s\r\n' '*3' "\$3" SET "\$${#1}" "$1" "\$$2" "$(printf '%0*d' "$2" 0)")"; }
# field NAME: a field of the first server's INFO.
field() { ask 0 INFO | sed -n "s/^$1://p"; }
find_leader() {
    for leader in "${!ports[@]}"; do
        if says role:leader ask "$leader" INFO; then return; fi
    done
    return 1
}

# --- What is refused before a member starts

peers=192.0.2.1:7400,192.0.2.2:7400,192.0.2.3:7400
echo short >"$work/short"
head -c 24 /dev/urandom | base64 >"$work/secret"
head -c 24 /dev/urandom | base64 >"$work/password"
expect 2 "--id 3 is not understood" "$labs" serve Lab3 --id 3 --peers "$peers"
expect 2 "needs --secret-file for peers and --password-file" "$labs" serve Lab3 --id 0 --peers "$peers"
expect 2 "--password-file for clients" "$labs" serve Lab3 --id 0 --peers "$peers" --secret-file "$work/secret"
expect 2 "must hold 16 to 1024 bytes" "$labs" serve Lab3 --id 0 --peers "$peers" --secret-file "$work/short"

# --- A member starts empty only at its first start

port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
ports=("$port")
alone=("$labs" serve Lab3 --id 0 --peers "127.0.0.1:$port" --timeout 60s --data "$work/alone")
# run_alone COMMAND ANSWER OPTION...: starts the member, sends it one command, and kills it.
run_alone() {
    "${alone[@]}" "${@:3}" >"$work/alone.log" 2>&1 &
    local pid=$!
    patience=900 eventually "the member answers $1" says "$2" ask 0 "$1"
    { kill -9 "$pid" && wait "$pid"; } 2>/dev/null || true
}
expect 2 "If S0 has never run, add --first-start" "${alone[@]}"
holds "a refused start creates nothing" test ! -e "$work/alone"
run_alone "SET a kept" +OK --first-start
expect 2 "leave out --first-start" "${alone[@]}" --first-start
mv "$work/alone" "$work/moved"
mkdir "$work/alone"
expect 2 "is missing or empty" "${alone[@]}"
mv -T "$work/moved" "$work/alone"
run_alone "GET a" kept

# --- A killed leader, and a value that survives

data=$work/data
start Lab3 --data "$data" --restart 1s --timeout 60s --append-length
holds "a write" says +OK ask 0 "SET greeting hello"
holds "an append at another server" says :11 ask 1 "APPEND greeting -world"
eventually "there is a leader" find_leader
kill -9 "${started[leader]}"
holds "the value survives kill -9 of the leader" says hello-world ask $(((leader + 1) % 3)) "GET greeting"
eventually "the server is restarted" grep "^S$leader restarted, pid" "$work/cluster.log"
eventually "it answers again" says hello-world ask "$leader" "GET greeting"
holds "both leaders were announced" test "$(grep -c '^S. is the leader of term' "$work/cluster.log")" -ge 2
expect 1 "is in use by another server" "$labs" serve Lab3 --data "$data" --port 0
expect 1 "cannot listen on 127.0.0.1:${ports[0]}" "$labs" serve Lab3 --data "$work/other" --port "${ports[0]}" --servers 1

if command -v redis-cli >/dev/null && command -v redis-benchmark >/dev/null; then
    expect 0 hello-world redis-cli -p "${ports[2]}" GET greeting
    expect 0 hello-world redis-cli -p "${ports[2]}" -3 GET greeting
    expect 0 commit_index: redis-cli -p "${ports[2]}" INFO
    expect 0 "unknown command 'DEL'" redis-cli -p "${ports[2]}" DEL greeting
    head -c 3000000 /dev/zero >"$work/large"
    expect 0 "3000000 bytes exceed the limit of 262144" redis-cli -p "${ports[2]}" -x SET large <"$work/large"
    # Enough for several snapshots.
    expect 0 '"GET"' redis-benchmark -p "${ports[2]}" -t ping,set,get -n 2000 -r 500 -d 100 -P 4 --csv
else
    echo "skipped: redis-cli is not installed"
fi
if python3 -c 'import redis' 2>/dev/null; then
    expect 0 "[True, 3, b'\\xff\\x00\\xc3', None] True" python3 -c "
import redis
from redis.backoff import NoBackoff
from redis.retry import Retry
client = redis.Redis(
    host='127.0.0.1', port=${ports[1]}, socket_timeout=60, client_name='a', retry=Retry(NoBackoff(), 0))
assert client.client_getname() in ('a', b'a')
pipeline = client.pipeline(transaction=False).set('b', b'\xff\x00').append('b', b'\xc3').get('b').get('none')
print(pipeline.execute(), client.info()['term'] > 1)"
else
    echo "skipped: Python's redis is not installed"
fi
export NODE_PATH=${NODE_PATH:+$NODE_PATH:}/usr/share/nodejs
if node -e 'require("redis")' 2>/dev/null; then
    expect 0 '["OK",2,"12",null,"a"]' node -e "
const socket = { host: '127.0.0.1', port: ${ports[1]}, connectTimeout: 60000, reconnectStrategy: () => new Error() };
const client = require('redis').createClient({ socket, name: 'a' });
client.connect()
    .then(() => Promise.all([
        client.set('n', '1'), client.append('n', '2'), client.get('n'), client.get('none'), client.clientGetName()]))
    .then(answers => { console.log(JSON.stringify(answers)); return client.quit(); });"
else
    echo "skipped: node-redis is not installed"
fi

# A process that knows all but the secret. It opens the handshake as S1, and signs with the empty key.
expect 0 "the secrets differ" python3 -c "
import hashlib, hmac, socket
peer = socket.create_connection(('127.0.0.1', ${ports[0]})).makefile('rwb', 0)
def exchange(message):
    peer.write((len(message) + 1).to_bytes(4, 'big') + b'\1' + message)
    return peer.read(4096)[5:]
hello = bytes([1, 1, 0]) + hashlib.sha256(b'a 3-server Lab3 cluster named $(cut -d ' ' -f 2 "$data/cluster")').digest()
hello += bytes(16)
print(exchange(hmac.digest(b'', b'caller' + hello + exchange(hello), 'sha256')))"
stop

# --- Clients that never read, under a cap on memory

start Lab3 --data "$work/capped" --servers 1 --timeout 60s
holds "it says that the store is new" grep -q "^Lab3 is running, with a new, empty store in" "$work/cluster.log"
prlimit --pid "${started[0]}" --as=$((768 << 20))
holds "a large write" set_large k 262144
has_few_sockets() { [ "$(find "/proc/${started[0]}/fd" -lname 'socket:*' | wc -l)" -lt 5 ]; }
(
    for _ in $(seq 120); do
        exec {client}<>"/dev/tcp/127.0.0.1/${ports[0]}"
        printf 'GET k\n%.0s' {1..200} >&"$client"
    done
    holds "another client is served meanwhile" says +PONG ask 0 PING
    patience=600 eventually "clients that do not read are dropped" has_few_sockets
)
holds "the server survives them" says +OK ask 0 "SET a 1"
stop

# --- The snapshot threshold follows the snapshot

# threshold_grows LAB: with a snapshot of 1.5 MiB, the log may exceed the initial threshold of 64 KiB.
threshold_grows() {
    start "$1" --data "$work/threshold-$1" --servers 1 --timeout 60s
    for key in {1..6}; do holds "a large write" set_large "$key" 262144; done
    holds "a smaller write" set_large 7 100000
    holds "a last write" set_large 8 1
    holds "$1 has taken a snapshot" test "$(field snapshot_bytes)" -gt 1000000
    holds "its threshold has grown" test "$(field raft_state_bytes)" -gt 100000
    stop
}
threshold_grows Lab3

# --- Stored data

# Three servers built from ebf4bff2 wrote it, with --max-raft-state 1000, for `APPEND digits N` from 1 to 40.
tar -xzf Tests/Project/Compatibility/serve-data.tar.gz -C "$work"
start Lab3 --data "$work/stored" --timeout 60s
holds "stored data opens" says "$(seq -s '' 40)" ask 0 "GET digits"
holds "it has a snapshot" test "$(field snapshot_bytes)" -gt 0
holds "by default, APPEND answers OK" says +OK ask 1 "APPEND digits ."
stop

# --- A follower that has lost an entry which it had acknowledged

start Lab3 --data "$work/lost" --restart 0s --timeout 60s
holds "a write" says +OK ask 0 "SET a 1"
eventually "there is a leader" find_leader
follower=$(((leader + 1) % 3))
has_caught_up() { says "$(ask "$leader" INFO | grep commit_index)" ask "$follower" INFO; }
cp "$work/lost/S$follower/journal" "$work/journal"
holds "the write that it will lose" says +OK ask "$leader" "SET a 2"
eventually "the follower has it" has_caught_up
term=$(ask "$leader" INFO | grep term:)
mv "$work/journal" "$work/lost/S$follower/journal"
kill -9 "${started[follower]}"
holds "the others go on" says +OK ask "$leader" "SET a 3"
# A busy machine can cause an election, which ends the stall before it is reported.
is_reported() { grep "S$follower is stuck at commit index" "$work/cluster.log" || ! says "$term" ask "$leader" INFO; }
eventually "the follower says that it is stuck" is_reported
kill -9 "${started[leader]}"
eventually "a new leader takes a write" says +OK ask "$follower" "SET a 4"
eventually "there is a leader" find_leader
eventually "the follower catches up" has_caught_up
stop

# --- The next start has the data, unless something is wrong with it

# The start of a record, in place of the zeros at the end of the file.
LC_ALL=C sed -i '$s/\x00*$/\xa5\x00\x01/' "$data/S0/journal"
start Lab3 --data "$data" --no-restart
holds "it says that it has resumed" grep -q "^Lab3 has resumed, with the data in" "$work/cluster.log"
holds "a torn tail is dropped" grep -q "S0 dropped 3 bytes" "$work/cluster.log"
eventually "the next start has the data" says hello-world ask 0 "GET greeting"
kill -9 "${started[1]}" "${started[2]}"
expect 0 "-TIMEOUT no answer from a majority within 2.5s; the outcome is unknown" ask 0 "SET greeting lost"
{ kill -9 "$supervisor" && wait "$supervisor"; } 2>/dev/null || true
is_closed() { ! ask 0 PING; }
eventually "a server does not outlive labs serve" is_closed

serve=("$labs" serve Lab3 --port 0 --data "$data")
expect 2 "holds a cluster of 3: use --servers 3" "${serve[@]}" --servers 5

# survives PROBLEM: a cluster starts without S0, and says why.
survives() {
    start Lab3 --data "$data" --timeout 60s --restart 0s
    expect 0 "$1" cat "$work/cluster.log"
    expect 0 "S0  127.0.0.1:${ports[0]}  down" cat "$work/cluster.log"
    holds "the majority has the data" says hello-world ask 1 "GET greeting"
}
mv "$data/S0" "$work/S0"
survives "S0 is missing or empty"
mv "$data/S2" "$work/S2"
kill -9 "${started[2]}"
eventually "a server whose directory has gone is not restarted" grep "S2 stopped with status 1" "$work/cluster.log"
holds "the last server keeps running" says +PONG ask 1 PING
stop
expect 1 "1 of 3 servers started, which is not a majority" "${serve[@]}"
mv "$work/S2" "$data/S2"
cp -R "$data/S1" "$data/S0"
survives "belongs to S1 of a 3-server Lab3 cluster"
stop
cp "$work/S0/journal" "$data/S0"
printf 'damage' | dd of="$data/S0/journal" bs=1 seek=130 conv=notrunc status=none
survives "S0/journal is corrupt at byte"
stop
rm "$data/S0/journal"
survives "S0/journal is missing"
stop

# The first start fails at the cluster's file, at a server's journal, or at its second file.
mkdir "$work/small"
if mount -t tmpfs -o size=4m tmpfs "$work/small" 2>/dev/null; then
    for pages in 0 1 2; do
        head -c $(((4 << 20) - pages * $(getconf PAGESIZE))) /dev/zero >"$work/small/filler"
        expect $((pages == 0 ? 2 : 1)) "free space" "$labs" serve Lab3 --port 0 --data "$work/small/data"
        rm "$work/small/filler"
        start Lab3 --data "$work/small/data" --timeout 60s
        holds "after a start on a full disk, all servers start" test "$(grep -c '^  S.* pid' "$work/cluster.log")" -eq 3
        stop
        rm -r "$work/small/data"
    done
else
    echo "skipped: a small file system cannot be mounted"
fi

# A limit on the size of files stands in for a full disk.
printf '#!/usr/bin/env bash\nulimit -f 400\nexec "%s" "$@"\n' "$labs" >"$work/limited"
chmod +x "$work/limited"
labs=$work/limited start Lab3 --data "$work/full" --servers 1
holds "writes succeed while there is room" says +OK ask 0 "SET a 1"
value=$(printf '%03000d' 0)
for key in $(seq 200); do
    if says +OK ask 0 "SET $key $value" >/dev/null 2>&1; then acknowledged=$key; else break; fi
done
eventually "a full disk stops the server" is_gone "$supervisor"
expect 0 "S0/journal: File too large" cat "$work/cluster.log"
start Lab3 --data "$work/full" --servers 1 --timeout 60s
holds "with room again, the last acknowledged write is there" says "$value" ask 0 "GET $acknowledged"
stop

# --- Members on several machines, with a partition

inside() { ip netns exec "${namespaces[$1]}" "${@:2}"; }
member() { inside "$1" bash -c "$(declare -f send); send \"\$@\"" - "192.0.2.$(($1 + 1))" 7400 "${@:2}"; }
trusted() { member "$1" "AUTH $(cat "$work/password")" "${@:2}" | sed 1d; }
find_member() {
    for leader in 0 1 2; do
        if says role:leader trusted "$leader" INFO; then return; fi
    done
    return 1
}
# start_member ID SECRET OPTION...
start_member() {
    ip netns exec "${namespaces[$1]}" "$labs" serve Lab3 --id "$1" --peers "$peers" --data "$work/member$1" \
        --timeout 2s --secret-file "$2" --password-file "$work/password" "${@:3}" >"$work/member$1.log" 2>&1 &
    started[$1]=$!
}
if ip netns add "quorum-$$-switch" 2>/dev/null; then
    switch=quorum-$$-switch
    namespaces[3]=$switch
    ip -n "$switch" link add bridge up type bridge
    for id in 0 1 2; do
        ip netns add "quorum-$$-$id"
        namespaces[id]=quorum-$$-$id
        ip -n "$switch" link add "port$id" up master bridge type veth peer name eth0 netns "${namespaces[id]}"
        inside "$id" sh -c "ip address add 192.0.2.$((id + 1))/24 dev eth0; ip link set eth0 up; ip link set lo up"
    done
    head -c 24 /dev/urandom | base64 >"$work/wrong"
    start_member 0 "$work/secret" --first-start
    start_member 1 "$work/secret" --first-start
    start_member 2 "$work/wrong" --first-start
    eventually "a member with another secret is refused" grep "the secrets differ" "$work/member2.log"
    holds "it warns that traffic is not encrypted" grep -q "traffic is not encrypted" "$work/member2.log"
    holds "a member says that it has no data yet" grep -q "^Data: .* (empty)" "$work/member2.log"
    kill "${started[2]}"
    wait "${started[2]}" 2>/dev/null || true
    start_member 2 "$work/secret"
    eventually "three members take a write" says +OK trusted 2 "SET side before"
    holds "a member says that it has resumed" grep -q "^Data: .* (resumed)" "$work/member2.log"
    expect 0 "-NOAUTH" member 2 "GET side"
    eventually "there is a leader" find_member
    ip -n "$switch" link set "port$leader" nomaster
    expect 0 "-TIMEOUT" trusted "$leader" "SET other minority"
    eventually "the majority goes on" says +OK trusted $(((leader + 1) % 3)) "SET side majority"
    expect 0 "-TIMEOUT" trusted "$leader" "GET side"
    ip -n "$switch" link set "port$leader" master bridge
    eventually "the old leader sees the write once the partition heals" says majority trusted "$leader" "GET side"
    kill "${started[@]}"
else
    echo "skipped: network namespaces cannot be created"
fi

# --- --check

expect 0 "history.jsonl: linearizable" env -C "$work" "$labs" serve Lab3 --check --minutes 0.1

# A crash ends the check, and its history is kept.
env -C "$work" "$labs" serve Lab3 --check --minutes 10 >"$work/check.log" 2>&1 &
supervisor=$!
patience=600 eventually "the check has caused two faults" awk '/ s  / { n++ } END { exit n < 2 }' "$work/check.log"
crash_servers() { xargs -r kill -ABRT <"/proc/$supervisor/task/$supervisor/children" || true; }
has_crashed() { is_gone "$supervisor" || ! crash_servers; }
eventually "a crash ends the check" has_crashed
expect 0 "history.jsonl: linearizable" cat "$work/check.log"
expect 0 "see its message above. The history is in" cat "$work/check.log"

# The rest takes minutes, or builds other servers.
[ "${1:-}" = --all ] || exit 0

# --- The other labs

for lab in Lab6 Lab8; do
    expect 0 "history.jsonl: linearizable" env -C "$work" "$labs" serve "$lab" --check --minutes 0.1
done
threshold_grows Lab8

# --- With its default settings, redis-py does not repeat a write that waits for a majority

if python3 -c 'import redis' 2>/dev/null; then
    start Lab3 --data "$work/retries" --restart 12s --append-length
    eventually "there is a leader" find_leader
    kill -9 "${started[(leader + 1) % 3]}" "${started[(leader + 2) % 3]}"
    expect 0 "60 timed out" python3 -c "
import redis
from concurrent.futures import ThreadPoolExecutor
def times_out(number):
    try:
        redis.Redis(host='127.0.0.1', port=${ports[leader]}).append('once', f'{number},')
    except redis.ResponseError as error:
        return 'the outcome is unknown' in str(error)
print(list(ThreadPoolExecutor(60).map(times_out, range(60))).count(True), 'timed out')"
    eventually "the majority is back" says +OK ask "$leader" "SET a 1"
    holds "no append was applied twice" test -z "$(ask "$leader" "GET once" | sed 1d | tr , '\n' | sort | uniq -d)"
    stop
fi

# --- A store of 100 MiB

start Lab3 --data "$work/growing" --timeout 60s
eventually "there is a leader" find_leader
term=$(ask "$leader" INFO | grep term:)
expect 0 '"SET"' redis-benchmark -p "${ports[leader]}" -t set -n 102400 -r 1000000000 -d 1024 --csv
holds "100 MiB cause no election" says "$term" ask "$leader" INFO
for pid in "${started[@]}"; do
    holds "a server peaks below 600 MiB" test "$(awk '/VmHWM/ { print $2 }' "/proc/$pid/status")" -lt $((600 << 10))
done
stop

# --- Known bugs that only a crash reveals

for bug in Lab2Raft/leaders-do-not-save-their-entries Lab3KVRaft/table-not-in-the-snapshot; do
    "$labs" zoo "Tests/${bug%/*}/Bugs" --only "${bug#*/}" --to "$work"
    for _ in 1 2 3; do
        LAB_SOLUTION=$work/${bug#*/} expect 1 "not linearizable" env -C "$work" "$labs" serve Lab3 --check
    done
done

# --- A planted bug, and an unfinished solution

export LAB_SOLUTION=$work/solution
copy_reference "$LAB_SOLUTION"
# Any server answers a get from its own state.
server=$LAB_SOLUTION/Lab3KVRaft/KVServer.swift
sed -i 's/self.replica.execute(/self.answerStale(/' "$server"
holds "the bug is planted" grep -q answerStale "$server"
cat >>"$server" <<'SWIFT'
extension KVServer {
    func answerStale(_ request: ClientRequest<KeyValueStore.Command>) async -> ServerReply<String> {
        guard case .get = request.command else { return await replica.execute(request) }
        var copy = await replica.machine
        return .done(copy.apply(request) ?? "")
    }
}
SWIFT
# Without snapshots, this bug is certain to show in the reads after the last restart.
expect 1 "history.jsonl: not linearizable" env -C "$work" "$labs" serve Lab3 --check --minutes 0.1 \
    --max-raft-state 1000000000
holds "the violation has a page" grep -q '</html>' "$work/$(sed -n 's/^The timeline of the violation: //p' "$work/output")"
# The optimiser must keep the bounds check of a loop that goes one step too far.
cat >>"$LAB_SOLUTION/Lab2Raft/Raft.swift" <<'SWIFT'
@inline(never) func sumBeyond(_ numbers: [Int]) -> Int {
    var sum = 0
    for index in 0...numbers.count { sum &+= numbers[index] }
    return sum
}
SWIFT
sed -i 's/^    func startElection() {$/&\n        print("sum", sumBeyond([core.term]))/' "$LAB_SOLUTION/Lab2Raft/Raft.swift"
expect 5 "crashed with signal" env -C "$work" "$labs" serve Lab3 --check --minutes 0.1
LAB_SOLUTION='' expect 5 "its servers elect no leader. Pass Lab2 first" "$labs" serve Lab3 --port 0 --data "$work/none"
