nines: 1
title: A shop and its partners
components:
  users: {kind: client}
  web-[1..4]: {kind: node, capacity: 60/s, failures: {crash: {mttf: 20d, mttr: 1h}}, cost: {buy: 2000 EUR, repair: 10 EUR}}
  api-[1..3]: {kind: node, failures: {crash: {mttf: 10d, mttr: 2h}}, cost: {buy: 1500 EUR, run: 5 EUR/month}}
groups:
  web: {policy: active_active, members: web-*}
  api: {policy: active_active, members: api-*}
services:
  shop: {from: users, through: web, workload: {reads: 100/s}, serves_at_least: 80 %}
  partners: {from: users, through: api, downtime_cost: 20 EUR/h}
objectives: {availability: 99.9 %, rto: 4h}
