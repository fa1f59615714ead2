#!/usr/bin/env python3
"""Checks `compare --check --strict` on generated designs with copies: last_copy_test.py NINES

Removing the last copy that survives some disaster must fail the check. Adding a backup, however
slow its restore, must pass. A few designs, or 100 with NINES_LONG=1.
"""
import concurrent.futures
import os
import pathlib
import subprocess
import sys
import tempfile
from typing import NamedTuple

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "snapshots"))
from grammar import Luck  # noqa: E402

PROGRAM = sys.argv[1]
# In design 78, the restore outweighs all else, even in the rows that the table omits.
DESIGNS = range(1, 101) if os.environ.get("NINES_LONG") else [1, 8, 78]
# Each place, with the failure domains whose disaster destroys it.
PLACES = {"rack-a": {"rack-a", "site"}, "rack-b": {"rack-b", "site"}, "far": {"far"},
          "indestructible": set()}
FIRE_MTTFS_Y = [20, 300, 10_000, 1_000_000]
POLICIES = {
    "primary_replica": "replication: {lag: 1s}, detection: {delay: {down: 5s}}, failover: 30s",
    "quorum": "replication: {catch_up: 1h}, recovery: 2h",
    "multi_primary": "replication: {lag: 1s, conflicts: 1 %}",
    "raid": "level: 1, rebuild: 12h"}


class Copy(NamedTuple):
    place: str
    backup: str = ""  # its keys; empty for a member of the group


def random_backup(luck):
    return Copy(luck.one_of(list(PLACES)), f"every: {luck.one_of(['1h', '1d', '7d'])}, "
                                           f"restore: {luck.one_of(['2h', '1d', '9d'])}")


def topology(frame, copies):
    members, components, backups = [], [], []
    for name, copy in copies.items():
        if copy.backup:
            by = copy.place if copy.place == "indestructible" else name
            backups.append(f"{name}: {{{copy.backup}, by: {by}}}")
        else:
            members.append(name)
        if copy.place != "indestructible":
            failures = "" if copy.backup else "disk: {mttf: 30y, mttr: 8h, destroys_data: true}"
            components.append(
                f"  {name}: {{kind: node, domain: {copy.place}, failures: {{{failures}}}}}\n")
    used = {domain for copy in copies.values() for domain in PLACES[copy.place]}
    domains = "".join(f"  {name}: {keys}\n" for name, keys in frame["domains"].items()
                      if name in used)
    restore = (f"backups: {{{', '.join(backups)}}}" if backups
               else "restore: 4h" if frame["policy"] == "raid" else "")
    return (f"nines: 1\ndomains:\n{domains}"
            f"components:\n  users: {{kind: client}}\n{''.join(components)}"
            f"groups:\n  db: {{policy: {frame['policy']}, members: [{', '.join(members)}], "
            f"{POLICIES[frame['policy']]}, {restore}}}\n"
            f"services: {{s: {{from: users, through: db{frame['workload']}}}}}\n")


def last_copies(copies):
    """Returns the copies that alone survive a disaster, and whose removal leaves two members."""
    members = [name for name, copy in copies.items() if not copy.backup]
    survivors = [[name for name, copy in copies.items() if domain not in PLACES[copy.place]]
                 for domain in ("rack-a", "rack-b", "site", "far")]
    return [names[0] for names in survivors
            if len(names) == 1 and (names[0] not in members or len(members) > 2)]


def design_of(number):
    luck = Luck(f"last copy/{number}")
    while True:
        copies = {f"m{i}": Copy(luck.one_of(["rack-a", "rack-a", "rack-b", "far"]))
                  for i in range(luck.between(2, 3))}
        copies |= {f"b{i}": random_backup(luck) for i in range(luck.between(0, 2))}
        if last_copies(copies):
            break
    domains = {name: f"{{{parent}failures: {{fire: {{mttf: {luck.one_of(FIRE_MTTFS_Y)}y, "
                     f"mttr: {luck.between(1, 20)}d, destroys_data: true}}}}}}"
               for name, parent in (("site", ""), ("rack-a", "in: site, "),
                                    ("rack-b", "in: site, "), ("far", ""))}
    frame = {"domains": domains, "policy": luck.one_of(list(POLICIES)),
             "workload": luck.one_of(["", ", workload: {writes: 5/s}"])}
    last = luck.one_of(last_copies(copies))
    removed = {name: copy for name, copy in copies.items() if name != last}
    added = {**copies, "added": random_backup(luck)}
    return [topology(frame, c) for c in (copies, removed, added)]


def check(number):
    with tempfile.TemporaryDirectory() as folder:
        for name, text in zip(("design", "removed", "added"), design_of(number)):
            pathlib.Path(folder, f"{name}.yaml").write_text(text)
        results = []
        for other, right_code in (("removed", 1), ("added", 0)):
            done = subprocess.run([PROGRAM, "compare", "design.yaml", f"{other}.yaml", "--check",
                                   "--strict", "--threads", "1"],
                                  capture_output=True, text=True, cwd=folder)
            results.append(done.returncode == right_code)
            if not results[-1]:
                print(f"design {number}, {other}: exit code {done.returncode}\n{done.stderr}",
                      flush=True)
        return results


def main():
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        removed, added = zip(*pool.map(check, DESIGNS))
    print(f"of {len(DESIGNS)} designs, the check fails {sum(removed)} without their last copy, "
          f"and passes {sum(added)} with one more backup")
    return 0 if all(removed + added) else 1


if __name__ == "__main__":
    sys.exit(main())
