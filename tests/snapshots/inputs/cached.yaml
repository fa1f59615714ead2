nines: 1
title: A database behind a cache
components:
  users: {kind: client}
  mem-[1..2]: {kind: node}
  db-[1..2]: {kind: node, capacity: 12/s, failures: {crash: {mttf: 500d, mttr: 1h}}, cost: {run: 9 EUR/month}}
groups:
  cache: {policy: cache, members: mem-*, hit_ratio: 90 %}
  left: {policy: active_active, members: db-1}
  right: {policy: active_active, members: db-2}
services: {shop: {from: users, through: [cache, {any: [left, right]}], workload: {reads: 100/s}, profile: {noon: {hours: 12:00-13:00, load: 150 %}}, growth: 1 %}}
