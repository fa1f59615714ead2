nines: 1
components:
  users: {kind: client}
  web-[1..4]: {kind: node, capacity: 100/s}
groups:
  web: {policy: active_active, members: web-*, min_healthy: 2}
services:
  shop: {from: users, through: web, workload: {reads: 100/s}}
maintenance: {patches: {of: web, when: {at: 30d, days: sun}, takes: 15min}}
