nines: 1
title: A season with a sale
components:
  users: {kind: client}
  web-[1..3]:
    kind: node
    capacity: 50/s
    failures:
      crash: {mttf: 30d, mttr: 1h}
      wear: {time_to_failure: weibull(shape=3 mean=100d), mttr: 4h, replaced: {after: 60d, takes: 1h, cost: 70 CHF}}
    cost: {run: 12 CHF/month}
  mq: {kind: node, failures: {crash: {mttf: 50d, mttr: 30min}}}
  db-[1..2]: {kind: node, capacity: 200/s, failures: {disk: {mttf: 20d, mttr: 2h, destroys_data: true}}}
groups:
  web: {policy: active_active, members: web-*, mistakes: {share: 20 %, strikes: all, takes: 20min}}
  jobs: {policy: queue, members: mq, drains: 20/s}
  db: {policy: primary_replica, members: db-*, replication: {lag: 2s}, detection: perfect, takeover: 1min}
services:
  shop:
    from: users
    through: [web, jobs, db]
    workload: {reads: 40/s, writes: 8/s}
    growth: 20 %
    profile: {day: {hours: 08:00-18:00, days: mon-fri, load: 140 %}, night: {hours: 22:00-06:00, load: 30 %}}
    surges: {sale: {when: {at: 20d}, load: 300 %, lasts: 6h}}
    downtime_cost: 100 CHF/d
work:
  patches: {of: web, when: {every: 2week, day: sat, hours: 03:00-05:00}, takes: 20min}
experiments:
  kill: {of: web, when: {every: 30d, day: tue, hours: 10:00-12:00}, victims: 50 %, for: 10min, serves: 95 %}
faults:
  - {at: 10d, component: mq, for: 3h}
objectives: {availability: 99.5 %, service_hours: {hours: 08:00-18:00, days: mon-fri}, rpo_time: 5s}
costs: {lost_write: 1 CHF}
