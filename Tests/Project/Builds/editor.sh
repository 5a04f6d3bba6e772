#!/usr/bin/env bash
# editor.sh [FOLDER...]: the real sourcekit-lsp reports type errors and completes names in these folders of Labs, or in
# all of them, whatever LAB_ONLY says. Needs the release that the step `course` makes.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
client=$PWD/Tests/Project/Builds/editor.js
work=$PWD/.build/editor
if ! command -v node >/dev/null; then
    echo "skipped: node is not installed"
    exit 0
fi
rm -rf "$work"
mkdir -p "$work/clone"
git archive "$(snapshot)" | tar --extract --directory "$work/clone"
export LAB_ONLY=Lab1
(($#)) || set -- Labs/*[0-9]*/

# ask FOLDER...: a server that hangs or dies says nothing about the kit, so a new one gets a second try.
ask() { node "$client" "$@" || { [ $? = 3 ] && node "$client" "$@"; }; }

(cd "$work/clone" && ask "$@")
(cd "$work/clone" && LAB_SOLUTION=reference ask Sources/{Lab2Raft,Lab9Transactions}/Reference)
git clone --quiet .build/course/students "$work/release"
(cd "$work/release" && ask Labs/*[0-9]*/)
