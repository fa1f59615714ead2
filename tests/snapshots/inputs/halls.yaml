nines: 1
components:
  users: {kind: client}
  core-[1..2]: {kind: switch, failures: {f: {mttf: 50d, mttr: 1h}}}
  sw-[1..20]: {kind: switch, failures: {f: {mttf: 90d, mttr: 2h}}}
  web-[1..4]: {kind: node, domain: hall, failures: {f: {mttf: 20d, mttr: 3h}}}
  db-[1..2]: {kind: node, failures: {f: {mttf: 40d, mttr: 4h}}}
  n-[1..2000]: {kind: node, failures: {f: {mttf: 300d, mttr: 8h}}}
domains: {hall: {failures: {power: {mttf: 100d, mttr: 1h}}}}
links:
  up: {between: [users, core-*]}
  trunk-1: {between: [core-1, sw-*]}
  trunk-2: {between: [core-2, sw-*]}
  a: {between: [sw-1, web-*]}
  b: {between: [sw-2, db-*], failures: {cut: {mttf: 60d, mttr: 2h}}}
  c: {between: [sw-3, n-*]}
groups: {web: {policy: active_active, members: web-*, need: 2}, db: {policy: active_active, members: db-*}, all: {policy: active_active, members: n-*, need: 1990}}
services: {pages: {from: users, through: web}, orders: {from: users, through: db}, both: {from: users, through: [web, db]}, batch: {from: users, through: all}}
