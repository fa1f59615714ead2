#!/usr/bin/env python3
"""Checks that no name has a meaning of its own: reserved_words_test.py PROGRAM

A topology without randomness gets the program's own words as names, and then look-alikes of them.
Only those names may differ between the two outputs.
"""
import difflib
import itertools
import os
import random
import re
import string
import subprocess
import sys
import tempfile

WORDS = ["work", "takeover", "restore", "load", "resync", "detection", "growth", "people",
         "releases", "release", "experiments", "experiment", "alert", "start", "full", "overload",
         "crew", "return", "restart"]
ROLES = ["gateway", "primary", "replica", "database", "mode", "patch", "deployment"]
TOPOLOGY = string.Template("""nines: 1
components:
  users: {kind: client}
  $gateway:
    kind: node
    failures:
      $mode: {time_to_failure: deterministic(100d), time_to_repair: deterministic(3h)}
  $primary: {kind: node}
  $replica: {kind: node}
groups:
  edge: {policy: active_active, members: [$gateway]}
  $database:
    policy: active_standby
    members: [$primary, $replica]
    detection: perfect
    failover: deterministic(47min)
services:
  shop: {from: users, through: [edge, $database], workload: {reads: 10/s}}
faults:
  - {of: $primary, when: {at: 10d}, for: 9h}
  - {of: $replica, when: {at: 245h}, for: 2h}
  - {of: $gateway, when: {at: 20d}, for: 5h}
maintenance:
  $patch: {of: $gateway, when: {at: 30d}, takes: deterministic(${patch_min}min)}
  $deployment:
    of: edge
    when: {at: 40d}
    takes: deterministic(7min)
    bad: {share: 100 %, shows: errors, fails: 100 %, noticed: deterministic(31min),
          rollback: deterministic(2min)}
""")
RUN = ["run", "--runs", "64"]
COMMANDS = [RUN, RUN + ["--details"], RUN + ["--json"], RUN + ["--csv"], ["spof"], ["trace"]]


def look_alike(word):
    """Keeps the length and the plural, which decide the layout and the grammar."""
    return word[:-2] + "q" + word[-1]


def outputs(program, names, patch_min):
    with tempfile.TemporaryDirectory() as folder:
        with open(os.path.join(folder, "design.yaml"), "w") as file:
            file.write(TOPOLOGY.substitute(names, patch_min=patch_min))
        text = "".join(subprocess.check_output([program, *command, "design.yaml"], cwd=folder,
                                               text=True) for command in COMMANDS)
    return re.sub(r'"input_hash": "\w+"', "", text)


def is_comparable(names):
    # A mode's name is its default `counts_as`, so "releases" joins that category on purpose.
    return names["mode"] != "releases" and sorts_alike(names.values())


def sorts_alike(names):
    return all((a < b) == (look_alike(a) < look_alike(b))
               for a, b in itertools.combinations(names, 2))


def main():
    program = os.path.abspath(sys.argv[1])
    rng = random.Random(1)
    failed = 0
    for word, role in itertools.product(WORDS, ROLES):
        if (role, word) == ("mode", "releases"):
            continue
        names = {}
        while names.get(role) != word or not is_comparable(names):
            names = dict(zip(ROLES, rng.sample(WORDS, len(ROLES))))
        # With little maintenance the summary names cut sets, and with much of it triggers.
        patch_min = rng.choice([11, 400])
        expected = outputs(program, {r: look_alike(w) for r, w in names.items()}, patch_min)
        for name in names.values():
            expected = expected.replace(look_alike(name), name)
        actual = outputs(program, names, patch_min)
        if actual != expected:
            failed += 1
            print(names, *difflib.unified_diff(expected.splitlines(), actual.splitlines(), n=0),
                  sep="\n")
    print(f"{failed} renamings change more than the names")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
