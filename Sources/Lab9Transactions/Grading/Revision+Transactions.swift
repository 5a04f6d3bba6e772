import GradePolicy

/// How Lab 9's runs differ between revisions.
extension Revision {
    /// Whether random transactions also put arbitrary values, with or without reading their keys.
    var putsArbitraryValues: Bool { self >= .fourth }
    /// Whether a pause or a silent link interrupts a transaction for over a minute.
    var hasLongOutages: Bool { self >= .fourth }
    /// Whether the random tests end with races, in which a rival or a restart comes between a transaction's requests.
    var racesRequests: Bool { self >= .fifth }
    /// Whether the directed tests also let an overtaken transaction write, and then read, commit or die.
    package var directsOvertaking: Bool { self >= .seventh }
}
