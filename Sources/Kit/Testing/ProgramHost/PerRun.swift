import Harness

/// A value that the nodes of one run share, and that begins anew in the next run.
package final class PerRun<Value>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let initial: Value
    private weak var world: World?
    private var value: Value

    package init(_ initial: Value) {
        self.initial = initial
        value = initial
    }

    package func use<Result>(in world: World, _ body: (inout Value) -> Result) -> Result {
        if self.world !== world {
            self.world = world
            value = initial
        }
        return body(&value)
    }
}
