import Foundation
import LabRPC
import SimulatedWorld
import Wire

/// A stand-in for a request type of another process. The network identifies methods by their Swift types, which this
/// process lacks. So the first type that is named becomes `HostedMethod<First>`, the second
/// `HostedMethod<HostedMethod<First>>`, and so on.
enum HostedMethod<Before: Numbered>: Numbered, LabelledMethod {
    static var number: Int { Before.number + 1 }
    static var next: any (Numbered & LabelledMethod).Type { HostedMethod<Self>.self }

    static var name: String { HostedMethods.names[number] }

    // The encoding includes the names of the fields, so a message can be described without its type.

    static func describe(arguments: [UInt8]) -> String { "\(name) \(json(arguments))" }
    static func describe(reply: [UInt8]) -> String { json(reply) }

    private static func json(_ bytes: [UInt8]) -> String {
        let text = JSONText()
        text.append(wire: bytes)
        return String(decoding: text.bytes, as: UTF8.self)
    }

    static func terms(in arguments: [UInt8]) -> [Int] {
        let fields = try? JSONSerialization.jsonObject(with: Data(json(arguments).utf8)) as? [String: Any]
        return (fields ?? [:]).filter { isTerm($0.key) }.compactMap { $0.value as? Int }
    }
}

/// The base case of the nested types.
enum First: Numbered {
    static var number: Int { -1 }
    static var next: any (Numbered & LabelledMethod).Type { HostedMethod<First>.self }
}

/// A type that encodes a number by its depth of nesting.
protocol Numbered {
    static var number: Int { get }
    static var next: any (Numbered & LabelledMethod).Type { get }
}

/// The request types that other processes have named so far, indexed by their stand-ins' numbers.
package enum HostedMethods {
    // Used on the run's thread only.
    nonisolated(unsafe) private(set) static var names: [String] = []
    /// The mangled names.
    nonisolated(unsafe) package private(set) static var types: [String] = []
    nonisolated(unsafe) private static var methods: [String: any (Numbered & LabelledMethod).Type] = [:]
    nonisolated(unsafe) private static var last: any Numbered.Type = First.self

    /// The type for which a method stands; nil if the method is no stand-in.
    package static func type(of method: any LabRPC.Method.Type) -> String? {
        (method as? any Numbered.Type).map { types[$0.number] }
    }

    /// The stand-in for a type, which is created on first use.
    /// - Parameters:
    ///   - type: its mangled name.
    ///   - name: its name in traces.
    package static func method(_ type: String, named name: String) -> any LabelledMethod.Type {
        if let method = methods[type] { return method }
        let method = last.next
        names.append(name)
        types.append(type)
        methods[type] = method
        last = method
        return method
    }
}
