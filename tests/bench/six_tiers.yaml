# Six tiers in three sites. With up to two members of a tier in each site, there are over 10^8
# designs. Benchmark: time nines plan six_tiers.yaml --seed N
nines: 1
types:
  server:
    failures: {hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}}
  lb:
    like: server
    cost: {buy: 3000 USD, run: 40 USD/month}
    failures: {software: {mttf: 180d, mttr: 5min}}
  web:
    like: server
    cost: {buy: 4500 USD, run: 60 USD/month}
    failures: {software: {mttf: 60d, mttr: 5min}}
  api:
    like: server
    cost: {buy: 6000 USD, run: 80 USD/month}
    failures: {software: {mttf: 90d, mttr: 5min}}
  auth:
    like: server
    cost: {buy: 2500 USD, run: 30 USD/month}
    failures: {software: {mttf: 120d, mttr: 5min}}
  search:
    like: server
    cost: {buy: 8000 USD, run: 100 USD/month}
    failures: {software: {mttf: 90d, mttr: 5min}}
  db:
    like: server
    cost: {buy: 12000 USD, run: 150 USD/month}
    failures: {software: {mttf: 120d, mttr: 5min}}
domains:
  dc-1: {part: zone, cost: {run: 800 USD/month}}
  dc-2: {part: zone, cost: {run: 600 USD/month}}
  dc-3: {part: zone, cost: {run: 450 USD/month}}
components:
  users: {kind: client}
  lb-[1..2]: {kind: load_balancer, type: lb, domain: dc-1}
  web-[1..4]: {kind: node, type: web, domain: {spread: [dc-1, dc-2]}}
  api-[1..3]: {kind: node, type: api, domain: dc-1}
  auth-1: {kind: node, type: auth, domain: dc-2}
  search-[1..3]: {kind: node, type: search, domain: {spread: [dc-1, dc-2, dc-3]}}
  db-[1..2]: {kind: node, type: db, domain: dc-1}
groups:
  edge: {policy: active_standby, members: lb-*, detection: vrrp}
  web: {policy: active_active, members: web-*, min_healthy: 3, detection: health_check}
  api: {policy: active_active, members: api-*, min_healthy: 2, detection: health_check}
  auth: {policy: active_active, members: auth-*, min_healthy: 1, detection: health_check}
  search: {policy: active_active, members: search-*, min_healthy: 1, detection: health_check}
  db:
    policy: primary_replica
    members: db-*
    replication: {mode: asynchronous, lag: 300ms}
    detection: {delay: {down: uniform(20s 30s)}}
    failover: 5s
services:
  site:
    from: users
    through: [edge, web, api, auth, search, db]
    workload: {writes: 20/s}
    downtime_cost: 5000 USD/h
objectives: {availability: 99.995 %}
