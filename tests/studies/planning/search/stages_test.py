#!/usr/bin/python3
"""Tests orders in stages, and their margins. Usage: stages_test.py PROGRAM [TEST…]"""
import copy
import csv
import json
import math
import re
import unittest

import yaml

from sizing_test import IS_LONG, InFolder
from staged_purchases import StagedPurchase

MINIO = """nines: 1
types:
  server: {part: server-x86, room: {disks: 12}, cost: {buy: 6500 USD}}
  hdd: {part: hard-disk, disk_size: 10TB, runs_on: {hosts: node-*, moves: false}}
  hdd-20: {like: hdd, disk_size: 20TB, cost: {buy: 400 USD, run: 15 USD/y}}
components:
  node-[1..4]: {type: server, cost: {owned: 4}}
  node-[5..]: {type: server}
  disk-[1..16]: {type: hdd, cost: {owned: 16}}
  disk-[17..]: {type: hdd-20}
groups:
  store: {policy: raid, members: disk-*, parity: 4, set_size: 16, data: 88TB, growth: 45 %/y,
          rebuild: 100MB/s, restore: 14d}
services: {s3: {through: store}}
objectives: {spare_hosts: 1, utilisation: 80 %}
costs: {lifetime: 5y, lead_time: 2month}
"""


def deliveries(plan):
    months = {}
    for line in plan["order"]:
        if line["quantity"] and line["price"]:
            months.setdefault(line["delivery_month"], {})[line["model"]] = line["quantity"]
    return months


def first_order(plan):
    return next(iter(deliveries(plan).values()), {})


def verdicts(result):
    return {key: entry["verdict"] for key, entry in result["rules"].items()}


class Purchases(InFolder):
    def write_document(self, document):
        return self.write(yaml.safe_dump(document, sort_keys=False))

    def total(self, name):
        text = self.nines("plan", name, "--no-rare-events").stdout
        return int(re.search(r"^\d years .* ([\d,]+)$", text, re.M)[1].replace(",", ""))


