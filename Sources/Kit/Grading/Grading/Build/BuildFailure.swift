/// Why a submission could not be built.
package struct BuildFailure: Error {
    /// What is wrong, in one sentence.
    package let sentence: String
    /// The compiler's errors, with paths relative to the submission.
    package let errors: [String]
}

extension Compiler {
    /// Extracts the compiler's errors. SwiftPM's errors are only a fallback, because they merely say that a step
    /// failed.
    static func errors(in output: String) -> [String] {
        let lines = output.split(separator: "\n").filter { $0.contains("error:") }.prefix(1000)
        let located = lines.filter { $0.prefixMatch(of: /\/.*?:[0-9]+:[0-9]+: error:/) != nil }
        var errors: [String] = []
        for line in located.isEmpty ? Array(lines) : located where errors.count < 20 {
            let text = String(line).capped
            if !errors.contains(text) { errors.append(text) }
        }
        return errors
    }
}
