#!/usr/bin/env python3
"""Tests that storage follows the rules of the real products: storage_test.py PROGRAM"""
import json
import math
import pathlib
import subprocess
import sys
import tempfile
import unittest

PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
HOUR_S, YEAR_S = 3600, 365 * 86400
HOST_DOWN = 38.5 / (3.8 * 8760 + 38.5)


def storage(hosts, disks, keys, host_keys="", rest=""):
    return f"""nines: 1
components:
  host-[1..{hosts}]: {{mttf: 3.8y, mttr: 38.5h, {host_keys}}}
  disk-[1..{disks}]: {{afr: 1.4 %, mttr: 24h, destroys_data: true, disk_size: 16TB,
                     runs_on: {{hosts: host-*, moves: false}}}}
groups:
  store: {{members: disk-*, rebuild: 50MB/s, {keys}}}
services: {{objects: {{through: store}}}}
{rest}
"""


def two_rooms(keys=""):
    return storage(4, 16, f"policy: pool, replicas: 4, data: 20TB, {keys}",
                   "domain: {spread: room-*}",
                   "domains: {'room-[1..2]': {mttf: 10y, mttr: 4h}}\n"
                   "objectives: {availability: 99.999 %}")


class Case(unittest.TestCase):
    def nines(self, command, text, *arguments, exit_code=0):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "t.yaml").write_text(text)
            done = subprocess.run([PROGRAM, command, "t.yaml", *arguments], cwd=folder,
                                  capture_output=True, text=True)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout + done.stderr if exit_code else done.stdout

    def result(self, text, runs, *arguments):
        return json.loads(self.nines("run", text, "--json", "--threads=1", f"--runs={runs}",
                                     *arguments))

    def assert_covers(self, estimate, exact):
        self.assertAlmostEqual(estimate["value"], exact, delta=estimate["high"] - estimate["low"])
        self.assertLess(estimate["high"] - estimate["low"], 0.6 * exact)


class ErasureSets(Case):
    HALF_PARITY = "policy: raid, parity: 4, set_size: 8, restore: 14d"

    def test_either_of_two_hosts_stops_the_writes_but_not_the_reads(self):
        text = storage(2, 8, self.HALF_PARITY)
        classes = self.result(text, 4000)["services"]["objects"]["classes"]
        self.assert_covers(classes["writes"]["unavailability"], 2 * HOST_DOWN)
        self.assertLess(classes["reads"]["unavailability"]["value"], 0.01 * HOST_DOWN)
        self.assertIn("2 single points of failure", self.nines("spof", text))

    def test_four_hosts_or_a_stated_minimum_have_no_spof(self):
        for text in (storage(4, 8, self.HALF_PARITY),
                     storage(2, 8, self.HALF_PARITY + ", min_healthy: 4")):
            self.nines("spof", text, "--check")


class SeparateArrays(Case):
    def test_the_incidents_of_one_name_no_disk_of_another(self):
        disks = "afr: 30 %, mttr: 24h, destroys_data: true, domain: room"
        array = "policy: raid, level: 6, rebuild: 5d, backup: {every: 1d, restore: 5d}"
        text = f"""nines: 1
domains: {{room: {{failures: {{fire: {{mttf: 20y, mttr: 7d, destroys_data: true}}}}}}}}
components: {{"a-[1..4]": {{{disks}}}, "b-[1..4]": {{{disks}}}}}
groups: {{left: {{members: a-*, {array}}}, right: {{members: b-*, {array}}}}}
services: {{one: {{through: left}}, two: {{through: right}}}}
"""
        result = json.loads(self.nines("run", text, "--json", "--threads=1"))
        self.assertNotIn('"b-', json.dumps(result["services"]["one"]["incidents"]))


class Monitors(Case):
    def test_one_of_two_rooms_holds_their_majority(self):
        text = two_rooms("monitors: 3")
        self.assertRegex(self.nines("spof", text),
                         r"1 single point of failure\n\n.*\nroom-1 .*monitors of 'store'")
        self.assert_covers(self.result(text, 10000)["services"]["objects"]["unavailability"],
                           4 / (10 * 8760) + 3 * HOST_DOWN ** 2)

    def test_a_file_without_them_does_not_pass_the_strict_check(self):
        options = ["--check", "--strict", "--runs=4000", "--no-rare-events", "--threads=1"]
        self.assertIn("NOT SHOWN", self.nines("run", two_rooms(), *options, exit_code=1))
        for accepted in (two_rooms("monitors: 0"),
                         two_rooms("depends_on: mons").replace("groups:", """groups:
  mons: {policy: quorum, members: [host-1, host-2, host-3], election: none}""")):
            self.assertNotIn("no_monitors", json.dumps(self.result(accepted, 16)))

    def test_a_file_without_them_is_not_shown_to_lack_a_spof(self):
        text = two_rooms().replace("availability: 99.999 %", "no_spof: true")
        self.assertRegex(" ".join(self.nines("run", text, "--runs=16").split()),
                         "NOT SHOWN: No SPOF: with typical monitors, room-1 is")

    def test_more_monitors_than_hosts_are_refused(self):
        self.assertIn("expected at most 4", self.nines("run", two_rooms("monitors: 5"),
                                                       exit_code=3))


