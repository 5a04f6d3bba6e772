import Foundation

/// Caches each variant's result in a file, so that an interrupted `labs zoo` can resume. The key is a digest of all
/// inputs, so changing the variant, the reference or the graders invalidates the result.
struct VariantResultCache {
    private static let folder = VariantBuilder.home + "/records"
    /// The environment variables and options that affect the results.
    private let settings: String
    /// The fingerprints of the sources that all variants of a lab have in common.
    private var sources: [String: Fingerprint] = [:]

    init(isQuick: Bool, isShrinking: Bool, seeksHarm: Bool) {
        let environment = ProcessInfo.processInfo.environment
        settings =
            ["LAB_SEED", "LAB_SEEDS", "LAB_WATCHDOG", "LAB_PROFILE"].map { "\($0)=\(environment[$0] ?? "")" }
            .joined(separator: " ") + (isQuick ? " quick" : "")
            + (isShrinking ? " shrunk" : "") + (seeksHarm ? " harm" : "")
    }

    /// The cached result of a variant; nil if there is none.
    mutating func record(of variant: Variant) throws -> VariantResult? {
        guard let data = try? Data(contentsOf: try file(of: variant)) else { return nil }
        return try? JSONDecoder().decode(VariantResult.self, from: data)
    }

    /// Caches a result, unless the tests could not run and must be retried.
    mutating func keep(_ result: VariantResult, of variant: Variant) throws {
        guard result.problem == nil else { return }
        try FileManager.default.createDirectory(atPath: Self.folder, withIntermediateDirectories: true)
        try JSONEncoder().encode(result).write(to: try file(of: variant), options: .atomic)
    }

    private mutating func file(of variant: Variant) throws -> URL {
        var fingerprint = try sources(of: variant.lab)
        // Include the variant and the alternatives that it builds on. Cycles have already been rejected.
        var next: Variant? = variant
        while let variant = next {
            fingerprint.add(Data(variant.text.utf8))
            if let directory = variant.directory { try fingerprint.add(folder: directory) }
            next = try variant.base()
        }
        return URL(fileURLWithPath: "\(Self.folder)/\(variant.name)-\(fingerprint).json")
    }

    private mutating func sources(of lab: String) throws -> Fingerprint {
        if let known = sources[lab] { return known }
        var fingerprint = Fingerprint()
        fingerprint.add(Data(settings.utf8))
        let labs = try CourseLab.all().filter { $0.number == CourseLab.number(in: lab) }
        fingerprint.add(Data("\(try CourseLab.fingerprint(of: labs))".utf8))
        try fingerprint.add(folder: Kit.path("Tests/Hidden"))
        sources[lab] = fingerprint
        return fingerprint
    }
}
