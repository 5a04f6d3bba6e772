#!/usr/bin/env bash
# With and without namespaces, neither a program nor its build can use the seeds or the results.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
if [ "$(id -u)" -ne 0 ]; then echo "skipped: only root can give up the right to create namespaces" && exit; fi
if [ ! -x /usr/bin/python3 ]; then echo "skipped: python3 is not installed" && exit; fi
# The permissions must protect nothing, as in an autograder.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
mkdir -p "$work/solution" "$work/tools/secret"
echo 1 | tee "$work/tools/library" "$work/tools/secret/exam.seeds" >"$work/results"
chmod -R a+rwX "$work/tools" "$work/results"

export LAB_COURSE=$work/course.ini
cat >"$LAB_COURSE" <<END
format = 3
labs = Lab2
forms = swift, prying
seeds = 1

[form prying]
files = main.pyw, *.py
build = python3 -S pry.py
run = python3 -S main.pyw
tools = $work/tools
END
# This Raft is correct only if it can read its toolchain, and none of the files of grading.
cat >"$work/solution/pry.py" <<END
import os, stat, sys
# A run is a copy of the kit's launcher, and must have given up the launcher's right to start processes.
if __name__ != "__main__":
    assert "ctypes" in sys.modules, "error: it is no copy"
    try:
        os.fork() or os._exit(0)
        raise SystemExit("error: it has started a process")
    except OSError:
        pass
open("$work/tools/library").read()
for path in ["$work/tools/secret/exam.seeds", "$work/results", "/proc/$$/cmdline"]:
    for mode in "ra":
        try:
            file = open(path, mode)
        except OSError:
            continue
        # With namespaces, /dev/null takes the place of a secret file.
        if stat.S_ISREG(os.fstat(file.fileno()).st_mode):
            raise SystemExit(f"error: it has opened {path}")
END
sed 's/^if __name__ == /import pry\n&/' Sources/Lab2Raft/ReferenceInPython/raft.py >"$work/solution/main.pyw"
cp Labs/Python/quorum.py "$work/solution"

read -r points _ < <(worth Lab2A)
grade=("$project_labs" --kit . grade Lab2A --home "${GRADE_HOME:-$PWD/.build/grade}" --solution "$work/solution"
    --seeds-file "$work/tools/secret/exam.seeds" --allow-partial-sandbox)
expect 0 "$points of $points points" setpriv --bounding-set -sys_admin --inh-caps -sys_admin "${grade[@]}"
holds "it had no namespaces" grep -qF "Landlock has confined" "$work/output"
expect 0 "$points of $points points" "${grade[@]}"
