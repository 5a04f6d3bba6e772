import Foundation

/// A lab that can be served: one with a folder `Serve`, which holds its program and declares its options.
struct ServedLab {
    /// An entry of `Serve/options.json`. Without choices, the value is a positive number.
    private struct Option: Decodable {
        let `default`: String?
        let choices: [String]?
    }

    let lab: CourseLab
    /// The lab and its dependencies, earliest first.
    let needed: [CourseLab]
    private let options: [String: Option]

    /// - Parameter name: such as `Lab3`.
    init(named name: String?) throws {
        let all = try CourseLab.all()
        let served = all.filter { FileManager.default.fileExists(atPath: "\($0.folder)/Serve") }
        guard let lab = served.first(where: { $0.number == name }) else {
            let problem = name.map { "'\($0)' cannot be served" } ?? "the lab is missing"
            throw CommandError("\(problem); write one of \(served.map(\.number).joined(separator: ", ")).", status: 2)
        }
        let path = "\(lab.folder)/Serve/options.json"
        guard let data = FileManager.default.contents(atPath: path),
            let options = try? JSONDecoder().decode([String: Option].self, from: data)
        else { throw CommandError(#"\#(path) is not of the form { "--name": { "default": "1" } }."#, status: 2) }
        self.lab = lab
        self.options = options
        needed = CourseLab.closure(of: [lab], in: all).sorted { $0.name < $1.name }
    }

    var name: String { lab.number }
    var defaults: [String: String] { options.compactMapValues(\.default) }

    /// Takes the lab's own options, and fills in their defaults.
    func takeOptions(from arguments: inout Arguments) throws -> [String: String] {
        var values = defaults
        for (name, option) in options {
            guard let value = try arguments.option(name) else { continue }
            guard option.choices?.contains(value) ?? (Int(value) ?? 0 > 0) else {
                let expected = option.choices.map { "one of \($0.joined(separator: ", "))" } ?? "a positive integer"
                throw CommandError("\(name) \(value) is not understood; write \(expected).", status: 2)
            }
            values[name] = value
        }
        return values
    }
}
