nines: 1
components:
  users: {kind: client}
  n-[1..8]: {kind: node, failures: {f: {mttf: 90d, mttr: 4h, destroys_data: true}}}
groups:
  g: {members: n-*, policy: multi_primary, replication: {conflicts: 1 %}}
services: {s: {from: users, through: g, workload: {writes: 5/s}}}
