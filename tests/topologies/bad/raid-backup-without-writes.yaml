nines: 1
components:
  users: {kind: client}
  n-[1..2]: {kind: node, failures: {f: {mttf: 90d, mttr: 4h, destroys_data: true}}}
  log: {kind: node}
groups:
  g: {members: n-*, policy: raid, level: 1, rebuild: 1h, backup: {every: 1d, restore: 1h}}
  h: {members: log, policy: active_active}
services: {s: {from: users, reads: g, writes: h, workload: {reads: 5/s, writes: 1/s}}}
