nines: 1
components:
  u: {kind: client}
  n-[1..2]: {kind: node, failures: {f: {mttf: 90d, mttr: 4h}}}
streams: {wan: {to: n-2, lag: 1s}}
groups: {g: {policy: primary_replica, members: n-*, replication: {}}}
services: {s: {from: u, through: g, workload: {writes: 20/s}}}
faults:
  - {when: {at: 100s}, of: wan, effect: mute, for: 10s}
