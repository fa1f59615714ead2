nines: 1
title: Parts that do not hear one another
components:
  users: {kind: client}
  gate: {kind: router, failures: {crash: {mttf: 1.500d, mttr: 1h}}}
  lb-[1..2]: {kind: load_balancer, failures: {crash: {mttf: 90d, mttr: 1h}}}
  db-[1..3]: {kind: node, failures: {crash: {mttf: 90d, mttr: 1h}}}
  box-[1..2]: {kind: node, failures: {swap: {time_to_failure: 30d, time_to_repair: 1h}}}
links:
  in: {between: [users, gate]}
  lb: {between: [gate, lb-*]}
  db: {between: [gate, db-2]}
  last: {between: [gate, db-3]}
  first: {between: [users, db-1]}
  box: {between: [gate, box-1]}
  second: {between: [users, box-2]}
groups:
  edge: {policy: active_standby, members: lb-*, detection: vrrp}
  data: {policy: primary_replica, members: [db-2, db-3, db-1], replication: {lag: 1s}, detection: heartbeat}
  boxes: {policy: active_standby, members: box-*, detection: heartbeat, quorum: true}
services:
  shop: {from: users, through: [edge, data]}
  rest: {from: users, through: boxes}
work:
  update: {of: boxes, when: {every: 30d}, takes: 1h, rolling: {max_surge: 0}}
