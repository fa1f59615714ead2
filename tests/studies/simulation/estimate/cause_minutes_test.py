#!/usr/bin/env python3
"""Tests the downtime of each cause against a trace: cause_minutes_test.py PROGRAM COUNT

The reference reads only failures, repairs and detections from the trace. At each moment, a full
outage is split evenly among the minimal cut sets that are down, and each part goes to the failure
that completed its set. A partial outage is split in proportion to what each failure costs alone.
"""
import collections
import dataclasses
import itertools
import json
import math
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest

PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
COUNT = int(sys.argv.pop(1))
RUNS, YEARS_PER_RUN, YEAR_S = 2, 300, 365 * 86400
MAIN_SHARE, TOLERANCE = 0.1, 0.15
LOAD_PER_S = 100
PARTIAL = "partial outage"


@dataclasses.dataclass
class Tier:
    name: str
    size: int = 1
    needed: int = 1
    detection: str = "perfect"
    capacity_per_s: int = 0  # of each member; 0: unlimited
    # By failure mode that leaves its component up: its key, and the share of requests that fail.
    partial_modes: dict = dataclasses.field(default_factory=dict)

    def members(self):
        return [f"{self.name}-{index + 1}" for index in range(self.size)]

    def components_text(self, luck):
        text = ""
        for member in self.members():
            days = [20, 45, 90] if self.size > 1 else [90, 200, 400]
            hours = [4, 8, 16] if self.size > 1 else [0.5, 1, 3]
            modes = [f"crash: {{mttf: {luck.choice(days)}d, mttr: {luck.choice(hours)}h}}"]
            modes += [f"{mode}: {{mttf: {luck.choice([30, 90])}d, "
                      f"mttr: {luck.choice([0.2, 0.5, 2]) / share:g}h, {key}}}"
                      for mode, (key, share) in self.partial_modes.items()]
            capacity = f", capacity: {self.capacity_per_s}/s" if self.capacity_per_s else ""
            text += f"  {member}: {{failures: {{{', '.join(modes)}}}{capacity}}}\n"
        return text

    def losses(self, failed, inactive):
        """Returns, by failure, the share of requests that it fails, and the share served."""
        members = self.members()
        losses = {(member, mode): self.partial_modes[mode][1] for member, mode in failed
                  if member in members and mode != "crash"}
        served = math.prod(1 - share for share in losses.values())
        dead = [member for member in members if (member, "crash") in failed]
        lost = 0.0
        if dead and self.capacity_per_s:
            lost = max(0, 1 - (self.size - len(dead)) * self.capacity_per_s / LOAD_PER_S)
        elif dead and self.detection != "perfect":
            dead = [member for member in dead if member not in inactive]
            lost = len(dead) / len(set(members) - inactive)
        losses |= {(member, "crash"): lost / len(dead) for member in dead if lost}
        return losses, served * (1 - lost)


def generate_tier(luck, name, is_first):
    size = luck.choice([2, 3])
    impacts = {mode: (f"impact: {percent} %", percent / 100)
               for mode, percent in zip(("bug", "config"), luck.sample([1, 5, 20, 50, 80], 2))}
    left = luck.choice([50, 90, 99])
    tiers = [Tier(name), Tier(name, size, size - 1), Tier(name, partial_modes=impacts),
             Tier(name, size, detection=f"{{delay: {{down: {luck.choice(['20min', 'never'])}}}}}")]
    # Only the first tier is offered the whole load, whatever else has failed.
    overloaded = [Tier(name, size, capacity_per_s=round(luck.uniform(1.05, 1.3) * 100 / size)),
                  Tier(name, capacity_per_s=LOAD_PER_S,
                       partial_modes={"leak": (f"degraded: {left} %", 1 - left / 100)})]
    return luck.choice(tiers + is_first * overloaded)


def generate(number):
    luck = random.Random(number)
    tiers = [generate_tier(luck, name, name == "web")
             for name in ["web", "app", "db"][:luck.choice([2, 3])]]
    workload = f", workload: {{reads: {LOAD_PER_S}/s}}" if tiers[0].capacity_per_s else ""
    path = ", ".join(tier.name for tier in tiers)
    return tiers, (
        "nines: 1\ncomponents:\n" + "".join(tier.components_text(luck) for tier in tiers)
        + "groups:\n" + "".join(
            f"  {tier.name}: {{policy: active_active, members: {tier.name}-*, "
            f"min_healthy: {tier.needed}, detection: {tier.detection}}}\n" for tier in tiers)
        + f"services: {{site: {{through: [{path}]{workload}}}}}\n")


def shares_by_cause(tiers, failed, inactive):
    """Returns (cause, share of requests) for both lists of causes. `failed` is oldest first."""
    cuts = [cut for tier in tiers for cut in itertools.combinations(
        [member for member, mode in failed if mode == "crash" and member in tier.members()],
        tier.size - tier.needed + 1)]
    if cuts:
        return [(cause, 1 / len(cuts)) for cut in cuts
                for cause in (f"{cut[-1]}/crash", frozenset(cut))]
    of_tiers = [tier.losses(failed, inactive) for tier in tiers]
    losses = {failure: share for of_tier, _ in of_tiers for failure, share in of_tier.items()}
    lost = 1 - math.prod(served for _, served in of_tiers)
    return [(cause, lost * share / sum(losses.values())) for (member, mode), share in losses.items()
            for cause in (f"{member}/{mode}", frozenset([member, PARTIAL]))]


