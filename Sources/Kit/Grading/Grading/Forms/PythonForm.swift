import CourseFile
import Foundation

/// Python on Quorum's starter.
struct PythonForm: ProgramForm {
    let form: Form = .python

    func recipe(for parts: DueParts, hasFile: (String) -> Bool) -> Recipe {
        let main: String = parts.hasStore && hasFile("store.py") ? "store.py" : "raft.py"
        // Every incarnation starts Python again, so all that it imports should be compiled already.
        return Recipe(
            build: "python3 -Im compileall -qq . ; python3 -Im py_compile quorum.py raft.py \(main)",
            run: "python3 -S \(main)", atHome: [TestedProgram.variable: "python3 \(main)"])
    }

    func toolchain() throws -> Toolchain {
        let question: [String] = ["python3", "-Ic", "import sys; print(sys.base_prefix); print(sys.executable)"]
        let paths: [String] = try Toolchain.answer(to: question, for: form).map(Toolchain.resolved)
        return Toolchain(
            folders: Array(paths.prefix(1)),
            programFolders: paths.suffix(1).map { URL(fileURLWithPath: $0).deletingLastPathComponent().path })
    }
}
