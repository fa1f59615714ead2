nines: 1
components:
  users: {kind: client}
  n-[1..3]: {kind: node}
groups:
  g: {policy: quorum, members: m-*, shards: 3}
services: {s: {from: users, through: g}}
