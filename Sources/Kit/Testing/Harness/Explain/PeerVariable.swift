import Foundation
import KitSupport

/// Where a server keeps a number for each of its peers: in an array or a dictionary, or in a field of their elements.
package struct PeerVariable: Codable {
    private enum Link: Codable {
        case child(offset: Int, label: String?)
        case eachPeer
    }

    private let path: [Link]
    private let peers: Int

    /// Looks for a variable with one of these names. Reading an arbitrary property can crash, so a copy of the process
    /// searches, and this one only follows the path that it has found.
    package static func find(_ names: [String], in server: AnyObject, peers: Int) -> PeerVariable? {
        let output: Data? = ForkedCopy.output { descriptor in
            let found: PeerVariable? = names.lazy.compactMap { search(for: $0, in: server, peers: peers) }.first
            try? FileHandle(fileDescriptor: descriptor).write(contentsOf: JSONEncoder().encode(found))
        }
        return output.flatMap { try? JSONDecoder().decode(PeerVariable.self, from: $0) }
    }

    private static func search(for name: String, in server: AnyObject, peers: Int) -> PeerVariable? {
        var queue: ArraySlice<(value: Any, path: [Link], isNamed: Bool, tables: Int)> = [(server, [], false, 0)]
        // The bound also ends cycles.
        while queue.startIndex < 2000, let (value, path, isNamed, tables) = queue.popFirst() {
            if isNamed, tables == 1, type(of: value) is any BinaryInteger.Type {
                return PeerVariable(path: path, peers: peers)
            }
            let mirror: Mirror = Mirror(reflecting: value)
            if [.collection, .dictionary, .set].contains(mirror.displayStyle) {
                queue += rows(of: mirror, peers: peers).map { ($0.value, path + [.eachPeer], isNamed, tables + 1) }
                continue
            }
            for (offset, (label, child)) in mirror.children.enumerated() {
                let isMatch: Bool =
                    label?.looseSpelling == name.looseSpelling || isNamed && mirror.displayStyle == .optional
                queue.append((child, path + [.child(offset: offset, label: label)], isMatch, tables))
            }
        }
        return nil
    }

    /// An array of another length is not indexed by server ID.
    private static func rows(of table: Mirror, peers: Int) -> [(peer: Int, value: Any)] {
        let count: Int = table.children.count
        if table.displayStyle == .collection, count == peers { return table.children.enumerated().map { ($0, $1.1) } }
        guard table.displayStyle == .dictionary, count <= peers else { return [] }
        return table.children.compactMap { $0.value as? (Any, Any) }.compactMap { key, value in
            Int(integer: key).map { ($0, value) }
        }.filter { (0..<peers).contains($0.0) }
    }

    /// The values by server ID.
    package func read(in server: AnyObject) -> [Int?] {
        var values: [Int?] = Array(repeating: nil, count: peers)
        func follow(_ value: Any, from depth: Int, peer: Int) {
            guard depth < path.count else { return values[peer] = Int(integer: value) }
            // This is read after most steps, and a mirror of the usual array is slow.
            if type(of: value) == [Int].self, let all = value as? [Int], all.count == peers {
                return values = all.map { $0 }
            }
            let mirror: Mirror = Mirror(reflecting: value)
            guard case .child(let offset, let label) = path[depth] else {
                for row in Self.rows(of: mirror, peers: peers) { follow(row.value, from: depth + 1, peer: row.peer) }
                return
            }
            let children: Mirror.Children = mirror.children
            guard offset < children.count else { return }
            let child: Mirror.Child = children[children.index(children.startIndex, offsetBy: offset)]
            if child.label == label { follow(child.value, from: depth + 1, peer: peer) }
        }
        follow(server, from: 0, peer: 0)
        return values
    }
}
