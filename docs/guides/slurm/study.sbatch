#!/bin/bash
# Runs a study with MPI. Rank 0 writes the results file, and the other ranks simulate.
#   sbatch --ntasks=64 study.sbatch mine.yaml
# If the job times out or loses a node, or you edit the study, submit it again: saved results are kept.
#SBATCH --job-name=nines
#SBATCH --ntasks=4
#SBATCH --time=08:00:00
set -eu
study=$1
store=${study%.yaml}.db
exec mpirun "${NINES:-nines}" study run "$study" --store "$store" --quiet
