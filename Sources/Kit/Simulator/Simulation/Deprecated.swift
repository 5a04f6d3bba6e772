extension Machine {
    /// The former name of `endPause()`.
    @available(*, deprecated, renamed: "endPause()")
    public func goOn() { endPause() }
}

extension Trace {
    /// The former name of `hasListener`.
    @available(*, deprecated, renamed: "hasListener")
    public var isHeard: Bool { hasListener }

    /// The former name of `notifyListener(_:subject:object:text:detail:)`.
    @available(*, deprecated, renamed: "notifyListener(_:subject:object:text:detail:)")
    public func tell(
        _ kind: TraceKind, subject: Int?, object: Int? = nil, text: String? = nil, detail: (any TraceDetail)? = nil
    ) {
        notifyListener(kind, subject: subject, object: object, text: text, detail: detail)
    }
}
