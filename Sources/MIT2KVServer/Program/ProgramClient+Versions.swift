import MITKit
import ProgramHost

// The operations of all clerks whose puts have versions. See Sources/GoBridge/README.md.
extension ProgramClient {
    package func getVersioned(_ key: String) async throws -> VersionedValue? {
        try await perform("get", [("key", .text(key))]) { effect throws(ProgramFault) in
            guard try effect.result() == .ok else { return nil }
            let version: Int = effect.has("version") ? try effect.integer("version") : 0
            return VersionedValue(value: try effect.text("value"), version: version)
        }
    }

    package func put(_ key: String, _ value: String, version: Int) async throws -> PutResult {
        try await perform("put", [("key", .text(key)), ("value", .text(value)), ("version", .integer(version))]) {
            effect throws(ProgramFault) in try effect.result()
        }
    }
}

extension Effect {
    fileprivate func result() throws(ProgramFault) -> PutResult {
        try get("result", as: "ok, noKey, wrongVersion or maybe") { value in
            [PutResult.ok, .noKey, .wrongVersion, .maybe].first { "\($0)" == value.text }
        }
    }
}
