#!/usr/bin/env bash
# The wording of failure reports changes only together with the files that show it.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
cp -R Tests/Project/Reports "${work:?}/Reports"
"$project_labs" zoo Tests/*/Bugs --reports "$work/Reports"
holds "the reports are as recorded; make reports records them" diff -ru Tests/Project/Reports "$work/Reports"
holds "the manual quotes a real report" test -z "$(sed -n '/^.\{3\}text$/,/^.\{3\}$/p' <(sed -n '/^## The report of a service/,/^## /p' Sources/Docs/debugging.md) |
    grep '^ ' | grep -v … | grep -vxFf "$work/Reports/duplicate-table-stays-behind.txt")"
