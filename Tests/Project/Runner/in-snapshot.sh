#!/usr/bin/env bash
# in-snapshot.sh SCRIPT...: runs it in a copy of the tracked files, to which no other check adds hidden tests.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
if [ ! -d "${SNAPSHOT:?}" ]; then check_out "$(snapshot)" "$SNAPSHOT"; fi
cd "$SNAPSHOT"
exec "$@"
