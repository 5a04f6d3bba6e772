import GradePolicy

extension KitVersion {
    /// The version of the kit in which the command runs.
    package static let current: KitVersion = KitVersion(ofKit: Kit.root)
}
