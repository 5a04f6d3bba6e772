import Foundation

extension Data {
    /// Replaces a user's file whole, or not at all. A link stays a link, and a device or a pipe is written in place.
    /// - Throws: `Problem`, whose text begins with the path.
    package func save(to path: String) throws(Problem) {
        var status = stat()
        let isSpecial: Bool = stat(path, &status) == 0 && status.st_mode & S_IFMT != S_IFREG
        let file = URL(fileURLWithPath: path)
        do {
            try write(to: isSpecial ? file : file.resolvingSymlinksInPath(), options: isSpecial ? [] : .atomic)
        } catch {
            let remedy: String =
                switch (error as? CocoaError)?.code {
                case .fileWriteOutOfSpace?: "the disk is full. Free some space, or name another file."
                case .fileWriteNoPermission?, .fileWriteVolumeReadOnly?:
                    "name a file in a folder that you can write to."
                default: "name a file in a folder that exists."
                }
            throw Problem("\(path) can't be written: \(remedy)")
        }
    }
}
