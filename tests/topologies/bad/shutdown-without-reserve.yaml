nines: 1
components:
  users: {kind: client}
  n-[1..2]: {kind: node, failures: {f: {mttf: 90d, mttr: 4h}}, shuts_down: true}
groups:
  g: {members: n-*, policy: active_active}
services: {s: {from: users, through: g, workload: {writes: 5/s}}}
