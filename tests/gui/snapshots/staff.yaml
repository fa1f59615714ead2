# Two clients with a service each; one crew for two that fail at once.
nines: 1
components:
  users: {kind: client}
  staff: {kind: client}
  desk: {kind: node, domain: room, restart: 10min, failures: {crash: {mttf: 900d, time_to_repair: by(ops 2h)}}}
  till: {kind: node, capacity: 90/s, failures: {crash: {mttf: 900d, time_to_repair: by(ops 3h)}, slow: {mttf: 900d, mttr: 1h, degraded: 50 %}}}
domains: {room: {}}
groups: {desks: {policy: active_active, members: desk}, tills: {policy: active_active, members: till}}
services: {shop: {from: users, through: tills}, help: {from: staff, through: desks}}
crews: {ops: {size: 1}}
costs: {lifetime: 4y}
faults:
  - {when: {at: 1h}, of: desk, mode: crash}
  - {when: {at: 2h}, of: till, mode: crash}
  - {when: {at: 20d}, of: till, mode: slow, for: 1h}
layout: {users: [0, 0], till: [200, 0], staff: [0, 150], desk: [200, 150]}
