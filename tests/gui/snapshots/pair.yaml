# A database with a copy that is behind.
nines: 1
components:
  users: {kind: client}
  db-[1..2]: {kind: node, capacity: 80/s, cost: {run: 150 EUR/month}, failures: {crash: {mttf: 120d, mttr: 6h}}}
groups: {database: {policy: primary_replica, members: db-*, replication: {lag: 3s}, detection: heartbeat, takeover: 20s}}
services: {shop: {from: users, through: database, workload: {writes: 10/s}}}
