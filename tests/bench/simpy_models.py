#!/usr/bin/python3
"""Simulates pair.yaml or autoscaled_pods.yaml with SimPy, as a peer in nines_bench.

Prints the CPU time and the sums over all one-year runs. Needs SimPy (Debian: python3-simpy3).
"""
import argparse
import dataclasses
import math
import random
import time
from typing import Generator, Optional

import simpy

HOUR_S = 3600.0
DAY_S = 24 * HOUR_S
YEAR_S = 365 * DAY_S

Process = Generator[simpy.Event, object, None]


@dataclasses.dataclass
class Totals:
    downtime_s: float = 0.0
    outages: float = 0.0
    lost_writes: float = 0.0
    failed_requests: float = 0.0


def exponential(mean: float) -> float:
    return random.expovariate(1.0 / mean)


class Pair:
    """A primary and an asynchronous replica, with failover."""

    def __init__(self, env: simpy.Environment, totals: Totals) -> None:
        self.env = env
        self.totals = totals
        self.marked_up_at_s = [0.0, 0.0]  # infinite while the node is down
        self.primary = 0
        self.is_replica_stale = False
        self.outage_start_s: Optional[float] = None
        self.changed = env.event()
        for node in (0, 1):
            env.process(self.fail_and_repair(node))
        env.process(self.manage_roles())

    def is_up(self, node: int) -> bool:
        return self.marked_up_at_s[node] < math.inf

    def fail_and_repair(self, node: int) -> Process:
        while True:
            was_up = self.is_up(node)
            yield self.env.timeout(exponential(30 * DAY_S if was_up else 4 * HOUR_S))
            self.marked_up_at_s[node] = math.inf if was_up else self.env.now + 5.0
            self.changed.succeed()
            self.changed = self.env.event()

    def manage_roles(self) -> Process:
        while True:
            while self.is_up(self.primary):
                self.is_replica_stale = not self.is_up(1 - self.primary)
                yield self.changed
            self.outage_start_s = self.env.now
            self.totals.outages += 1
            detection = self.env.timeout(random.uniform(10.0, 20.0))
            while not self.is_up(self.primary) and not detection.processed:
                yield detection | self.changed
            if detection.processed:
                yield from self.fail_over()
            self.finish()

    def fail_over(self) -> Process:
        """Gives the role to the first node that is marked up, but never to a stale replica."""
        candidates = [self.primary] if self.is_replica_stale else [0, 1]
        while True:
            successor = min(candidates, key=self.marked_up_at_s.__getitem__)
            if not self.is_up(successor):
                yield self.changed
                continue
            done = self.env.timeout(max(0.0, self.marked_up_at_s[successor] - self.env.now) + 30.0)
            while self.is_up(successor) and not done.processed:
                yield done | self.changed
            if done.processed:
                break
        if successor != self.primary:
            self.totals.lost_writes += 50.0 * exponential(0.3)
        self.primary = successor

    def finish(self) -> None:
        """Ends the current outage, if any."""
        if self.outage_start_s is not None:
            self.totals.downtime_s += self.env.now - self.outage_start_s
        self.outage_start_s = None


@dataclasses.dataclass
class Pod:
    has_started: bool = False
    is_up: bool = False
    in_rotation: bool = False
    process: Optional[simpy.Process] = None


