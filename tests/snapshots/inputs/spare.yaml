nines: 1
title: Web servers of which one may be down, before one database
components:
  users: {kind: client}
  web-[1..7]: {kind: node, capacity: 16/s, failures: {crash: {mttf: 10d, mttr: 4h}}, cost: {run: 9 EUR/month}}
  db: {kind: node, failures: {crash: {mttf: 160d, mttr: 4h}}}
groups: {web: {policy: active_active, members: web-*}, data: {policy: active_active, members: db}}
services: {shop: {from: users, through: [web, data], workload: {reads: 90/s}, serves_at_least: 97 %}}
