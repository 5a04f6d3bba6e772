#!/usr/bin/env bash
# mistakes.sh [--release]: a crash names its line and its cause. With --release, it does so in a release build.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/mistakes-check
rm -rf "$work"
mkdir -p "$work/solution"
export LAB_SOLUTION=.build/mistakes-check/solution LAB_ONLY=Lab2A LAB_SEED=1 LAB_WATCHDOG=2
code=$LAB_SOLUTION/Lab2Raft
program=.build/reference/debug/QuorumPackageTests.xctest

cp -R Sources/Lab2Raft/Reference "$code"
sed -i 's/^    func startElection() {$/&\n        if core.term == 1 { Mistakes(one: core.term).make() }\n        Task { await count() }/' \
    "$code/Raft.swift"
sed -i 's/^    let peers: \[Peer\]$/&\n    var busy: [Int: Int] = [:]\n    nonisolated(unsafe) static var total = 0/' \
    "$code/Raft.swift"
cat >"$code/Mistakes.swift" <<'END'
import Foundation
import LabKit

let mistake = ProcessInfo.processInfo.environment["MISTAKE"]

final class Handle {
    let node: Node
    init(_ node: Node) { self.node = node }
    deinit { node.log("freed") }
}

final class Box { var count = 0 }

struct Probe: RPC {
    struct Reply: Codable {
        init() {}
        init(from decoder: any Decoder) throws { fatalError("planted") }  // decoding: planted
    }
}

extension Raft {
    func count() async {
        if mistake == "decoding" {
            node.serve(Probe.self) { _ in Probe.Reply() }
            for peer in peers { _ = await peer.call(Probe()) }
        }
        Task {
            await Task.yield()
            if mistake == "task" { busy[core.term]! += 1 }  // task: Unexpectedly found nil
        }
        let handles = peers.map { _ in Handle(node) }
        node.log("holds \(handles.count)")
        await Task.yield()
        node.log("has yielded")
    }
}

struct Mistakes {
    let one: Int
    var list = [1]
    var table: [Int: Int] = [:]

    func element(at index: Int) -> Int { list[index] }  // inlined: Index out of range
    func recurse(_ depth: Int) -> Int { depth < 0 ? 0 : recurse(depth + 1) - recurse(depth + 2) }  // recursion: its stack overflowed

    func update(_ value: inout Int, after body: () -> Void) { body(); value += 1 }  // overlap: two accesses to a variable overlap

    func alter(_ value: inout Int, after body: () -> Void) { body(); value += 1 }  // local: two accesses to a variable overlap

    @inline(never)
    func sum(_ numbers: [Int]) -> Int {
        var sum = 0
        for index in 0...numbers.count { sum &+= numbers[index] }  // beyond: Index out of range
        return sum
    }

    func make() {
        switch mistake {
        case "first": print(list[one])  // first: Index out of range
        case "second": print(list[one + 1])  // second: Index out of range
        case "unused": _ = list[one + 2]  // unused: Index out of range
        case "unwrap": print(table[one]!)  // unwrap: Unexpectedly found nil
        case "overflow": print(one + .max)  // overflow: arithmetic overflow
        case "range": for index in one..<0 { print(index) }  // range: Range requires lowerBound
        case "assertion": assert(one == 0, "planted")  // assertion: Assertion failed: planted
        case "spin": while one > 0 {}  // spin: has blocked the thread
        case "overlap": update(&Raft.total) { Raft.total += 1 }
        case "local": let box = Box(); alter(&box.count) { box.count += 1 }; print(box.count)
        case "store": update(&Raft.total) { Raft.total = 3 }  // store: two accesses to a variable overlap
        case "beyond": print(sum(list))
        case "inlined": print(element(at: one))
        case "recursion": print(recurse(one))
        default: break
        }
    }
}
END

# crash NAME CAUSE: leaves the report's problem in $problem.
crash() {
    MISTAKE=$1 expect 1 "Problem:" "$program" Lab2ATests.ElectionTests/testReElection
    problem=$(tr -s ' \n' ' ' <"$work/output" | grep -o 'Problem: .\{200\}' | head -n 1)
    holds "the cause of $1 is: $2" grep -qF "$2" <<<"$problem"
}
# mistakes: prints the line, the name and the cause of each.
mistakes() { grep -n '  // ' "$code/Mistakes.swift" | sed -E 's|^([0-9]+):.*  // (\w+): |\1 \2 |'; }
# run FILE: runs seed 1 of the part.
run() { LAB_RESULTS=$work/$1 expect 0 "Score" "$program" "$("$program" --list-tests | grep ^Lab2A | paste -s -d ,)"; }

check_crashes() {
    while read -r line name cause; do
        crash "$name" "$cause"
        holds "it is found in line $line" grep -qE " at Mistakes.swift:${line}[:,.]" <<<"$problem"
    done < <(mistakes)
}

build_spare LAB_SOLUTION="$LAB_SOLUTION"
if [ "${1:-}" != --release ]; then
    check_crashes
    exit
fi

run debug.jsonl
program=.build/reference/optimised/release/QuorumPackageTests.xctest
build_release() {
    expect 0 "Build complete" swift build --build-system native --build-tests -c release -Xswiftc -enable-testing \
        --scratch-path .build/reference/optimised
}
build_release
run release.jsonl
holds "both builds make the same runs" diff <(digests "$work/debug.jsonl") <(digests "$work/release.jsonl")
check_crashes

# has_own_statics DECLARATION VARIABLE: no other server and no later run sees this variable. Any second variable would
# hide a mistake, so each gets its own build.
has_own_statics() {
    cat >"$code/Mistakes.swift" <<END
extension Raft { func count() async { node.log("\(Counter.next())") } }
struct Mistakes { let one: Int; func make() {} }
final class Counter: @unchecked Sendable {
    $1
    static func next() -> Int { $2 += 1; return $2 }
}
END
    build_release
    LAB_SEED='' LAB_SEEDS=1 expect 0 "1 of 1" "$program" Lab2ATests.ElectionTests/testInitialElection
}
sed -i '/static var total/d' "$code/Raft.swift"
has_own_statics 'nonisolated(unsafe) private static var count = 0' count
has_own_statics 'static let shared = Counter(); var count = 0' shared.count
