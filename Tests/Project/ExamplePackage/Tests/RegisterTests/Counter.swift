import ProtocolTesting

struct Counter: Model {
    enum Input: Hashable { case increment, read }
    enum Output: Hashable {
        case committed, aborted
        case value(Int)
    }

    var initialState: Int { 0 }

    func step(_ state: Int, _ input: Input, _ output: Output?) -> Int? {
        switch input {
        case .increment: output == .aborted ? state : state + 1
        case .read: output == nil || output == .value(state) ? state : nil
        }
    }
}
