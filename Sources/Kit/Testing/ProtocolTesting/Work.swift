/// A closure of the test, which may capture the test's variables.
struct Work<Client: NodeActor>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let body: (Client) async throws -> Void

    init(_ body: @escaping (Client) async throws -> Void) { self.body = body }

    /// - Throws: a `LabFailure` for any error, so that none is lost in the background.
    func run(on client: Client) async throws {
        do { try await client.hosted { try await body(client) } } catch let failure as LabFailure {
            throw failure
        } catch {
            throw LabFailure(
                .testError, message: "an operation of \(client.node.name) threw an error: \(error)",
                question: "May a client give up? Then write try? before history.record, and the operation stays open."
            ).citing("Kit.4")
        }
    }
}
