# A long column is folded, and what is to its right makes room.
nines: 1
components:
  users: {kind: client}
  front-[1..2]: {kind: load_balancer}
  node-[1..20]: {kind: node}
  last-[1..2]: {kind: node}
groups:
  entrance: {policy: active_active, members: front-*}
  scaling: {policy: active_active, members: node-*}
  farthest: {policy: active_active, members: last-*}
services: {shop: {from: users, through: [entrance, scaling, farthest]}}
