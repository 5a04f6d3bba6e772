#!/usr/bin/env bash
# c-library.sh PROGRAM...: installing.md names the newest versions of glibc and libstdc++ that these programs need,
# together with the libraries that they bring along. An ordinary build calls the same functions as the tarball's.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
if ! grep -qsx VERSION_CODENAME=bookworm /etc/os-release; then
    echo "skipped: the manual describes a tarball that was made on Debian 12" && exit
fi

mapfile -t libraries < <(ldd "$@" | sed -nE 's/.* => (.*\/lib\/(swift|quorum)\/.*) \(0x.*/\1/p' | sort -u)
holds "the programs load Swift's libraries" test "${#libraries[@]}" -gt 0
newest() { objdump --private-headers "${@:2}" | sed -nE "s/.* $1_([0-9.]+)$/\1/p" | sort -V | tail -n 1; }
needs="needs glibc $(newest GLIBC "$@" "${libraries[@]}") and a libstdc++ with \`GLIBCXX_$(newest GLIBCXX "$@" "${libraries[@]}")\`"
holds "installing.md says that the tarball $needs" grep -qF "$needs" Sources/Docs/installing.md
