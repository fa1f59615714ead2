nines: 1
title: Pods on hosts with little room
domains: {rack: {failures: {power: {mttf: 200d, time_to_repair: by(ops 1h)}}}}
components:
  users: {kind: client}
  host-[1..3]: {kind: node, domain: rack, room: {components: 3, memory: 6GB}, failures: {crash: {mttf: 20d, time_to_repair: by(ops 2h)}}}
  pod-[1..4]: {kind: node, capacity: 20/s, runs_on: {hosts: host-*, memory: 3GB, evicted_after: 1min, start: 10s}, failures: {bug: {mttf: 10d, mttr: 2min}}}
groups:
  pods: {policy: active_active, members: pod-*, need: 2, budget: {max_unavailable: 25 %}}
  hosts: {policy: active_active, members: host-*}
services: {site: {from: users, through: pods, workload: {reads: 30/s}}}
crews: {ops: {size: 1, response: 5min}}
alerts:
  down: {watches: pods, for: 2min, calls: ops}
  rare: {watches: site, failing_above: 5 %, calls: ops}
work:
  drain: {of: hosts, when: {every: 1month, day: tue, hours: 09:00-17:00}, takes: 30min}
  release: {of: pods, when: {every: 1week, day: wed, hours: 10:00-12:00}, takes: 1min, rolling: {max_surge: 1, max_unavailable: 0}, bad: {share: 50 %, noticed: by(ops 5min), undone: 1min}}
