#!/usr/bin/env bash
# imitated-runner.sh PRODUCTS: runs Swift Testing on the tests of a native build, such as .build/debug, from an imitation of
# SwiftPM 6.4's runner. The tests become a library, and the runner gets their upcoming feature. See AsyncMain.swift.
set -euo pipefail
products=${1:?usage: imitated-runner.sh PRODUCTS}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/Runner.swift" <<'SWIFT'
import Testing

@_silgen_name("$ss13_runAsyncMainyyyyYaKcF")
func start(_ body: @escaping @Sendable () async throws -> Void)

@main enum Runner {
    static func main() {
        start {
            // The real runner lacks this line. It makes the closure use its hidden argument, whatever the compiler
            // optimises away.
            await Task.yield()
            await __swiftPMEntryPoint() as Never
        }
    }
}
SWIFT
# The objects of the student's test program, without SwiftPM's own runner.
find "$products/" -path '*PackageTests.product/Objects.LinkFileList' ! -path '*/QuorumAside*' \
    -exec grep -hvE 'Package(Discovered)?Tests\.build/' {} + >"$work/objects"
swiftc -emit-library -module-name Tests "@$work/objects" -o "$work/Tests.so"
swiftc -parse-as-library -swift-version 5 -enable-upcoming-feature NonisolatedNonsendingByDefault \
    "$work/Runner.swift" "$work/Tests.so" -o "$work/Tests-test-runner"
"$work/Tests-test-runner" --testing-library swift-testing
