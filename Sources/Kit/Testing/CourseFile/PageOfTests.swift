import Foundation

/// The page with a lab's generated tables, relative to the kit. A lab may also keep everything on one page.
/// - Parameter lab: the name of the lab's folder.
package func pageOfTests(of lab: String, in kit: String) -> String {
    let page: String = "Sources/\(lab)/TESTS.md"
    return FileManager.default.fileExists(atPath: "\(kit)/\(page)") ? page : "Sources/\(lab)/HANDOUT.md"
}
