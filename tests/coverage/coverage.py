#!/usr/bin/env python3
"""Checks that the confidence intervals of `nines run` cover the exact values of `nines solve`.

    tests/coverage/coverage.py PROGRAM GRAMMAR            12 topologies; 300 or 500 with NINES_LONG=1
    tests/coverage/coverage.py PROGRAM GRAMMAR --cases N  so many
    tests/coverage/coverage.py PROGRAM GRAMMAR --show N   prints one topology and its options


The grammar (see ../snapshots/grammar.py) makes topologies that combine a frequent, harmless cause with
a rare, severe one. Odd cases run for a year from new, and only their downtime is judged. Even cases
run in the steady state, for which the solver also gives lost writes and failed requests.
"""
import argparse
import collections
import concurrent.futures
import itertools
import json
import math
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
from typing import NamedTuple

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "snapshots"))
from grammar import Luck, rules_in, text_of

SECTIONS = ("domains", "crews", "components", "links", "groups", "alerts", "work", "experiments")
MEASURES = ("unavailability", "lost_writes_per_year", "failed_requests_per_year")


class Case(NamedTuple):
    number: int
    name: str
    text: str
    run_options: list[str]
    solve_options: list[str]
    closed_form: str  # of the steady-state unavailability; empty: ask the solver


class Interval(NamedTuple):
    case: Case
    measure: str
    estimate: dict
    exact: float
    has_warning: bool

    def covers(self):
        high = self.estimate["high"]
        return self.estimate["low"] <= self.exact <= (math.inf if high is None else high)

    def relative_half_width(self):
        high = self.estimate["high"]
        return math.inf if high is None else (high - self.estimate["low"]) / (2 * self.exact)

    def standard_errors(self):
        if self.estimate["high"] is None:
            return 0.0
        error = (self.estimate["high"] - self.estimate["low"]) / (2 * 1.96)
        return (self.estimate["value"] - self.exact) / max(error, 1e-300)

    def __str__(self):
        return (f"case {self.case.number} ({self.case.name}), {self.measure}: {self.estimate['value']:.4g}, "
                f"exact {self.exact:.4g}, {self.standard_errors():+.1f} standard errors"
                + (", with a warning" if self.has_warning else ""))


def case_of(grammar, number):
    entries = collections.defaultdict(list)
    for line in text_of(rules_in(grammar), "case", Luck(f"{grammar.stem}/{number}")).splitlines():
        if line.strip():
            section, entry = line.strip().split(": ", 1)
            entries[section].append(entry)
    entries["components"].append("users: {kind: client}")
    text = "nines: 1\n"
    for section in SECTIONS:
        if entries[section]:
            text += f"{section}:\n" + "".join(f"  {entry}\n" for entry in entries[section])
    service = ["from: users", f"through: [{', '.join((entries['path'] or ['f', 'r']) + entries['through'])}]",
               f"workload: {{{', '.join(['reads: 100/s', 'writes: 10/s', *entries['workload']])}}}",
               "serves_at_least: 95 %", *entries["service"]]
    if entries["surges"]:
        service.append(f"surges: {{{', '.join(entries['surges'])}}}")
    text += f"services:\n  s: {{{', '.join(service)}}}\n"
    laws = ["--memoryless"] if "memoryless" in entries["laws"] else []
    first_year = ["--horizon", "1y"] if number % 2 == 1 and not entries["start"] else []
    return Case(number, " + ".join(entries["name"]), text,
                [*laws, *first_year, "--seed", str(number)], [*laws, *first_year],
                "".join(entries["exact"]))


def has_warning(subject):
    return "seldom_seen" in subject or subject.get("unlisted_share", {}).get("value", 0) > 0.01


def intervals_of(program, case):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(case.text)
        file.flush()

        def result_of(*arguments):
            done = subprocess.run([program, *arguments, file.name, "--json"], capture_output=True, text=True,
                                  check=False)
            if done.returncode != 0:
                raise RuntimeError(f"case {case.number} ({case.name}): {done.stderr}")
            return json.loads(done.stdout)

        if case.closed_form:
            exact = {"services": {"s": {"unavailability": {"value": eval(case.closed_form, {})}}}}
        else:
            exact = result_of("solve", *case.solve_options)
        has_horizon = "horizon" in exact["services"]["s"]  # some chains are too stiff for it
        run = result_of("run", "--threads", "1", *case.run_options, *([] if has_horizon else ["--steady-state"]))
    service = run["services"]["s"]
    if has_horizon:
        pairs = [(service, exact["services"]["s"]["horizon"], MEASURES[:1])]
    else:
        pairs = [(service, exact["services"]["s"], MEASURES)]
        pairs += [(run["groups"][name], group, MEASURES) for name, group in exact.get("groups", {}).items()]
    return [Interval(case, measure, ours[measure], theirs[measure]["value"], has_warning(ours))
            for ours, theirs, measures in pairs for measure in measures
            if theirs.get(measure, {}).get("value")]


def report(title, intervals):
    """Returns the shares of the intervals that cover and that warn, and their median half-width."""
    covered = sum(interval.covers() for interval in intervals)
    warned = sum(interval.has_warning for interval in intervals)
    width = statistics.median(interval.relative_half_width() for interval in intervals)
    ratio = statistics.median(interval.estimate["value"] / interval.exact for interval in intervals)
    print(f"{title}: {covered} of {len(intervals)} cover ({covered / len(intervals):.1%}), {warned} warn, "
          f"median {ratio:.2f} of the exact value, ±{width:.0%}")
    return covered / len(intervals), warned / len(intervals), width


def judge(intervals, cases):
    """Returns whether the intervals pass. Below 300 cases, chance alone leaves 92 to 98 %."""
    passes = True
    for interval in intervals:
        if abs(interval.standard_errors()) > 3:
            print(interval)
        passes &= interval.has_warning or abs(interval.standard_errors()) <= 5
    for title_of in (lambda interval: interval.case.name.split(" + ")[-1], lambda interval: interval.measure):
        for title, some in itertools.groupby(sorted(intervals, key=title_of), title_of):
            report(title, list(some))
    covered, warned, width = report("all", intervals)
    if cases < 300:
        return passes and width <= 0.25 and covered >= 0.95 - 3 * math.sqrt(0.05 * 0.95 / cases)
    return passes and width <= 0.25 and 0.92 <= covered <= 0.98 and warned <= 0.1


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("program")
    parser.add_argument("grammar", type=pathlib.Path)
    parser.add_argument("--cases", type=int)
    parser.add_argument("--show", type=int)
    options = parser.parse_args()
    if options.show:
        case = case_of(options.grammar, options.show)
        print(f"# {case.name}: nines run {' '.join(case.run_options)}\n{case.text}", end="")
        return 0
    long_count = int(rules_in(options.grammar).get("long-cases", [500])[0])
    count = options.cases or (long_count if os.environ.get("NINES_LONG") else 12)
    cases = [case_of(options.grammar, number) for number in range(1, count + 1)]
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        found = pool.map(lambda case: intervals_of(options.program, case), cases)
        return 0 if judge([interval for some in found for interval in some], len(cases)) else 1


if __name__ == "__main__":
    sys.exit(main())
