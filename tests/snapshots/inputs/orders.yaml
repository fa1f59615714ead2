nines: 1
title: Orders that wait for the night
components:
  users: {kind: client}
  web-[1..2]: {kind: node, capacity: 60/s, failures: {crash: {mttf: 40d, mttr: 4h}}, cost: {repair: 30 EUR}}
  mq: {kind: node}
  store: {kind: node}
groups:
  web: {policy: active_active, members: web-*}
  jobs: {policy: queue, members: mq, drains: 25/s}
  stores: {policy: active_active, members: store}
services:
  orders: {from: users, through: [web, jobs, stores], workload: {writes: 20/s}, profile: {day: {hours: 08:00-20:00, load: 180 %}, night: {hours: 20:00-08:00, load: 20 %}}, serves_at_least: 90 %}
costs: {lifetime: 2y}
