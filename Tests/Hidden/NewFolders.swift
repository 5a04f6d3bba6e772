// Put hidden tests in folders next to this file: Tests/Hidden/<Name>/. Git ignores them. Sources/Docs/teaching.md
// describes them.
//
// SwiftPM caches a manifest until its text or the environment changes. Until then, a new folder is compiled together
// with this file, so its tests still run. When SwiftPM next reads the manifest, the folder becomes its own target.
