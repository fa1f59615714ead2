nines: 1
components:
  users: {kind: client}
  n-[1..2]: {kind: node, failures: {f: {mttf: 90d, mttr: 4h}}}
groups:
  g: {members: n-*, policy: primary_replica, replication: {buffered_in: page_cache}}
services: {s: {from: users, through: g, workload: {writes: 5/s}}}
