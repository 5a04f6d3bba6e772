// swift-tools-version: 6.2
import PackageDescription

let settings: [SwiftSetting] = [.enableUpcomingFeature("NonisolatedNonsendingByDefault")]
let package: Package = Package(
    name: "Register",
    dependencies: [.package(url: "https://example.com/quorum.git", branch: "main")],
    targets: [
        .target(
            name: "Register", dependencies: [.product(name: "LabKit", package: "quorum")], swiftSettings: settings),
        .testTarget(
            name: "RegisterTests", dependencies: ["Register", .product(name: "ProtocolTesting", package: "quorum")],
            swiftSettings: settings),
    ]
)
