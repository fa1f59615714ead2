nines: 1
components:
  users: {kind: client}
  n-[1..3]: {kind: node, failures: {f: {mttf: 90d, mttr: 4h}}}
groups:
  g: {members: n-*, policy: quorum, replication: {lag: 1s}, election: {delay: {takes: 12s, steps_down_after: 5s}}}
services: {s: {from: users, through: g, workload: {writes: 5/s}}}
