#!/usr/bin/env bash
# actionlint accepts the workflows, and .ci/publish gives a stand-in for gh the right files.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
if ! command -v actionlint >/dev/null; then echo "skipped: actionlint is not installed" && exit; fi
holds "actionlint accepts the workflows" actionlint -config-file .github/actionlint.yaml .github/workflows/*.yml
sed 's/needs: try/needs: tried/' .github/workflows/release.yml >"${work:?}/mistake.yml"
expect 1 tried actionlint "$work/mistake.yml"

mkdir "$work"/{bin,dist}
printf '#!/bin/sh\nsha256sum --check SHA256SUMS && echo "gh $*"\n' >"$work/bin/gh"
chmod +x "$work/bin/gh"
publish() { PATH=$work/bin:$PATH .ci/publish "$1" "$work/dist"; }
echo first >"$work/dist/quorum-2.1.0-linux-x86_64.tar.gz"
expect 2 "lacks quorum-2.1.0-linux-aarch64.tar.gz" publish v2.1.0
echo second >"$work/dist/quorum-2.1.0-linux-aarch64.tar.gz"
expect 2 "the tag must be" publish v2.2.0
expect 0 "gh release create v2.1.0 quorum-2.1.0-linux-aarch64.tar.gz quorum-2.1.0-linux-x86_64.tar.gz SHA256SUMS" publish v2.1.0
holds "both tarballs have a checksum" test "$(grep -c ': OK$' "$work/output")" -eq 2