class Stages(Purchases):
    def test_generated_purchases_cost_the_least_and_keep_the_rules_in_every_month(self):
        for seed in range(100 if IS_LONG else 8):
            problem = StagedPurchase(seed)
            with self.subTest(seed=seed, topology=problem.document()):
                plan = self.plan(self.write_document(problem.document()), "-o", "chosen.yaml")
                chosen = plan["designs"][plan["chosen"] - 1]
                self.assertAlmostEqual(chosen["cost_per_year"]["value"] * problem.months / 12,
                                       problem.least_total(), delta=0.01)
                design = yaml.safe_load(self.nines("validate", "chosen.yaml", "--write").stdout)
                for month in range(problem.lead_time, problem.months + 1):
                    hosts = problem.hosts_in(design, month)
                    self.assertTrue(problem.keeps_rules(hosts, month), month)
                    self.assertTrue(all(len(host.disks) <= host.bays for host in hosts))
                run = self.nines("run", "chosen.yaml", "--json", "--no-rare-events", "--check")
                self.assertEqual(verdicts(json.loads(run.stdout)), verdicts(plan))

    def test_the_starters_give_the_orders_that_were_worked_out_by_hand(self):
        self.assertEqual(deliveries(self.plan("web-tier")),
                         {0: {"large": 6, "balancer": 2}, 20: {"large": 2}})
        self.assertEqual(self.total("web-tier"), 132_933)
        self.assertEqual(deliveries(self.plan("kubernetes")),
                         {0: {"large": 6, "server": 3}, 19: {"large": 2}})
        self.assertEqual(self.total("kubernetes"), 154_500)

    def test_owned_disks_stay_and_their_free_bays_are_filled(self):
        # So many placement groups fill the disks evenly enough for the mean to decide.
        name = self.starter("extend-cluster", ("replicas: 3,", "replicas: 3, shards: 4096,"))
        plan = self.plan(name, "--order", "order.csv")
        self.assertEqual(deliveries(plan), {2: {"medium": 1, "ssd-8": 3, "installation": 1},
                                            21: {"medium": 1, "ssd-8": 4, "installation": 1},
                                            48: {"medium": 1, "ssd-8": 2, "installation": 1}})
        with open(self.folder / "order.csv", encoding="utf-8") as table:
            disks = [(row["order_month"], row["specification"]) for row in csv.DictReader(table)
                     if row["model"] == "ssd-8"]
        self.assertEqual(disks[0], ("0", "7.68 TB; 2 in the new host, 1 in pve-1"))
        self.assertEqual([month for month, _ in disks], ["0", "19", "46"])

    def test_only_the_order_that_has_new_hosts_needs_enough_of_them_for_its_sets(self):
        self.assertEqual(list(deliveries(self.plan(self.write(MINIO))).values()),
                         [{"hdd-20": 16}, {"server": 4, "hdd-20": 32}])

    def test_an_order_that_can_wait_does(self):
        document = StagedPurchase(1).document()
        document["components"]["vm"] |= {"count": 60, "growth": "30 %/y"}
        text = self.nines("plan", self.write_document(document), "--no-rare-events").stdout
        self.assertRegex(text, r"^Order nothing until month \d+\.")
        document["components"]["vm"]["growth"] = "1 %/y"
        text = self.nines("plan", self.write_document(document), "--no-rare-events").stdout
        self.assertRegex(text, r"^Order nothing\. That lasts all")

    def test_compare_sees_a_stage_that_is_too_small(self):
        self.nines("plan", "web-tier", "-o", "enough.yaml", "--no-rare-events")
        text = (self.folder / "enough.yaml").read_text(encoding="utf-8")
        late = self.write(text.replace("[1..6]", "[1..3]").replace("[7..8]", "[4..8]"))
        printed = self.nines("compare", "enough.yaml", late, "--runs=1280").stdout
        self.assertRegex(printed, r"is down [\d.]+ h a year in\s+months 0 to 19")
        self.assertIn("MISSED: availability in months 0 to 19", printed)

    def test_a_budget_limits_the_first_order(self):
        self.assertEqual(first_order(self.plan(self.starter(
            "web-tier", ("70 %}", "70 %, budget: 70000 USD}")))), {"large": 6})
        text = self.nines("plan", self.starter("web-tier", ("70 %}", "70 %, budget: 9 USD}")),
                          "--no-rare-events", exit_code=1).stdout
        self.assertRegex(text, "^No design meets the objectives")
        self.assertIn("Budget of 9 USD", text)
        least = re.search(r"raise the budget to ([\d,]+) USD", text)[1].replace(",", "")
        self.plan(self.starter("web-tier", ("70 %}", f"70 %, budget: {least} USD}}")))
        self.plan(self.starter("web-tier", ("70 %}", f"70 %, budget: {int(least) - 1} USD}}")),
                  exit_code=1)

    def test_a_pair_that_loses_no_priced_writes_is_chosen_over_dearer_designs(self):
        name = self.write("""nines: 1
components: {"db-[1..2]": {part: server-x86, cost: {buy: 4000 EUR}}}
groups:
  db: {policy: primary_replica, members: db-*, replication: {lag: 2s}, failover: 5s,
       detection: {delay: {down: 25s}}, lease: {steps_down_after: 15s}}
services: {shop: {through: db, workload: {writes: 20/s}}}
objectives: {availability: 99.99 %}
costs: {lost_write: 50 EUR}
""")
        text = self.nines("plan", name).stdout
        self.assertIn("in-sync set", text)
        self.assertNotIn("Not decided", text)
        self.assertNotIn("invalid", text)

    def test_mistakes_in_quotes_and_choices_have_their_place(self):
        for change, message in (
                (("types.balancer.cost", "types.balancr.cost"), r"yaml:\d+:14: error: .*balancr"),
                (("run: 250 USD/month", "run: 250"), r"yaml:\d+:41: error: 'run'"),
                (("[small, large]", "[small, lage]"), r"error: no type is named 'lage'"),
                ((", cost: {buy: 5000 USD, run: 900 USD/y}", ""), "'small' has no price"),
                (("capacity: 2000/s, ", ""), "'small' lacks the 'capacity' that 'large' has"),
                (("lead_time: 1month", "lead_time: 3y"), "'lead_time' is 3y; expected less"),
                (("capacity: 4500/s", "capacity: fast"), r"error: 'capacity'")):
            for command in ("plan", "validate"):
                refused = self.nines(command, self.starter("web-tier", change), exit_code=3)
                self.assertRegex(refused.stderr, message)
        self.assertIn("valid: 4 combinations", self.nines("validate", "web-tier").stdout)

    def test_an_option_that_breaks_a_rule_is_no_rival(self):
        name = self.starter("web-tier", ("    bought: {}\n",
                                         '    bought: {}\n    one: {"components.lb-[1..2]": 1}\n'))
        self.assertEqual(self.plan(name)["margins"]["rivals"],
                         self.plan("web-tier")["margins"]["rivals"])

    def test_a_cable_is_ordered_with_its_server(self):
        links = ("  users: {kind: client}\n  sw: {kind: switch}\nlinks:\n"
                 "  up: {between: [users, sw]}\n  lb: {between: [sw, lb-*]}\n"
                 "  cable: {between: [sw, web-*], cost: {buy: 50 USD}}\ngroups:")
        plan = self.plan(self.starter("web-tier", ("groups:", links)))
        self.assertEqual([(line["delivery_month"], line["quantity"]) for line in plan["order"]
                          if line["unit_price"] == 50], [(0, 6), (20, 2)])

    def test_a_scheme_that_cannot_fit_is_left_out(self):
        name = self.starter("storage-cluster", ("400TB", "100TB"),
                            ("4+2, 8+3]", "8+3], across: r-*"),
                            ("components:", "domains:\n  r-[1..4]: {part: rack}\ncomponents:"),
                            ("bays-24]}", "bays-24], domain: {spread: r-*}}"))
        self.assertIn("8+3", self.plan(name)["search"]["not_tried"][0])

    def test_run_points_to_plan_if_nothing_is_owned(self):
        self.assertIn("`nines plan` finds the order",
                      self.nines("run", "web-tier", exit_code=3).stderr)

    def test_a_staged_topology_is_the_same_with_its_names_written_out(self):
        self.plan("web-tier", "-o", "web.yaml")
        expanded = self.write(self.nines("validate", "web.yaml", "--write").stdout)
        self.assertEqual(self.rules(expanded), self.rules("web.yaml"))
        self.assertFalse(self.rules("web.yaml", "--without", "web-1")["utilisation"])

    def test_a_study_takes_the_objectives_of_a_topology(self):
        self.plan("web-tier", "-o", "web.yaml")
        study = self.write("nines-study: 1\ntopology: web.yaml\nobjectives: {utilisation: 90 %, "
                           "budget: 81000 USD}\n", "study.yaml")
        self.assertEqual(self.plan(study, exit_code=1)["rules"]["budget"]["verdict"], "missed")


