import Foundation

/// Reads Jepsen logs of one compare-and-set register of integers, such as `INFO  jepsen.util - 3 :invoke :cas [1 2]`.
public enum JepsenRegisterLog {
    /// One operation on the register.
    public typealias Entry = ClientOperation<CompareAndSetRegister.Input, CompareAndSetRegister.Output>

    /// Reads a whole log.
    /// - Throws: `HistoryFileError` for the first invalid line.
    public static func read(_ text: String) throws(HistoryFileError) -> [Entry] {
        let file = try HistoryFile(Data(text.utf8), model: .compareAndSetRegister)
        guard case .register(let history, _) = file else { return [] }
        return history
    }
}
