import LabRPC

// A test's invalid argument ends the run with a `testError`, so that the solution is not blamed for it. Only the first
// error is reported, so a method that checks its arguments before delegating gets named in the report.

extension LabFailure {
    /// Creates the failure for a test that passed an invalid argument.
    /// - Parameter problem: what is wrong, and which values are valid.
    @_optimize(none)
    package static func mistake(_ problem: String, in call: StaticString = #function) -> LabFailure {
        LabFailure(
            .testError, message: "the test misuses \(call): \(problem)",
            question: "Correct the test. This failure says nothing about the code under test.")
    }
}

extension World: ArgumentChecker {
    /// Whether to reject an invalid argument even if the run could continue with it.
    package var checksArguments: Bool {
        get { network.checker != nil }
        set {
            network.checker = newValue ? self : nil
            nemesis.checker = network.checker
        }
    }

    /// Checks an argument that must be valid for the caller to continue. If it is invalid, returns false and ends the
    /// run after the current step.
    package func accepts(_ isValid: Bool, _ problem: @autoclosure () -> String, in call: StaticString = #function)
        -> Bool
    {
        if !isValid { simulator.stop(with: LabFailure.mistake(problem(), in: call)) }
        return isValid
    }

    /// Reports an invalid argument that would otherwise be silently ignored or be blamed on the solution.
    package func check(_ isValid: Bool, _ problem: @autoclosure () -> String, in call: StaticString = #function) {
        if !isValid, checksArguments { simulator.stop(with: LabFailure.mistake(problem(), in: call)) }
    }

    package func check(machines: [Int], in call: StaticString = #function) {
        for machine in machines where machine != MachineNames.tester && !names.numbers.contains(machine) {
            let known: String = names.numbers.map { "\($0) (\(names[$0]))" }.joined(separator: ", ")
            check(false, "there is no machine \(machine). The machines are \(known).", in: call)
        }
    }

    package func check(probability: Double, in call: StaticString = #function) {
        check((0...1).contains(probability), "\(probability) is not a probability from 0 to 1.", in: call)
    }

    /// Requires a positive pause, because a polling loop would otherwise never advance virtual time.
    package func check(pause: Duration, in call: StaticString = #function) {
        check(pause > .zero, "the pause is \(pause), but must be longer than zero.", in: call)
    }

    /// - Throws: a `testError` if a number is too small.
    @_optimize(none)
    package func require<Value: Comparable>(
        _ name: String, _ value: Value, atLeast least: Value, in call: StaticString = #function
    ) throws(LabFailure) {
        guard value >= least else { throw .mistake("'\(name)' is \(value), but must be at least \(least).", in: call) }
    }
}

extension ReplicaGroup {
    /// Whether the server index is valid. If not, the run ends after the current step.
    package func has(_ server: Int, in call: StaticString = #function) -> Bool {
        numbers.indices.contains(server) || world.accepts(false, absence(of: server), in: call)
    }

    /// Reports invalid server indexes that would otherwise be silently ignored.
    package func check(_ servers: [Int], in call: StaticString = #function) {
        for server in servers { world.check(numbers.indices.contains(server), absence(of: server), in: call) }
    }

    @_optimize(none)
    private func absence(of server: Int) -> String { "there is no server \(server). The servers are 0 to \(size - 1)." }
}
