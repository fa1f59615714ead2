nines: 1
components:
  users: {kind: client}
  web-[1..2]: {kind: node, capacity: 60/s, failures: {crash: {mttf: 3000d, mttr: 1h}}}
groups: {web: {policy: active_active, members: web-*}}
services:
  shop:
    from: users
    through: web
    workload: {reads: 100/s}
    serves_at_least: 100 %
    profile: {rest: {hours: 13:00-09:00, load: 10 %}}
experiments: {kill: {of: web, when: {every: 30d, day: tue, hours: 10:00-12:00}, for: 30min}}
