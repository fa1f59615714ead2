#!/usr/bin/env python3
"""Compares the speed of two nines programs on each topology in a folder.

Prints the CPU time per simulated year of plain Monte Carlo on one thread, and how many times as
fast the new program is. Start-up is left out by subtracting the time of a single run. Both programs
must be able to read the files, so pass the library of the older one.
"""
import argparse
import json
import pathlib
import resource
import statistics
import subprocess


def simulate(program: str, topology: pathlib.Path, *limits: str) -> tuple[float, int]:
    """Returns the CPU seconds and the number of one-year runs of `nines run`."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    output = subprocess.run([program, "run", str(topology), "--horizon", "1y", "--threads", "1",
                             "--plain", "--json", *limits], check=True, capture_output=True).stdout
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    cpu_s = after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
    return cpu_s, json.loads(output)["runs"]


def cpu_per_year_s(program: str, topology: pathlib.Path, seconds: float) -> float:
    # A time limit also turns off the check for rare causes, which would follow the runs.
    start_up_s, _ = simulate(program, topology, "--runs", "1", "--time-limit", "1h")
    cpu_s, runs = simulate(program, topology, "--time-limit", f"{seconds}s")
    if runs < 2 or cpu_s <= start_up_s:
        return cpu_per_year_s(program, topology, 4 * seconds)
    return (cpu_s - start_up_s) / (runs - 1)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", help="path of the older program")
    parser.add_argument("new", help="path of the newer program")
    parser.add_argument("folder", type=pathlib.Path, help="folder of topologies")
    parser.add_argument("--only", default="*", help="pattern of the names to compare")
    parser.add_argument("--seconds", type=float, default=1.0,
                        help="length of each measurement (default: %(default)s)")
    options = parser.parse_args()
    print(f"{'topology':32} {'old µs/year':>12} {'new µs/year':>12} {'speed-up':>9}")
    speedups = {}
    for topology in sorted(options.folder.glob(options.only + ".yaml")):
        try:
            old_s, new_s = (cpu_per_year_s(program, topology, options.seconds)
                            for program in (options.old, options.new))
        except subprocess.CalledProcessError as error:
            print(f"{topology.stem:32} skipped: {error.cmd[0]} exited with {error.returncode}")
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
