# A rack of many nodes above each other: these stay in one column, though the users are in no rack.
nines: 1
components:
  users: {kind: client}
  node-[1..14]: {kind: node, domain: rack}
domains: {rack: {}}
groups: {serving: {policy: active_active, members: node-*}}
services: {shop: {from: users, through: serving}}
