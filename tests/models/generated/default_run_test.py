#!/usr/bin/python3
"""Runs `nines run`, also with --steady-state, on topologies that use the whole language.

Usage: default_run_test.py PROGRAM GENERATOR [--part N/OF] [--against OLDER_PROGRAM]

None may abort or hang. With --against, lists each downtime that differs by over five standard
errors from that of the older program.
"""
import argparse
import collections
import concurrent.futures
import json
import math
import os
import subprocess
import sys

IS_LONG = "NINES_LONG" in os.environ
TIME_LIMIT_S = 1200  # only ends a hang: the slowest topologies take five minutes
REFUSED = (2, 3)


def run(program, text, *options):
    """Returns the exit code, or "hang", and the output or the error."""
    try:
        done = subprocess.run([program, "run", "-", "--json", "--threads=1", *options], input=text,
                              text=True, capture_output=True, timeout=TIME_LIMIT_S)
    except subprocess.TimeoutExpired:
        return "hang", ""
    return done.returncode, done.stderr if done.returncode else json.loads(done.stdout)


def differences(new, old):
    for name, service in new["services"].items():
        pair = service["downtime_per_year_s"], old["services"][name]["downtime_per_year_s"]
        if any(e["high"] is None for e in pair):
            continue
        error = math.hypot(*(e["high"] - e["low"] for e in pair)) / (2 * 1.96)
        if abs(pair[0]["value"] - pair[1]["value"]) > 5 * error + 1e-6 * pair[0]["value"]:
            yield f"{name}: {pair[1]['value']:.6g} s before, {pair[0]['value']:.6g} s now"


def check(arguments, topology):
    name, text = topology.split("\n", 1)
    outcomes = []
    for options in ((), ("--steady-state",)):
        code, result = run(arguments.program, text, *options)
        # A topology without a steady state is refused with the reason.
        is_refusal = options and code in REFUSED and "CHECK" not in result
        outcomes.append("ran" if code == 0 else "no steady state" if is_refusal else "failed")
        if outcomes[-1] == "failed":
            print(f"{name} {' '.join(options)}: {code}\n{result}\n{text}", flush=True)
        if arguments.against and code == 0 and not options:
            old_code, old = run(arguments.against, text)
            outcomes.append("not compared" if old_code else "compared")
            for line in () if old_code else differences(result, old):
                print(f"{name} differs: {line}", flush=True)
    return outcomes


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("program")
    parser.add_argument("generator")
    parser.add_argument("--part", default="1/1")
    parser.add_argument("--against")
    arguments = parser.parse_args()
    generated = subprocess.run([arguments.generator, "1000" if IS_LONG else "4"], text=True,
                               capture_output=True, check=True)
    if IS_LONG and not generated.stderr.startswith("0 of"):
        sys.exit(generated.stderr + "Add a topology with them to rare_keys.yaml.")
    part, parts = map(int, arguments.part.split("/"))
    topologies = generated.stdout.split("--- # ")[part::parts]
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        counts = collections.Counter(
            sum(pool.map(lambda topology: check(arguments, topology), topologies), []))
    print(f"{len(topologies)} topologies: {dict(counts)}")
    sys.exit(1 if counts["failed"] else 0)


if __name__ == "__main__":
    main()
