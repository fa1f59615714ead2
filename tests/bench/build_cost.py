#!/usr/bin/env python3
"""Prints the CPU time and peak memory of each compiler process: build_cost.py SOURCE [TARGET...]

It builds in a temporary folder, with the options of run.sh and without the compiler cache.
"""
import os
import pathlib
import resource
import subprocess
import sys
import tempfile


def launch(command):
    exit_code = subprocess.call(command)
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    with open("costs.txt", "a") as costs:
        print(usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024, command[-1], file=costs)
    return exit_code


def measure(source, targets):
    with tempfile.TemporaryDirectory() as build:
        subprocess.check_call(["cmake", "-S", source, "-B", build, "-GNinja", "-DNINES_TESTS=OFF",
                               f"-DNINES_GUI={'nines-gui' in targets}",
                               f"-DCMAKE_CXX_COMPILER_LAUNCHER={os.path.abspath(__file__)};--"])
        subprocess.check_call(["cmake", "--build", build, "--target", *targets])
        lines = pathlib.Path(build, "costs.txt").read_text().splitlines()
    units = sorted((float(time_s), int(size), name.split("CMakeFiles/")[-1])
                   for time_s, size, name in (line.split(maxsplit=2) for line in lines))
    total = (sum(unit[0] for unit in units), max(unit[1] for unit in units), "total, peak")
    for time_s, size, name in [*units, total]:
        print(f"{time_s:5.0f} s {size / 1e6:5.0f} MB  {name}")


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    if sys.argv[1] == "--":
        sys.exit(launch(sys.argv[2:]))
    measure(sys.argv[1], sys.argv[2:] or ["nines"])
