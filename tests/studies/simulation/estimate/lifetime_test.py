#!/usr/bin/env python3
"""Tests the intervals of models whose years differ: lifetime_test.py PROGRAM COUNT

Each generated model has wear-out, preventive replacement, growth or long repairs. Its parts are
independent, so renewal equations give the downtime of each year. Times are in days.
"""
import dataclasses
import json
import math
import operator
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest

PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
COUNT = int(sys.argv.pop(1))
YEAR_D, YEAR_S = 365, 365 * 86400


def convolve(first, second):
    backwards = second[::-1]
    return [sum(map(operator.mul, first, backwards[-1 - day:])) for day in range(len(second))]


@dataclasses.dataclass
class Part:
    """A part with a Weibull life. A replacement ends on a whole day of its age."""
    shape: float
    scale_d: int
    repair_d: float
    has_fixed_repair: bool
    after_d: float = math.inf
    takes_d: float = 0.0

    def text(self):
        life = (f"mttf: {self.scale_d}d" if self.shape == 1 else
                f"time_to_failure: weibull(shape={self.shape} scale={self.scale_d}d)")
        repair = "time_to_repair" if self.has_fixed_repair else "mttr"
        replaced = (f", replaced: {{after: {self.after_d}d, takes: {self.takes_d}d}}"
                    if self.takes_d else "")
        return f"{{failures: {{wear: {{{life}, {repair}: {self.repair_d}d{replaced}}}}}}}"

    def survival(self, age_d):
        """Returns the probability of no failure before this age or the replacement."""
        return math.exp(-(min(max(age_d, 0), self.after_d) / self.scale_d) ** self.shape)

    def repair_within(self, time_d):
        """Returns the mean of the lesser of the repair time and `time_d`."""
        if self.has_fixed_repair or time_d < 0:
            return min(time_d, self.repair_d)
        return -self.repair_d * math.expm1(-time_d / self.repair_d)

    def renewals(self, days):
        """Returns the mean number of times that the part becomes new around each midnight."""
        lives = [self.survival(day - 0.5) - self.survival(day + 0.5) for day in days]
        # Splits each repair time between its two neighbouring days, which keeps the mean.
        repairs = [2 * self.repair_within(day) - self.repair_within(day - 1)
                   - self.repair_within(day + 1) for day in days]
        cycles = convolve(repairs, lives)
        if self.after_d + self.takes_d < len(days):
            cycles[round(self.after_d + self.takes_d)] += self.survival(math.inf)
        renewals, longer = [], cycles[1:]
        for day in days:
            earlier = sum(map(operator.mul, longer, reversed(renewals)))
            renewals.append(((day == 0) + earlier) / (1 - cycles[0]))
        return renewals

    def daily_unavailability(self, years):
        days = range(years * YEAR_D)
        failures = [self.survival(day) - self.survival(day + 1) for day in days]
        in_repair = [self.repair_within(day + 0.5) - self.repair_within(max(0, day - 0.5))
                     for day in days]
        in_first_cycle = convolve(failures, in_repair)
        for day in days:
            overlap_d = min(day + 1, self.after_d + self.takes_d) - max(day, self.after_d)
            in_first_cycle[day] += self.survival(math.inf) * max(0, overlap_d)
        return convolve(self.renewals(days), in_first_cycle)

    def steady_unavailability(self):
        """Applies the renewal-reward theorem."""
        step_d = min(self.after_d, self.scale_d * 30 ** (1 / self.shape)) / 10000
        up_d = step_d * sum(self.survival((step + 0.5) * step_d) for step in range(10000))
        replaced = self.survival(math.inf)
        down_d = replaced * self.takes_d + (1 - replaced) * self.repair_d
        return down_d / (up_d + down_d)


def worn_part(luck):
    return Part(luck.choice([1.5, 2, 3, 5]), luck.randrange(300, 2500),
                luck.choice([0.25, 1, 5]), luck.random() < 0.5)


def replaced_part(luck, takes_d=(0.125, 0.25, 1)):
    part = worn_part(luck)
    part.takes_d = luck.choice(takes_d)
    part.after_d = round(part.scale_d * luck.uniform(0.2, 0.8)) - part.takes_d
    return part


def slowly_repaired_part(luck):
    return Part(1, luck.choice([3, 10, 30, 100]) * YEAR_D, luck.randrange(45, 300),
                luck.random() < 0.5)


