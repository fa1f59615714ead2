#!/usr/bin/python3
"""Checks default runs of coupled pools against long plain runs: coupled_models_test.py PROGRAM

The pools share a crew, spares, racks or hosts, so they have no closed form.
"""
import concurrent.futures
import math
import os
import random
import statistics
import sys

from large_models_test import YEAR_H, Model, Server, at_least, simulate

COUPLINGS = {  # keys of the failure mode, keys of the server, and further sections
    "crew": (", repair: {crew: ops}", "", "crews: {ops: {size: 2}}\n"),
    "spares": (", repair: {crew: ops}", "", "crews: {ops: {size: 9, spares: 4, resupply: 10d}}\n"),
    "racks": ("", "restart: 1h, domain: {spread: rack-*}, ", ""),
    "hosts": ("", "runs_on: {hosts: host-*, evicted_after: 1h, start: 10min}, ", ""),
}


def topology_text(coupling, luck):
    mode_keys, server_keys, sections = COUPLINGS[coupling]
    server = Server(luck.choice([4, 8]) * YEAR_H, luck.choice([24, 48]), mode_keys)
    pools, size = luck.choice([(1, 80), (3, 24), (8, 8)])
    fatal = max(k for k in range(size) if pools * at_least(k, size, server.down(YEAR_H)) > 1e-6)
    model, shared = Model(), Server(20 * YEAR_H, 8).keys
    if coupling == "racks":
        model.domains.append(f"rack-[1..{size}]: {{{shared}}}")
    if coupling == "hosts":
        model.components.append(f"host-[1..{size}]: {{kind: node, {shared}}}")
    for _ in range(pools):
        model.add_pool(size, fatal, server_keys + server.keys)
    return model.text() + sections + f"objectives: {{rto: {luck.choice([2, 12])}h}}\n"


def figures_of(result):
    service = result["services"]["s0"]
    return [service["unavailability"], *(service["outage_duration_s"][p] for p in ("p50", "p95")),
            result["objectives"]["rto_s"]["met_probability"]]


def standard_errors(a, b):
    lower, upper = sorted((a, b), key=lambda e: e["value"])
    margin = math.hypot((lower["high"] or math.inf) - lower["value"], upper["value"] - upper["low"])
    return 1.96 * (upper["value"] - lower["value"]) / margin


def judge(seed):
    coupling = list(COUPLINGS)[seed % len(COUPLINGS)]
    text = topology_text(coupling, random.Random(seed))
    both = [simulate(sys.argv[1], text, f"--seed={seed}"),
            simulate(sys.argv[1], text, f"--seed={1000 + seed}", "--runs=300000")]
    assert len({result["objectives"]["rto_s"]["verdict"] for result in both}) == 1, seed
    errors = list(map(standard_errors, *map(figures_of, both)))
    down = figures_of(both[0])[0]
    width = (down["high"] - down["low"]) / down["value"] / 2
    print(f"{seed} {coupling}: ±{width:.0%}, standard errors", *(f"{e:.1f}" for e in errors),
          flush=True)
    return (statistics.mean(e <= 1.96 for e in errors), width <= 0.3,
            max(errors) > 5 and "seldom_seen" not in str(both[0]))


def main():
    cases = 50 if os.environ.get("NINES_LONG") else 2
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        covered, precise, wrong = map(statistics.mean, zip(*pool.map(judge, range(cases))))
    print(f"{covered:.1%} cover, {precise:.1%} are within 30 %, {wrong:.1%} miss widely")
    sys.exit(wrong > 0 or (cases >= 50 and (covered < 0.92 or precise < 0.8)))


if __name__ == "__main__":
    main()
