import Harness
import KitSupport
import RunRecord

extension LabFailure {
    /// The failure that a program reports of one of its servers, while the program itself goes on.
    /// - Parameter contradictions: see `EffectHandler`.
    init(abort effect: Effect, of machine: Machine, contradictions: [Kind]) throws(ProgramFault) {
        // Only a reading from outside can be in doubt, or differ from what the solution itself returns.
        let isRead: Bool = Limitation.ownState.applies
        let kinds: [Kind] = [.crashed, .blocked, .misuse] + (isRead ? [.notJudged] + contradictions : [])
        let kind: Kind = try effect.get("kind", as: "crashed, blocked or misuse") { value in
            kinds.first { $0.rawValue == value.text }
        }
        let lines: [JSON] = effect.has("lines") ? try effect.get("lines", as: "a list") { $0.list } : []
        func shown(_ text: String) -> String { ProgramFault.clipped(text, to: 600).escaped }
        self.init(
            kind, nodes: [machine.number], message: "\(machine.name) \(shown(try effect.text("text")))",
            question: effect.has("advice") ? shown(try effect.text("advice")) : nil,
            picture: lines.prefix(40).map { shown($0.text ?? $0.description) })
    }
}
