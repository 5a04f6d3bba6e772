#!/usr/bin/env bash
# labs play in a real browser: the lessons, keys, undo, rebuilding, saving and the server's guards.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
browser=$(command -v chromium || command -v chromium-browser || command -v google-chrome || true)
if [ -z "$browser" ] || ! command -v node >/dev/null; then
    echo "skipped: Chromium or Node.js is not installed"
    exit
fi
work=$PWD/.build/play
labs=$PWD/.build/reference/debug/labs
raft=$work/solution/Lab2Raft
rm -rf "$work"
mkdir -p "$work/solution"
cp -R Sources/Lab2Raft/Reference "$raft"
reserve Tests/Hidden/Lab2CHiddenFigure8

# The reference, except that it logs each command, and that two commands make it trap or hang.
cat >"$raft/Planted.swift" <<'SWIFT'
extension Raft {
    func misbehave(on command: [UInt8]) {
        let text = String(decoding: command, as: UTF8.self)
        node.log("was given \(text)")
        print(text)
        if text.contains("trap") { fatalError("planted \(text)") }
        while text.contains("hang") {}
    }
}
SWIFT
sed -i 's/^    public func start(_ command: \[UInt8\]) -> Submission {$/&\n        misbehave(on: command)/' "$raft/Raft.swift"
export LAB_SOLUTION=.build/play/solution LAB_ONLY=Lab2A LAB_SEEDS=1 LAB_WATCHDOG=2
unset DISPLAY WAYLAND_DISPLAY BROWSER

expect 2 "write a number from 0 to 65535" "$labs" play Lab2 --port 70000
expect 2 "Lab8 cannot be played. These can: Lab1, Lab2, Lab3, Lab5" "$labs" play Lab8
env -C "$work" node "$PWD/Tests/Project/Play/test.js" "$labs" "$browser"

# The browser's test ends with the term check removed.
saved_test() {
    LAB_ONLY=Lab2A,Lab2CHidden swift test --build-system native --disable-swift-testing --scratch-path .build/reference \
        --manifest-cache none --filter testFigure8
}
expect 1 committedOldTerm saved_test
cp Sources/Lab2Raft/Reference/RaftCore.swift "$raft"
expect 0 "7 of 7 points" saved_test

# A released kit saved these moves, with a version of the tests that scheduled clerks differently.
expect 0 "was saved with an old version of the tests" \
    env -u LAB_ONLY LAB_SOLUTION=reference "$labs" replay Tests/Project/Compatibility/stored.moves.json
holds "its clerk still reads what it wrote" grep -q 'get x' "$work/output"
