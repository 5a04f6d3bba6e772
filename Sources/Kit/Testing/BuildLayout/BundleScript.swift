import Foundation

/// A script that gives macOS's test bundles, which only `xctest` can run, the command line of Linux's test program.
struct BundleScript {
    private let folder: String
    /// `QuorumPackageTests.xctest` under the native build system; one for each test target under swiftbuild.
    private let bundles: [String]

    /// - Returns: nil if the folder holds no bundle.
    init?(in folder: String) {
        self.folder = folder
        bundles = ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).filter {
            $0.hasSuffix(".xctest") && FileManager.default.fileExists(atPath: "\(folder)/\($0)/Contents")
        }
        if bundles.isEmpty { return nil }
    }

    var path: String { "\(folder)/graders" }

    /// - Parameter tests: all tests, as `Target.Class/method`.
    func write(tests: [String]) throws {
        let text = """
            #!/bin/sh
            all='\(tests.joined(separator: ","))'
            tests() { echo "$1" | tr , '\\n'; }
            if [ "$1" = --list-tests ]; then tests "$all"; exit; fi
            wanted=${1:-$all} here=$(dirname "$0") status=0
            set -- $(tests "$wanted" | cut -d . -f 1 | sort -u)
            for target; do
                names=$(tests "$wanted" | grep "^$target\\." | paste -s -d , -)
                bundle=$here/$target.xctest
                [ -d "$bundle" ] || bundle=$here/QuorumPackageTests.xctest
                # The caller may signal this process, so become the test run where possible.
                [ $# -gt 1 ] || exec xcrun xctest -XCTest "$names" "$bundle"
                xcrun xctest -XCTest "$names" "$bundle" || status=$?
            done
            exit $status

            """
        try Data(text.utf8).write(to: URL(fileURLWithPath: path), options: .atomic)
        try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: path)
    }

    /// Copies the test bundles, which must be in the same folder as a copy of the script.
    func copyBundles(to destination: String) throws {
        for name in bundles {
            try FileManager.default.copyItem(atPath: "\(folder)/\(name)", toPath: "\(destination)/\(name)")
        }
    }
}
