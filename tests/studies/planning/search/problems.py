"""Generated purchase problems. The best design of a `Problem` can be found by enumeration."""
import dataclasses
import itertools
import math
import random

YEAR_H = 365 * 24


@dataclasses.dataclass
class Part:
    price: int  # a year
    mttf_h: int
    mttr_h: int
    needed: int = 1
    today: tuple = ()

    def down(self):
        return self.mttr_h / (self.mttf_h + self.mttr_h)

    def yaml(self):
        return (f"{{cost: {{run: {self.price} USD/y}}, "
                f"failures: {{crash: {{mttf: {self.mttf_h}h, mttr: {self.mttr_h}h}}}}}}")


class Problem:
    """Tiers in series. A design gives each tier's number of members in each site."""

    def __init__(self, seed):
        rng = random.Random(seed)
        self.sites = [Part(rng.randrange(500, 6000, 100), rng.randint(8000, 60000),
                           rng.randint(2, 10)) for _ in range(rng.randint(2, 3))]
        self.tiers = []
        for _ in range(rng.randint(2, 3)):
            needed = rng.choice([1, 1, 2])
            homes = tuple(rng.randrange(len(self.sites)) for _ in range(needed + rng.randint(0, 2)))
            self.tiers.append(Part(rng.randrange(400, 4000, 100), rng.randint(1500, 15000),
                                   rng.randint(2, 24), needed, homes))
        self.limit = rng.choice([5e-3, 1e-3, 3e-4, 1e-4, 2e-5])
        self.hour_price = rng.choice([0, 0, 200, 2000])

    def yaml(self):
        lines = ["nines: 1", "domains:"]
        lines += [f"  dc-{s + 1}: {site.yaml()}" for s, site in enumerate(self.sites)]
        named = list(zip("abc", self.tiers))
        lines += ["types:"] + [f"  {name}: {tier.yaml()}" for name, tier in named]
        lines += ["components:", "  users: {kind: client}"]
        lines += [f"  {name}-{i + 1}: {{kind: node, type: {name}, domain: dc-{home + 1}}}"
                  for name, tier in named for i, home in enumerate(tier.today)]
        lines += ["groups:"] + [f"  {name}: {{policy: active_active, members: {name}-*, "
                                f"min_healthy: {tier.needed}, detection: perfect}}"
                                for name, tier in named]
        price = f", downtime_cost: {self.hour_price} USD/h" if self.hour_price else ""
        path = ", ".join(name for name, _ in named)
        lines += [f"services: {{shop: {{from: users, through: [{path}]{price}}}}}",
                  f"objectives: {{availability: {100 * (1 - self.limit):.6g} %}}", ""]
        return "\n".join(lines)

    def solve(self, design):
        """Returns the yearly cost and the unavailability."""
        available = 0.0
        for up in itertools.product([0, 1], repeat=len(self.sites)):
            p = math.prod(1 - s.down() if u else s.down() for s, u in zip(self.sites, up))
            for tier, counts in zip(self.tiers, design):
                n, q = sum(c * u for c, u in zip(counts, up)), tier.down()
                p *= sum(math.comb(n, k) * (1 - q) ** k * q ** (n - k)
                         for k in range(tier.needed, n + 1))
            available += p
        return self.spending(design) + self.hour_price * YEAR_H * (1 - available), 1 - available

    def spending(self, design):
        return (sum(tier.price * sum(counts) for tier, counts in zip(self.tiers, design)) +
                sum(site.price for site, used in zip(self.sites, zip(*design)) if any(used)))

    def least_cost(self):
        placements = [[c for c in itertools.product(range(6), repeat=len(self.sites))
                       if tier.needed <= sum(c) <= 2 * tier.needed + 2] for tier in self.tiers]
        least = math.inf
        for design in sorted(itertools.product(*placements), key=self.spending):
            if self.spending(design) >= least:
                break
            cost, unavailability = self.solve(design)
            if unavailability <= self.limit:
                least = min(least, cost)
        return least


def varied_purchase(seed):
    """Returns a topology with keys that the search has to drop, add or keep as it changes it."""
    rng = random.Random(seed)
    pick = rng.choice
    burns = pick(["", "", ", destroys_data: true"])
    backup = ", backup: {every: 1d, restore: 2h}" if burns else ""
    store = pick([
        f"policy: primary_replica, detection: heartbeat, failover: 20s{backup}, replication: " +
        pick(["{lag: 1min}", "{lag: 2s, disk_lag: 1s}", "{mode: synchronous, acknowledged_by: 1}",
              "{mode: in_sync_set, degrade_after: 9s}"]) + pick(["", ", quorum: true"]),
        f"policy: quorum{backup}" + (", recovery: 2h" if burns else ""),
        *([] if burns else ["policy: active_standby, detection: heartbeat, failover: 1min"])])
    has_web = rng.random() < 0.1  # a second tier makes the search ten times as long
    spread = ["domain: dc-1", "domain: {spread: [dc-1, dc-2]}"]
    db_place = pick(spread)
    web_place = db_place if burns else pick(spread)  # a fire needs data to destroy
    lines = [
        "nines: 1", "types:",
        "  server: {capacity: 100/s, cost: {run: 1000 USD/y}, "
        f"failures: {{host: {{effect: silent, mttf: {pick([200, 400])}d, mttr: 8h}}}}}}",
        pick(["", "  large: {like: server, capacity: 400/s, cost: {run: 1300 USD/y}}"]),
        f"domains: {{'dc-[1..2]': {{cost: {{run: {pick([100, 2000])} USD/y}}, "
        f"failures: {{power: {{mttf: 1y, mttr: 6h{burns}}}}}}}}}",
        "components:", "  users: {kind: client}",
        f"  web-[1..{rng.randint(2, 3)}]: {{kind: node, type: server, {web_place}}}"
        if has_web else "",
        f"  db-[1..{rng.randint(2, 3)}]: {{kind: node, type: server, {db_place}}}",
        "groups:",
        "  web: {policy: active_active, members: web-*" +
        pick(["}", ", detection: health_check}", ", detection: perfect, min_healthy: 2}"])
        if has_web else "",
        f"  db: {{members: db-*, {store}}}",
        "services: {shop: {from: users, workload: {reads: 50/s, writes: 9/s}, through: " +
        ("[web, db]}}" if has_web else "db}}"),
        f"objectives: {{availability: {pick([95, 99, 99.95])} %}}",
        pick(["", "", "", "costs: {lost_write: 5 USD}"]) if "standby" not in store else ""]
    return "\n".join(lines) + "\n"
