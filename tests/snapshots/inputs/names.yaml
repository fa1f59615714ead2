nines: 1
types:
  server: {like: big, failures: {crash: {mttf: 9d, mttr: 1h}}}
  big: {like: server}
  odd: {kind: node}
  disk: {like: drive}
domains:
  hall: {in: hal}
  row: {failures: {bang: {mttf: 1y, strike: {mode: burst}, effect: hang, mttr: 1h}}}
components:
  users: {kind: client}
  web-[1..2]: {kind: node, type: serverr, domain: rwo}
  web-[2..3]: {kind: node}
  app-[3..1]: {kind: node}
  app-[1..2: {kind: node}
  'my app': {kind: node}
  cache: [1, 2]
  db-[1..3]: {kind: node, maxconn: 4, restart: 1min, needs: dbb, failures: {}}
  fw: {kind: firewall, failures: {slow: {mttf: 9d, mttr: 1h, degraded: 50 %}}}
  nas: {kind: storage, failures: {bad: {mttf: 9d, mttr: 1h, destroys_data: true, repair: {crew: opps, priority: 2}}}}
  pc: {kind: node, failures: {old: {time_to_failure: uniform(1d 9d), mttr: 1h, renews: false, repair: {crew: ops, priority: 2}}}}
links:
  up: [users, fw]
  lone: {between: fw}
  both: {between: [web-*, db-*]}
  self: {between: [pc, pc]}
groups:
  web: {policy: active_active, members: [web-*, web-1], need: 7}
  db: {policy: active_standby, members: db-*, need: 2, active: 1}
  all: {policy: active_active, members: [users, fw, hall, web, wbe]}
  few: {policy: quorum, members: db-*, votes: [1, 1], copies: 2}
  shards: {policy: primary_replica, members: db-*, replication: {lag: 1s}, shards: 2, copies: 1}
services:
  shop: {from: pc, through: [web, dbs, web], growth: 3 %}
  mail: {from: user, reads: web, workload: {writes: 5/s}}
  none: {from: users, workload: {reads: 5/s}}
crews: {ops: {size: 1, spares: 2}, idle: {size: 1, notices_after: 1d}}
faults: [{at: 1d, component: pc}, {at: 2d, component: web, for: 1h}, {at: 3d, component: pc, mode: odl}]
work:
  patches: {of: web, when: {at: 1d, day: tue}, takes: 1h, members: 9}
  move: {of: all, when: {every: 9d}, takes: 1h}
alerts: {slow: {watches: web, latency_above: 1s, calls: op}}
experiments: {kill: {of: shards, when: {every: 9d}, for: 1h}}
layout: {web-9: [1, 2]}
