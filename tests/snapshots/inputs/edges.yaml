nines: 1
title: Keys that differ from their twins, and faults that end early
components:
  users: {kind: client}
  a-[1..12]: {kind: node, capacity: 1e+1/s}
  b-[1..2]: {kind: node}
  c-1: {kind: node, cost: {repair: 100 EUR}, failures: {f: {time_to_failure: 10h, time_to_repair: 1min, repair_cost: 7 EUR}}}
groups:
  a: {policy: active_active, members: a-*, scaling: {target: 50 %, start: 0s, up_tolerance: 1 %, down_tolerance: 40 %}}
  b: {policy: active_active, members: b-*, retries: 2, connect_timeout: 5s, detection: {health_check: {interval: 1h}}}
  c: {policy: active_active, members: c-1}
services:
  scaled: {from: users, through: a, workload: {reads: 50/s}, profile: {late: {hours: 06:00-24:00, load: 70 %}}}
  retried: {from: users, through: b, workload: {reads: 20/s}}
  priced: {from: users, through: c}
faults:
  - {at: 1h, component: b-1, effect: silent, for: 3s}
  - {at: 3608s, component: b-1, effect: silent, for: 20s}
