# Names that many places mention; saved by a program that ends lines as Windows does.
nines: 1
types: {machine: {capacity: 50/s, failures: {crash: {mttf: 40d, time_to_repair: by(ops 2h)}}}}
domains:
  site: {}
  hall: {in: site}
  yard: {in: site}
components:
  users: {kind: client}
  guests: {kind: client}
  host-[1..3]: {kind: node, domain: {spread: [hall, yard]}}
  app-[01..05]: {kind: node, runs_on: {hosts: host-*, first_host: host-2}, needs: store}
  store: &store {kind: storage, domain: hall, failures: {disk: {mttf: 900d, time_to_repair: by(ops 3h)}}}
  vault: *store
  main: {kind: node, type: machine}
  copy: {kind: node, type: machine}
groups:
  apps: {policy: active_active, members: app-*, balance: weighted, weights: [5, 4, 3, 2, 1]}
  base: {policy: primary_replica, members: [main, copy], replication: {}, needs: [store, vault]}
services:
  shop: {from: users, through: [apps, base]}
  help: {from: guests, through: apps}
crews: {ops: {size: 1}, night: {size: 2}}
alerts: {late: {watches: [apps, shop], calls: ops}}
work: {patches: {of: apps, when: {every: 30d}, takes: 15min}}
faults:
  - {when: {at: 3d}, of: main, for: 1h}
  - {when: {at: 5d}, of: hall, for: 2h}
  - {when: {at: 7d}, of: main, for: 3h}
