// swift-tools-version: 6.2
import PackageDescription

let package = Package(
    name: "Register",
    dependencies: [.package(path: "../quorum")],
    targets: [
        .target(name: "Register", dependencies: [.product(name: "LabKit", package: "quorum")]),
        .testTarget(
            name: "RegisterTests",
            dependencies: [
                "Register", .product(name: "Harness", package: "quorum"),
                .product(name: "Linearizability", package: "quorum"),
            ]),
    ]
)
