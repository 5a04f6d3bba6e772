extension String {
    /// The same for `prevLogIndex`, `PrevLogIndex` and `prev_log_index`.
    package var looseSpelling: String {
        String(decoding: lowercased().utf8.filter { $0 != UInt8(ascii: "_") }, as: UTF8.self)
    }
}
