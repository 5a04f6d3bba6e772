import CourseFile
import Foundation

/// A form that the course file describes.
struct CustomForm: ProgramForm {
    let settings: Form.Custom

    var form: Form { .custom(settings) }

    private var onlyRecipe: Recipe {
        let run: String = settings.run ?? "false"
        return Recipe(build: settings.build ?? "true", run: run, atHome: [TestedProgram.variable: run])
    }

    func recipe(for parts: DueParts, hasFile: (String) -> Bool) -> Recipe { onlyRecipe }

    func toolchain() throws -> Toolchain {
        if let missing = settings.tools.first(where: { !FileManager.default.fileExists(atPath: $0 + "/.") }) {
            throw Problem("the folder \(missing) does not exist. Correct 'tools' below [form \(settings.name)].")
        }
        let toolchain = Toolchain(folders: settings.tools, programFolders: settings.tools.map { $0 + "/bin" })
        guard let name = missingProgram(in: toolchain) else { return toolchain }
        throw Problem(
            "the sandbox has no program \(name). Install it below /usr, or name the folder above its bin as "
                + "'tools' below [form \(settings.name)].")
    }

    /// The course names the folders of the grading machine. A student may have the tools anywhere on the `PATH`.
    func toolchainAtHome() throws -> Toolchain {
        let tools: [String] = settings.tools.filter { FileManager.default.fileExists(atPath: $0 + "/.") }
        let toolchain = Toolchain(
            folders: tools, programFolders: tools.map { $0 + "/bin" },
            otherPath: ProcessInfo.processInfo.environment["PATH"])
        guard let name = missingProgram(in: toolchain) else { return toolchain }
        throw Problem("it needs \(name). Install that, or add its folder to PATH.")
    }

    func suppliesAtHome(goBuilder: () throws -> String) -> [String: String] {
        let own: [String: String] = ProcessInfo.processInfo.environment
        return ["RUSTUP_HOME": "\(own["HOME"] ?? NSHomeDirectory())/.rustup"].merging(
            own.filter { ["RUSTUP_HOME", "JAVA_HOME"].contains($0.key) }
        ) { $1 }
    }

    private func missingProgram(in toolchain: Toolchain) -> String? {
        onlyRecipe.neededPrograms.first { toolchain.location(of: $0) == nil }
    }
}
