extension String {
    /// The text as one word of a shell command. It is quoted only if it needs that.
    package var shellQuoted: String {
        let isPlain: Bool = !isEmpty && allSatisfy { $0.isLetter || $0.isNumber || "/._-+,".contains($0) }
        return isPlain ? self : "'\(replacing("'", with: #"'\''"#))'"
    }
}
