nines: 1
title: A ledger in two copies, which fires can burn
components:
  users: {kind: client}
  book-[1..2]: {kind: node, failures: {fire: {mttf: 2y, mttr: 2d, destroys_data: true}, tear: {mttf: 50d, mttr: 2h}}}
groups: {books: {policy: primary_replica, members: book-*, replication: {lag: 3s}, detection: heartbeat, takeover: 30s}}
services: {entries: {from: users, through: books, workload: {writes: 2/s}}}
objectives: {availability: 99.9 %}
