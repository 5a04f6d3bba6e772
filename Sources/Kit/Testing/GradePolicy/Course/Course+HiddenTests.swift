extension Course {
    /// Returns a warning for each group of hidden tests whose points count towards no part of the course.
    /// - Parameter labs: the labs and parts that are being graded: empty for all, and nil for none.
    package func unusedHiddenTests(in catalogue: TestCatalogue, grading labs: [String]? = nil) -> [String] {
        let hidden = Dictionary(grouping: catalogue.hiddenTests(), by: \.part)
        return hidden.sorted { $0.key < $1.key }.compactMap { part, tests in
            let isPart = catalogue.parts.contains(part)
            let names = tests.map(\.method).joined(separator: ", ")
            guard includes(part: part) else {
                return "\(LabName.lab(of: part).flatMap { isPart ? nil : $0 } ?? part) is not in this course, so these "
                    + "hidden tests are never graded: \(names)"
            }
            guard !isPart, labs?.isEmpty != true, labs?.contains(where: part.hasPrefix) != true else { return nil }
            let request = LabName.lab(of: part).map { "all of \($0)" } ?? "all labs"
            return "these hidden tests belong to no part, so they count only when you grade \(request) at once: "
                + "\(names). Begin the name of their folder or class with a part."
        }
    }
}
