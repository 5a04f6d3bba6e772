/// A cache of one output's keyed encoding containers, by key type.
///
/// Creating a container takes three generic type lookups and an allocation: 40 % of the time to encode a struct with
/// two fields, and 5 % of the time of the tests of Labs 3 and 4. A ``FieldsEncoder`` stores only its output, so it can
/// be reused for the next value.
struct FieldsEncoders {
    private var slots: [(keys: ObjectIdentifier, kept: AnyObject)?] = Array(repeating: nil, count: CacheSlots.count)

    /// Returns the cached container for a key type, creating it if necessary.
    @inline(__always)
    mutating func container<Key: CodingKey>(for keys: Key.Type, of output: WireOutput) -> KeyedEncodingContainer<Key> {
        let type = ObjectIdentifier(keys)
        let place = CacheSlots.place(of: Int(bitPattern: type))
        if let (known, kept) = slots[place], known == type {
            return unsafeDowncast(kept, to: Kept<KeyedEncodingContainer<Key>>.self).get()
        }
        return makeContainer(for: keys, of: output, at: place)
    }

    @inline(never)
    private mutating func makeContainer<Key: CodingKey>(
        for keys: Key.Type, of output: WireOutput, at place: Int
    ) -> KeyedEncodingContainer<Key> {
        let container = KeyedEncodingContainer(FieldsEncoder<Key>(output: output))
        slots[place] = (ObjectIdentifier(keys), Kept(container))
        return container
    }
}

/// A cache of one input's keyed decoding containers. A ``FieldsDecoder`` stores the offset of its fields, so it is
/// reused only if nothing else references it. This cache and ``KnownMessages`` together save up to 8 % of a test's
/// instructions.
struct FieldsDecoders {
    private var slots: [(keys: ObjectIdentifier, fields: Fields, kept: AnyObject)?] =
        Array(repeating: nil, count: CacheSlots.count)

    /// Returns a container with this key type for the value whose tag is at `start`.
    @inline(__always)
    mutating func container<Key: CodingKey>(
        for keys: Key.Type, of input: WireInput, start: Int
    ) -> KeyedDecodingContainer<Key> {
        let type = ObjectIdentifier(keys)
        let place = CacheSlots.place(of: Int(bitPattern: type))
        if let (known, fields, kept) = slots[place], known == type {
            let kept = unsafeDowncast(kept, to: Kept<KeyedDecodingContainer<Key>>.self)
            if kept.isUnshared() {
                fields.start = start
                return kept.get()
            }
        }
        return makeContainer(for: keys, of: Fields(in: input, start: start), at: place)
    }

    @inline(never)
    private mutating func makeContainer<Key: CodingKey>(
        for keys: Key.Type, of fields: Fields, at place: Int
    ) -> KeyedDecodingContainer<Key> {
        let container = KeyedDecodingContainer(FieldsDecoder<Key>(fields: fields))
        slots[place] = (ObjectIdentifier(keys), fields, Kept(container))
        return container
    }
}

/// The location of the fields that a ``FieldsDecoder`` reads.
final class Fields {
    let input: WireInput
    /// The offset of the container's tag.
    var start: Int

    init(in input: WireInput, start: Int) {
        self.input = input
        self.start = start
    }
}
