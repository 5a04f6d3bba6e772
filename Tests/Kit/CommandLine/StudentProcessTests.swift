import Foundation
import XCTest

/// The students' commands, with tests that pass.
final class StudentProcessTests: ProcessTestCase {
    func testReplay() throws {
        let run = ["testReElection", "--seed", "2", "--graders", graders]
        try write(#"{"client":1,"op":"read","output":5,"call":1,"end":2}"# + "\n", to: "history.jsonl")
        try write(#"{"version":99,"test":"A/b","rule":"r","seed":"0x1"}"#, to: "newer.json")
        try expect(
            labs: "replay",
            [
                (run, 0, "LEADER"),
                (run + ["--trace", "run.jsonl"], 0, "run.jsonl"),
                (["run.jsonl", "--levels", "roles", "--last", "100"], 0, "LEADER"),
                (["run.jsonl", "--html", "run.html"], 0, "run.html"),
                (["run.jsonl", "--shiviz", "run.log", "--perfetto", "run.json"], 0, "ShiViz"),
                (["testNoSuchThing", "--graders", graders], 2, "there is no test testNoSuchThing"),
                (["testBasic", "--graders", graders], 2, "Lab4ATests.ShardMasterTests/testBasic"),
                (["history.jsonl"], 2, "history.jsonl"),
                (["run.jsonl", "--levels", "words"], 2, "--levels words"),
                (["run.jsonl", "--server", "S9"], 2, "S0, S1, S2"),
                (["run.jsonl", "--from", "5s", "--to", "3s"], 2, "--from is later than --to"),
                (run + ["--variables", "0s", "--server", "S1"], 0, "Your variables at 0.000000 s: S1: "),
                (run + ["--variables", "999s"], 0, "when the run ended"),
                (["run.jsonl", "--variables", "1s"], 2, "--variables must run your code"),
                (["newer.json"], 2, "newer.json was written by another version"),
                (["--help"], 0, "--around"),
            ])
        try expect(file: "run.html", contains: "</html>")
        try expect(file: "run.log", contains: "S0")
        try expect(file: "run.json", contains: "S0")
    }

    func testReplayNamesTheVariableThatLeavesATestUnbuilt() throws {
        try write("#!/bin/sh\necho Lab2ATests.ElectionTests/testReElection\n", to: "lab2")
        try expect(["chmod", "+x", "lab2"], 0)
        let replay = ["LAB_ONLY=Lab2", labs, "replay", "--graders", "lab2"]
        try expect(replay + ["testSnapshotSize"], 2, "with LAB_ONLY=Lab2. Set that variable to Lab3B.")
        try expect(replay + ["testReElecton"], 2, "no test testReElecton. Did you mean 'testReElection'?")
    }

    func testPackLeavesOutOnlyTheLabsThatACourseLacks() throws {
        // Without a compiler, the archive is written but not checked. pack.sh tries the check.
        let pack = ["env", "PATH=\(folder)", labs, "pack", "--solution", "\(repository)/Labs"]
        try expect(pack, 4, "Lab8Curp, Lab9Transactions, MIT1MapReduce")
        try write("labs = Lab2\n", to: "course.ini")
        try expect(
            pack, 4, "files of Lab2Raft. The static check could not run",
            environment: ["LAB_COURSE": "\(folder)/course.ini"])
    }

    func testPackWarnsIfTheTestsGradeAnotherFolder() throws {
        for (solution, warns) in [("Old", true), ("reference", true), ("./Labs/", false), ("", false)] {
            let output: String = try expect(["PATH=\(folder)", "LAB_SOLUTION=\(solution)", labs, "pack", "Lab2"], 4)
            XCTAssertEqual(output.contains("warning: swift test grades"), warns, output)
        }
    }

    /// Foundation regards a process as running until its children have ended too.
    func testCompareDoesNotWaitForTheGradersChildrenAfterCtrlC() throws {
        let list: String = "#!/bin/bash\n[ $1 = --list-tests ] && echo Lab4ATests.A/test && exit\n"
        try write(list, to: "mine")
        try write(list + "(sleep 60; touch waited) &\nkill -INT $PPID\n", to: "other")
        try expect(["install", "other", "other.xctest"], 0)
        try expect(["chmod", "+x", "mine"], 0)
        try expect([labs, "compare", "Lab4A", "--graders", "mine", "--with", "other.xctest"], 130)
        XCTAssertFalse(exists("waited"))
    }

    func testReplayLimitsTerminalOutputToOneScreen() throws {
        try expect([labs, "replay", "testBackup", "--graders", graders, "--trace", "run.jsonl"], 0)
        func lines(_ options: String, onTerminal: Bool = true) throws -> Int {
            let command = "'\(labs)' replay run.jsonl \(options)"
            let words = onTerminal ? ["script", "-qec", command, "/dev/null"] : ["sh", "-c", command]
            return try expect(words, 0, environment: ["LINES": "30", "COLUMNS": "120"]).count(where: \.isNewline)
        }
        XCTAssertLessThanOrEqual(try lines(""), 30)
        try expect(file: "output", contains: "--all shows everything")
        XCTAssertGreaterThan(try lines("--all"), 150)
        XCTAssertEqual(try lines("", onTerminal: false), try lines("--all"))
    }

    func testSoak() throws {
        try expect(
            labs: "soak",
            [
                (["testInitialElection", "--seeds", "20", "--graders", graders], 0, "95 % confidence"),
                (["Lab99", "--graders", graders], 2, "Lab99"),
                (["--seeds", "0", "--graders", graders], 2, "--seeds 0 is not"),
            ])
    }

    /// A worker that inherits another's descriptors keeps `labs` from noticing that the other has exited.
    func testWorkersThatStartTogetherShareNoDescriptors() throws {
        let outcome = #"{"eventCount":1,"steps":1,"events":[],"end":1,"digest":"1","spare":{}}"#
        let script = """
            #!/bin/bash
            if [ "$1" = --list-tests ]; then printf 'Lab4ATests.Tests/test%d\\n' {1..60} && exit; fi
            inherited=0
            for number in {3..99}; do
                if [ -p /dev/fd/$number ] || [ -S /dev/fd/$number ]; then inherited=$((inherited + 1)); fi
            done
            # Foundation gives each child one socket.
            if [ $inherited -gt 1 ]; then exit 1; fi
            while read -r; do echo '\(outcome)' >&2; done
            """
        try write(script, to: "graders")
        try expect(["chmod", "+x", "graders"], 0)
        try expect(labs: "soak", [(["Lab4A", "--seeds", "1", "--graders", "./graders"], 0, "60 runs of 60 tests")])
    }

    func testExplore() throws {
        let short = ["Lab2A", "--minutes", "0.01", "--graders", graders]
        try expect(
            labs: "explore",
            [
                (short, 0, "no violation"),
                (short, 0, "Continuing from"),
                (["Lab1", "--graders", graders], 2, "Lab1 has no adversary"),
                (["Lab99", "--graders", graders], 2, "Lab99"),
                (["--graders", graders], 2, "name one lab"),
                (["Lab2", "--minutes", "nan"], 2, "--minutes nan is not a duration"),
            ])
        let corpus = ".labs/explore/corpus/testSearchElections.json"
        try write(#"{"version":1,"corpus":{"lastSeed":7000000,"states":[18446744073709551615]}}"#, to: corpus)
        try expect(labs: "explore", [(short, 0, "Continuing from")])
        try expect(file: corpus, contains: #""lastSeed":700"#)
        try write("{", to: corpus)
        try expect(labs: "explore", [(short, 2, "delete it to start a new search")])
    }

    func testExploreSavesItsCorpusAtCtrlC() throws {
        let process = try start([tools, "explore", "Lab2A", "--minutes", "60", "--graders", graders])
        // The command creates the folder only after installing its Ctrl-C handler.
        let deadline = Date() + 600
        while process.isRunning, !exists(".labs/explore/corpus"), Date() < deadline { usleep(10_000) }
        process.interrupt()
        process.waitUntilExit()
        XCTAssertEqual(process.terminationStatus, 0)
        try expect(file: "output", contains: "Stopped early")
        XCTAssert(exists(".labs/explore/corpus/testSearchElections.json"))
    }

    func testCompare() throws {
        let same = ["--graders", graders, "--with", graders]
        try expect(
            labs: "compare",
            [
                (
                    ["Lab2A", "--seeds", "1", "--html", "a.html", "--json", "a.json"] + same, 0,
                    "the first leader is elected"
                ),
                (["testReElection", "--seed", "2", "--html", "both.html"] + same, 0, "both.html"),
                (["testReElection", "--seed", "2"] + same, 0, "do not diverge"),
                (["Lab3A", "--show", "2a.2"] + same, 0, "func answer(_ request: RequestVote)"),
                (["Lab1A", "--seeds", "1"] + same, 0, "no costs to compare"),
                (["Lab2", "--show", "2A.99"] + same, 2, "no requirement 2A.99"),
                (["Lab2", "--show", "Kit.1"] + same, 1, "no function"),
                (["Raft", "--graders", graders], 2, "Lab2"),
                (["Lab99", "--graders", graders], 2, "there is no lab"),
                (["Lab2A", "--with", "nowhere", "--graders", graders], 2, "no folder nowhere"),
            ])
        try expect(file: "a.html", contains: "</svg>")
        try expect(file: "a.html", contains: "None from the rules that were checked.")
        try expect(file: "a.json", contains: #""isWorse" : false"#)
        try expect(file: "both.html", contains: "</html>")
    }

    func testCompareLeavesOutTheCostsOfLaterParts() throws {
        // The costs need only one test of the part.
        for (part, kept, omitted) in [
            ("Lab2A", "requests in an idle second", "a command is committed"),
            ("Lab2B", "a command is committed", "saves in an idle second"), ("Lab6A", "readIndex", "followerLease"),
        ] {
            let test = try selection(part).prefix { $0 != "," }
            try write("#!/bin/sh\n[ $1 = --list-tests ] && echo \(test) && exit\nexec '\(graders)' $1\n", to: "one")
            try expect(["install", "one", "one.xctest"], 0)
            let files = ["--html", "a.html", "--json", "a.json", "--graders", "one.xctest", "--with", "one.xctest"]
            let output: String = try expect([labs, "compare", part, "--seeds", "1"] + files, 0)
            for text in try [output, contents(of: "a.html"), contents(of: "a.json")] {
                XCTAssert(text.contains(kept) && !text.contains(omitted), text)
            }
        }
    }

    func testLinksAreCheckedAndNeedTheReference() throws {
        for lab in ["Lab2Raft", "Lab3KVRaft", "Lab4ShardMaster", "Lab4ShardKV"] {
            XCTAssertNoThrow(try read("\(repository)/Tests/\(lab)/Bugs/links.txt"), "it turns on the check of \(lab)")
        }
        try copyKit()
        try expect(["rm", "-r", "kit/Tests/Lab2Raft/Bugs"], 0)
        try write("2A.1 Raft.gone\n2A.99 Raft.run\n", to: "kit/Tests/Lab2Raft/Bugs/links.txt")
        let output = try expect([labs, "requirements", "Lab2", "--links", "--kit", "kit", "--graders", graders], 1)
        for text in ["names Raft.gone", "names 2A.99", "2A.2 has no link"] { XCTAssert(output.contains(text), text) }
        try expect(["sh", "-c", "rm -r kit/Sources/*/Reference"], 0)
        try expect([labs, "compare", "Lab2", "--show", "2A.2", "--kit", "kit", "--with", graders], 2, "releases omit")
    }

    func testCompareAcceptsAsManySeedsAsSwiftTest() throws {
        let compare = [labs, "compare", "Lab2A", "--graders", graders, "--with"]
        try expect(compare + ["nowhere"], 2, "no folder nowhere", environment: ["LAB_SEEDS": "1000000"])
        try expect(compare + ["nowhere"], 2, "from 1 to 1000000.", environment: ["LAB_SEEDS": "1000001"])
        try expect(compare + [graders, "--show", "2A.2"], 0, "func answer", environment: ["LAB_SEEDS": "many"])
    }

    func testShrinkCommandRequiresFailedRun() throws {
        try expect(
            labs: "shrink",
            [
                (["testInitialElection", "--seed", "1", "--graders", graders], 1, "passes with seed 0x1"),
                (["testInitialElection", "--graders", graders], 2, "one test and its seed"),
                (["testInitialElection", "--seed", "1", "--seconds", "0"], 2, "--seconds 0"),
                (["missing.json"], 2, "missing.json can't be read"),
            ])
    }

    func testWatchCommandRerunsTestsAfterEachSave() throws {
        // The temporary folder is the kit, so that no file of the repository is touched.
        try write("", to: "Labs/Saved.swift")
        let watch = try start(
            [tools, "watch", "Lab2A", "--seeds", "1", "--graders", graders], environment: ["QUORUM_KIT": folder])
        defer { if watch.isRunning { kill(watch.processIdentifier, SIGKILL) } }
        func rounds() throws -> Int { try contents(of: "output").components(separatedBy: "the next save").count - 1 }
        for round in 1...2 {
            if round == 2 { try write("// Changed.\n", to: "Labs/Saved.swift") }
            let deadline = Date() + 600
            while try rounds() < round, watch.isRunning, Date() < deadline { usleep(100_000) }
            let output = try contents(of: "output")
            guard try rounds() >= round else { return XCTFail("round \(round) did not end:\n\(output)") }
        }
        watch.interrupt()
        let deadline = Date() + 600
        while watch.isRunning, Date() < deadline { usleep(100_000) }
        guard !watch.isRunning else { return XCTFail("Ctrl-C did not end it") }
        XCTAssertEqual(watch.terminationStatus, 0)
        try expect(file: "output", contains: "\nSteps 1 to 6 pass. Next, run more seeds than 1:\n")
    }

    func testWatchShowsReportEarlyAndRepeatsLastFailureFirst() throws {
        // Only seed 2 fails. The run of all seeds does not end until it is interrupted.
        let script = #"""
            #!/bin/sh
            name=Lab2ATests.T/testB
            if [ "$1" = --list-tests ]; then printf '%s\n' Lab2ATests.T/testA $name; exit; fi
            echo "seed=$LAB_SEED seeds=$LAB_SEEDS" >>calls
            if [ "$LAB_SEEDS" = 1 ]; then exit; fi
            echo '{"test":"'$name'","seed":2,"passed":false,"points":1,"virtualSeconds":1,"servers":1,"rpcs":1,' \
                '"bytes":1,"commits":1,"digest":"","wallMilliseconds":1}' >>"$LAB_RESULTS"
            if [ "$LAB_SEED" = 2 ]; then echo "The report of seed 2."; exit 1; fi
            exec sleep 600
            """#
        try write(script, to: "mock.xctest")
        XCTAssertEqual(chmod("\(folder)/mock.xctest", 0o755), 0)
        try write("", to: "Labs/Saved.swift")
        let watch = try start(
            [tools, "watch", "Lab2A", "--graders", "\(folder)/mock.xctest"],
            environment: ["QUORUM_KIT": folder, "LAB_SEEDS": "7"])
        defer { watch.interrupt() }
        func wait(for text: String, times: Int, in file: String) throws {
            let deadline = Date() + 120
            func count() throws -> Int { try contents(of: file).components(separatedBy: text).count - 1 }
            while try count() < times, watch.isRunning, Date() < deadline { usleep(100_000) }
            XCTAssertEqual(try count(), times, text)
        }
        try wait(for: "The report of seed 2.", times: 1, in: "output")
        try write("", to: "Labs/Another.swift")
        try wait(for: "seeds=7", times: 2, in: "calls")
        try wait(for: "The report of seed 2.", times: 2, in: "output")
        XCTAssertEqual(
            try contents(of: "calls").split(separator: "\n"),
            ["seed= seeds=1", "seed= seeds=7", "seed=2 seeds=", "seed=2 seeds=", "seed= seeds=1", "seed= seeds=7"])
    }

    func testWatchShowsAFailureBeforeItsReport() throws {
        // No report ever comes. The first replay does not even give a result.
        let script: String = #"""
            #!/bin/sh
            if [ "$1" = --list-tests ]; then echo Lab2ATests.T/testA; exit; fi
            if [ -n "$LAB_SEED" ] && [ ! -e Labs/Another.swift ]; then exec sleep 600; fi
            echo '{"test":"'$1'","seed":1,"passed":false,"points":1,"virtualSeconds":1,"servers":1,"rpcs":1,' \
                '"bytes":1,"commits":1,"digest":"","wallMilliseconds":1,"failure":{"kind":"tooSlow","nodes":[],' \
                '"virtualTime":1,"message":"'"step=$LAB_STEP seed=$LAB_SEED."'"}}' >>"$LAB_RESULTS"
            exec sleep 600
            """#
        try write(script, to: "mock.xctest")
        XCTAssertEqual(chmod("\(folder)/mock.xctest", 0o755), 0)
        try write("", to: "Labs/Saved.swift")
        let watch = try start(
            [tools, "watch", "Lab2A", "--graders", "\(folder)/mock.xctest"],
            environment: ["QUORUM_KIT": folder, "LAB_STEP": "3"])
        defer { watch.interrupt() }
        func wait(for problem: String) throws {
            let text: String = "testA fails with seed 0x1: tooSlow\n  \(problem)"
            let deadline: Date = Date() + 120
            while try !contents(of: "output").contains(text), watch.isRunning, Date() < deadline { usleep(100_000) }
            try expect(file: "output", contains: text)
        }
        try wait(for: "step=3 seed=.")
        try write("", to: "Labs/Another.swift")
        try wait(for: "step=3 seed=1.")
    }

    #if os(Linux)
        func testGradersEndHoweverWatchEnds() throws {
            // These graders would outlast the test.
            let script = """
                #!/bin/sh
                if [ "$1" = --list-tests ]; then echo Lab2ATests.ElectionTests/testReElection; exit; fi
                printf %s $$ >pid
                LAB_SEEDS=1000000 LAB_RESULTS=results exec '\(graders)' "$1"
                """
            try write(script, to: "mock.xctest")
            XCTAssertEqual(chmod("\(folder)/mock.xctest", 0o755), 0)
            try write("", to: "Labs/Saved.swift")
            let watch = try start(
                [tools, "watch", "Lab2A", "--graders", "\(folder)/mock.xctest"],
                environment: ["QUORUM_KIT": folder, "TMPDIR": folder])
            let deadline = Date() + 120
            while !exists("results"), Date() < deadline { usleep(50_000) }
            let pid = try XCTUnwrap(pid_t(contents(of: "pid")))
            // Unlike its folder, this link is gone before the process is reaped.
            var isRunning: Bool { access("/proc/\(pid)/exe", F_OK) == 0 }
            XCTAssert(isRunning)
            kill(watch.processIdentifier, SIGKILL)
            while isRunning, Date() < deadline { usleep(50_000) }
            XCTAssertFalse(isRunning)
            if isRunning { kill(pid, SIGKILL) }
        }

        func testWorkerEndsIfItsParentDiedBeforeItStarted() throws {
            // A worker that gets as far as its empty queue exits with 0.
            let worker = [graders, "Lab2ATests.ElectionTests/testInitialElection"]
            try expect(worker, 0, environment: ["LAB_SHARE": "2", "QUORUM_OWNER": "\(getpid())"])
            try expect(worker, 1, environment: ["LAB_SHARE": "2", "QUORUM_OWNER": "\(pid_t.max)"])
        }

        func testWatchKeepsNoDescriptorOfAnEarlierRound() throws {
            try write("#!/bin/sh\necho Lab2ATests.T/testA\n", to: "mock.xctest")
            XCTAssertEqual(chmod("\(folder)/mock.xctest", 0o755), 0)
            try write("", to: "Labs/0.swift")
            let watch = try start(
                [tools, "watch", "Lab2A", "--graders", "\(folder)/mock.xctest"], environment: ["QUORUM_KIT": folder])
            defer { watch.interrupt() }
            let deadline = Date() + 300
            let counts = try (1...8).map { round in
                while try contents(of: "output").components(separatedBy: "next save").count <= round, Date() < deadline
                {
                    usleep(50_000)
                }
                let open = try FileManager.default.contentsOfDirectory(atPath: "/proc/\(watch.processIdentifier)/fd")
                try write("", to: "Labs/\(round).swift")
                return open.count
            }
            XCTAssertLessThan(Date(), deadline, "a round did not end")
            // A count can include a file that is about to be closed.
            XCTAssertLessThan(counts[7], counts[0] + 7, "\(counts)")
        }
    #endif

    func testBashCompletesCommandsOptionsAndLabs() throws {
        try write(try expect([labs, "completion", "bash"], 0), to: "completion.sh")
        let script = #". ./completion.sh; COMP_WORDS=(labs "$@"); COMP_CWORD=$#; _labs; echo "<${COMPREPLY[*]}>""#
        let path = products + ":" + (ProcessInfo.processInfo.environment["PATH"] ?? "")
        let rows: [([String], String)] = [
            (["explore", "MIT3"], "<MIT3 MIT3A MIT3B MIT3C MIT3D>"),
            (["gr"], "<grade>"), (["grade", "--sol"], "<--solution>"), (["grade", "Lab2"], "<Lab2 Lab2A Lab2B Lab2C>"),
        ]
        for (words, offered) in rows {
            try expect(["bash", "-c", script, "bash"] + words, 0, offered, environment: ["PATH": path])
        }
    }
}
