/// The containers for fields that encoders of one output have been given, to be given again: one for each type of keys.
///
/// To make one takes three look-ups of generic types and an allocation: two fifths of the time for a struct of two
/// fields, and 5 % of all that the tests of Labs 3 and 4 take. A ``FieldsEncoder`` knows nothing but its output, and so
/// the next value's is the same.
struct FieldsEncoders {
    private var places: [(keys: ObjectIdentifier, kept: AnyObject)?] = Array(repeating: nil, count: Places.count)

    /// The container for keys of a type.
    @inline(__always)
    mutating func container<Key: CodingKey>(for keys: Key.Type, of output: WireOutput) -> KeyedEncodingContainer<Key> {
        let type = ObjectIdentifier(keys)
        let place = Places.place(of: Int(bitPattern: type))
        if let (known, kept) = places[place], known == type {
            return unsafeDowncast(kept, to: Kept<KeyedEncodingContainer<Key>>.self).get()
        }
        return makeContainer(for: keys, of: output, at: place)
    }

    @inline(never)
    private mutating func makeContainer<Key: CodingKey>(
        for keys: Key.Type, of output: WireOutput, at place: Int
    ) -> KeyedEncodingContainer<Key> {
        let container = KeyedEncodingContainer(FieldsEncoder<Key>(output: output))
        places[place] = (ObjectIdentifier(keys), Kept(container))
        return container
    }
}

/// The same for the decoders of one input. A ``FieldsDecoder`` knows where its fields are, so it is given again only
/// when nobody has it any more. Together with ``KnownMessages`` that saves up to 8 % of the instructions of a test.
struct FieldsDecoders {
    private var places: [(keys: ObjectIdentifier, fields: Fields, kept: AnyObject)?] =
        Array(repeating: nil, count: Places.count)

    /// The container for keys of a type, whose tag is at `start`.
    @inline(__always)
    mutating func container<Key: CodingKey>(
        for keys: Key.Type, of input: WireInput, start: Int
    ) -> KeyedDecodingContainer<Key> {
        let type = ObjectIdentifier(keys)
        let place = Places.place(of: Int(bitPattern: type))
        if let (known, fields, kept) = places[place], known == type {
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
        places[place] = (ObjectIdentifier(keys), fields, Kept(container))
        return container
    }
}

/// Where the fields are that a ``FieldsDecoder`` reads.
final class Fields {
    let input: WireInput
    /// The offset of the container's tag.
    var start: Int

    init(in input: WireInput, start: Int) {
        self.input = input
        self.start = start
    }
}
