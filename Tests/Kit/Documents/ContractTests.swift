import LabKit
import XCTest

@testable import SimulatedWorld

/// A student sees each lab's contract: on its page, in its skeleton, and in the report if a method is missing.
final class ContractTests: XCTestCase {
    private func files(in folder: String) -> [Document] { Document.all.filter { $0.isSwift && $0.isIn(folder + "/") } }

    private func unlinked(_ contract: [Document], in page: Document) -> [String] {
        let section = Pattern(#"^## The interface\n[\s\S]*?^## "#).matches(in: page.text).first?[0] ?? ""
        return contract.compactMap { $0.path.split(separator: "/").last }
            .filter { !section.contains("](Contract/\($0))") }.map { "\(page.path) does not link to \($0)" }
    }

    /// The members of the contract's protocols that the skeleton does not declare with the same signature.
    private func missingStubs(of contract: [Document], in skeleton: [Document]) -> [String] {
        func squeezed(_ text: String) -> String { text.filter { !$0.isWhitespace } }
        let code = Pattern(#"nonisolated|private\(set\)"#).removed(from: skeleton.map(\.text).joined())
            .filter { !$0.isWhitespace }
        let bodies = contract.flatMap { Pattern(#"^public protocol .*\n([\s\S]*?)^\}"#).matches(in: $0.text) }
        let member = Pattern(#"^    ((?:static )?func .*|init\([^)]*\)|(?:nonisolated )?var \w+)"#)
        return bodies.flatMap { member.matches(in: $0[1]) }.map { $0[1] }.filter { signature in
            guard let name = signature.components(separatedBy: "var ").dropFirst().first else {
                // A type that only the lab itself uses need not be public.
                return !code.contains("\(squeezed(signature)){")
            }
            return !["var", "let"].contains { code.contains("public\($0)\(name):") }
        }
    }

    func testEveryPageLinksItsContract() throws {
        for lab in Document.labs where Document.names(in: "Labs").contains(lab) {
            let contract = files(in: "Sources/\(lab)/Contract")
            XCTAssertFalse(contract.isEmpty, lab)
            assertNone(unlinked(contract, in: try Document(reading: "Sources/\(lab)/HANDOUT.md")))
        }
    }

    /// The compiler does not notice a missing method that has a default implementation.
    func testSkeletonHasStubForEveryProtocolMember() {
        for lab in Document.labs {
            let missing = missingStubs(of: files(in: "Sources/\(lab)/Contract"), in: files(in: "Labs/\(lab)"))
            assertNone(missing.map { "Labs/\(lab) has no stub for \($0)" })
        }
    }

    func testContractsHaveNoEmptyDefaultMethods() {
        let contracts = Document.labs.flatMap { files(in: "Sources/\($0)/Contract") }
        assertNone(contracts.flatMap { Pattern(#"public func .* \{\}"#).matches(in: $0.text) }.map { $0[0] })
    }

    func testMissingStubsAndLinksAreDetected() {
        let contract = [
            Document("A.swift", "public protocol A {\n    init(\n  a: Int)\n    func b()\n    var c: Int { get }\n}"),
            Document("B.swift", ""),
        ]
        let skeleton = Document("S.swift", "public init(a: Int) {}\npublic func b() async {}")
        XCTAssertEqual(missingStubs(of: contract, in: [skeleton]), ["func b()", "var c"])
        let page = Document("a.md", "## The interface\n[A](Contract/A.swift)\n## Steps\n[B](Contract/B.swift)")
        XCTAssertEqual(unlinked(contract, in: page), ["a.md does not link to B.swift"])
    }

    func testDefaultMethodAddsHintWithoutChangingDigest() {
        let worlds = [true, false].map { callsDefault in
            let world = World(seed: 1, timeLimit: .seconds(1), isRecorded: true)
            let failure = world.run {
                let platform = world.boot(world.addMachine("S0", isServer: true), disk: SimulatedDisk())
                let raft = AsyncSnapshotRaft(node: Node(platform: platform), peers: [], me: 0) { _ in }
                world.visit(raft, on: platform) { if callsDefault { takeSnapshot(of: $0) } }
            }
            XCTAssertNil(failure)
            return world
        }
        let fact = "`func snapshot(upTo index: Int, state: [UInt8])` is not implemented"
        XCTAssertEqual(worlds.map { $0.hints.count { $0.hasPrefix(fact) } }, [1, 0])
        let records = worlds.map { String(decoding: $0.recorder?.finish() ?? [], as: UTF8.self) }
        XCTAssertEqual(records.map { $0.contains(fact) }, [true, false])
        XCTAssertEqual(worlds[0].simulator.trace.digest, worlds[1].simulator.trace.digest)
    }
}

/// Calls the method through the protocol, as the graders do.
private func takeSnapshot(of raft: isolated some RaftPeer) { raft.snapshot(upTo: 1, state: []) }

/// A Raft whose `snapshot` is `async`, and therefore does not satisfy the protocol requirement.
private actor AsyncSnapshotRaft: RaftPeer {
    nonisolated let node: Node

    init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) { self.node = node }

    func run() {}
    func start(_ command: [UInt8]) -> Submission { Submission(index: 0, term: 0, isLeader: false) }
    func status() -> (term: Int, isLeader: Bool) { (0, false) }
    func logTerm(at index: Int) -> Int? { nil }
    func snapshot(upTo index: Int, state: [UInt8]) async {}

    func inspect() -> RaftState {
        RaftState(role: .follower, term: 0, votedFor: nil, lastIndex: 0, lastTerm: 0, commitIndex: 0)
    }
}
