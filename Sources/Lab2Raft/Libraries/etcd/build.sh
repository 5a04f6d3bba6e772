#!/bin/sh
# Builds the adapter for etcd's Raft, from the sources that Debian installs.
set -eu

if [ $# -ne 1 ]; then
    echo "usage: $0 OUTPUT" >&2
    exit 2
fi
export GOPATH=/usr/share/gocode GO111MODULE=off CGO_ENABLED=0
if ! command -v go >/dev/null || [ ! -d "$GOPATH/src/go.etcd.io/etcd/raft" ]; then
    echo "$0: install the Debian packages golang-go and golang-etcd-server-dev" >&2
    exit 1
fi
go build -o "$1" "$(dirname "$0")"/*.go