class Pools(Case):
    def test_the_fullest_disk_decides_whether_a_host_can_be_rebuilt(self):
        def run(groups, exit_code):
            keys = f"policy: pool, replicas: 3, monitors: 0, data: 34.2TB, shards: {groups}"
            text = storage(4, 12, keys, rest="objectives: {spare_hosts: 1, utilisation: 72 %}")
            return self.nines("run", text, "--runs=16", "--check", exit_code=exit_code)
        # Ceph's osdmaptool puts up to 56 of 384 pieces on one of the nine disks that are left.
        self.assertRegex(" ".join(run(128, 1).split()),
                         "71 % without host-1.* fullest disk then up to 93 %")
        run(512, 0)

    def test_sampling_foresees_any_three_of_many_hosts(self):
        text = storage(30, 60, "policy: pool, parity: 3, set_size: 11, monitors: 0, shards: 256")
        text = text.replace("rebuild: 50MB/s", "rebuild: 1y").replace("1.4 %", "0.000001 %")
        result = json.loads(self.nines("run", text, "--json", "--threads=1"))
        service = result["services"]["objects"]
        self.assertEqual(service["unlisted_share"]["value"], 0)
        self.assert_covers(service["unavailability"], 1 - sum(
            math.comb(30, k) * HOST_DOWN ** k * (1 - HOST_DOWN) ** (30 - k) for k in range(3)))

    def test_spof_states_a_rule_for_the_disks_of_a_pool(self):
        text = storage(24, 288, "policy: pool, replicas: 3, monitors: 0, data: 900TB")
        self.assertIn("any 2 of the 3 disks of a placement group", self.nines("spof", text))

    def test_a_pool_that_has_lost_data_is_down_for_a_day(self):
        faults = ", ".join(f"{{of: disk-{d}, mode: dead, when: {{at: 1h}}, for: 1h}}"
                           for d in (1, 2))
        text = f"""nines: 1
components:
  disk-[1..4]: {{failures: {{dead: {{mttf: never, mttr: 1h, destroys_data: true}}}}}}
groups: {{store: {{policy: pool, members: disk-*, replicas: 2, rebuild: 1h}}}}
services: {{objects: {{through: store}}}}
faults: [{faults}]
"""
        downtime = self.result(text, 1)["services"]["objects"]["unavailability"]["value"]
        self.assertAlmostEqual(downtime * YEAR_S, 24 * HOUR_S, places=3)


def scripted(disks, keys, faults, hosts=None):
    """Each fault is a host and its hours of absence, or a disk and the hour of its death."""
    entries = [f"{{of: {of}, when: {{at: {at}h}}, " +
               (f"for: {until[0] - at}h}}" if until else "mode: dead, for: 4h}")
               for of, at, *until in faults]
    return f"""nines: 1
components:
  host-[1..{hosts or disks}]: {{failures: {{}}}}
  disk-[1..{disks}]: {{failures: {{dead: {{mttf: never, mttr: 4h, destroys_data: true}}}},
                     runs_on: {{hosts: host-*, moves: false}}}}
groups: {{store: {{members: disk-*, rebuild: 6h, {keys}}}}}
services: {{objects: {{through: store, workload: {{writes: 100/s}}}}}}
faults: [{", ".join(entries)}]
"""


