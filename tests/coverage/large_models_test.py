#!/usr/bin/python3
"""Checks default runs of large models against closed forms: large_models_test.py PROGRAM [CASES…]

The models have 50 to 5,000 components, and their downtime or data loss is rare. Components fail
independently, so the number that is down has a binomial distribution at each time of the year.
With --sizes instead of cases, it is a benchmark: five designs with 10 to 1,000 parts of three.
"""
import concurrent.futures
import json
import math
import os
import random
import statistics
import subprocess
import sys
import tempfile
import time

YEAR_H = 8760


def mean_over_year(f):
    """The grid is dense at first, where the components are still all up."""
    steps = 400
    return sum(2 * u * f(YEAR_H * u * u) for u in ((i + 0.5) / steps for i in range(steps))) / steps


def exactly(k, n, q):
    return math.comb(n, k) * q ** k * (1 - q) ** (n - k)


def at_least(k, n, q):
    return sum(exactly(i, n, q) for i in range(max(k, 0), min(n, k + 30) + 1))


def any_of(count, probability):
    return -math.expm1(count * math.log1p(-probability))


class Server:
    def __init__(self, mttf_h, mttr_h, more=""):
        self.mttf_h, self.mttr_h = mttf_h, mttr_h
        self.keys = f"failures: {{wear: {{mttf: {mttf_h}h, mttr: {mttr_h}h{more}}}}}"

    def down(self, t):
        return (self.mttr_h / (self.mttf_h + self.mttr_h)
                * -math.expm1(-t / self.mttf_h - t / self.mttr_h))


class OldServer:
    """Has a Weibull lifetime. Its replacement hardly ever fails within the year."""

    def __init__(self, age_y, repair_h):
        self.age_y, self.repair_h = age_y, repair_h
        self.keys = (f"age: {age_y}y, failures: {{wear: {{time_to_failure: "
                     f"weibull(shape=4 scale=9y), time_to_repair: {repair_h}h}}}}")

    def down(self, t):
        def survival(t):
            return math.exp((self.age_y / 9) ** 4 - ((self.age_y + t / YEAR_H) / 9) ** 4)
        return survival(max(0, t - self.repair_h)) - survival(t)


class Model:
    def __init__(self):
        self.domains, self.components, self.groups = [], ["users: {kind: client}"], {}
        self.has_service_per_group, self.measure = False, "unavailability"

    def add_pool(self, size, fatal, keys, kind="node", policy=None):
        name = f"p{len(self.groups)}"
        self.components.append(f"{name}-[1..{size}]: {{kind: {kind}, {keys}}}")
        policy = policy or f"active_active, min_healthy: {size - fatal + 1}, detection: perfect"
        self.groups[name] = f"{name}: {{members: {name}-*, policy: {policy}}}"

    def text(self):
        paths = self.groups if self.has_service_per_group else [f"[{', '.join(self.groups)}]"]
        services = [f"s{i}: {{from: users, through: {path}}}" for i, path in enumerate(paths)]
        sections = {"domains": self.domains, "components": self.components,
                    "groups": self.groups.values(), "services": services}
        return "nines: 1\n" + "".join(f"{name}:\n" + "".join(f"  {line}\n" for line in lines)
                                      for name, lines in sections.items() if lines)


def random_server(luck):
    return Server(luck.choice([1, 3, 10]) * YEAR_H, luck.choice([2, 8, 24]))


def rare_count(luck, size, server):
    limit = luck.choice([1e-6, 1e-8, 1e-10])
    return next((k for k in range(2, size) if at_least(k, size, server.down(YEAR_H)) < limit), size)


