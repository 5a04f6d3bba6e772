#!/usr/bin/env bash
# Grades a submission in PrairieLearn. The folder above this one is a question: copy it into your course, give it a new
# uuid, name your image of Examples/Dockerfile in info.json, and make the seeds beside this script:
#
#   labs grade --seeds-file exam.seeds
#
# A second job could exceed PrairieLearn's limits on memory and threads, which Examples/README.md lists.
set -eu
mkdir -p /grade/results
exec /opt/quorum/.build/debug/labs --kit /opt/quorum grade Lab2 --solution /grade/student \
    --seeds-file /grade/tests/exam.seeds --jobs 1 --real-seconds 540 --allow-partial-sandbox \
    --format prairielearn --out /grade/results/results.json --exit-zero
