nines: 1
title: A mill that is shut for its care
components:
  users: {kind: client}
  mill-[1..2]: {kind: node, capacity: 90/min, failures: {jam: {mttf: 30d (20d..60d), mttr: 6h}}, cost: {buy: 900 EUR}}
groups: {mills: {policy: active_active, members: mill-*}}
services: {flour: {from: users, through: mills, workload: {reads: 60/min}}}
work: {care: {of: mills, when: {every: 1week, day: mon, hours: 08:00-12:00}, takes: 2h, at_a_time: 2}}
