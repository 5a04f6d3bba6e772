/// Actions ordered by deadline, and then by when they were added. It is a binary heap that supports removal, because
/// nearly every time-out is cancelled.
final class TimerQueue {
    final class Timer {
        fileprivate let order: (deadline: UInt64, sequence: Int)
        fileprivate var action: (() -> Void)?
        fileprivate var index: Int

        fileprivate init(order: (UInt64, Int), index: Int, action: @escaping () -> Void) {
            self.order = order
            self.index = index
            self.action = action
        }
    }

    private var heap: [Timer] = []
    private var sequence: Int = 0

    var nextDeadline: UInt64? { heap.first?.order.deadline }

    @discardableResult
    func add(at deadline: UInt64, _ action: @escaping () -> Void) -> Timer {
        sequence += 1
        let timer = Timer(order: (deadline, sequence), index: heap.count, action: action)
        heap.append(timer)
        siftUp(timer)
        return timer
    }

    /// Does nothing if the timer has fired or was cancelled before.
    func cancel(_ timer: Timer?) {
        guard let timer, timer.action != nil else { return }
        timer.action = nil
        let last = heap[heap.count - 1]
        swap(timer, last)
        heap.removeLast()
        guard last !== timer else { return }
        siftUp(last)
        siftDown(last)
    }

    func fire(upTo time: UInt64) {
        while let timer = heap.first, timer.order.deadline <= time {
            let action = timer.action
            cancel(timer)
            action?()
        }
    }

    private func siftUp(_ timer: Timer) {
        while timer.index > 0, timer.order < heap[(timer.index - 1) / 2].order {
            swap(timer, heap[(timer.index - 1) / 2])
        }
    }

    private func siftDown(_ timer: Timer) {
        while 2 * timer.index + 1 < heap.count {
            var child = 2 * timer.index + 1
            if child + 1 < heap.count, heap[child + 1].order < heap[child].order { child += 1 }
            guard heap[child].order < timer.order else { return }
            swap(timer, heap[child])
        }
    }

    private func swap(_ first: Timer, _ second: Timer) {
        heap.swapAt(first.index, second.index)
        (first.index, second.index) = (second.index, first.index)
    }
}
