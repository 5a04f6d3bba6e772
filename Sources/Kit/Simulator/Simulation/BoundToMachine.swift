/// Something that ends when its machine crashes, such as a task, a sleep or a pending call.
///
/// A machine keeps these items in a doubly linked list, in the order in which they were bound. Binding and releasing
/// take constant time, and a crash always ends the items in the same order.
open class BoundToMachine {
    // Unowned: the one before holds this one, and takes itself out before it goes.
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

/// What is bound to one machine, oldest first.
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

    /// Takes something out; does nothing if it isn't listed any more.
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
