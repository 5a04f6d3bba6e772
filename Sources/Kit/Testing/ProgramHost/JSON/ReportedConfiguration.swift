/// An assignment of shards to groups, as the protocol spells it for both sharded stores.
package struct ReportedConfiguration: Sendable {
    package let number: Int
    package let shards: [Int]
    package let groups: [Int: [String]]

    package init(number: Int, shards: [Int], groups: [Int: [String]]) {
        self.number = number
        self.shards = shards
        self.groups = groups
    }

    package init?(_ json: JSON) {
        guard let number = json["number"]?.integer, let shards = json["shards"]?.list, let rows = json["groups"]?.fields
        else { return nil }
        var groups: [Int: [String]] = [:]
        for (name, servers) in rows {
            guard let group = Int(name), let names = servers.list?.map(\.text), !names.contains(nil) else { return nil }
            groups[group] = names.compactMap(\.self)
        }
        self.init(number: number, shards: shards.compactMap(\.integer), groups: groups)
        guard self.shards.count == shards.count else { return nil }
    }

    package var json: JSON {
        .object([("number", .integer(number)), ("shards", JSON(shards)), ("groups", JSON(groups: groups))])
    }
}

extension JSON {
    package init(_ numbers: [Int]) { self = .list(numbers.map(JSON.integer)) }

    package init(groups: [Int: [String]]) {
        self = .object(groups.sorted { $0.key < $1.key }.map { ("\($0.key)", .list($0.value.map(JSON.text))) })
    }
}

extension Effect {
    package func configuration() throws(ProgramFault) -> ReportedConfiguration {
        try get("config", as: "a configuration", ReportedConfiguration.init)
    }
}
