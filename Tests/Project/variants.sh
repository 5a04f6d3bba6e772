#!/usr/bin/env bash
# Every bug and correct alternative applies, also after the reference is moved about, rewrapped and commented anew, and
# a mistake in a variant's file is named. Needs the reference's build of labs.
set -euo pipefail
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh
work=$PWD/.build/variants
labs=$PWD/.build/reference/debug/labs
rm -rf "$work"
mkdir -p "$work/kit" "$work/own"

expect 0 " apply" "$labs" zoo --check Tests/Lab*/Bugs Tests/Lab*/Alternatives
expect 0 "write Tests/Lab8Curp/Alternatives" "$labs" zoo --check Sources/Lab8Curp/RightSolutions

git archive "$(snapshot)" | tar -xf - -C "$work/kit"
reference=$work/kit/Sources/Lab2Raft/Reference
sed -i -E '/^ *\/\//d; s/^( +)guard (.*) else \{ return \}$/\1\/\/ New.\n\1guard \2 else {\n\1    return\n\1}/' "$reference"/*.swift
mv "$reference/Log.swift" "$reference/Entries.swift"
expect 0 " apply" "$labs" zoo --kit "$work/kit" --check "$work/kit/Tests/Lab2Raft/Bugs"

# own STATUS TEXT LINES: what labs says of a bug with these lines after its header.
own() {
    rm -rf "$work/out"
    printf 'Bug: B.\nRule: R.\nExpect: Lab2ATests.T/test\n%b' "$3" >"$work/own/bug.edit"
    expect "$1" "$2" "$labs" zoo "$work/own" --to "$work/out"
}
own 0 "1 of 1 apply" 'On: Lab2Raft/one-actor-that-polls\r\n@@ write Lab2Raft/New.swift\r\n+let planted = 1\r\n'
holds "it has the new file" grep -qx 'let planted = 1' "$work/out/bug/Lab2Raft/New.swift"
holds "it has the alternative's code" test ! -e "$work/out/bug/Lab2Raft/RaftCore.swift"
expect 1 "exists already" "$labs" zoo "$work/own" --to "$work/out"
own 0 "1 of 1 apply" '@@ write Lab2Raft/New.swift\n+let planted = 1\n'
holds "a bug of Lab 2 is in the plain Raft" test ! -e "$work/out/bug/Lab2Raft/Raft+Lease.swift"
own 0 "1 of 1 apply" 'On: Lab6\n@@ write Lab2Raft/New.swift\n+let planted = 1\n'
holds "it can ask for the extended Raft" test -e "$work/out/bug/Lab2Raft/Raft+Lease.swift"
own 1 "there is no Lab66" 'On: Lab66\n'
own 1 "it changes nothing" ''
own 1 "there is no alternative Lab2Raft/nothing" 'On: Lab2Raft/nothing\n'
own 1 "line 4 does not apply: there is no Raft.nothing" '@@ Lab2Raft Raft.nothing\n-a\n'
own 1 "Raft.run does not have its old code" '@@ Lab2Raft Raft.run\n-nothing()\n'
own 1 "more than once" '@@ Lab2Raft Raft\n-}\n'
own 1 "it needs a line of old code" '@@ Lab2Raft Raft\n+var new = 1\n'
own 1 "line 5 must begin with" '@@ Lab2Raft Raft\nvar new = 1\n'
own 1 "line 4 is not understood" '@@ write ../Outside.swift\n+let a = 1\n'

# diffed STATUS TEXT FILE OLD: what labs says of a unified diff that replaces a line below an outdated comment.
diffed() {
    rm -rf "$work/out" "$work/own/bug.edit"
    printf '%s\n' 'Bug: B.' 'Rule: R.' 'Expect: Lab2ATests.T/test' "--- a/Lab2Raft/$3" "+++ b/Lab2Raft/$3" \
        '@@ -1,2 +1,2 @@' ' // An outdated comment.' "-$4" '+let planted = 1' >"$work/own/bug.patch"
    expect "$1" "$2" "$labs" zoo "$work/own" --to "$work/out"
}
diffed 0 "1 of 1 apply" RaftCore.swift 'static let batchSize = 64'
holds "the diff is applied" grep -qx 'let planted = 1' "$work/out/bug/Lab2Raft/RaftCore.swift"
holds "it is applied to the plain Raft" test ! -e "$work/out/bug/Lab2Raft/Raft+Lease.swift"
diffed 0 "1 of 1 apply" Raft.swift 'var reads = ReadState()'
holds "or to the extended one, if it fits only there" test -e "$work/out/bug/Lab2Raft/Raft+Lease.swift"
diffed 1 "no longer applies" RaftCore.swift 'static let batchSize = 65'
diffed 1 "no longer applies" RaftCore.swift 'role = .follower'
