#!/usr/bin/env bash
# package.sh [--sample]: another package depends on Quorum by URL, tests its own protocol, and finds each bug in
# ExampleBugs and in ExampleRaft. The sample only plans the builds by version and by path, runs the correct code with
# fewer seeds, and plants three of the Raft's bugs.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/package
example=$PWD/Tests/Project/ExamplePackage
bugs=$PWD/Tests/Project/ExampleBugs
raft=$PWD/Tests/Project/ExampleRaft
docs=$PWD/Sources/Docs
runner=$PWD/Tests/Project/Builds/imitated-runner.sh
unset "${!LAB_@}"
rm -rf "$work"
mkdir -p "$work/quorum" "$work/register"

git archive "$(snapshot)" | tar --extract --directory "$work/quorum"
holds "a source archive is whole" \
    diff <(git ls-files | LC_ALL=C sort) <(find "$work/quorum" -type f -printf '%P\n' | LC_ALL=C sort)
git -C "$work/quorum" init --quiet --initial-branch=main
git -C "$work/quorum" add --all --force
git -C "$work/quorum" -c user.name=test -c user.email=test@localhost commit --quiet --message Quorum
git -C "$work/quorum" tag 1.0.0
cp -R "$example/." "$work/register"
cd "$work/register"

# blocks LANGUAGE PAGE...: prints each such block of code on one line, without its indentation.
blocks() {
    awk -v start="\`\`\`$1" '$0 == start { inside = 1; next } /^```$/ && inside { inside = 0; print "" }
        inside { sub(/^ +/, ""); printf "%s ", $0 }' "${@:2}"
}
flat() { sed 's/^ *//' "$@" | tr '\n' ' '; }
code=$(flat "$example/Package.swift" {"$example","$raft"}/*/*/*.swift)
while read -r block; do
    holds "the example has the code that begins with: ${block:0:50}" grep -qF -- "$block" <<<"$code"
done < <(blocks swift "$docs"/{package,files}.md)

