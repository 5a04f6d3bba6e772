#!/usr/bin/env bash
# toolchains.sh [LAB]: the Swift of Debian sid makes the same runs as this machine's, on x86-64 and on emulated ARM.
# By default, it runs every lab on the first, and Labs 2 and 3A on the second.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=.build/toolchains
sid=(Tests/Project/Builds/sid.sh "${XDG_CACHE_HOME:-$HOME/.cache}/quorum-sid")
mkdir -p "$work"

# run NAME LABS COMMAND...: runs seed 1 of the labs' tests in two processes. The command's last word is the program.
run() {
    local share
    for share in 1 2; do
        rm -f "$work/$1-$share.jsonl"
        "${@:3:$#-3}" env LAB_COURSE=none LAB_SEED=1 LAB_RERUNS=0 LAB_WATCHDOG=120 LAB_RESULTS="$work/$1-$share.jsonl" "${!#}" \
            "$("$project_graders" --list-tests | grep -E '^(Lab|MIT)[0-9]' | grep -E "^(${2//,/|})" | sed -n "$share~2p" |
                paste -s -d ,)" >"$work/$1-$share.log" 2>&1 &
    done
    wait
    cat "$work/$1"-?.jsonl >"$work/$1.jsonl"
    holds "the reference passes ($1)" test -z "$(grep '"passed":false' "$work/$1.jsonl")"
}

# compare NAME LABS OPTION...: builds the labs in the chroot with these options, and compares their runs.
compare() {
    expect 0 "complete!" "${sid[@]}" LAB_SOLUTION=reference LAB_ONLY="$2" swift build --scratch-path "$work/$1" "${@:3}"
    run "$1" "$2" "${sid[@]}" "$work/$1/debug/QuorumPackageTests.xctest"
    holds "$1 makes the same $(wc -l <"$work/$1.jsonl") runs" \
        diff <(digests "$work/host.jsonl" | grep -E "^\"test\":\"(${2//,/|})") <(digests "$work/$1.jsonl")
}

"${sid[@]}" swift --version
run host "${1:-Lab,MIT}" "$project_graders"
compare x86-64 "${1:-Lab,MIT}" --build-tests
compare arm "${1:-Lab2,Lab3A}" --product QuorumPackageTests --destination /arm.json

expect 0 "complete!" "${sid[@]}" LAB_TOOL=all swift build --scratch-path "$work/tools"

rm -rf "$work/sleeps"
mkdir "$work/sleeps"
cp -R Sources/Lab2Raft/Reference "$work/sleeps/Lab2Raft"
for sleep in 'for: .seconds(1)' 'nanoseconds: 1000'; do
    sed "s/^    public func run() async throws {\$/&\n        try await Task.sleep($sleep)/" \
        Sources/Lab2Raft/Reference/Raft.swift >"$work/sleeps/Lab2Raft/Raft.swift"
    expect 1 "Task.sleep waits in real time" "${sid[@]}" LAB_SOLUTION="$work/sleeps" LAB_ONLY=Lab2A \
        swift test --scratch-path "$work/x86-64" --filter testInitialElection
done
