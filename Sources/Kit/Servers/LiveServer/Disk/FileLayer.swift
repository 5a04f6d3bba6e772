/// The file operations of a journal, within one directory. Tests substitute a layer that loses what is not synced.
protocol FileLayer: AnyObject {
    /// The directory, for messages.
    var path: String { get }

    /// - Returns: nil if there is no such file.
    func read(_ name: String) throws -> [UInt8]?
    /// Creates an empty file, which `append` and `sync` then refer to.
    func create(_ name: String) throws
    func append(_ bytes: ArraySlice<UInt8>) throws
    /// Writes zeros after the appended bytes. Later appends overwrite them.
    func pad(with count: Int) throws
    /// Makes the file's contents durable.
    func sync() throws
    func rename(_ name: String, to newName: String) throws
    /// Makes the names of the files durable.
    func syncDirectory() throws
}
