import Grading

extension LabFolders {
    /// The folders of some labs, and of the labs that they build on.
    /// - Parameter parts: such as `Lab2` or `Lab2A`; empty for all labs.
    init(grading parts: [String], of labs: [CourseLab]) {
        let asked = labs.filter { lab in parts.isEmpty || parts.contains { $0.hasPrefix(lab.number) } }
        self.init(
            wanted: CourseLab.closure(of: asked, in: labs).map(\.name).sorted(), all: labs.map(\.name),
            skeleton: Kit.path("Labs"))
    }
}
