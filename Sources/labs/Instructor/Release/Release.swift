import Foundation

/// `labs release --to DIR`: writes the repository for students, and proves that it gives nothing away and works. Only
/// then it is committed.
func release(_ arguments: inout Arguments) throws {
    guard let folder = try arguments.option("--to") else {
        throw CommandError("--to DIR is missing: name the folder for the students' repository.", status: 2)
    }
    try arguments.finish()
    try Programs.require(["git", "tar", "swift"])
    Interruption.watch()
    do {
        let release = try ReleaseFolder(absolute(folder))
        try release.write()
        var failures = 0
        func prove(_ check: () throws -> ReleaseProof) throws {
            let proof = try check()
            print(proof.text)
            fflush(nil)
            if !proof.holds { failures += 1 }
        }
        try prove { try .holdsNoSecretFile(release) }
        try prove { try .showsNoSolution(release) }
        try prove { try .linksResolve(release) }
        // What follows takes minutes, and has to be done again.
        if failures == 0 { try prove { try .builds(release) } }
        if failures == 0 { try prove { try .skeletonHasNoPoints(release) } }
        guard failures == 0 else {
            throw CommandError("\(folder) is not committed, and nothing to hand out: see above.")
        }
        try release.commit()
        print("\(folder) is ready: a repository with the commit \(try release.git("log", "-1", "--format=%h %s"))")
    } catch is Interruption.Notice {
        throw CommandError("interrupted: \(folder) is not committed, and nothing to hand out.", status: 130)
    }
}
