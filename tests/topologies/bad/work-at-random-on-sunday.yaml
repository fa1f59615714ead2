nines: 1
components:
  users: {kind: client}
  n-[1..2]: {kind: node, failures: {f: {mttf: 90d, mttr: 1h}}}
groups: {g: {policy: active_active, members: n-*, detection: perfect}}
services: {s: {from: users, through: g}}
maintenance: {patches: {of: g, when: {mean: 30d, days: sun}, takes: 15min, grace: 5s}}
