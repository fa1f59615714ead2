#!/usr/bin/env python3
"""Follows every single write through a trace of nines: every_write_test.py NINES [FIRST_SEED COUNT]

It generates topologies with scripted faults, and takes from each trace only what happened: failures
and repairs, roles, finished copies and restores, and when the service accepted writes. It then
moves each write between memory, disks, replicas and backups by itself. The writes that it loses
must match those in the trace, to within one write in each incident.

From seed 200 on, topologies also have arbiters, clients that stay with a former primary, backups
that take time or copy others, and members that keep their data on shared storage.
"""
import collections
import json
import random
import subprocess
import sys
import tempfile

TICKS_PER_S, HORIZON_S, EPISODE_S = 10, 600, 180  # one write in each tick
WRITES_OF_A_LIFETIME = TICKS_PER_S * 5 * 365 * 86400  # what a loss for good counts as
# A set of writes is an integer, in which bit i is the write of tick i.

# By seed and time. nines adds the writes of the last `lag` to those of the last `disk_lag`. That is
# up to one lag too many if all members crash just after a pause in the writes (docs/limits.md).
KNOWN_EXCESS = {(288, 484.9): 10}


def count(writes):
    return bin(writes).count("1")


class Design:
    """A generated topology: its settings as values, and as YAML."""

    def __init__(self, seed):
        rng = self.rng = random.Random(seed)
        self.has_arbiter = seed >= 200 and seed % 2 == 0
        self.policy = "primary_replica" if self.has_arbiter else list(REPLAYS)[seed % len(REPLAYS)]
        self.size = {"raid": 3, "quorum": rng.choice([3, 5])}.get(self.policy, rng.choice([2, 3]))
        self.members = [f"db-{i + 1}" for i in range(self.size)]
        self.lag_s = self.disk_lag_s = 0
        self.page_cache = self.synchronous = self.has_links = False
        self.keys, self.replication, self.sections = [], [], ""
        self.fault_kinds = ["crash", "host", "disk", "power", "fire"]
        self.through = "db"
        getattr(self, f"configure_{self.policy}")()
        self.backups = {} if self.policy == "queue" else dict(rng.sample(
            [("local", (50, "nas")), ("remote", (130, "cloud")), ("tape", (220, None))],
            rng.choice([0, 1, 2, 3])))
        self.ship_s, self.original_of, self.on_nas = collections.Counter(), {}, []
        if seed >= 200:
            self.configure_storage()

    def configure_storage(self):
        for name in self.backups:
            self.ship_s[name] = self.rng.choice([0, 14, 37, 61])
        for copy, original in [("remote", "local"), ("tape", "remote")]:
            if {copy, original} <= set(self.backups) and self.rng.random() < 0.6:
                self.original_of[copy] = original
        self.on_nas = self.members[:self.rng.choice([0, 1, 2, self.size])]
        self.fault_kinds += ["nas"] * bool(self.on_nas)

    def add_links(self):
        self.has_links = True
        self.fault_kinds.append("partition")
        pairs = [(a, b) for a in self.members for b in self.members if a < b]
        self.sections = "links:\n  access: {between: [app, db-*]}\n" + "".join(
            f"  {a}_{b}: {{between: [{a}, {b}]}}\n" for a, b in pairs)

    def choose_lags(self, has_lag, has_disk_lag):
        if has_lag:
            self.lag_s = self.rng.choice([1, 2, 3])
            self.replication.append(f"lag: {self.lag_s}s")
        if has_disk_lag:
            self.disk_lag_s, self.page_cache = self.rng.choice([2, 5]), self.rng.random() < 0.4
            self.replication.append(f"disk_lag: {self.disk_lag_s}s")
            self.replication += ["buffered_in: page_cache"] * self.page_cache

    def configure_primary_replica(self):
        self.synchronous = self.rng.random() < 0.3
        self.choose_lags(not self.synchronous, self.rng.random() < 0.6)
        self.replication += ["mode: in_sync_set"] * self.synchronous
        self.replication += ["empty_primary: replaced", "diverged: rewind"]
        self.keys += ["detection: {delay: {down: 8s}}", "stale_promotion: at_once"]
        if self.rng.random() < 0.3:
            self.through = "web"  # the database is only a dependency
        if self.has_arbiter:
            self.add_links()
            self.sections += "  control: {between: [arbiter, db-*]}\n"
            if self.through == "web":
                self.sections += ("  front: {between: [app, worker]}\n"
                                  "  back: {between: [worker, db-*]}\n")
            self.fault_kinds += ["no arbiter", "isolation"] * 3
            self.clients_stay_s = self.rng.choice([0, 5, 25, 300])
            self.keys += ["failover_depends_on: arbiter", f"clients_stay: {self.clients_stay_s}s"]
            self.keys += self.rng.choice([[], ["lease: goes_on"], ["lease: {steps_down_after: 5s}"],
                                          ["lease: {steps_down_after: 15s}"]])

    def configure_quorum(self):
        self.has_leader = self.rng.random() < 0.7
        self.write_quorum = self.rng.choice([1, 1, self.size // 2 + 1])
        self.choose_lags(self.write_quorum == 1, self.write_quorum > 1 and self.rng.random() < 0.6)
        self.keys.append(f"write_quorum: {self.write_quorum}")
        self.keys += (["election: {delay: {takes: 12s}}", "recovery: 15s"] if self.has_leader
                      else ["election: none"])
        if self.has_leader and self.rng.random() < 0.5:
            self.add_links()

    def configure_multi_primary(self):
        self.choose_lags(True, False)
        self.conflicts = self.rng.choice([0, 0.5, 1])
        self.replication.append(f"conflicts: {100 * self.conflicts} %")

    def configure_raid(self):
        self.keys += ["level: 5", "rebuild: 25s"]

    def configure_queue(self):
        self.keys.append(f"drains: {2 * TICKS_PER_S}/s")
        self.through = "[db, sink]"
        self.fault_kinds += ["disk", "fire"]

    def fault(self, at_s, kind=None):
        kind, member = kind or self.rng.choice(self.fault_kinds), self.rng.choice(self.members[:3])
        if self.rng.random() < 0.4:
            member = self.members[0]
        if kind in ("partition", "no arbiter", "isolation"):
            links = [f"{min(member, other)}_{max(member, other)}"
                     for other in self.members if other != member and kind != "no arbiter"]
            links += [f"control.{member}"] * (kind != "partition")
            target = f"of: [{', '.join(links)}]"
        else:
            target = {"power": "of: site", "fire": "of: site, mode: fire", "consumer": "of: worker",
                      "nas": "of: nas, mode: disk"}.get(kind, f"of: {member}, mode: {kind}")
        # Odd tenths of a second keep the events of different faults apart.
        duration_s = self.rng.choice([70] if kind == "consumer" else [3, 20, 45, 70])
        duration_s += self.rng.choice([0.1, 0.3])
        return f"  - {{{target}, when: {{at: {at_s:.1f}s}}, for: {duration_s}s}}\n"

    def yaml(self):
        backups = [f"{name}: {{every: {every_s}s, restore: 10s, ship: {self.ship_s[name]}s"
                   + f", by: {by}" * bool(by)
                   + f", from: {self.original_of.get(name)}" * (name in self.original_of) + "}"
                   for name, (every_s, by) in self.backups.items()]
        keys = self.keys + [f"replication: {{{', '.join(self.replication)}}}"] * bool(
            self.replication) + [f"backups: {{{', '.join(backups)}}}"] * bool(backups)
        keys += ["restore: 10s"] * (self.policy == "raid" and not backups)
        never = "time_to_failure: never, mttr: 1min"
        disk = f"disk: {{{never}, destroys_data: true}}"
        components = {"app": "kind: client"} | {
            name: f"kind: node, domain: site, failures: {{crash: {{{never}}}, "
            f"host: {{{never}, effect: silent}}, {disk}}}{', data_on: nas' * (name in self.on_nas)}"
            for name in self.members}
        groups = {"db": f"policy: {self.policy}, members: db-*, {', '.join(keys)}"}
        if "local" in self.backups or self.on_nas:
            components["nas"] = f"kind: storage, domain: site, failures: {{{disk}}}"
        if self.has_arbiter:
            components["arbiter"] = "kind: node"
        if "remote" in self.backups:
            components["cloud"] = "kind: storage"
        if self.through != "db":
            components["worker"] = "kind: node"
            name, needs = ("web", ", depends_on: db") if self.through == "web" else ("sink", "")
            groups[name] = f"policy: active_active, members: worker{needs}"
        faults = ""
        for episode in range(3):
            at_s = 20.5 + episode * EPISODE_S
            faults += self.fault(at_s, "consumer") * (self.policy == "queue")
            for _ in range(self.rng.choice([1, 2, 2, 3])):
                at_s += self.rng.choice([6, 11, 17, 29]) + 0.7
                faults += self.fault(at_s)

        def section(entries):
            return "".join(f"  {name}: {{{value}}}\n" for name, value in entries.items())

        reads = "reads: 30/s, " * (self.through == "web")
        return ("nines: 1\ndomains:\n"
                f"  site: {{failures: {{fire: {{{never}, destroys_data: true}}}}}}\n"
                f"components:\n{section(components)}{self.sections}groups:\n{section(groups)}"
                f"services:\n  s: {{from: app, through: {self.through}, "
                f"workload: {{{reads}writes: {TICKS_PER_S}/s}}}}\nfaults:\n{faults}")


class Member:
    def __init__(self, name, disk_lag_s):
        self.name, self.log, self.has_data = name, 0, True
        self.failures = collections.Counter()
        # Its log in each of the latest ticks; the oldest is what the disk holds.
        self.history = collections.deque([0], maxlen=disk_lag_s * TICKS_PER_S + 1)

    def crash(self):
        self.log &= self.history[0]

    def erase(self):
        self.log, self.has_data = 0, False


class Replay:
    """What all policies share: failures, backups and the list of losses."""

    def __init__(self, design):
        self.ticks_without_any_copy = set()
        self.design, self.tick, self.losses = design, 0, collections.Counter()
        self.members = {name: Member(name, design.disk_lag_s) for name in design.members}
        self.failed = collections.Counter()  # everything that is not a member
        self.acknowledged, self.accepts_writes = 0, True
        self.leader = self.members["db-1"]
        self.backups = dict.fromkeys(design.backups, 0)
        self.in_transit = {name: {} for name in design.backups}  # writes by their tick of arrival
        self.due_copies = set()

    def is_running(self, member):
        return not +member.failures and not self.failed["site"] and not (
            self.failed["nas"] and member.name in self.design.on_nas)

    def serving(self):
        return [m for m in self.members.values() if self.is_running(m) and m.has_data]

    def peers_of(self, member):
        return [m for m in self.serving() if m is not member
                and not self.failed["_".join(sorted([m.name, member.name]))]]

    def sent(self):
        """Returns the writes that are older than the replication lag."""
        return (1 << max(0, self.tick + 1 - self.design.lag_s * TICKS_PER_S)) - 1

    def lose(self, writes, share=1):
        self.losses[self.tick] += share * count(writes & self.acknowledged)
        if share == 1:
            self.acknowledged &= ~writes

    def lose_writes_without_a_copy(self):
        if any(m.has_data for m in self.members.values()):
            self.lose(~union(self.members.values()))

    def lose_writes_without_a_backup(self):
        if not any(m.has_data for m in self.members.values()):
            copies = [copy for copy in self.backups.values() if copy is not None]
            if not copies:
                self.ticks_without_any_copy.add(self.tick)
            self.lose(~min(copies, key=lambda copy: count(self.acknowledged & ~copy), default=0))

    def on_event(self, event):
        kind, name = event["event"], event["name"].removeprefix("domain:")
        if kind in ("fails", "repaired"):
            self.on_failure_or_repair(name, event["detail"], 1 if kind == "fails" else -1)
        elif kind in ("service_down", "service_up") and name == "s":
            self.accepts_writes = kind == "service_up"
        elif kind == "becomes_active":
            self.leader = self.members[name]
        elif kind == "becomes_inactive" and self.leader is self.members[name]:
            self.leader = None
        elif kind == "timer":
            self.on_timer(name.split("/"))

    def on_failure_or_repair(self, name, mode, change):
        struck = self.members.values() if name == "site" else [self.members.get(name)]
        if name == "nas":
            struck = [self.members[member] for member in self.design.on_nas]
        (self.members[name].failures if name in self.members else self.failed)[name] += change
        if change < 0 or None in struck:
            return
        for member in struck:
            if "disk" in mode or "fire" in mode:
                member.erase()
            elif "crash" not in mode or not self.design.page_cache:
                member.crash()
        if ("fire" in mode or name == "nas") and "local" in self.backups:
            self.backups["local"] = None
            if "remote" in self.design.original_of:
                self.in_transit["remote"].clear()

    def on_timer(self, path):
        if path[-1] == "copied":
            self.copy_to(self.members[path[1]])
        elif path[-1].startswith(("restore", "started empty")):
            self.restore(self.acknowledged)

    def copy_to(self, member):
        member.log, member.has_data = union(self.peers_of(member)) & self.sent(), True
        member.history.extend([member.log] * member.history.maxlen)

    def restore(self, writes):
        for member in filter(self.is_running, self.members.values()):
            member.log, member.has_data = writes, True
            member.history.extend([writes] * member.history.maxlen)

    def backup_source(self):
        return self.serving()

    def has_keeper(self, backup):
        return self.design.backups[backup][1] != "nas" or not (
            self.failed["site"] or self.failed["nas"])

    def take_backups(self):
        arrived = set()
        for name, (every_s, _) in sorted(self.design.backups.items()):  # originals come first
            is_due = self.tick > 0 and self.tick % (every_s * TICKS_PER_S) == 0
            transit, original = self.in_transit[name], self.design.original_of.get(name)
            arrival = self.tick + self.design.ship_s[name] * TICKS_PER_S
            if original:
                self.due_copies |= {name} if is_due else set()
                if name in self.due_copies and original in arrived:
                    self.due_copies.remove(name)
                    transit[arrival] = self.backups[original]
                if not self.has_keeper(original):
                    transit.pop(self.tick, None)
            elif not self.backup_source() or not self.has_keeper(name):
                transit.clear()
            elif is_due:
                transit[arrival] = union(self.backup_source())
            if self.tick in transit:
                self.backups[name] = transit.pop(self.tick)
                arrived.add(name)

    def run_tick(self):
        self.settle()
        self.lose_writes_without_a_backup()
        self.take_backups()
        if self.accepts_writes:
            self.acknowledged |= 1 << self.tick
            self.store(1 << self.tick)
        self.replicate()
        for member in self.members.values():
            member.history.append(member.log)
        self.tick += 1


def union(members):
    writes = 0
    for member in members:
        writes |= member.log
    return writes


class PrimaryReplica(Replay):
    def backup_source(self):
        return [self.leader] if self.leader in self.serving() else []

    def restore(self, writes):
        for member in self.members.values():
            member.log = writes
            member.history.extend([writes] * member.history.maxlen)

    def settle(self):
        if self.accepts_writes:
            self.leader.has_data = True
        if self.leader not in self.serving():
            return
        if self.design.synchronous and self.leader is self.previous:  # it asks the in-sync set
            self.leader.log |= union(self.members.values()) & self.acknowledged
        self.previous = self.leader
        self.lose(~self.leader.log)

    previous = None

    def store(self, write):
        self.leader.log |= write

    def replicate(self):
        if self.leader in self.serving():
            for replica in self.peers_of(self.leader):
                replica.log = self.leader.log & (replica.log | self.sent())


class Arbitrated(PrimaryReplica):
    """A former primary may stay active. The writes that it takes are lost when it stops."""

    def __init__(self, design):
        super().__init__(design)
        self.former, self.former_writes = [], 0

    def on_event(self, event):
        member = self.members.get(event["name"])
        if event["event"] == "becomes_active" and self.leader in self.serving():
            self.leader.clients_move_at = self.tick + self.design.clients_stay_s * TICKS_PER_S
            # With an in-sync set, it waits for its successor unless it had dropped that one.
            self.leader.acknowledges = not self.design.synchronous or self.leader.log & ~member.log
            self.former.append(self.leader)
        if event["event"] == "becomes_inactive" and member in self.former:
            self.former.remove(member)
        elif event["event"] == "becomes_inactive" and member in self.serving():
            for replica in self.peers_of(member):  # it stops in good order
                replica.log |= member.log
        super().on_event(event)

    def peers_of(self, member):
        return [peer for peer in super().peers_of(member) if peer not in self.former]

    def settle(self):
        if self.leader is None and self.former:
            self.leader = self.former.pop()
            self.acknowledged |= self.former_writes
            self.leader.log |= self.former_writes
            self.former_writes = 0
        if not self.former:
            self.losses[self.tick] += count(self.former_writes)
            self.former_writes = 0
        if self.leader is not None and (self.leader.has_data or not self.former):
            super().settle()

    def store(self, write):
        if any(self.tick < member.clients_move_at or self.leader not in self.serving()
               for member in self.former if member.acknowledges):
            self.acknowledged &= ~write
            self.former_writes |= write
        else:
            super().store(write)


class Quorum(Replay):
    def in_sync(self):
        if not self.design.has_leader:
            return self.serving()
        return [self.leader, *self.peers_of(self.leader)] if self.leader in self.serving() else []

    def backup_source(self):
        return self.in_sync()

    def on_timer(self, path):
        if path[-1] == "recovered":
            self.restore(union(self.serving()))
        super().on_timer(path)

    previous = None

    def settle(self):
        self.lose_writes_without_a_copy()
        if self.design.has_leader and self.leader is not self.previous and self.in_sync():
            agreed = union(self.in_sync()) & self.acknowledged
            for member in self.in_sync():
                member.log = agreed
            if self.design.write_quorum <= self.design.size // 2:
                self.lose(~agreed)
        self.previous = self.leader

    def store(self, write):
        members = self.in_sync()
        members[0 if self.design.has_leader else self.tick % len(members)].log |= write

    def replicate(self):
        shared = union(self.in_sync()) & self.sent()
        for member in self.in_sync():
            member.log |= shared


class MultiPrimary(Replay):
    def __init__(self, design):
        super().__init__(design)
        self.overtaken = set()  # members that were away while others took writes

    def settle(self):
        self.lose_writes_without_a_copy()
        if sum(member.has_data for member in self.members.values()) < 2:
            self.overtaken.clear()
        for member in self.serving():
            if member in self.overtaken and self.peers_of(member):
                others = union(m for m in self.members.values() if m is not member)
                self.losses[self.tick] += self.design.conflicts * count(
                    member.log & ~others & self.acknowledged)
        if len(self.serving()) > 1:
            self.overtaken -= set(self.serving())

    def store(self, write):
        members = self.serving()
        members[self.tick % len(members)].log |= write
        self.overtaken |= {m for m in self.members.values() if m not in members and m.has_data}

    def replicate(self):
        shared = union(self.serving()) & self.sent()
        for member in self.serving():
            member.log |= shared


class Raid(Replay):
    def is_intact(self):
        return sum(not m.has_data for m in self.members.values()) <= 1

    def backup_source(self):
        return self.serving() if len(self.serving()) >= 2 else []

    def on_timer(self, path):
        if path[1] == "rebuild":
            self.copy_to(self.members[path[2]])
        else:
            super().on_timer(path)

    def settle(self):
        if not self.is_intact():
            for disk in self.members.values():
                disk.erase()

    def store(self, write):
        for disk in self.members.values():  # any two disks give back the write
            disk.log |= write if disk.has_data else 0

    def replicate(self):
        """Parity is written together with the data."""


class Queue(Replay):
    """`acknowledged` holds the writes that wait for the consumer."""

    def on_failure_or_repair(self, name, mode, change):
        super().on_failure_or_repair(name, mode, change)
        for member in self.members.values():
            member.has_data = True  # an empty queue is complete

    def settle(self):
        self.lose(~union(self.members.values()))
        for member in self.serving():
            member.log = union(self.serving()) & self.acknowledged

    def store(self, write):
        for member in self.serving():
            member.log |= write

    def replicate(self):
        if not self.failed["worker"] and not self.acknowledged & ~union(self.serving()):
            for _ in range(2):
                self.acknowledged &= self.acknowledged - 1  # delivers the oldest write


REPLAYS = {"primary_replica": PrimaryReplica, "quorum": Quorum, "multi_primary": MultiPrimary,
           "raid": Raid, "queue": Queue}


def check(nines, seed):
    """Returns the policy, and for each incident its time and the writes lost by both counts."""
    design = Design(seed)
    topology = design.yaml()
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(topology)
        file.flush()
        result = subprocess.run([nines, "trace", file.name, "--json", "--horizon", f"{HORIZON_S}s"],
                                capture_output=True, text=True)
    assert result.returncode == 0, f"seed {seed}:\n{topology}{result.stderr}"
    events = collections.defaultdict(list)
    for event in map(json.loads, result.stdout.splitlines()):
        events[round(event["t_s"] * TICKS_PER_S)].append(event)
    replay = (Arbitrated if design.has_arbiter else REPLAYS[design.policy])(design)
    traced = collections.Counter()
    for tick in range(HORIZON_S * TICKS_PER_S):
        for event in events.get(tick, ()):
            if event["event"] == "writes_lost":
                traced[tick] += float(event["detail"].replace(",", ""))
            elif "name" in event:
                replay.on_event(event)
        replay.run_tick()
    for tick in replay.ticks_without_any_copy & (set(+traced) | set(+replay.losses)):
        replay.losses[tick] = WRITES_OF_A_LIFETIME
    ticks = sorted(set(+traced) | set(+replay.losses))
    return design.policy, topology, [(t / TICKS_PER_S, traced[t], replay.losses[t]) for t in ticks]


def main():
    first, seeds = map(int, sys.argv[2:4]) if len(sys.argv) > 2 else (0, 400)
    incidents, failures = collections.Counter(), 0
    for seed in range(first, first + seeds):
        policy, topology, losses = check(sys.argv[1], seed)
        incidents[policy] += len(losses)
        wrong = [loss for loss in losses
                 if abs(loss[1] - loss[2] - KNOWN_EXCESS.get((seed, loss[0]), 0)) > 1 + 1e-6]
        if wrong:
            failures += 1
            print(f"seed {seed}, {policy}: (time, nines, followed) {wrong}")
            print(topology if seeds == 1 else "", end="")
    print(f"{seeds - failures} of {seeds} topologies are as expected; incidents: {dict(incidents)}")
    return failures > 0 or (seeds >= 200 and min(incidents.values()) < 10)


if __name__ == "__main__":
    sys.exit(main())
