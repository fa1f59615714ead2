nines: 1
components:
  users: {kind: client}
  n-[1..4]: {kind: node, failures: {f: {mttf: 30d, time_to_repair: by(ops 1h)}}}
groups:
  orders: {policy: multi_primary, members: [n-1, n-2], replication: {conflicts: 1 %, lag: 2s}}
  db: {policy: primary_replica, members: [n-3, n-4], replication: {}}
services: {s: {from: users, through: [orders, db], workload: {writes: 20/s}}}
crews: {ops: {}}
alerts: {late: {watches: orders, calls: ops, lag_above: 1min}}
