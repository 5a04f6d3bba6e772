#!/usr/bin/env bash
# A course on the track packs and grades MIT's later labs in Go, with a hidden test and in the sandbox.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
if ! use_current_go; then echo "skipped: Go is missing, or older than 1.22" && exit; fi
work=$PWD/.build/mit-go-check
rm -rf "$work"
class=$work/Class design=Tests/Project/Programs/Go/2025
mkdir -p "$class"/{ada,bob} "$work/Hidden"
GOCACHE=$(go env GOCACHE)
export LAB_COURSE=$work/course.ini XDG_CACHE_HOME=$work/cache GOCACHE
printf 'format = 3\nlabs = MIT2, MIT3, MIT4, MIT5\nforms = mit-go\nseeds = 1\n' >"$LAB_COURSE"
labs() { "$project_labs" --kit . "$@"; }
sheet() { cat "$work/Grades/reports/$1.txt"; }

cat >"$work/Hidden/Exam.swift" <<'END'
import LabHarness
import MIT2KVServerSolution

final class MIT2BExam: LabTestCase {
    /// A lock's name may be any text.
    func testAnOddName() {
        singleServer(SingleServer.self, SingleServerClerk.self, points: 7) { cluster in
            let lock = cluster.makeLock(ClerkLock.self, named: "é \"", for: cluster.makeClient())
            try await lock.acquire()
            try await lock.release()
        }
    }
}
END

# A later lab that does not compile costs nothing until it is due.
cp -R "$design" "$work/ada"
echo "not Go" >>"$work/ada/src/shardkv1/client.go"
expect 0 "in Go for MIT's labs. Submit this file." labs pack MIT2 --solution "$work/ada" --to "$class/ada/submission.zip"
expect 1 "It does not build" labs pack MIT5 --solution "$work/ada" --to "$work/later.zip"
cp -R "$design" "$class/bob"
sed -i 's/return rpc.ErrMaybe//' "$class/bob/2025/src/kvsrv1/client.go"

grade=(labs grade --home "${GRADE_HOME:-$PWD/.build/grade}")
expect 0 "2 graded" "${grade[@]}" MIT2 MIT4A --class "$class" --hidden "$work/Hidden" --to "$work/Grades"
expect 0 "MIT2A: 50 of 50 points" sheet ada
expect 0 "MIT2B: 57 of 57 points" sheet ada
# The part has lost testShutdown, and is scaled up.
expect 0 "MIT4A: 30 of 30 points" sheet ada
expect 0 "Left out: testShutdown" sheet ada
expect 0 "notLinearizable" sheet bob
