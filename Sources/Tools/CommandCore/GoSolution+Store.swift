import CourseFile
import Foundation
import GradePolicy

extension GoSolution.Store {
    /// What a command needs, so that an unfinished store neither stops nor slows the tests of Raft.
    /// - Parameter subject: the lab, test, pattern or file that the command is about; nil for all tests.
    package init(about subject: String?, in kit: String) {
        guard let subject else {
            self = .ifPossible
            return
        }
        let start: Data? = try? FileHandle(forReadingAtPath: subject)?.read(upToCount: 1 << 16)
        let parts: [String] = TestCatalogue(kit: kit).tests().filter {
            $0.method.localizedCaseInsensitiveContains(subject)
        }.map(\.part)
        let names: [String] = start.map { [String(decoding: $0, as: UTF8.self)] } ?? (parts.isEmpty ? [subject] : parts)
        let isOfRaft: Bool = names.allSatisfy { !$0.contains("Lab3") } && names.contains { $0.contains(/Lab2|MIT3/) }
        self = LabName(subject)?.lab == "Lab3" ? .required : isOfRaft ? .unused : .ifPossible
    }
}