# shows PAGE: the last output has each line of the page's report.
# shellcheck disable=SC2016 # The backticks are those of Markdown.
shows() { ! sed -n '/^```text/,/^```$/{/^```/!p;}' "$1" | grep -vxFf "$work/output"; }
depend() { sed "s|url: \"[^\"]*\", branch: \"main\"|$1|" "${2:-$example}/Package.swift" >Package.swift; }
plant() { cp "$example"/Sources/Register/* Sources/Register && patch --silent --strip 1 <"$bugs/$1.patch"; }
# suggested START: the first command in the last output that begins with START.
suggested() { grep -m 1 "^$1.* swift test " "$work/output"; }

for dependency in 'path: "../quorum"' "url: \"file://$work/quorum\", from: \"1.0.0\""; do
    depend "$dependency"
    if [ "${1:-}" = --sample ]; then
        expect 0 complete swift build --cache-path "$work/cache" --target CPlatform
    else
        expect 0 "4 of 4 scenarios passed" swift test --cache-path "$work/cache"
    fi
    holds "SwiftPM accepts the package without a warning" lacks warning:
done
depend "url: \"file://$work/quorum\", branch: \"main\""
expect 0 "4 of 4 scenarios passed" swift test --cache-path "$work/cache"
holds "it builds without a warning" lacks warning:
expect 69 "Test run with 0 tests" "$runner" .build/debug
if [ "${1:-}" != --sample ]; then expect 0 "4 of 4 scenarios passed" env LAB_SEEDS=2000 swift test; fi

plant backup-is-not-awaited
expect 1 "failed: notLinearizable (safety)" swift test --filter 'testSearch$'
holds "the report says nothing of a course" test -z "$(grep -iE '(^| )(labs|points|commits) |raft|handout' "$work/output")"
replay=$(suggested LAB_SEED=) draw=$(suggested LAB_PICTURES=) shrink=$(suggested LAB_SHRINK=)
expect 1 "failed: notLinearizable (safety)" bash -c "$replay"
expect 1 .html bash -c "$draw"
holds "the run is drawn" compgen -G '.labs/*.html'
expect 1 "The shrunk run is saved" bash -c "$shrink"
holds "the guide shows that report" shows "$docs/package.md"
replay=$(suggested LAB_REPLAY=)
expect 1 "failed: notLinearizable (safety)" bash -c "$replay"
expect 1 "which was not among these tests" bash -c "${replay%% --filter*} --filter testPartition"
expect 1 "which was not among these tests" bash -c "${replay%% --filter*} --filter nothing"

# pin CALL: pins a run in the guide's test, which then has no other seed that fails.
pin() {
    sed "s|^        simulate {|$1; &|" "$example/Tests/RegisterTests/RegisterTests.swift" >Tests/RegisterTests/RegisterTests.swift
}
mkdir Runs
cp .labs/runs/*.json Runs/stale.json
pin 'pin(run: "Runs/stale.json")'
expect 1 "LAB_REPLAY=Runs/stale.json swift test" swift test --filter 'testSearch$'
cp "$example"/Sources/Register/* Sources/Register
expect 0 "1 pinned run passed" swift test --filter 'testSearch$'
holds "a fix that keeps the run's faults gets no note" lacks "no longer repeats"
expect 0 "no longer fails with notLinearizable" bash -c "$replay"
expect 0 Testing bash -c "${replay%% --filter*} --parallel"
sed 's/testSearch/testRenamed/' Runs/stale.json >Runs/renamed.json
for name in testRenamed testSearch; do
    expect 1 "which does not exist" env LAB_REPLAY=Runs/renamed.json swift test --filter "$name"
done
sed -i 's/"choices" : {/& "a topic that is gone" : "0:1",/' Runs/stale.json
expect 0 "no longer repeats" swift test --filter 'testSearch$'
pin 'pin(run: "Runs/missing.json")'
expect 1 "Runs/missing.json can't be read" swift test --filter 'testSearch$'
expect 1 "Runs/missing.json can't be read" bash -c "$(suggested LAB_SEED=)"
expect 0 "nothing to shrink" env LAB_SHRINK=1 LAB_SEED=1 swift test --filter 'testSearch$'
pin 'pin(seed: 1); guard Int("x") != nil else { return XCTFail("not today") }'
sed -i '1i import XCTest' Tests/RegisterTests/RegisterTests.swift
expect 1 "failed - not today" swift test --filter 'testSearch$'
holds "a test that ends early is not blamed for its pin" lacks "nothing is pinned"
pin 'defer { pin(seed: 1) }'
expect 1 "nothing is pinned" swift test --filter 'testSearch$'
pin 'pin(seed: 0xbeef)'
expect 0 "1 pinned run passed" env LAB_RESULTS=results swift test --filter 'testSearch$'
holds "the pinned seed has run" grep -q '"seed":48879' results

for patch in "$bugs"/*.patch; do
    bug=$(basename "$patch" .patch)
    if [ "$bug" = backup-is-not-awaited ]; then continue; fi
    echo "$bug"
    plant "$bug"
    # A kill suffices for a checkpoint that is rewritten in place.
    if [ "$bug" = checkpoint-in-place ]; then cause="is killed"; else cause="loses power, and with it"; fi
    expect 1 "$cause" swift test --disable-swift-testing --filter LoggingTests
    if [ "$bug" = new-log-is-not-named ]; then holds "the page on files shows that report" shows "$docs/files.md"; fi
done

# The Raft takes the register's place, so that the kit is not compiled again.
rm -r Sources Tests
cp -R "$raft"/{Sources,Tests} .
depend "url: \"file://$work/quorum\", branch: \"main\"" "$raft"
rm -r .build/debug/Register*
if [ "${1:-}" = --sample ]; then
    seeds=10 patches=("$raft"/Bugs/{old-terms,segments-are-removed,term-and-vote}*.patch)
else
    seeds=1000 patches=("$raft"/Bugs/*.patch)
fi
expect 0 "1 of 1 scenario passed" env LAB_SEEDS=$seeds swift test --cache-path "$work/cache"
holds "the summary counts the runs that reach a mark" grep -qE '[1-9][0-9]*: a follower overwrites entries' "$work/output"
for patch in "${patches[@]}"; do
    basename "$patch" .patch
    cp "$raft"/Sources/FileRaft/* Sources/FileRaft
    patch --silent --strip 1 <"$patch"
    expect 1 "0 of 1 scenario passed" env LAB_FAILURES=1 swift test --disable-swift-testing
    holds "the failure shows harm" grep -qE '^What is wrong.*(\(safety\)|recoveryFailed)' "$work/output"
    if [[ $patch != */segments-are-removed-* ]]; then continue; fi
    shrink=$(suggested LAB_SHRINK=)
    expect 1 "failed: recoveryFailed" bash -c "LAB_PICTURES=.labs $shrink"
    holds "the shrunk run shows the protocol's notes" grep -q "notes: leads term 1" "$work/output"
    holds "and each restart's crash" test "$(grep -cE '^  [ >*] .* S[0-9] crashes' "$work/output")" -ge \
        "$(grep -cE '^  [ >*] .* S[0-9] restarts' "$work/output")"
    holds "no hint says to serve before recovering" lacks node.serve
done
