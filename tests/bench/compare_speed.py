#!/usr/bin/env python3
"""Compares the speed of two nines programs on each topology in a folder.

Prints the CPU time per simulated year of plain Monte Carlo on one thread, and how many times as
fast the new program is. Start-up is left out by subtracting the time of the first 64 runs. Both
programs must be able to read the files, so pass the library of the older one.
"""
import argparse
import os
import pathlib
import resource
import statistics
import subprocess

BLOCK = 64


def children_cpu_s() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def simulate(programs: list[str], topology: pathlib.Path, runs: list[int]) -> list[float]:
    """Runs the programs at once, each for its number of years. Returns the CPU seconds of each."""
    # Any time limit turns off the check for rare causes, which would follow the runs.
    arguments = ["run", str(topology), "--horizon", "1y", "--threads", "1", "--no-rare-events",
                 "--json", "--time-limit", "1h"]
    processes = [subprocess.Popen([program, *arguments, "--runs", str(count)],
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
                 for program, count in zip(programs, runs)]
    cpu_s = []
    for process in processes:
        before_s = children_cpu_s()
        process.wait()
        cpu_s.append(children_cpu_s() - before_s)
    for program, process in zip(programs, processes):
        if process.returncode != 0:
            raise subprocess.CalledProcessError(process.returncode, program)
    return cpu_s


def cpu_per_year_s(programs: list[str], topology: pathlib.Path, target_s: float) -> list[float]:
    """Adds runs to a first block until they take each program about `target_s`."""
    start_up_s = simulate(programs, topology, [BLOCK] * len(programs))
    added_runs = [max(BLOCK, int(BLOCK * target_s / cpu_s)) for cpu_s in start_up_s]
    while True:
        total_s = simulate(programs, topology, [BLOCK + runs for runs in added_runs])
        added_s = [max(total - start_up, target_s / 30)
                   for total, start_up in zip(total_s, start_up_s)]
        if min(added_s) >= 0.6 * target_s:
            return [cpu_s / runs for cpu_s, runs in zip(added_s, added_runs)]
        added_runs = [max(BLOCK, int(runs * target_s / cpu_s))
                      for cpu_s, runs in zip(added_s, added_runs)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", help="path of the older program")
    parser.add_argument("new", help="path of the newer program")
    parser.add_argument("folder", type=pathlib.Path, help="folder of topologies")
    parser.add_argument("--only", default="*", help="pattern of the names to compare")
    parser.add_argument("--seconds", type=float, default=0.7,
                        help="CPU time of each measurement (default: %(default)s)")
    options = parser.parse_args()
    # Sharing one core exposes both programs to the same changes in the machine's speed.
    os.sched_setaffinity(0, [max(os.sched_getaffinity(0))])
    print(f"{'topology':32} {'old µs/year':>12} {'new µs/year':>12} {'speed-up':>9}")
    speedups = {}
    for topology in sorted(options.folder.glob(options.only + ".yaml")):
        try:
            old_s, new_s = cpu_per_year_s([options.old, options.new], topology, options.seconds)
        except subprocess.CalledProcessError as error:
            print(f"{topology.stem:32} skipped: {error.cmd} exited with {error.returncode}")
            continue
        speedups[topology.stem] = old_s / new_s
        print(f"{topology.stem:32} {1e6 * old_s:12.1f} {1e6 * new_s:12.1f} {old_s / new_s:9.2f}",
              flush=True)
    if not speedups:
        parser.error(f"no topology in {options.folder} could be compared")
    slowest = min(speedups, key=speedups.__getitem__)
    print(f"median speed-up of {len(speedups)} topologies: "
          f"{statistics.median(speedups.values()):.2f}; least: {speedups[slowest]:.2f} ({slowest})")


if __name__ == "__main__":
    main()
