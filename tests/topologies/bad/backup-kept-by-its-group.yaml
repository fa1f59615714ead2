nines: 1
components:
  users: {kind: client}
  n-[1..2]: {kind: node, failures: {f: {mttf: 90d, mttr: 4h, destroys_data: true}}}
groups:
  g: {members: n-*, policy: primary_replica, replication: {}, backup: {every: 1d, restore: 1h, by: g}}
services: {s: {from: users, through: g, workload: {writes: 5/s}}}
