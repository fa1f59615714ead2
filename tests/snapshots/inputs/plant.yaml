nines: 1
title: Orders that wait in a queue, and what they need besides
domains:
  hall: {failures: {fire: {mttf: 9y, mttr: 1d}}}
  feed: {failures: {power: {mttf: 1y, mttr: 1h}}}
  site: {}
components:
  users: {kind: client}
  web-[1..2]: {kind: node, domain: [hall, feed]}
  mq: {kind: node, domain: hall}
  db: {kind: node, needs: nas}
  copy: {kind: node, domain: site}
  nas: {kind: storage}
  dns: {kind: node}
  login: {kind: node}
groups:
  web: {policy: active_active, members: web-*, needs: dns}
  jobs: {policy: queue, members: mq, drains: 20/s}
  data: {policy: active_active, members: db}
  copies: {policy: active_active, members: copy}
  logins: {policy: active_active, members: login}
services:
  orders: {from: users, through: [web, jobs, {all: [data, copies]}], workload: {writes: 5/s}, needs: logins}
  prices: {from: users, through: [web, {any: [data, copies]}], workload: {reads: 5/s}}