class StalePieces(Case):
    def lost_writes(self, *arguments, **keys):
        result = self.result(scripted(*arguments, **keys), 1)
        return round(result["services"]["objects"]["lost_writes_per_year"]["value"])

    def test_the_writes_that_only_a_dead_disk_took_are_lost(self):
        for keys in ("policy: pool, replicas: 2", "policy: raid, level: 1, restore: 1h"):
            self.assertEqual(self.lost_writes(2, keys, [("host-1", 1, 5), ("disk-2", 3)]), 720_000)
            self.assertEqual(self.lost_writes(2, keys, [("host-1", 1, 2), ("disk-2", 3)]), 0)

    def test_the_newest_stale_copy_or_backup_limits_the_loss(self):
        faults = [("host-1", 1, 9), ("host-2", 2, 9), ("disk-3", 3.5)]
        pool = "policy: pool, replicas: 3, min_healthy: 1"
        self.assertEqual(self.lost_writes(3, pool, faults), 540_000)
        self.assertEqual(self.lost_writes(3, pool + ", backup: {every: 1h, restore: 1h}", faults),
                         180_000)

    def test_a_disk_behind_a_cut_cable_is_stale_and_the_other_serves(self):
        for keys in ("policy: pool, replicas: 2", "policy: raid, level: 1, restore: 1h"):
            text = scripted(2, keys, [("lan.host-1", 1, 5), ("disk-2", 3)])
            text = text.replace("components:", "links: {lan: {between: [sw, host-*]}, "
                                "wan: {between: [sw, users]}}\n"
                                "components:\n  users: {kind: client}\n  sw: {kind: switch}")
            lost = self.result(text, 1)["services"]["objects"]["lost_writes_per_year"]
            self.assertAlmostEqual(lost["value"], 720_000)

    def test_a_rolling_reboot_of_racks_waits_until_the_disks_have_caught_up(self):
        text = storage(6, 12, "policy: pool, replicas: 3, across: rack-*, catch_up: 20min",
                       "domain: {spread: rack-*}",
                       "domains: {'rack-[1..3]': {}}\n"
                       "maintenance: {patch: {of: rack-*, when: {at: 1h}, takes: 5min}}")
        result = self.result(text.replace("rebuild: 50MB/s", "rebuild: 2h"), 1, "--horizon=1d")
        self.assertEqual(result["services"]["objects"]["unavailability"]["value"], 0)

    def test_minio_adds_parity_while_a_disk_is_away(self):
        keys = "policy: raid, parity: 2, set_size: 8, record_size: 128kB, restore: 1h"
        faults = [("host-1", 1, 9), ("disk-2", 2), ("disk-3", 3)]
        self.assertEqual(self.lost_writes(8, keys, faults), 720_000)
        self.assertEqual(self.lost_writes(8, keys.replace("record_size: 128kB,", ""), faults), 0)

    def test_sampling_finds_an_absent_host_with_two_dead_disks(self):
        # Three hosts cannot rebuild elsewhere, so a disk is missing until its repair.
        text = storage(3, 3, "policy: pool, replicas: 3, monitors: 0, read_errors: 0")
        text = text.replace("rebuild: 50MB/s", "rebuild: 1s").replace("mttr: 24h", "mttr: 30h")
        result = json.loads(self.nines("run", text, "--json", "--threads=1"))
        rate, host_h, disk_h = 0.014 / 8760, 38.5, 30.0
        # A host fails, a disk dies before it returns, and the last one before either is back.
        stale = 3 / (3.8 * 8760) * 2 * rate * host_h * rate / (1 / host_h + 1 / disk_h)
        self.assert_covers(result["services"]["objects"]["permanent_losses_per_year"],
                           8760 * (stale + 3 * rate ** 3 * disk_h ** 2))


class ReadErrors(Case):
    def service(self, disk, keys):
        text = f"""nines: 1
components:
  disk-[1..8]: {{{disk}, disk_size: 16TB}}
groups: {{store: {{members: disk-*, rebuild: 100MB/s, restore: 1d, {keys}}}}}
services: {{objects: {{through: store}}}}
"""
        return self.result(text, 20000, "--no-rare-events")["services"]["objects"]

    def test_raid_5_of_large_disks_is_lost_once_in_15_years(self):
        exact = 8 * 0.014 * -math.expm1(-7 * 16e12 * 8e-15)
        for disk in ("part: hard-disk", "afr: 1.4 %, mttr: 24h, destroys_data: true"):
            service = self.service(disk, "policy: raid, level: 5")
            self.assert_covers(service["permanent_losses_per_year"], exact)
            self.assert_covers(service["downtime_per_year_s"], exact * 24 * HOUR_S)

    def test_raid_z_loses_only_a_file(self):
        service = self.service("part: hard-disk", "policy: raid, parity: 1")
        self.assert_covers(service["permanent_losses_per_year"],
                           8 * 0.014 * -math.expm1(-7 * 16e12 * 8e-15))
        self.assertLess(service["outages_per_year"]["value"], 0.001)

    def test_raid_z_reads_only_its_data(self):
        service = self.service("part: hard-disk", "policy: raid, parity: 1, data: 22TB")
        fill = 22 / (8 * 16 * 32 / 38)  # a record of 32 sectors takes 38
        self.assert_covers(service["permanent_losses_per_year"],
                           8 * 0.014 * -math.expm1(-fill * 7 * 16e12 * 8e-15))

    def test_a_pool_reads_only_the_data_of_the_lost_disk(self):
        service = self.service("part: hard-disk", "policy: pool, replicas: 2, data: 32TB")
        self.assert_covers(service["permanent_losses_per_year"],
                           8 * 0.014 * -math.expm1(-8e12 * 8e-15))

    def test_an_ssd_has_its_own_rate_unless_the_group_sets_one(self):
        for keys, errors_per_bit in (("", 1e-17), ("read_errors: 1e-16", 1e-16)):
            service = self.service("part: ssd, mttf: 5y, mttr: 1s",
                                   "policy: raid, level: 5, " + keys)
            second_disk = 7 * 0.2 * 16e12 / 100e6 / YEAR_S
            risk = -math.expm1(-7 * 16e12 * 8 * errors_per_bit - second_disk)
            self.assert_covers(service["permanent_losses_per_year"], 8 * 0.2 * risk)


