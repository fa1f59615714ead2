#!/usr/bin/env python3
"""Compares two nines programs on a sweep of small designs with five to nine nines, at ±20 %.

Prints the CPU time, the size of the store, and the share of intervals that cover the exact value.
"""
import argparse
import contextlib
import math
import pathlib
import resource
import sqlite3
import subprocess
import tempfile

TOPOLOGY = """nines: 1
types:
  web: {failures: {hardware: {mttf: 2y, mttr: 8h}}}
  db: {failures: {hardware: {mttf: 3y, mttr: 8h}}}
components:
  users: {kind: client}
  web-[1..3]: {kind: node, type: web}
  db-[1..3]: {kind: node, type: db}
groups:
  web: {policy: active_active, members: web-*}
  db: {policy: active_active, members: db-*, min_healthy: 2}
services:
  shop: {from: users, through: [web, db], workload: {reads: 100/s}}
objectives: {availability: 99.9999 %}
"""
STUDY = """nines-study: 1
topology: shop.yaml
factors:
  servers: {count: "web-[1..3]", values: [2, 3, 4]}
  web: {path: types.web.failures.hardware.mttf, range: {from: 1y, to: 4y, scale: logarithmic}}
  db: {path: types.db.failures.hardware.mttf, range: {from: 1.5y, to: 8y, scale: logarithmic}}
  repair:
    path: types.*.failures.hardware.mttr
    range: {from: 1.3h, to: 17h, scale: logarithmic}
precision: 20 %
"""
YEAR_H = 8760


def exact_unavailability(label: str) -> float:
    """Returns the mean over the first year, in which all components start up."""
    level = {name: float(value.rstrip("yh"))
             for name, value in (setting.split(" = ") for setting in label.split(", "))}

    def mean_power(mttf_y: float, power: int) -> float:
        """Averages P(down at t) = q (1 - exp(-rt)), raised to a power, over the year."""
        rate = 1 / (mttf_y * YEAR_H) + 1 / level["repair"]
        lag = sum(1 / k for k in range(1, power + 1)) / rate
        return (1 / (mttf_y * YEAR_H * rate)) ** power * (1 - lag / YEAR_H)

    web = mean_power(level["web"], int(level["servers"]))
    db = 3 * mean_power(level["db"], 2) - 2 * mean_power(level["db"], 3)
    return web + db - web * db


def measure(program: str, count: int, seed: int) -> tuple[float, float]:
    """Prints a row, and returns the CPU seconds and the bytes of the store."""
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "shop.yaml").write_text(TOPOLOGY)
        study, path = pathlib.Path(folder, "study.yaml"), pathlib.Path(folder, "study.db")
        study.write_text(f"{STUDY}seed: {seed}\nsweep: {{latin_hypercube: {{designs: {count}}}}}\n")
        before_s = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        subprocess.run([program, "study", "run", study, "--store", path, "--quiet"], check=True)
        cpu_s = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before_s
        with contextlib.closing(sqlite3.connect(path)) as store:
            rows = [(exact_unavailability(label), low, high) for label, low, high in store.execute(
                "select label, unavailability_low, unavailability_high from designs")]
        size = path.stat().st_size
    covered = sum(low <= exact <= high for exact, low, high in rows) / count
    nines = sorted(-math.log10(exact) for exact, _, _ in rows)
    width = sorted((high - low) / (2 * exact) for exact, low, high in rows)[count // 2]
    print(f"{count:6} designs, {nines[0]:.1f} to {nines[-1]:.1f} nines, seed {seed}: "
          f"{cpu_s:6.1f} s, {size / count / 1e3:4.0f} kB each, median ±{width:.1%}, "
          f"{covered:.1%} covered", flush=True)
    return cpu_s, size


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("new", help="path of the newer program")
    parser.add_argument("old", nargs="?", help="path of the older program")
    parser.add_argument("--designs", type=int, default=1000)
    parser.add_argument("--seeds", type=int, default=1,
                        help="designs share their random numbers, so coverage varies by seed")
    options = parser.parse_args()
    tenth_s, _ = measure(options.new, options.designs // 10, 1)
    new_s, new_size = measure(options.new, options.designs, 1)
    print(f"ten times the designs take {new_s / tenth_s:.1f} times as long")
    for seed in range(2, options.seeds + 1):
        measure(options.new, options.designs // 10, seed)
    if options.old:
        old_s, old_size = measure(options.old, options.designs, 1)
        print(f"{old_s / new_s:.1f} times as fast as the old, with 1/{old_size / new_size:.1f} "
              "of its store")


if __name__ == "__main__":
    main()
