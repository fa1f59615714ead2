nines: 1
title: One server
components:
  users: {kind: client}
  server: {kind: node, failures: {any: {mttf: 990h, mttr: 10h}}}
groups:
  web: {policy: active_active, members: server}
services:
  shop: {from: users, through: [web]}
