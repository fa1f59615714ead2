# Two databases behind one door, which fails once; places are written so that one is in the middle.
nines: 1
components:
  users: {kind: client}
  door: {kind: load_balancer}
  books-[1..2]: {kind: node}
  bills-[1..2]: {kind: node}
groups:
  entrance: {policy: active_active, members: door}
  books: {policy: primary_replica, members: books-*, replication: {lag: 3s}, detection: heartbeat, takeover: 20s}
  bills: {policy: primary_replica, members: bills-*, replication: {lag: 3s}, detection: heartbeat, takeover: 20s}
services: {shop: {from: users, through: [entrance, books, bills], workload: {writes: 10/s}}}
faults:
  - when: {at: 2min}
    of: door
    for: 30s
layout: {users: [8, 0], door: [124, 0], books-1: [240, 0], books-2: [240, 120], bills-1: [8, -112], bills-2: [8, 120]}
