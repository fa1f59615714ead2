nines: 1
title: Two services that share racks, a crew and a database
components:
  users: {kind: client}
  web-[1..4]: {kind: node, capacity: 60/s, domain: {spread: [rack-1, rack-2]}, failures: {software: {mttf: 20d, mttr: 10min}, disk: {mttf: 200d, time_to_repair: by(ops 4h)}}, cost: {buy: 2000 EUR, run: 30 EUR/month, repair: 100 EUR}}
  api-[1..2]: {kind: node, capacity: 80/s, failures: {software: {mttf: 15d, mttr: 20min}}, cost: {buy: 1500 EUR}}
  db-[1..2]: {kind: node, failures: {crash: {mttf: 60d, time_to_repair: by(ops 1h)}, fire: {mttf: 3y, mttr: 1d, destroys_data: true}}, cost: {buy: 6000 EUR}}
domains:
  rack-[1..2]: {failures: {power: {mttf: 300d, mttr: 3h}}}
groups:
  web: {policy: active_active, members: web-*, detection: {health_check: {interval: 2s}}}
  api: {policy: active_active, members: api-*}
  db: {policy: primary_replica, members: db-*, replication: {lag: 2s}, detection: heartbeat, takeover: 30s}
services:
  shop: {from: users, through: [web, db], workload: {reads: 90/s, writes: 10/s}, profile: {day: {hours: 08:00-20:00, load: 150 %}}, serves_at_least: 80 %, downtime_cost: 500 EUR/h}
  partners: {from: users, through: [api, db], workload: {reads: 70/s, writes: 1/s}, serves_at_least: 60 %, downtime_cost: 20 EUR/h}
crews: {ops: {size: 1, response: 30min}}
work: {patches: {of: web, when: {every: 30d, day: sun, hours: 02:00-06:00}, takes: 15min}}
objectives: {availability: 99.5 %, rto: 4h, rpo: 100 writes}
costs: {lifetime: 4y, lost_write: 1 EUR}
