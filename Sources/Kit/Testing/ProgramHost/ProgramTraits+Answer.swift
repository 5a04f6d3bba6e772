import Foundation
import Harness
import KitSupport
import RunRecord

extension ProgramTraits {
    private static let longestWord: Int = 200

    /// Starts one server in a process of its own, and reads the answer.
    @_dynamicReplacement(for:ofTestedProgram())
    package static func askTestedProgram() -> ProgramTraits {
        var traits: ProgramTraits = Program.firstAnswer(as: ProgramTraits.init(done:)) ?? ProgramTraits()
        if LabEnvironment.current.isGradingSubmission {
            traits.lacks = Set(listed: ProcessInfo.processInfo.environment[Limitation.variable] ?? "")
        }
        return traits
    }

    /// Reads the field `about`.
    init(done: Effect) throws(ProgramFault) {
        self.init()
        guard done.has("about") else { return }
        for (name, value) in try done.get("about", as: "an object", { $0.fields }) where !value.isNull {
            switch (name, value.unfolded) {
            case ("lacks", .list(let names)):
                for name in names { lacks.insert(try Self.member(named: name.text ?? name.description, in: done)) }
            case ("words", .object(let fields)):
                for (name, value) in fields {
                    guard let text = value.text, (1...Self.longestWord).contains(text.unicodeScalars.count) else {
                        throw done.fault("needs a string of 1 to \(Self.longestWord) characters for each word")
                    }
                    words[try Self.member(named: name, in: done)] = text.escaped
                }
            case ("writtenForMIT", .flag(let flag)): isWrittenForMIT = flag
            case ("countsClerks", .flag(let flag)): countsClerks = flag
            default:
                throw done.fault(
                    "has an unknown field, or one of a wrong type, in \"about\": \(JSON.text(name))",
                    remedy: "Its fields are the list lacks, the object words, and the flags writtenForMIT and "
                        + "countsClerks.")
            }
        }
    }

    private static func member<Name: CaseIterable & RawRepresentable<String>>(named name: String, in done: Effect)
        throws(ProgramFault) -> Name
    {
        if let member = Name(rawValue: name) { return member }
        throw done.fault(
            "has the unknown name \(JSON.text(name)) in \"about\"",
            remedy: "The names there are \(Name.allCases.map(\.rawValue).joined(separator: ", ")).")
    }
}
