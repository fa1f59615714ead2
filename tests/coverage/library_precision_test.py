#!/usr/bin/env python3
"""Checks that rare-event sampling costs no precision: library_precision_test.py NINES

Wherever the plain runs of an example give ±5 % without a warning, the default interval must be at
most 1.2 times as wide as theirs.
"""
import concurrent.futures
import json
import os
import pathlib
import subprocess
import sys

LIBRARY = pathlib.Path(__file__).resolve().parents[2] / "topologies" / "library"
QUICK_EXAMPLES = ["two-sites-synchronous", "postgresql-hot-standby", "web-shop"]
MEASURES = ("downtime_per_year_s", "failed_requests_per_year", "lost_writes_per_year")


def run(*arguments):
    command = [sys.argv[1], "run", *arguments, "--json", "--quiet", "--threads", "1"]
    return json.loads(subprocess.check_output(command))


def width(estimate):
    return estimate["high"] - estimate["low"]


def has_warning(result, subject, key):
    """The lost writes of a service are those of its groups, which carry the warning."""
    groups = subject.get("data_groups", []) if key == "lost_writes_per_year" else []
    return any("seldom_seen" in s for s in [subject, *(result["groups"][g] for g in groups)])


def width_ratios(example):
    default = run(example)
    plain = run(example, "--no-rare-events", "--runs", str(default["runs"]))
    return [(width(default[section][name][key]) / width(subject[key]), f"{example}: {name}, {key}")
            for section in ("services", "groups")
            for name, subject in plain.get(section, {}).items()
            for key in MEASURES if (subject.get(key) or {}).get("value")
            and not has_warning(plain, subject, key)
            and 1e-6 < width(subject[key]) / (2 * subject[key]["value"]) <= 0.05]


def main():
    examples = sorted(path.stem for path in LIBRARY.glob("*.yaml"))
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        found = pool.map(width_ratios, examples if os.environ.get("NINES_LONG") else QUICK_EXAMPLES)
        ratios = sorted((ratio for some in found for ratio in some), reverse=True)
    print(f"{len(ratios)} precise intervals; the widest against the plain runs:")
    for ratio, title in ratios[:5]:
        print(f"{ratio:.2f}  {title}")
    return int(ratios[0][0] > 1.2)


if __name__ == "__main__":
    sys.exit(main())
