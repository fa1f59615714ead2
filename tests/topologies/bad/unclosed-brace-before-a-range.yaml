nines: 1
components:
  users: {kind: client
  n-[1..2]: {kind: node}
groups: {g: {policy: active_active, members: n-*}}
services: {s: {from: users, through: g}}
