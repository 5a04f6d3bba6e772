// swift-tools-version: 6.2
import PackageDescription

let settings: [SwiftSetting] = [
    .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    .unsafeFlags(["-driver-batch-count", "1"]),
]
let package: Package = Package(
    name: "FileRaft",
    dependencies: [.package(url: "https://example.com/quorum.git", branch: "main")],
    targets: [
        .target(
            name: "FileRaft", dependencies: [.product(name: "LabKit", package: "quorum")], swiftSettings: settings),
        .testTarget(
            name: "FileRaftTests", dependencies: ["FileRaft", .product(name: "ProtocolTesting", package: "quorum")],
            swiftSettings: settings),
    ]
)
