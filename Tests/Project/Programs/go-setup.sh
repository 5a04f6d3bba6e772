# shellcheck shell=bash
# Lets a script plant bugs in copies of the designs in the folder Go.
. Tests/Project/Programs/setup.sh
if ! command -v go >/dev/null; then echo "skipped: go is not installed" && exit; fi
designs=$kit/Tests/Project/Programs/Go
# Go's own cache stays, so that the standard library is compiled only once.
GOCACHE=$(go env GOCACHE)
export GOCACHE XDG_CACHE_HOME=$folder/cache

release() { go version | sed -E 's/.*go1\.([0-9]+).*/\1/'; }
# says TEXT: the last command of `expect` printed TEXT, perhaps across lines.
says() { holds "it says: $1" grep -qF -- "$1" <(tr -s ' \n' ' ' <"$work/output"); }
# copy YEAR: makes `mine` a fresh copy of a design, and `file` its raft.go.
copy() {
    rm -rf mine && cp -R "$designs/$1" mine
    file=$(echo mine/src/raft*/raft.go)
    if [ "$(release)" -lt 22 ] && [ "$1" = 2025 ]; then sed -i 's/1\.22/1.18/' mine/src/go.mod; fi
}
# change OLD NEW: changes the copy's raft.go.
change() {
    local text
    text=$(<"$file")
    holds "the design has: $1" grep -qF -- "$1" "$file"
    echo "${text/"$1"/"$2"}" >"$file"
}
# line TEXT: names the line of the copy that has this text.
line() { echo "raft.go:$(grep -nF -m 1 -- "$1" "$file" | cut -d : -f 1)"; }
# fails KIND TEST [SEEDS]: the copy fails that test, and no report uses a name of the Swift interface.
fails() {
    LAB_SEEDS=${3:-3} expect 1 "failed: $1" labs test "$2" --go mine
    holds "the report speaks Go" test -z "$(grep -E 'await|\btasks?\b|node\.disk|inspect\(\)|\binit\b|HANDOUT|LAB_STEP' "$work/output")"
}