def add_run(tiers, events, downtime_s):
    """Adds to `downtime_s`, by cause and then by year. A year stands for that of all runs."""
    failed, inactive, since_s, known = (), frozenset(), 0.0, {}
    for event in [*events, {"t_s": YEARS_PER_RUN * YEAR_S, "event": "end", "name": ""}]:
        if event["t_s"] > since_s:
            if (failed, inactive) not in known:
                known[failed, inactive] = shares_by_cause(tiers, failed, inactive)
            for cause, share in known[failed, inactive]:
                downtime_s[cause][int(since_s / YEAR_S)] += share * (event["t_s"] - since_s) / RUNS
        since_s, name = event["t_s"], event.get("name")
        if event["event"] == "fails":
            failed += ((name, event["detail"]),)
        elif event["event"] == "repaired":
            failed = tuple(other for other in failed if other != (name, event["detail"]))
        elif event["event"] == "becomes_inactive":
            inactive |= {name}
        elif event["event"] == "becomes_active":
            inactive -= {name}


def nines(command, text, *arguments):
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "t.yaml").write_text(text)
        done = subprocess.run([PROGRAM, command, "t.yaml", "--json", *arguments], cwd=folder,
                              capture_output=True, text=True)
    assert done.returncode == 0, text + done.stderr
    return done.stdout


def traced_causes(tiers, text, *arguments):
    """Returns the downtime a year of each cause, and its standard error."""
    downtime_s = collections.defaultdict(lambda: [0.0] * YEARS_PER_RUN)
    for run in range(RUNS):
        lines = nines("trace", text, f"--run={run}", *arguments).splitlines()
        add_run(tiers, json.loads(f"[{','.join(lines)}]"), downtime_s)
    means_s = {cause: sum(years) / YEARS_PER_RUN for cause, years in downtime_s.items()}
    return means_s, {cause: math.dist(years, [means_s[cause]] * YEARS_PER_RUN) / YEARS_PER_RUN
                     for cause, years in downtime_s.items()}


def reported_causes(text, *arguments):
    site = json.loads(nines("run", text, "--threads=1", *arguments))["services"]["site"]
    return ({row["cause"]: row["downtime_per_year_s"] for row in site["blame"]}
            | {frozenset(row["set"]): row["downtime_per_year_s"] for row in site["blame_by_set"]})


def comparisons(number):
    """Yields the runs, a main cause, its reported and traced downtime, and the error allowed."""
    tiers, text = generate(number)
    seed, horizon = f"--seed={number}", f"--horizon={YEARS_PER_RUN}y"
    traced_s, errors_s = traced_causes(tiers, text, seed, horizon)
    total_s = sum(time_s for cause, time_s in traced_s.items() if isinstance(cause, str))
    same = reported_causes(text, seed, horizon, f"--runs={RUNS}", "--no-rare-events")
    for runs, reported_s in (("traced runs", same), ("default runs", reported_causes(text, seed))):
        for cause in traced_s.keys() | reported_s.keys():
            reported, traced = reported_s.get(cause, 0.0), traced_s.get(cause, 0.0)
            # The default runs are others, so the sampling error of the trace counts against them.
            noise_s = 0.0 if reported_s is same else 5 * errors_s.get(cause, 0.0)
            if max(reported, traced) >= MAIN_SHARE * total_s:
                yield runs, cause, reported, traced, max(TOLERANCE * traced, noise_s)


class CauseMinutes(unittest.TestCase):
    def test_each_main_cause_has_the_downtime_that_the_trace_shows(self):
        errors, faults, partial = collections.defaultdict(list), [], set()
        for number in range(1, COUNT + 1):
            for runs, cause, reported_s, traced_s, allowed_s in comparisons(number):
                errors[runs].append(abs(reported_s / traced_s - 1) if traced_s else math.inf)
                if isinstance(cause, frozenset) and PARTIAL in cause:
                    partial.add(number)
                if abs(reported_s - traced_s) > allowed_s:
                    faults.append(f"{number}, {runs}, {cause}: {reported_s / 60:.1f} min, "
                                  f"traced {traced_s / 60:.1f} min")
        print(f"{COUNT} designs, {len(partial)} with a partial outage as a main cause;", "; ".join(
            f"{runs}: {sum(error <= TOLERANCE for error in of_runs)} of {len(of_runs)} main causes "
            f"within 15 %, at worst {max(of_runs):.1%}" for runs, of_runs in errors.items()))
        self.assertFalse(sorted(faults))
        self.assertGreaterEqual(len(partial), COUNT // 4)


if __name__ == "__main__":
    unittest.main()
