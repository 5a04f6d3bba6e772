import CourseFile
import Foundation
import GradePolicy

/// Finds the test that the user has named.
enum TestLookup {
    /// Rejects a name that cannot be a test, before a build that takes minutes.
    static func check(_ name: String) throws {
        let labs: [String] =
            ChosenSolution.current.isProgram ? LabSelection.parts(of: name).compactMap(LabName.lab) : []
        if let lab = labs.first, !labs.contains(where: ChosenSolution.current.canSolve) {
            let message: String =
                try ChosenSolution.current.go.map { "Quorum's \(lab) is only for Swift. \(try $0.survey().names)" }
                ?? "a program can solve only \(Form.python.labsInWords), and not \(lab). Try Lab2A."
            throw CommandError(message, status: 2)
        }
        if LabName(name) != nil {
            try Kit.check(lab: name)
        } else if let method = name.split(separator: "/").last, method.hasPrefix("test"),
            !Kit.swiftSources(in: Kit.path("Tests")).contains(where: { $0.localizedCaseInsensitiveContains(method) })
        {
            throw noTest(name)
        }
    }

    /// Expands part of a test's name to `Target.Class/method`.
    /// - Throws: `CommandError` if there is none, or several.
    static func find(_ name: String, in bundle: String) throws -> String {
        // A fully qualified name may refer to a test outside the labs.
        if name.contains("/"), (try? Grader(bundle: bundle, lab: name).listedTests())?.contains(name) == true {
            return name
        }
        let tests = try Grader(bundle: bundle).listedTests().filter(ChosenSolution.current.canSolve)
        if tests.contains(name) { return name }
        let exact = tests.filter { $0.hasSuffix("/" + name) }
        var found = exact.isEmpty ? tests.filter { $0.localizedCaseInsensitiveContains(name) } : exact
        // Each edition of MIT's labs has its own services, and several of them have a test of the same name.
        if let go = ChosenSolution.current.go, found.count > 1 {
            found = try go.survey().narrowing(found, among: tests)
        }
        // The 6.5840 track shares test names with the standard labs, so prefer the track that the course uses.
        let preferred = found.filter { LabName.isOnTrack($0) == Course.current.hasTrack }
        if !preferred.isEmpty { found = preferred }
        // Every program has a Raft, but not every one has a store, and even fewer have a sharded one.
        for lab in ["Lab2", "Lab3"] where ChosenSolution.current.isProgram {
            let ofLab: [String] = exact.filter { $0.hasPrefix(lab) && found.contains($0) }
            if !ofLab.isEmpty { found = ofLab }
        }
        guard !found.isEmpty else { throw noTest(name, among: tests) }
        guard found.count == 1 else {
            let names = found.prefix(8).joined(separator: ", ")
            throw CommandError("\(name) may be one of \(names). Name one test, such as testReElection.", status: 2)
        }
        return found[0]
    }

    /// Blames `LAB_ONLY` only if the test exists and is not among those that were built.
    private static func noTest(_ name: String, among built: [String] = []) -> CommandError {
        let method = String(TestName(name).method)
        let declared = TestCatalogue(kit: Kit.root).tests()
        let unbuilt = declared.first { test in
            [method, "test" + method].contains(test.method)
                && (!name.contains(".") || TestName(name).coursePart == test.part)
                && !built.contains { TestName($0).coursePart == test.part && TestName($0).method == test.method }
        }
        if let unbuilt, case let only = LabSelection.only, !only.isEmpty {
            return CommandError(
                "there is no test \(name) with LAB_ONLY=\(only). Set that variable to \(unbuilt.part).", status: 2)
        }
        let suggestion = declared.map(\.method).filter { $0 != name }.suggestion(for: method)
        let remedy = suggestion.isEmpty ? " Name one test, such as testReElection." : suggestion
        return CommandError("there is no test \(name).\(remedy)", status: 2)
    }
}
