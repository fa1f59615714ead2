nines: 1
components:
  users: {kind: client}
  a-[1..2]: {kind: node, failures: {f: {mttf: 900d, mttr: 2h, repair_cost: 50 EUR}}}
  b-[1..2]: {kind: node, failures: {f: {mttf: 700d, mttr: 3h}}}
groups: {a: {policy: active_active, members: a-*}, b: {policy: active_active, members: b-*}}
services: {s: {from: users, through: a, downtime_cost: 9000 EUR/h}, t: {from: users, through: b, downtime_cost: 2000 EUR/h}, u: {from: users, through: a}}
