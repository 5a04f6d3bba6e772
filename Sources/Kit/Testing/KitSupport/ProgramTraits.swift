/// What a program says about itself in its first answer. See Sources/Docs/protocol.md.
package struct ProgramTraits: Sendable {
    /// What the program cannot do or show.
    package var lacks: Set<Limitation> = []
    /// The names that reports use for the parts of its code.
    package var words: [Word: String] = [:]
    /// Whether the solution follows MIT's hand-out, and not the steps of our pages.
    package var isWrittenForMIT: Bool = false
    /// Whether each clerk must know how many came before it.
    package var countsClerks: Bool = false

    package init() {}

    /// Those of the solution that is being tested. One in Swift has the defaults.
    package static let current: ProgramTraits = TestedProgram.command == nil ? ProgramTraits() : ofTestedProgram()

    /// `ProgramHost` replaces this function. That module imports the harness, which needs the answer before any run.
    package dynamic static func ofTestedProgram() -> ProgramTraits { ProgramTraits() }
}
