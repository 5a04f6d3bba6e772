"""Grades a submission in Classroom 50. Put this file at CLASSROOM/autograders/ASSIGNMENT/autograder.py.

Give the assignment the image of ../Dockerfile: gh teacher assignment add ... --runtime runtime.json

The runner starts this script in the student's checkout, so --kit names the instructor's kit. It treats any exit status
but 0 as a fault of the machine, and ends the job after 15 minutes. The job runs in the student's repository, so use its
score as feedback, and grade again with labs grade --class. The student reads the sheet in release-body.md, which labs
writes beside result.json.
"""

import subprocess
import sys

KIT = "/opt/quorum"

command = [f"{KIT}/.build/debug/labs", "--kit", KIT, "grade", "Lab2", "--solution", "."]
command += ["--jobs", "2", "--real-seconds", "720", "--allow-partial-sandbox"]
command += ["--format", "classroom50", "--out", "result.json", "--exit-zero"]
sys.exit(subprocess.run(command).returncode)