class Margins(Purchases):
    def plan_with(self, document, path, value):
        """Returns the plan with one other value; an empty one if no order keeps the rules."""
        document = entry = copy.deepcopy(document)
        for key in path[:-1]:
            entry = entry[key]
        entry[path[-1]] = value
        done = self.nines("plan", self.write_document(document), "--json", "--no-rare-events",
                          "-o", "chosen.yaml", exit_code=None)
        return {"order": []} | json.loads(done.stdout or "{}")

    def check_margins(self, document):
        plan = self.plan(self.write_document(document))
        for price in plan["margins"]["prices"]:
            digit = 10 ** (math.floor(math.log10(price["highest"])) - 2)
            path = ["types", price["quote"], "cost", "buy"]
            for extra, wins in ((0, True), (1.01 * digit, False)):
                amount = price["highest"] + extra
                other = self.plan_with(document, path, f"{amount:.2f} {plan['currency']}")
                is_ordered = any(price["quote"] in order for order in deliveries(other).values())
                self.assertEqual(is_ordered, wins, (price, amount))
        for demand in plan["margins"]["demands"]:
            written = float(re.match(r"[\d.]+", demand["text"])[0])
            key = demand["path"].rsplit(".", 1)[1]
            step = {"growth": 1, "count": max(1, round(written / 100))}.get(key, written / 100)
            for side, sign in (("lowest", -1), ("highest", 1)):
                if side not in demand:
                    continue
                number, unit = re.match(r"([\d.]+)(.*)", demand[side]).groups()
                for steps, stays in ((0, True), (sign, False)):
                    value = f"{float(number) + steps * step:g}{unit}"
                    other = self.plan_with(document, demand["path"].split("."),
                                           value if unit else int(value))
                    self.assertEqual(first_order(other) == first_order(plan), stays,
                                     (demand, value))
        return len(plan["margins"]["prices"]) + len(plan["margins"]["demands"])

    def test_a_value_inside_a_margin_keeps_the_order_and_one_outside_changes_it(self):
        starters = ["web-tier", "file-server"] + IS_LONG * [
            "extend-cluster", "storage-cluster", "kubernetes", "vm-cluster", "vm-cluster-san"]
        for name in starters:
            with self.subTest(name):
                document = yaml.safe_load(self.nines("init", name, "-o", "-").stdout)
                self.assertGreater(self.check_margins(document), 2)
        for seed in range(12) if IS_LONG else [1]:
            with self.subTest(seed=seed):
                self.check_margins(StagedPurchase(seed).document())


if __name__ == "__main__":
    unittest.main()
