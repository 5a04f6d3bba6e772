import Foundation

/// Reads Jepsen histories of a key/value store, such as `{:process 3, :type :invoke, :f :put, :key "x", :value "a"}`.
public enum JepsenKeyValueLog {
    /// One operation on the store.
    public typealias Entry = ClientOperation<KeyValueModel.Input, KeyValueModel.Output>

    /// Reads a whole history.
    /// - Throws: `HistoryFileError` for the first invalid line.
    public static func read(_ text: String) throws(HistoryFileError) -> [Entry] {
        guard case .keyValue(let history, _) = try HistoryFile(Data(text.utf8), model: .keyValue) else { return [] }
        return history
    }
}
