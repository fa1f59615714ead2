nines: 1
components:
  users: {kind: client}
  n-[1..3]: {kind: node, failures: {f: {mttf: 90d, mttr: 4h}}}
groups:
  g: {policy: active_active, members: n-*}
faults: [{when: {at: 1h}, of: n-1, effect: hang}]
services: {s: {from: users, through: g}}
