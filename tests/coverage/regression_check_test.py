#!/usr/bin/env python3
"""Checks the verdicts of `compare --check` on generated pairs: regression_check_test.py NINES

The first design of a pair comes from mechanisms.rules, with one more server in series. The second
changes that server, by an amount that `nines solve` says is 15 % of the downtime, or only renames
the failure modes, which takes away the common random numbers.
"""
import concurrent.futures
import itertools
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

from coverage import case_of

PROGRAM = sys.argv[1]
GRAMMAR = pathlib.Path(__file__).with_name("mechanisms.rules")
PAIRS, MAX_WRONG = (100, 3) if os.environ.get("NINES_LONG") else (4, 0)
YEAR_S = 365 * 86400


def nines(command, texts, *options):
    with tempfile.TemporaryDirectory() as folder:
        files = [pathlib.Path(folder, f"{i}.yaml") for i in range(len(texts))]
        for file, text in zip(files, texts):
            file.write_text(text)
        done = subprocess.run([PROGRAM, command, *files, *options], capture_output=True, text=True)
    assert done.returncode in (0, 1), done.stderr
    return done


def exact_downtime_s(text):
    done = nines("solve", [text], "--horizon", "1y", "--json")
    service = json.loads(done.stdout)["services"]["s"]
    return YEAR_S * service.get("horizon", service)["unavailability"]["value"]


def with_server(text, mttf_y, mttr_s):
    mode = f"{{mttf: {mttf_y:f}y, mttr: {mttr_s:f}s}}"
    return (text.replace("components:\n",
                         f"components:\n  x: {{kind: node, failures: {{fault: {mode}}}}}\n")
            .replace("links:\n", "links:\n  x-link: {between: [users, x]}\n")
            .replace("from: users,", "from: users, depends_on: x,"))


def check_pairs(number):
    """Returns the results for a worse design, and for one that is equal or better."""
    # `compare` has no --memoryless, so the solver must agree with the topology as it is written.
    case = next(case for case in (case_of(GRAMMAR, n) for n in itertools.count(number, 1000))
                if "--memoryless" not in case.run_options)
    mttf_y = [0.1, 2, 50, 1000][number % 4]
    mttr_s = exact_downtime_s(case.text) * mttf_y  # the server causes half of the downtime
    if mttr_s > 86400:  # the end of the year would cut its repairs short
        mttf_y, mttr_s = mttf_y * 86400 / mttr_s, 86400

    def design(ratio):
        factor = 2 * ratio - 1
        if number // 4 % 2:
            return with_server(case.text, mttf_y / factor, mttr_s)
        return with_server(case.text, mttf_y, mttr_s * factor)

    renamed = re.sub(r"\b(fault|crash|hardware): {", r"\1-2: {", design(1))
    no_worse = [renamed, renamed, design(0.97), design(0.8)][number % 7 % 4]
    return [nines("compare", [design(1), other], "--check", "--threads", "1", *case.run_options)
            for other in (design(1.15), no_worse)]


def main():
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        worse, no_worse = zip(*pool.map(check_pairs, range(1, PAIRS + 1)))
    passes = True
    for title, results, right_code in (("15 % worse", worse, 1), ("equal or better", no_worse, 0)):
        wrong = [i + 1 for i, done in enumerate(results) if done.returncode != right_code]
        undecided = sum("undecided" in done.stdout + done.stderr for done in results)
        print(f"{title}: the check fails {sum(done.returncode for done in results)} of {PAIRS}, "
              f"{undecided} undecided; wrong verdicts: {wrong}")
        passes &= len(wrong) <= MAX_WRONG
    return 0 if passes else 1


if __name__ == "__main__":
    sys.exit(main())