# Each design fills in a model of about `size` components, and returns its exact figure.
def threshold(model, luck, size, server=None):
    server, pools = server or random_server(luck), luck.choice([1, 1, 4, max(1, size // 12)])
    size = max(3, size // pools)
    fatal = rare_count(luck, size, server)
    for _ in range(pools):
        model.add_pool(size, fatal, server.keys)
    return mean_over_year(lambda t: any_of(pools, at_least(fatal, size, server.down(t))))


def ageing(model, luck, size):
    return threshold(model, luck, size, OldServer(luck.choice([5, 9]), luck.choice([4, 24])))


def odd_member(model, luck, size):
    server, odd = random_server(luck), Server(luck.choice([1000, 9000]), luck.choice([48, 200]))
    tiers, size = luck.choice([(1, size), (size // 3, 3)])
    fatal = rare_count(luck, size, server)
    model.components.append(f"p0-odd: {{kind: node, {odd.keys}}}")
    for tier in range(tiers):
        model.add_pool(size - (tier == 0), fatal - (tier == 0), server.keys)

    def down(t):
        q, p = server.down(t), odd.down(t)
        first = p * at_least(fatal - 1, size - 1, q) + (1 - p) * at_least(fatal, size - 1, q)
        return first + (1 - first) * any_of(tiers - 1, at_least(fatal, size, q))
    return mean_over_year(down)


def shared_domains(model, luck, size):
    server, zone = random_server(luck), Server(luck.choice([5, 50]) * YEAR_H, luck.choice([1, 6]))
    model.domains.append(f"zone-[1..3]: {{{zone.keys}}}")
    for _ in range(size // 3):
        model.add_pool(3, 3, "domain: {spread: zone-*}, " + server.keys)
    return mean_over_year(lambda t: zone.down(t) ** 3 + sum(
        exactly(z, 3, zone.down(t)) * any_of(size // 3, server.down(t) ** (3 - z))
        for z in range(3)))


def restarts(model, luck, size):
    rooms, every_y = luck.choice([(1, 1000), (1, 30_000), (2, 3), (2, 20)])
    restart_h = luck.choice([1, 6])
    others = threshold(model, luck, size)
    model.domains.append(f"room-[1..{rooms}]: {{{Server(every_y * YEAR_H, 0.02).keys}}}")
    domain = "{spread: room-*}" if rooms > 1 else "room-1"
    model.add_pool(rooms, rooms, f"domain: {domain}, restart: {restart_h}h, failures: {{}}")
    return others + mean_over_year(lambda t: (min(t, restart_h + 0.02) / every_y / YEAR_H) ** rooms)


def services(model, luck, size):
    """They share a site. The first may have slower repairs than all others."""
    server, site = random_server(luck), Server(luck.choice([1e4, 1e6]) * YEAR_H, 2)
    first = Server(server.mttf_h, luck.choice([1, 1, 3]) * server.mttr_h)
    members = luck.choice([2, 3, 5]) if size <= 2000 else 5
    fatal = min(3, members)
    model.has_service_per_group = True
    model.domains.append(f"site: {{{site.keys}}}")
    for i in range(size // members):
        model.add_pool(members, fatal, "domain: site, " + (server if i else first).keys)
    return mean_over_year(lambda t: site.down(t) + at_least(fatal, members, first.down(t)))


def arrays(model, luck, size):
    disk = Server(luck.choice([20, 50]) * YEAR_H, luck.choice([24, 72]), ", destroys_data: true")
    width, model.measure = luck.choice([6, 10]), "data_losses_per_year"
    for _ in range(size // width):
        model.add_pool(width, 3, disk.keys, "volume", "raid, level: 6, rebuild: 1s, restore: 1d")
    # A third failure competes with the two repairs.
    third_per_h = (width - 2) / disk.mttf_h
    return (size // width * third_per_h * YEAR_H / (1 + third_per_h * disk.mttr_h / 2)
            * mean_over_year(lambda t: exactly(2, width, disk.down(t))))


DESIGNS = (threshold, ageing, odd_member, shared_domains, restarts, services, arrays)


def old_pair(model, _luck, size):
    server = OldServer(9, 12)
    model.add_pool(size, size, Server(720, 0.08).keys)
    model.add_pool(2, 2, server.keys)
    return mean_over_year(lambda t: server.down(t) ** 2)


def one_thin_tier(model, _luck, size):
    """The many small causes must not drop out beside the large one."""
    server, tiers = Server(3 * YEAR_H, 8), size // 3
    for members in [2] + [3] * (tiers - 1):
        model.add_pool(members, members, server.keys)
    return mean_over_year(lambda t: server.down(t) ** 2 + any_of(tiers - 1, server.down(t) ** 3))


HARD_CASES = ((old_pair, 100), (one_thin_tier, 3000), (arrays, 600))


def simulate(program, text, *options):
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(text)
        file.flush()
        return json.loads(subprocess.run([program, "run", file.name, "--json", "--threads=1",
                                          "--horizon=1y", *options],
                                         stdout=subprocess.PIPE, check=True).stdout)


def judge(program, design, size, seed, design_seed=None):
    """Returns whether the interval covers, is within 30 %, and misses widely without a warning."""
    model = Model()
    exact = design(model, random.Random(design_seed or seed), size)
    start = time.monotonic()
    result = simulate(program, model.text(), f"--seed={seed}")
    parts = result["groups"].values() if design is arrays else [result["services"]["s0"]]
    value, low, high = (sum(math.inf if (x := part[model.measure][key]) is None else x
                            for part in parts) / exact for key in ("value", "low", "high"))
    errors = 1.96 * abs(1 - value) / abs((high if value < 1 else low) - value)
    is_marked = "seldom_seen" in str(parts)
    print(f"{seed} {design.__name__} of {size}: {value:.3f} ({low:.3f} to {high:.3f}) times "
          f"{exact:.2g}{', warned' * is_marked}{', MISSED' * (errors > 1.96)}, "
          f"{time.monotonic() - start:.1f} s", flush=True)
    return low <= 1 <= high, high - low <= 0.6 * value, errors > 5 and not is_marked


def main():
    if sys.argv[2:] == ["--sizes"]:
        covered = [judge(sys.argv[1], design, 3 * parts, parts, design_seed=1)[0]
                   for design in (threshold, odd_member, shared_domains, services, arrays)
                   for parts in (10, 30, 100, 300, 1000)]
        print(f"{sum(covered)} of {len(covered)} cover")
        sys.exit(sum(covered) < 21)
    is_long = bool(os.environ.get("NINES_LONG"))
    seeds = [int(seed) for seed in sys.argv[2:]] or range(200 if is_long else len(DESIGNS))

    def judge_case(seed):
        size = round(50 * (100 if is_long else 5) ** random.Random(f"size {seed}").random())
        return judge(sys.argv[1], DESIGNS[seed % len(DESIGNS)], size, seed)

    for design, size in HARD_CASES if is_long else ():
        assert not judge(sys.argv[1], design, size, 1)[2]
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        covered, precise, wrong = map(statistics.mean, zip(*pool.map(judge_case, seeds)))
    print(f"{covered:.1%} cover, {precise:.1%} are within 30 %, {wrong:.1%} miss widely")
    sys.exit(wrong > 0 or precise < 0.8 or (len(seeds) >= 200 and covered < 0.92))


if __name__ == "__main__":
    main()
