#!/usr/bin/env python3
"""Tests that downtime counts failed requests without a workload: even_load_test.py PROGRAM COUNT

Passive health checks are left out, because the rate of requests decides how quick they are.
"""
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
# Of several hundred comparisons, none should fail by chance.
CONFIDENCE = "--confidence=99.99%"


def balanced_group(luck, size, slowness):
    """Returns the keys of a group whose time to detect a failure is proportional to `slowness`."""
    delay_s = luck.choice([2, 30, 600]) * slowness
    detections = [
        f"{{delay: {{down: {delay_s}s}}}}",
        f"{{delay: {{down: exponential(mean={delay_s}s)}}}}",
        f"{{health_check: {{interval: {delay_s}s, timeout: 1s, fall: {luck.choice([1, 3])}}}}}",
        f"{{dns: {{ttl: {delay_s}s}}}}",
        "{delay: {down: never}}" if slowness > 1 else f"{{delay: {{down: {delay_s}s}}}}",
        f"{{delay: {{down: {delay_s}s}}}}" if slowness > 1 else "perfect"]
    kind = luck.randrange(len(detections))
    weights = [luck.randint(1, 4) for _ in range(size)]
    extra = luck.choice(["", "", f", min_healthy: {size - 1}", ", balance: source_hash",
                         f", balance: weighted, weights: {weights}", ", redispatch: each"])
    if kind == len(detections) - 1 and "redispatch" in extra:
        extra = ""  # Perfect detection leaves nothing to retry.
    return f"policy: active_active, detection: {detections[kind]}{extra}"


def other_group(luck):
    """Returns the size and keys of a group that is not behind a load balancer."""
    return luck.choice([
        (1, "policy: active_active"),
        (2, "policy: active_active, detection: perfect"),
        (2, "policy: active_standby, detection: vrrp"),
        (2, "policy: active_standby, detection: {delay: {down: 1min}}, failover: 2min"),
        (3, "policy: active_standby, active: 2, detection: heartbeat, failover: 1min"),
        (2, "policy: primary_replica, replication: {}, detection: heartbeat, failover: 30s"),
        (3, "policy: quorum, election: raft")])


def topology(number, slowness=4, has_workload=False):
    luck = random.Random(number)
    size = luck.choice([2, 2, 3])
    tiers = {"web": (size, balanced_group(luck, size, slowness))}
    if luck.random() < 0.3:
        tiers["app"] = (2, balanced_group(luck, 2, slowness))
    if luck.random() < 0.7:
        tiers["db"] = other_group(luck)
    on_path = list(tiers)[:1 if luck.random() < 0.25 else None]
    has_racks = luck.random() < 0.3
    text = "nines: 1\n" + has_racks * "domains: {'rack-[1..2]': {mttf: 1y, mttr: 3h}}\n"
    text += "components:\n"
    for name, (size, _) in tiers.items():
        modes = (f"stop: {{mttf: {luck.choice([30, 90, 180])}d, mttr: {luck.choice([1, 4, 12])}h, "
                 f"effect: {luck.choice(['crash', 'hang', 'silent', 'errors'])}}}")
        if luck.random() < 0.2:
            modes += f", bug: {{mttf: 120d, mttr: 2h, impact: {luck.choice([2, 20, 60])} %}}"
        keys = has_racks * ", domain: {spread: rack-*}"
        if name in on_path and luck.random() < 0.5:
            keys += ", capacity: 9000/s"
        text += f"  {name}-[1..{size}]: {{failures: {{{modes}}}{keys}}}\n"
    text += "groups:\n" + "".join(f"  {name}: {{members: {name}-*, {keys}}}\n"
                                  for name, (_, keys) in tiers.items())
    route = f"through: [{', '.join(on_path)}]"
    if len(tiers) > len(on_path):
        route += f", depends_on: [{', '.join(list(tiers)[1:])}]"
    rate = luck.choice([0.1, 1, 20])
    workload = f", workload: {{reads: {rate}/s, writes: {rate}/s}}"
    return text + f"services: {{site: {{{route}{has_workload * workload}}}}}\n"


def nines(command, texts, *arguments):
    with tempfile.TemporaryDirectory() as folder:
        files = [pathlib.Path(folder, f"{name}.yaml") for name in ("old", "new")][:len(texts)]
        for file, text in zip(files, texts):
            file.write_text(text)
        return subprocess.run([PROGRAM, command, *files, "--json", *arguments], cwd=folder,
                              capture_output=True, text=True)


def simulate(command, number, texts, *arguments):
    done = nines(command, texts, f"--seed={number}", "--threads=1", CONFIDENCE, *arguments)
    assert done.returncode == 0, texts[-1] + done.stderr
    return json.loads(done.stdout)


def unavailability(number, text, *arguments):
    return simulate("run", number, [text], *arguments)["services"]["site"]["unavailability"]


def change_by_workload(number):
    """Both topologies get the same failures, so that there is no sampling error."""
    without, loaded = (unavailability(number, topology(number, has_workload=has_workload),
                                      "--runs=100", "--no-rare-events")["value"]
                       for has_workload in (False, True))
    return 0.0 if loaded == without else (loaded - without) / max(loaded, without)


def change_by_quicker_detection(number):
    result = simulate("compare", number, [topology(number), topology(number, slowness=1)],
                      "--runs=1280", "--no-rare-events")
    return next(row for row in result["designs"][1]["differences"]
                if row["measure"] == "unavailability")


def solve(text, *arguments):
    """Returns no figures if the Markov chain is too large, or if there is none."""
    done = nines("solve", [text], "--memoryless", *arguments)
    assert done.returncode in (0, 4), text + done.stderr
    return json.loads(done.stdout)["services"]["site"] if done.returncode == 0 else {}


def solution_and_estimate(number):
    """Compares the first year if the chain is small, and otherwise the steady state."""
    text = topology(number)
    exact, period = solve(text, "--horizon=1y", "--max-states=300").get("horizon"), "--horizon=1y"
    if not exact:
        exact, period = solve(text, "--max-states=1500"), "--steady-state"
    return exact and (exact["unavailability"]["value"],
                      unavailability(number, text, "--memoryless", period))


class EvenLoad(unittest.TestCase):
    def test_downtime_ignores_a_light_load_falls_with_detection_time_and_equals_the_solution(self):
        numbers = range(1, COUNT + 1)
        by_load = {number: change_by_workload(number) for number in numbers}
        by_detection = {number: change_by_quicker_detection(number) for number in numbers}
        solved = {number: pair for number in numbers if (pair := solution_and_estimate(number))}
        faults = {
            "changed by a workload": {number: change for number, change in by_load.items()
                                      if not math.isclose(change, 0, abs_tol=1e-6)},
            "raised by quicker detection": {number: row["value"] for number, row
                                            in by_detection.items() if row["low"] > 1e-12},
            "unlike the solution": {number: estimate["value"] / exact
                                    for number, (exact, estimate) in solved.items()
                                    if not estimate["low"] <= exact <= estimate["high"]}}
        lowered = sum(row["high"] < 0 for row in by_detection.values())
        print(f"{COUNT} topologies, {len(solved)} solved, {lowered} lowered by quicker detection;",
              ", ".join(f"{len(cases)} {name}" for name, cases in faults.items()))
        for name, cases in faults.items():
            with self.subTest(name):
                self.assertFalse(cases)
        self.assertGreaterEqual(len(solved), COUNT // 4)
        self.assertGreaterEqual(lowered, COUNT // 4)


if __name__ == "__main__":
    unittest.main()
