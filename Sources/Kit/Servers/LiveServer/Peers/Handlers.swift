/// The RPC handlers of a server, by names that are the same in every process.
final class Handlers {
    typealias Handler = @Sendable ([UInt8]) async -> [UInt8]?

    private var names: [ObjectIdentifier: String] = [:]
    private var handlers: [String: (type: ObjectIdentifier, handler: Handler)] = [:]

    subscript(name: String) -> Handler? { handlers[name]?.handler }

    func register(_ type: Any.Type, _ handler: @escaping Handler) {
        let name = name(of: type)
        if let other = handlers[name], other.type != ObjectIdentifier(type) {
            Console.stop("two private RPC types are both called \(name). Rename one of them.")
        }
        handlers[name] = (ObjectIdentifier(type), handler)
    }

    /// The qualified name of a type, without the memory address that Swift puts into the name of a private one.
    func name(of type: Any.Type) -> String {
        if let name = names[ObjectIdentifier(type)] { return name }
        let parts = String(reflecting: type).split(separator: ".").filter { !$0.hasPrefix("(unknown context") }
        let name = parts.joined(separator: ".")
        names[ObjectIdentifier(type)] = name
        return name
    }
}
