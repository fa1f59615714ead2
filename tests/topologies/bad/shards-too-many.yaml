nines: 1
components:
  users: {kind: client}
  n-[1..12]: {kind: node, failures: {disk: {mttf: 1y, mttr: 1h, destroys_data: true}}}
groups:
  g: {policy: quorum, members: n-*, election: none, shards: 5000, replicas: 3, placement: mixed}
services: {s: {from: users, through: g}}
