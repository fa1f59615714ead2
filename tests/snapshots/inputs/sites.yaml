nines: 1
title: A pair that fails over, a cache and sessions
components:
  users: {kind: client}
  lb-[1..2]: {kind: load_balancer, failures: {crash: {mttf: 20d, mttr: 2h}}}
  web-[1..3]: {kind: node, capacity: 40/s, domain: row, failures: {crash: {mttf: 10d, mttr: 3h}, slow: {mttf: 8d, mttr: 1h, degraded: 50 %}}}
  mem: {kind: node, failures: {crash: {mttf: 15d, mttr: 1h}}}
  db: {kind: node, capacity: 90/s}
domains: {row: {failures: {power: {mttf: 100d, mttr: 2h}}}}
groups:
  edge: {policy: active_standby, members: lb-*, detection: {delay: {down: exponential(mean=1min)}}, takeover: exponential(mean=30s), failback: manual, failback_after: exponential(mean=1h)}
  web: {policy: active_active, members: web-*, need: 2, sessions: {copies: 2}}
  cache: {policy: cache, members: mem, hit_ratio: 75 %}
  data: {policy: active_active, members: db}
services:
  shop: {from: users, through: [edge, web, cache, data], workload: {reads: 60/s, writes: 10/s, sessions: 900, session_length: 20min}}
objectives: {availability: 99.5 %}
