#!/usr/bin/env bash
# Grades a submission in PrairieLearn. The folder above this one is a question: copy it into your course, give it a new
# uuid, name your image of Examples/Dockerfile in info.json, and put exam.seeds beside this script.
set -eu
mkdir -p /grade/results
exec /opt/quorum/.build/debug/labs --kit /opt/quorum grade Lab2 --solution /grade/student \
    --seeds-file /grade/tests/exam.seeds --real-seconds 540 --allow-partial-sandbox \
    --format prairielearn --out /grade/results/results.json --exit-zero
