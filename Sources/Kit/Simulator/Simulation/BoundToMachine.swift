/// Something that ends when its machine crashes, such as a task, a sleep or a pending call.
///
/// A machine keeps these items in a doubly linked list, in the order in which they were bound. Binding and releasing
/// take constant time, and a crash always ends the items in the same order.
open class BoundToMachine {
    // Unowned, because the predecessor retains this item, and is unlinked before it is deallocated.
    fileprivate unowned(unsafe) var previous: BoundToMachine?
    fileprivate var next: BoundToMachine?
    fileprivate var isListed = false

    /// Creates an unbound item. `Machine.bind` binds it.
    public init() {}

    /// Called once if the machine crashes while the item is bound. An override must resume any task that is waiting.
    open func machineDidCrash() {}

    /// Called when the rate of the machine's clock changes. An item that waits for a deadline must reschedule it.
    open func clockDidChange() {}
}

/// The items that are bound to one machine, oldest first.
struct BoundList {
    private var first: BoundToMachine?
    private unowned(unsafe) var last: BoundToMachine?

    mutating func append(_ item: BoundToMachine) {
        precondition(!item.isListed, "nothing is bound to two machines")
        item.isListed = true
        item.previous = last
        last?.next = item
        last = item
        if first == nil { first = item }
    }

    /// Removes an item; does nothing if it is not in the list.
    mutating func remove(_ item: BoundToMachine) {
        guard item.isListed else { return }
        item.isListed = false
        if item === first { first = item.next }
        if item === last { last = item.previous }
        item.previous?.next = item.next
        item.next?.previous = item.previous
        item.previous = nil
        item.next = nil
    }

    func forEach(_ body: (BoundToMachine) -> Void) {
        var next = first
        while let bound = next {
            next = bound.next
            body(bound)
        }
    }

    mutating func popFirst() -> BoundToMachine? {
        guard let item = first else { return nil }
        remove(item)
        return item
    }
}
