# Two long columns beside each other are folded, and what is to their right makes room for both.
nines: 1
components:
  users: {kind: client}
  node-[1..13]: {kind: node}
  store-[1..17]: {kind: node}
  last-[1..2]: {kind: node}
groups:
  scaling: {policy: active_active, members: node-*}
  storing: {policy: active_active, members: store-*}
  farthest: {policy: active_active, members: last-*}
services: {shop: {from: users, through: [scaling, storing, farthest]}}
