nines: 1
title: Web servers behind two switches
types:
  server: {capacity: 50/s, failures: {crash: {mttf: 10d, mttr: 1h}}, cost: {buy: 900 USD}}
  large: {like: server, capacity: 120/s, failures: {crash: {mttr: 30min}, fan: {afr: 40 %, mttr: 3h}}, cost: {buy: 2 USD, run: 1 USD/d}}
domains:
  row: {failures: {outage: {mttf: 200d, mttr: 2h}}}
  rack-[1..2]: {in: row, failures: {power: {fit: 400000, mttr: 1h}}}
components:
  users: {kind: client}
  core: {kind: router, latency: 1ms}
  sw-[1..2]: {kind: switch, domain: {spread: [rack-1, rack-2]}, failures: {port: {mttf: 100d, mttr: 2h}}}
  web-[1..3]: {kind: node, type: server, domain: {spread: [rack-1, rack-2]}}
  db: {kind: node, type: large, domain: row, needs: san}
  san: {kind: storage, failures: {disk: {mttf: 300d, mttr: 4h}}}
links:
  up: {between: [users, core]}
  down-[1..2]: {between: [core, sw-1], failures: {cut: {mttf: 400d, mttr: 6h}}}
  other: {between: [core, sw-2], latency: 250us}
  left: {between: [sw-1, web-*]}
  right: {between: [sw-2, web-*], failures: {plug: {mttf: 150d, mttr: 1h}}}
  db-1: {between: [sw-1, db]}
  db-2: {between: [sw-2, db]}
groups:
  web: {policy: active_active, members: web-*, need: 2}
  data: {policy: active_active, members: db}
services:
  shop: {from: users, through: [web, data], workload: {reads: 70/s, writes: 10/s}}
  status: {from: users, through: web, workload: {reads: 60/min}}
