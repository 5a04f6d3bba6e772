/// The `CodingKey` type that a dictionary with string-like keys uses to encode itself.
///
/// The type is internal to the standard library, so it is discovered by encoding an empty dictionary.
enum DictionaryKey {
    static let type: ObjectIdentifier = {
        let probe = Probe()
        try? [String: Int]().encode(to: probe)
        return probe.seen ?? ObjectIdentifier(Probe.self)
    }()

    private final class Probe: Encoder {
        let codingPath: [any CodingKey] = []
        let userInfo: [CodingUserInfoKey: Any] = [:]
        let output = WireOutput.take()
        var seen: ObjectIdentifier?

        func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
            seen = ObjectIdentifier(type)
            return KeyedEncodingContainer(FieldsEncoder(output: output))
        }

        func unkeyedContainer() -> any UnkeyedEncodingContainer {
            ElementsEncoder(output: output)
        }

        func singleValueContainer() -> any SingleValueEncodingContainer {
            ValueEncoder(in: output)
        }
    }
}
