nines: 1
title: 'Carts: kept in a store of two'
components:
  users: {kind: client}
  web-[1..2]: {kind: node}
  mem: {kind: node}
  mem-2: {kind: node}
  db-[1..2]: {kind: node, failures: {disk: {time_to_failure: never, mttr: 1h, destroys_data: true}}}
groups:
  shop: {policy: active_active, members: web-1, sessions: {store: carts}}
  mail: {policy: active_active, members: web-2, sessions: {store: mails}}
  carts: {policy: active_active, members: mem*, need: 2}
  mails: {policy: primary_replica, members: db-*, replication: {lag: 1s}, detection: perfect}
services:
  shop: {from: users, through: shop, workload: {reads: 1/s, sessions: 100}}
  mail: {from: users, through: mail, workload: {reads: 1/s, sessions: 200}}
faults:
  - {at: 1d, component: mem, for: 1h}
  - {at: 2d, component: mem-2, for: 1h}
  - {at: 3d, component: mem, for: 2h}
  - {at: 73h, component: mem-2, for: 2h}
  - {at: 4d, component: db-1, mode: disk, for: 1h}
  - {at: 5d, component: db-1, mode: disk, for: 2h}
  - {at: 121h, component: db-2, mode: disk, for: 2h}