class Shards(Case):
    def service(self, nodes, keys, node_keys="", rest=""):
        text = f"""nines: 1
components:
  n-[1..{nodes}]: {{mttf: 10y, time_to_repair: 24h, destroys_data: true, {node_keys}}}
groups: {{store: {{members: n-*, replicas: 3, {keys}}}}}
services: {{objects: {{through: store, workload: {{writes: 100/s}}}}}}
{rest}
"""
        result = json.loads(self.nines("run", text, "--json", "--threads=1"))
        return result["services"]["objects"]

    LOSSES_PER_SET = 3 * 0.1 ** 3 / 365 ** 2
    RING = "policy: quorum, election: none, shards: {}"

    def test_spof_says_once_what_holds_for_every_shard(self):
        text = """nines: 1
components: {"db-[1..6]": {mttf: 1y, mttr: 4h}}
groups: {store: {policy: primary_replica, members: db-*, shards: 12, replicas: 3, failover: 5s,
                 detection: {delay: {down: 10s}}, replication: {lag: 1s}}}
services: {objects: {through: store}}
"""
        self.assertEqual(self.nines("spof", text).count("detection takes time (and 11 like it)"), 1)

    def test_a_ring_loses_keys_with_any_three_nodes(self):
        service = self.service(30, self.RING.format(30))
        self.assert_covers(service["permanent_losses_per_year"], 4060 * self.LOSSES_PER_SET)
        # The mean loss is that of one set, whatever the placement.
        self.assert_covers(service["lost_writes_per_year"], self.LOSSES_PER_SET * 500 * YEAR_S)

    def test_a_ring_in_racks_needs_a_node_of_each(self):
        for racks, sets in ((3, 4 ** 3), (4, 4 * 3 ** 3)):
            service = self.service(12, self.RING.format(12), "domain: {spread: rack-*}",
                                   f"domains: {{'rack-[1..{racks}]': {{}}}}")
            self.assert_covers(service["permanent_losses_per_year"], sets * self.LOSSES_PER_SET)

    def test_a_restore_loses_the_writes_of_one_set_since_the_backup(self):
        for nodes in ("n-1, n-2, n-3", "n-2, n-4, n-6"):
            text = f"""nines: 1
components:
  n-[1..6]: {{failures: {{dead: {{mttf: never, mttr: 1h, destroys_data: true}}}}}}
groups:
  store: {{members: n-*, replicas: 3, {self.RING.format(6)}, backup: {{every: 1d, restore: 6h}}}}
services: {{objects: {{through: store, workload: {{writes: 100/s}}}}}}
faults: [{{of: [{nodes}], mode: dead, when: {{at: 12h}}, for: 4h}}]
objectives: {{rpo: 11h}}
"""
            result = self.result(text, 1)
            self.assertAlmostEqual(result["services"]["objects"]["lost_writes_per_year"]["value"],
                                   100 * 12 * HOUR_S / 20, places=3)
            self.assertAlmostEqual(result["groups"]["store.1"]["recovery_point_s"]["value"],
                                   12 * HOUR_S, places=3)

    def test_shards_on_the_same_nodes_are_lost_in_one_incident(self):
        service = self.service(3, "policy: primary_replica, shards: 12, detection: perfect, "
                                  "failover: 5s, replication: {mode: in_sync_set}")
        for key in ("permanent_losses_per_year", "data_losses_per_year"):
            self.assert_covers(service[key], self.LOSSES_PER_SET)


if __name__ == "__main__":
    unittest.main()
