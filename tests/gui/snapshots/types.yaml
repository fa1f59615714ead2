# What a type says need not be said again; what is said to one part only, to the other is not.
nines: 1
types:
  server:
    capacity: 80/s
    failures: {crash: {mttf: 60d, mttr: 2h, repair: {crew: ops}, replaced: {after: 300d, takes: 1d}}}
components:
  users: {kind: client}
  old: {kind: node, type: server, restart: 10min, cost: {buy: 900 EUR}}
  young: {kind: node, type: server, capacity: 10/s, needs: disk}
  disk: {kind: storage}
groups:
  serving: {policy: active_active, members: [old, young], detection: {health_check: {interval: 2s}}}
  storing: {policy: active_active, members: disk}
services: {shop: {from: users, through: serving}}
crews: {ops: {size: 1}}
layout: {users: [0, 0], old: [200, 0], young: [200, 110], disk: [400, 0]}
