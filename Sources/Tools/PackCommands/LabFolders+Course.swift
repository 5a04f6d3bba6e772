import CourseFile
import GradePolicy
import Grading

extension LabFolders {
    /// The folders of some labs, and of the labs that they build on.
    /// - Parameter parts: such as `Lab2` or `Lab2A`; empty for all labs that the course grades.
    package init(grading parts: [String], of labs: [CourseLab]) {
        let graded = labs.filter(Course.current.grades)
        // The first release of a course may hold only the warm-up.
        let usual = graded.isEmpty ? labs : graded
        let asked = parts.isEmpty ? usual : labs.filter { lab in parts.contains { $0.hasPrefix(lab.number) } }
        self.init(
            wanted: CourseLab.closure(of: asked, in: labs).filter(\.hasCode).map(\.name).sorted(),
            all: labs.map(\.name),
            skeleton: Kit.path("Labs"))
    }

    /// Like `init(grading:of:)`, but the submission may also be a program.
    package init(grading parts: [String], of labs: [CourseLab], taking forms: [Form]) {
        self.init(grading: parts, of: labs)
        programs = ProgramFolders(taken: forms, skeleton: Kit.path("Labs"))
    }
}
