nines: 1
components:
  users: {kind: client}
  a: {kind: node, needs: b}
  b: {kind: node, needs: two}
  c: {kind: node, needs: a}
groups: {one: {policy: active_active, members: a}, two: {policy: active_active, members: c}}
services: {s: {from: users, through: one}}
