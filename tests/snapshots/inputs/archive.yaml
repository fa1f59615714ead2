nines: 1
components:
  users: {kind: client}
  web-[1..2]: {kind: node, cost: {buy: 1000 EUR}}
  db-[1..2]: {kind: node, failures: {crash: {mttf: 900y, mttr: 1h}}, cost: {buy: 6000 EUR}}
groups:
  web: {policy: active_active, members: web-*}
  db: {policy: primary_replica, members: db-*, replication: {lag: 1s}}
services:
  archive: {from: users, through: [web, db], workload: {writes: 10/s}}
