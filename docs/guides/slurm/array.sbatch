#!/bin/bash
# Runs a study as a job array, without MPI. Each job independently simulates one shard.
#   sbatch --array=1-20 array.sbatch mine.yaml
# To resubmit only shard 7, use --array=7.
# When all jobs have finished, merge their results:
#   nines study merge mine.db mine-part-*.db
#SBATCH --job-name=nines-part
#SBATCH --cpus-per-task=1
#SBATCH --time=08:00:00
set -eu
study=$1
part=${study%.yaml}-part-$SLURM_ARRAY_TASK_ID.db
# Record the size of the first array, so that resubmitted jobs use the same shard count.
parts=${study%.yaml}-parts
echo "$SLURM_ARRAY_TASK_COUNT" >"$parts.$SLURM_ARRAY_TASK_ID"
ln "$parts.$SLURM_ARRAY_TASK_ID" "$parts" 2>/dev/null || true  # keeps an existing file
rm "$parts.$SLURM_ARRAY_TASK_ID"
exec "${NINES:-nines}" study run "$study" --store "$part" --threads "$SLURM_CPUS_PER_TASK" --quiet \
  --shard "$SLURM_ARRAY_TASK_ID/$(cat "$parts")"