def model_of(parts, policy, years):
    """Returns the topology, the unavailability in each year, and that in the long run."""
    def combine(shares):
        return math.prod(shares) if policy == "any" else 1 - math.prod(1 - x for x in shares)

    names = [f"part-{letter}" for letter in "abc"[:len(parts)]]
    text = "components:\n" + "".join(f"  {name}: {part.text()}\n"
                                     for name, part in zip(names, parts))
    if policy == "any":
        text += "groups: {pair: {policy: active_active, members: part-*, detection: perfect}}\n"
    text += f"services: {{site: {{through: [{'pair' if policy == 'any' else ', '.join(names)}]}}}}"
    daily = [combine(day) for day in zip(*(part.daily_unavailability(years) for part in parts))]
    yearly = [sum(daily[year * YEAR_D:][:YEAR_D]) / YEAR_D for year in range(years)]
    return text, yearly, combine([part.steady_unavailability() for part in parts])


def wear_out(luck, years):
    return model_of([worn_part(luck) for _ in range(luck.choice([1, 1, 2]))], "all", years)


def replacement(luck, years):
    parts = [replaced_part(luck), worn_part(luck)]
    return model_of(parts[:luck.choice([1, 1, 2])], "all", years)


def long_repair(luck, years):
    return model_of([slowly_repaired_part(luck)], "all", years)


def redundant_pair(luck, years):
    """Two equal parts are also replaced on the same day, until a failure separates them."""
    part = luck.choice([worn_part(luck), slowly_repaired_part(luck), replaced_part(luck, [1, 2])])
    return model_of([part, part], "any", years)


def growth(luck, years):
    """The load rises once a month, and has no steady state."""
    count, percent = luck.choice([2, 3, 4]), luck.choice([10, 20, 30, 50])
    mttf_d, mttr_d = luck.choice([60, 180, 365]), luck.choice([0.25, 1])
    load = round(100 * count * luck.uniform(0.7, 1.1) / (1 + percent / 100) ** years)
    text = f"""components:
  web-[1..{count}]: {{capacity: 100/s, mttf: {mttf_d}d, mttr: {mttr_d}d}}
groups: {{web: {{policy: active_active, members: web-*, detection: perfect}}}}
services: {{site: {{through: web, workload: {{reads: {load}/s}}, growth: {percent} %/y}}}}"""

    def failed_share(time_y):
        down = -math.expm1(-time_y * YEAR_D * (1 / mttf_d + 1 / mttr_d)) / (1 + mttf_d / mttr_d)
        offered = load * (1 + percent / 100) ** (math.floor(12 * time_y) / 12)
        return sum(math.comb(count, up) * (1 - down) ** up * down ** (count - up)
                   * max(0, 1 - 100 * up / offered) for up in range(count + 1))

    steps = 1200
    return text, [sum(failed_share(year + (step + 0.5) / steps) for step in range(steps)) / steps
                  for year in range(years)], None


FAMILIES = [wear_out, replacement, growth, long_repair, redundant_pair]


def simulate(text, *arguments):
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "t.yaml").write_text(text)
        done = subprocess.run([PROGRAM, "run", "t.yaml", "--json", "--threads=1", *arguments],
                              cwd=folder, capture_output=True, text=True)
    assert done.returncode == 0, text + done.stderr
    return json.loads(done.stdout)["services"]["site"]


def estimates_of(number):
    """Yields the name of each figure, its estimate and the right unavailability."""
    luck = random.Random(number)
    years = luck.choice([3, 5, 5, 7])
    text, yearly, steady = FAMILIES[number % len(FAMILIES)](luck, years)
    text = f"nines: 1\n{text}\ncosts: {{lifetime: {years}y}}\n"
    site = simulate(text, f"--seed={number}")
    yield "mean", site["downtime_per_year_s"], sum(yearly) / years
    yield "worst year", site["downtime_in_worst_year_s"], max(yearly)
    if steady is not None:
        site = simulate(text, f"--seed={number}", "--steady-state")
        yield "steady state", site["downtime_per_year_s"], steady


class Lifetime(unittest.TestCase):
    def test_default_intervals_cover_the_mean_the_worst_year_and_the_steady_state(self):
        counts, misses = {}, {}
        for number in range(1, COUNT + 1):
            for figure, estimate, right in estimates_of(number):
                counts[figure] = counts.get(figure, 0) + 1
                of_figure = misses.setdefault(figure, [])
                if not estimate["low"] <= right * YEAR_S <= estimate["high"]:
                    of_figure.append(f"{number}: {estimate['value'] / right / YEAR_S - 1:+.2%}")
        print(f"{COUNT} models; intervals that cover:", "; ".join(
            f"{figure} {count - len(misses[figure])} of {count} {misses[figure]}"
            for figure, count in counts.items()))
        for figure, count in counts.items():
            with self.subTest(figure):
                # Right intervals miss too, and 8 % of a few models would be none.
                self.assertLessEqual(len(misses[figure]), max(2, 0.08 * count))


if __name__ == "__main__":
    unittest.main()
