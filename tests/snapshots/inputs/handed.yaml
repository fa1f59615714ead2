nines: 1
title: Roles that are handed over for planned work
components:
  users: {kind: client}
  a-[1..3]: {kind: node, failures: {crash: {mttf: 90d, mttr: 1h}}}
  q-[1..3]: {kind: node, failures: {crash: {mttf: 90d, mttr: 1h}}}
groups:
  trio: {policy: active_standby, members: a-*, detection: heartbeat, takeover: 10s}
  votes: {policy: quorum, members: q-*, election: {delay: {takes: 5s, handover: 2s}}}
services:
  app: {from: users, through: [trio, votes], workload: {writes: 5/s}}
work:
  patch: {of: trio, when: {at: 3d}, takes: 10min}
  upgrade: {of: votes, when: {at: 4d}, takes: 10min}
faults:
  - {at: 1d, component: a-3, effect: crash, for: 1h}
  - {at: 2d, component: q-3, effect: crash, for: 1h}
  - {at: 5d, component: a-1, effect: crash, for: 1h}