class Pods:
    """Pods that crash, behind health checks and an autoscaler, under a daily load with surges."""

    CAPACITY_PER_S = 50.0
    ROUNDING = 1e-9

    def __init__(self, env: simpy.Environment, totals: Totals) -> None:
        self.env = env
        self.totals = totals
        self.pods: list[Pod] = []
        self.normal_load_per_s = 120.0
        self.surges = 0
        self.served_per_s = 120.0
        self.failed_per_s = 0.0
        self.counted_until_s = 0.0
        self.scale_out: Optional[simpy.Process] = None
        self.scale_in: Optional[simpy.Process] = None
        self.scale_in_target = 0
        for _ in range(4):  # enough for the load at night
            self.add(Pod(has_started=True, is_up=True, in_rotation=True))
        env.process(self.follow_daily_load())
        env.process(self.start_surges())

    def add(self, pod: Pod) -> None:
        pod.process = self.env.process(self.run_pod(pod))
        self.pods.append(pod)

    def run_pod(self, pod: Pod) -> Process:
        try:
            if not pod.has_started:
                yield self.env.timeout(60.0)
                pod.has_started = pod.is_up = True
            while True:
                self.update()
                state_s = exponential(20 * DAY_S if pod.is_up else 120.0)
                if pod.in_rotation != pod.is_up:
                    check_s = random.uniform(0, 10) if pod.is_up else random.uniform(20, 30)
                    if check_s < state_s:
                        yield self.env.timeout(check_s)
                        state_s -= check_s
                        pod.in_rotation = pod.is_up
                        self.update()
                yield self.env.timeout(state_s)
                pod.is_up = not pod.is_up
        except simpy.Interrupt:
            pass

    def follow_daily_load(self) -> Process:
        yield self.env.timeout(8 * HOUR_S)
        while True:
            for self.normal_load_per_s in (300.0, 120.0):
                self.update()
                yield self.env.timeout(12 * HOUR_S)

    def start_surges(self) -> Process:
        while True:
            yield self.env.timeout(exponential(30 * DAY_S))
            self.env.process(self.surge())

    def surge(self) -> Process:
        self.surges += 1
        self.update()
        yield self.env.timeout(HOUR_S)
        self.surges -= 1
        self.update()

    def update(self) -> None:
        """Divides the load among the pods in rotation, and starts or cancels scaling."""
        self.finish()
        load_per_s = self.normal_load_per_s * (3.0 if self.surges else 1.0)
        states = [pod.is_up for pod in self.pods if pod.in_rotation]
        self.served_per_s = sum(states) * min(self.CAPACITY_PER_S, load_per_s / max(1, len(states)))
        self.failed_per_s = load_per_s - self.served_per_s
        # A scaling process that finds itself replaced here ends without effect.
        recommended = self.recommended_size()
        if recommended <= len(self.pods):
            self.scale_out = None
        elif self.scale_out is None:
            self.scale_out = self.env.process(self.add_pods())
        if recommended >= len(self.pods):
            self.scale_in = None
        elif self.scale_in is None:
            self.scale_in = self.env.process(self.remove_pods())
            self.scale_in_target = recommended
        else:
            self.scale_in_target = max(self.scale_in_target, recommended)

    def recommended_size(self) -> int:
        size = len(self.pods)
        percent = math.floor(100.0 * self.served_per_s / self.CAPACITY_PER_S / size + self.ROUNDING)
        ratio = percent / 70.0
        if abs(ratio - 1.0) <= 0.1 + self.ROUNDING or not any(pod.is_up for pod in self.pods):
            return size
        return min(30, max(3, math.ceil(ratio * size - self.ROUNDING)))

    def add_pods(self) -> Process:
        yield self.env.timeout(random.uniform(0, 15) + random.uniform(0, 15))
        while self.scale_out is self.env.active_process:
            for _ in range(min(self.recommended_size() - len(self.pods), len(self.pods))):
                self.add(Pod())
            self.update()
            yield self.env.timeout(15.0)

    def remove_pods(self) -> Process:
        yield self.env.timeout(300.0)
        if self.scale_in is not self.env.active_process:
            return
        self.scale_in = None
        self.pods.sort(key=lambda pod: (not pod.has_started, not pod.is_up))
        while len(self.pods) > self.scale_in_target:
            process = self.pods.pop().process
            assert process is not None
            process.interrupt()
        self.update()

    def finish(self) -> None:
        """Counts the requests that have failed since the last call."""
        self.totals.failed_requests += self.failed_per_s * (self.env.now - self.counted_until_s)
        self.counted_until_s = self.env.now


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("model", choices=["pair", "pods"])
    parser.add_argument("--runs", type=int, default=10)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    random.seed(options.seed)
    totals = Totals()
    start_s = time.process_time()
    for _ in range(options.runs):
        env = simpy.Environment()
        model = Pair(env, totals) if options.model == "pair" else Pods(env, totals)
        env.run(until=YEAR_S)
        model.finish()
    print("cpu_s", time.process_time() - start_s)
    for name, value in dataclasses.asdict(totals).items():
        print(name, value)


if __name__ == "__main__":
    main()
