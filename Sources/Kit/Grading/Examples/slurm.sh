#!/usr/bin/env bash
#SBATCH --array=1-2 --cpus-per-task=1 --mem=2G --time=02:00:00
# Grades a class on a Slurm cluster, one shard in each task. Run it in the kit's top folder. Every machine must see that
# folder, and have labs and the toolchains of your forms in PATH. README.md says what a submission needs of time and
# memory: choose --time for a whole shard, and --mem for all of its cores.
#
#   labs grade --seeds-file exam.seeds    # once
#   sbatch --wait Sources/Kit/Grading/Examples/slurm.sh
#   labs merge Grades-* --to Grades
#
# To resume one task that was cut off, pass its number: sbatch --array=2 ...
# Each machine builds the graders once, and tasks on the same machine take turns.

# Keep this equal to the end of --array above. SLURM_ARRAY_TASK_COUNT would be 1 when one task runs again.
shards=2
# Slurm's log of this task will hold grades.
if [ -f /dev/stdout ]; then chmod go= /dev/stdout; fi
exec labs grade Lab2 --kit . --class Submissions --seeds-file exam.seeds --jobs "${SLURM_CPUS_PER_TASK:-1}" \
    --shard "$SLURM_ARRAY_TASK_ID/$shards" --to "Grades-$SLURM_ARRAY_TASK_ID" --home "$HOME/.cache/quorum-grade/$HOSTNAME"
