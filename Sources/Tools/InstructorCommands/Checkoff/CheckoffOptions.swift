import CourseFile
import Foundation
import GradePolicy

/// How `labs checkoff` was called.
struct CheckoffOptions: BuildOptions {
    enum Subject {
        case solution(String)
        case all(in: String)
    }

    /// The lab or part, such as `Lab2` or `Lab2A`.
    let lab: String
    let subject: Subject
    let out: String
    let attempt: Int
    let home: String
    let sandbox: SandboxDemand
    let allowsUntestedCompiler: Bool
    let allowed: Set<String>
    let profile: Profile = .chosen
    /// The labs whose code may be changed. A lab that this one builds on is not among them.
    let changed: [CourseLab]

    var labs: [String] { [lab] }
    var hidden: [String] { [] }
    var forms: [Form] { [.swift] }
    var isolatedLab: String? { nil }

    init(_ arguments: inout Arguments) throws {
        let usage: CommandError = CommandError(
            "name one lab, either --solution PATH or --class DIR, and --to DIR. Run labs help checkoff.", status: 2)
        switch (try arguments.option("--solution"), try arguments.option("--class")) {
        case (let path?, nil): subject = .solution(path)
        case (nil, let folder?): subject = .all(in: folder)
        default: throw usage
        }
        guard let out = try arguments.option("--to"), !out.isEmpty else { throw usage }
        self.out = out
        attempt = try arguments.number("--attempt", in: 1...99) ?? 1
        home = try arguments.option("--home") ?? Kit.path(".build/grade")
        sandbox = try SandboxDemand(&arguments)
        allowsUntestedCompiler = arguments.flag("--allow-untested-compiler")
        var allowed: Set<String> = []
        while let name = try arguments.option("--allow") { allowed.insert(name) }
        self.allowed = allowed
        let named: [String] = try arguments.rest()
        guard named.count == 1 else { throw usage }
        let lab: String = named[0]
        self.lab = lab
        try Kit.check(lab: lab)
        let covered: [CourseLab] = try CourseLab.all().filter { !$0.checkoffWords.isEmpty }
        let folders: [String] = TestCatalogue(kit: Kit.root).folders.filter { $0.key.hasPrefix(lab) }.map(\.value)
        changed = covered.filter { folders.contains($0.name) }
        guard !changed.isEmpty else {
            let names: String = Set(covered.map(\.number)).sorted().joined(separator: ", ")
            throw CommandError(
                "check-offs do not cover \(lab). Name one of these, or a part of it: \(names).", status: 2)
        }
        _ = try Course.current.labsToGrade(named: named, hasOtherHiddenTests: false)
    }
}
