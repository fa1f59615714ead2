nines: 1
title: Copies of which the second is far away
components:
  users: {kind: client}
  net: {kind: switch}
  db-[1..3]: {kind: node}
links:
  in: {between: [users, net], latency: 1ms}
  near: {between: [net, db-1], latency: 1ms}
  far: {between: [net, db-2], latency: 20ms}
  beside: {between: [net, db-3], latency: 2ms}
groups:
  led: {policy: quorum, members: db-*}
  all: {policy: quorum, members: db-*, write_quorum: 3}
  free: {policy: quorum, members: db-*, election: none}
  copied: {policy: primary_replica, members: db-*, replication: {mode: synchronous, acknowledged_by: 1}}
services:
  led: {from: users, through: led, workload: {writes: 10/s}}
  all: {from: users, through: all, workload: {writes: 10/s}}
  free: {from: users, through: free, workload: {writes: 10/s}}
  copied: {from: users, through: copied, workload: {writes: 10/s}}
