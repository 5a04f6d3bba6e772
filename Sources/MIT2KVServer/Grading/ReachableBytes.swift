/// Estimates the memory of a value and of everything that its stored properties lead to.
///
/// Unlike the allocator's figures, the estimate is the same in every run. It counts the bytes of each string, the size
/// of each number, and one word for each object. Reflection cannot see what only a closure or a task holds.
package func reachableBytes(from root: Any) -> Int {
    func size<Value>(of value: Value) -> Int { MemoryLayout<Value>.size }

    var total = 0
    var pending: [Any] = [root]
    // Retain visited objects, so that a new object cannot reuse an address and be skipped.
    var visited: [ObjectIdentifier: AnyObject] = [:]
    while let value = pending.popLast() {
        let mirror = Mirror(reflecting: value)
        if mirror.displayStyle == .class {
            let object = value as AnyObject
            guard visited.updateValue(object, forKey: ObjectIdentifier(object)) == nil else { continue }
            total += MemoryLayout<Int>.size
            pending += sequence(first: mirror, next: \.superclassMirror).flatMap { $0.children.map(\.value) }
        } else if let text = value as? String {
            total += MemoryLayout<String>.size + text.utf8.count
        } else if let bytes = value as? any Collection<UInt8> {
            total += bytes.count
        } else if mirror.children.isEmpty {
            total += _openExistential(value, do: size)
        } else {
            pending += mirror.children.map(\.value)
        }
    }
    return total
}
