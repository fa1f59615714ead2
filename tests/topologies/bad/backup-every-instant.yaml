nines: 1
components:
  users: {kind: client}
  n-[1..2]: {kind: node, failures: {f: {mttf: 90d, mttr: 4h, destroys_data: true}}}
groups:
  g: {members: n-*, policy: primary_replica, replication: {}, backups: {wal: {every: 0s, restore: 1h}}}
services: {s: {from: users, through: g, workload: {writes: 5/s}}}
