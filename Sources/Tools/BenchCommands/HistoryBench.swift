import Foundation
import Linearizability

/// Times the linearizability checker on real histories, if available, and on synthetic ones.
func histories() throws -> [Figure] {
    try realHistories() + syntheticHistories()
}

/// The files of `../shared/data`, or of the folder that QUORUM_HISTORIES names; nothing if there is no such folder.
private func realHistories() throws -> [Figure] {
    let path = ProcessInfo.processInfo.environment["QUORUM_HISTORIES"] ?? Kit.path("../shared/data")
    guard FileManager.default.fileExists(atPath: path) else {
        print("note: there is no \(path), so no real histories are checked.")
        return []
    }
    let each: [Figure] = try histories(in: path + "/etcd").compactMap { name, content in
        guard case .registers(let history, let model) = content else { return nil }
        return try checking(name, history, model)
    }
    let all = Figure(name: "check \(each.count) histories of etcd", value: each.reduce(0) { $0 + $1.value }, unit: "ms")
    let slowest = each.max { $0.value < $1.value }
    return try [all] + (slowest.map { [$0] } ?? [])
        + histories(in: path + "/kv").flatMap { name, content -> [Figure] in
            guard case .keyValue(let history) = content else { return [] }
            return [
                try checking(name, history, KeyValueModel()),
                try checking("\(name), no hints but the keys", history, Plain()),
            ]
        }
}

private func histories(in folder: String) throws -> [(name: String, content: ParsedHistory.Content)] {
    try FileManager.default.contentsOfDirectory(atPath: folder).sorted().map { name in
        (name, try ParsedHistory(Array(Data(contentsOf: URL(filePath: "\(folder)/\(name)")))).content)
    }
}

private func syntheticHistories() throws -> [Figure] {
    let few = SyntheticHistory(clients: 5, operations: 100_000)
    let many = SyntheticHistory(clients: 100, operations: 1_000_000)
    let mixed = SyntheticHistory(clients: 100, operations: 100_000)
    let log = SyntheticHistory(clients: 10, operations: 20_000)
    let end: Int = 1 << 40
    let staleRead: [ClientOperation<CompareAndSetRegister.Input, CompareAndSetRegister.Output>] = [
        ClientOperation(client: 0, input: .write(1), output: .done, call: end, end: end + 1),
        ClientOperation(client: 0, input: .read, output: .value(2), call: end + 2, end: end + 3),
    ]
    return [
        try checking("5 values, 5 clients, 100,000 operations", few.register(values: 5), CompareAndSetRegister()),
        try checking("the same with a late stale read", few.register(values: 5) + staleRead, CompareAndSetRegister()),
        try checking("unique values, 1,000,000 operations", many.register(values: .max), CompareAndSetRegister()),
        try checking("put, append, get, 100 clients, 100,000 operations", mixed.texts(puts: 20), KeyValueModel()),
        try checking("the same with a fault", mixed.texts(puts: 20, isFaulty: true), KeyValueModel()),
        try checking("append and get, 10 clients, 20,000 operations", log.texts(puts: 0, gets: 50), KeyValueModel()),
        try checking(
            "compare-and-set, 20 clients, 1,000 operations",
            SyntheticHistory(clients: 20, operations: 1000).compareAndSets(values: 5), CompareAndSetRegister()),
    ]
}

/// The median of five checks.
private func checking<Object: Model>(
    _ name: String, _ history: [ClientOperation<Object.Input, Object.Output>], _ model: Object
) throws -> Figure {
    let times = try (0..<5).map { _ in
        let clock = ContinuousClock()
        let start = clock.now
        if case .undecided = try check(history, model) { print("note: \(name) is undecided.") }
        return (clock.now - start) / .milliseconds(1)
    }
    return Figure(name: "check \(name)", value: times.sorted()[2], unit: "ms")
}

/// A minimal user-defined model: the required members, and the partitions.
private struct Plain: Model {
    let initialState = ""

    func step(_ state: String, _ input: KeyValueModel.Input, _ output: KeyValueModel.Output?) -> String? {
        KeyValueModel().step(state, input, output)
    }

    func partition(of input: KeyValueModel.Input) -> String { KeyValueModel().partition(of: input) }
}
