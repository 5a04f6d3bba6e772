/// What `labs` says of itself.
let usage = """
    usage: labs grade [LAB...] --solution DIR [--seeds N] [--seeds-file FILE] [--hidden DIR] [--jobs N]
                      [--format FORMAT] [--out FILE] [--strict] [--require-sandbox] [--allow NAME]
                      [--points-by-rate] [--hidden-tells rule|name|points] [--isolate] [--home DIR]
                      [--allow-untested-compiler] [--profile mit|standard|strict] [--safety-cap PERCENT]
           labs grade [LAB...] --class DIR --to OUT [--shard K/N] [the same options, but --out]
           labs merge FOLDER... --to OUT
           labs release --to DIR
           labs cheats FOLDER [--only PATCH] [--without-screen] [--isolate]
           labs replay TEST [--seed S] [--levels L,..] [--server S0,..] [--term N] [--index N] [--text WORDS]
                       [--around T | --from T --to T] [--last N] [--html OUT] [--trace OUT] [--shiviz OUT]
                       [--perfetto OUT]
           labs why TEST --seed S [--html OUT] [--graders BUNDLE]
           labs shrink TEST --seed S [--to FILE] [--graders BUNDLE]
           labs soak [LAB | TEST] [--seeds N] [--graders BUNDLE]
           labs compare LAB [--with reference | --with DIR] [--seeds N] [--html OUT] [--json FILE] [--graders BUNDLE]
           labs compare TEST --seed S [--with reference | --with DIR] [--html OUT] [--graders BUNDLE]
           labs watch LAB [--seeds N] [--graders BUNDLE]
           labs check FILE... [--model cas-register|key-value] [--format FORMAT] [--html OUT] [--budget N]
                      [--keys independent|single] [--initial VALUE] [--nil-reads value|unknown]
           labs serve LAB [--servers N] [--port P] [--data DIR] [--restart TIME | --no-restart]
           labs serve LAB --id N --peers HOST:PORT,... [--data DIR] [--cluster NAME]
                      [--secret-file FILE] [--password-file FILE]
           labs serve LAB --check [--minutes N] [--servers N]
           labs bench-live [etcd | steady | ycsb] [--rounds N] [--writes N] [--prediction FILE] [--svg FILE]
           labs bench [--graders BUNDLE] [--lab Lab5|Lab6|Lab7|Lab8 | --floor] [--html FILE] [--json FILE]
           labs determinism --graders BUNDLE [--lab LAB] [--pairs N]
           labs instructions --graders BUNDLE [--lab LAB] [--write]
           labs requirements [LAB] --graders BUNDLE [--audit FILE] [--write] [--publish PROFILE]
           labs zoo FOLDER... [--only PATCH] [--quick] [--shrink] [--release] [--afresh] [--json FILE]
           labs zoo FOLDER... [--only PATCH] [--check | --to DIR]
           labs mutants LAB [--list] [--only TEXT] [--unexplained] [--seeds N] [--graders LAB] [--json FILE]
           labs completion bash|zsh
           labs --version

    Every command takes --kit DIR, the course's top folder. Without it, labs uses the kit around the current folder,
    or else the one that it was installed or built with. Every command that runs tests also takes
    --profile mit|standard|strict, which is the same as LAB_PROFILE; see HANDOUT, "How tests are scored".

    grade         the score of a submission: a directory of the shape of Labs/, inside or outside this repository. LAB
                  is Lab2, Lab3A and so on, all labs if it is left out. See HANDOUT, chapter 8.
                  It builds those labs in --home DIR (.build/grade in the kit). It refuses a Swift compiler that Quorum
                  was not tested with, unless you pass --allow-untested-compiler.
                  --seeds N runs each test with N seeds (10), drawn anew; --seeds-file FILE with those in a file, which
                  is made if there is none. --out FILE is written again after each test.
                  --profile chooses the tests and rules (standard). In standard, a lab in which any run violates safety
                  gets at most --safety-cap PERCENT (75) of its points. A class keeps the profile and the cap with which
                  it was first graded, unless you name others.
                  --points-by-rate counts runs (200 seeds): of a test that is worth w, p passes of n runs earn
                  w * (2p - n) / n, rounded down, never less than 0. Else a test's runs must all pass.
                  --hidden-tells says what a hidden test tells students: its name and the rule that was broken (rule),
                  its name, or nothing but points.
                  A submission may take --build-seconds N (300) to build, and --minutes N (10) to run; what comes later
                  is worth nothing.
                  What no lab needs and a cheat does is refused, with its file, its line and a name: --allow NAME lets
                  all of that name through, --allow all looks at nothing.
                  --isolate gives each server a process of its own, so that no code of the submission runs where its
                  results are made. Lab 2 alone, on Linux; it takes longer, and may (--minutes 60).
                  --class DIR grades each folder, .zip and .tar.gz of DIR, and goes on where it stopped: OUT/scores.csv
                  is the table, OUT/reports has a report for each student, in the FORMAT. With --strict the status is 1
                  unless all have all points. --shard K/N grades the Kth of N shares, with the same --seeds-file on each
                  machine.
                  FORMAT is text, json, junit, gradescope, classroom50, prairielearn or autolab.
                  Status: 0 graded, 2 wrong usage, 3 it does not build, 5 it was refused; with --strict 1 if a test
                  failed.
    merge         puts together in OUT what several machines graded.
    release       writes the repository for students to DIR, a new folder or an earlier release, and commits it there
                  once it has proven that no solution shows, that links lead somewhere, that it builds, and that the
                  skeleton has 0 points.
    cheats        grades the hostile submissions of a folder (Tests/Project/Cheats), each a patch to the skeleton or to
                  the reference: none may get more points than it deserves, or leave anything behind; and honest ones,
                  which must get all. --without-screen lets them run, to see what the other layers hold; --isolate is
                  as for grade.
    replay        runs one seed of a test (1) and prints the whole run, a column for each server, whether it fails or
                  passes. TEST is a name such as testReElection, the file of a record, or one of 'labs shrink'. What
                  to print: --levels faults,roles,messages,log,notes,clients; --server S0,S1; --term, --index and
                  --text; --around 12.3s; --last 200 events.
                  --html OUT writes it as a picture, --trace OUT the record itself (Sources/Kit/RunRecord), --shiviz and
                  --perfetto what these programs read. Status: 0 it passed, 1 it failed, 2 wrong usage, 3 it does not
                  build.
    why           tells when a run that failed was lost: from which moment on nothing would have saved it. The run is
                  made again up to a moment, and goes on with other delays, time-outs and interleavings, over networks
                  that lose anything from nothing to all, many times. The share of these runs that fail alike rises the
                  fewer messages the failure still needs, and where all do, the last thing happened that it needed.
                  A step before that which made the failure much likelier is told, too: a mistake that did no harm for a
                  while is mostly there.
                  --html OUT writes the picture of the run, with this curve above its lanes.
                  Status: 0 told, 1 the run passes, 2 wrong usage, 3 the graders don't build.
    shrink        finds the smallest run that breaks the same rule, and writes it to --to FILE
                  (.labs/runs/METHOD.json), for LAB_REPLAY=FILE swift test. All that a run chooses is lists of numbers;
                  these are deleted and lowered as long as the rule stays broken. If that holds whatever a test does,
                  servers, commands, faults and waiting are left out, too. Status: as for why.
    soak          runs N seeds (2000) of each test on all cores, and tells how often each failed. What that says of all
                  seeds is Wilson's score interval (1927), with 95 % confidence. A test that has failed 50 times rests.
                  Of each distinct failure, a rule that was broken in a test, the shortest run is kept in
                  .labs/failures. The next soak tries these first; labs replay FILE shows one. Ctrl-C ends it with the
                  table of what has run.
                  Status: 0 nothing failed, 1 something did, or memory grew with the seeds; 2 wrong usage, 3 the graders
                  don't build.
    compare       runs the same tests and seeds (10) with your solution and the reference, or the one in DIR, and puts \
    side
                  by side what both take: points, times, messages, bytes. Where yours is notably worse (more than 1.5
                  times as much, and by a difference that anybody would notice), it says why that may be, and what to
                  read. --html OUT writes it as a page, --json FILE as data.
                  With --seed it runs one test, and writes both runs into one picture, aligned in time, to OUT
                  (compare.html).
                  Status: 0 nothing is notably worse, 1 something is, or the run failed; 2 wrong usage, 3 the graders
                  don't build.
    watch         builds and tests again whenever a file of the solution is saved: what failed first, then the rest, \
    with
                  N seeds (10). It shows one screen: the points so far, and what fails. Ctrl-C ends it.
                  Status: 0 all tests passed when it ended, 1 they didn't, 2 wrong usage.
    check         says of each history in a file whether it is linearizable, and why not: in words, and as a timeline.
                  It reads Jepsen's and Maelstrom's history.edn, history.txt and jepsen.log, the same events as JSON,
                  and JSON lines (below); see Sources/Docs/histories.md. An empty file is an empty history.
                  --keys says whether a value [a b] is [key value] (independent) or one value (single), if the file
                  does not show it. --initial VALUE is what registers hold at first (nil). --nil-reads unknown ignores
                  reads of nil, as Knossos does.
                  --format json prints one JSON object a file. --html OUT writes a page for each: to OUT for one file,
                  into the folder OUT, called FILE.html, for several. --budget N gives up after N steps (10000000).
                  Status: 0 all are linearizable, 1 one is not, 2 wrong usage or a malformed file, 4 undecided; of
                  several 2 comes before 1, and 1 before 4.
    serve         builds the solution in release mode and runs it as a real database that speaks the Redis protocol:
                  N processes (3) on loopback, from port P (7400; 0 for any free ports), with their data in DIR (under
                  .labs/serve). LAB is Lab3, Lab6 or Lab8, and LAB_SOLUTION picks the code. A killed server restarts
                  after TIME (10s). Ctrl-C stops all. See Sources/Docs/serving.md.
                  --id and --peers run one member of a cluster. Off loopback it needs both secrets. Traffic is not
                  encrypted.
                  --check runs clients for N minutes (1) while it kills, pauses and restarts the servers of a throwaway
                  cluster, and checks that their history is linearizable.
                  Every form takes --delay TIME for each message, --timeout TIME for each command (5s), and --verbose
                  to print node.log. Lab3 and Lab8 take --max-raft-state BYTES (65536), Lab6 --reads MODE (readIndex).
                  Status: 0 stopped or linearizable, 1 a failure or a violation, 2 wrong usage, 3 it does not build,
                  4 undecided, 5 the solution is unfinished.
    bench-live    measures real clusters of the solution: beside etcd, in N alternating rounds (3); memory and disk
                  over N writes (1000000); and YCSB with a delay. Name one part to run only that. --prediction takes
                  the figures of Lab8 from the simulator's bench, and --svg writes a plot of the comparison with etcd.
    bench         measures the kit with the solution it was built with, and prints a table. --html FILE writes a page
                  with plots, of Labs 6 and 7 none. --floor measures only what a remote call takes at least.
                  --json FILE also writes the figures as one JSON object. QUORUM_HISTORIES=FOLDER holds real
                  histories to check (../shared/data).
    determinism   runs (test, seed) pairs of the graders again, each in a process of its own while the other cores are
                  kept busy, and compares the digests.
    instructions  counts the instructions that fixed runs take, with valgrind, and compares them with the counts on
                  file, Tests/<Lab>/instructions.json: a test that takes over 5 % more fails. --write makes these the
                  new counts.
    requirements  checks that each test, kind of failure and bound of a lab is in a requirement and the other way round,
                  that the hand-out shows them, and that no published profile has changed. --write brings the hand-out
                  up to date. --audit FILE takes the bounds from a run with LAB_AUDIT=FILE, instead of running the
                  tests. --publish PROFILE puts the tests and points of a new version on file.
    zoo           applies each variant of a folder (such as Tests/Lab2Raft/Bugs) to a copy of the reference, runs the
                  graders of its lab, and prints which tests caught it, or that a right solution passed them. What is
                  known of a patch is kept in .build/zoo until the patch, the reference or the graders change, so a hunt
                  that was interrupted goes on where it stopped; --afresh hunts all. --quick asks only the test that a
                  bug names, and all others where that one finds nothing. --shrink makes the run that killed a bug as
                  small as labs shrink can. --release builds for many seeds (LAB_SEEDS).
                  --json FILE also writes the table as JSON. --check only sees that each variant applies, and --to DIR
                  writes each as a solution into DIR/NAME. Sources/Docs/variants.md describes the files.

    mutants       makes every mutant of the reference's rules of a lab (such as Lab2) that the usual operators know, in
                  one build, and lets the graders hunt each. It goes on where it was interrupted. It fails if one
                  survives that the MUTANTS.md of the lab doesn't explain. --list only lists them, also those of a
                  FOLDER; --only hunts those whose file or change holds TEXT; --graders lets only those tests hunt.
                  All are hunted with one seed, and survivors that nobody has explained with --seeds N (10);
                  --unexplained leaves the explained ones out.
                  --json FILE also writes the table as JSON.
    completion    prints a script that completes commands, options and labs: source <(labs completion bash)

    labs COMMAND --help says this of one command.

    BUNDLE is the built test bundle, such as .build/debug/QuorumPackageTests.xctest; LAB is Lab2, Lab3A and so on, all
    labs if it is left out.

    A history in JSON lines has one operation a line, in any order, with numbers as times and integers as clients:
      {"client":3,"op":"append","key":"x","value":"a","call":10,"end":25}      put alike
      {"client":1,"op":"get","key":"x","output":"ab","call":3,"end":7}
      {"client":1,"op":"read","output":3,"call":3,"end":7}                     output null: nothing was written yet
      {"client":2,"op":"write","value":3,"call":4,"end":9}
      {"client":4,"op":"cas","old":1,"new":2,"output":true,"call":5,"end":8}   output: whether it matched
    An operation without "end" never returned: it has no "output", and its client asks nothing more. get, put and append
    are about a key/value store; read, write and cas about a register, or one for each "key". A file is about one
    of the two.
    """

/// What `usage` says of one command: how it is called, and what it does.
func help(for command: String) -> String {
    var lines: [Substring] = []
    var isMeant = false
    for line in usage.split(separator: "\n", omittingEmptySubsequences: false) {
        let isCall = line.hasPrefix("usage: labs ") || line.hasPrefix("       labs ")
        if isCall {
            isMeant = line.dropFirst(12).hasPrefix(command + " ")
        } else if line.first?.isWhitespace != true {
            isMeant = line.hasPrefix(command + " ")
        }
        if isMeant { lines.append(line) }
    }
    return lines.joined(separator: "\n")
}
