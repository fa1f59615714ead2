nines: 1
components:
  users: {kind: client}
  n-[1..3]: {kind: node, failures: {crash: {mttf: 20d, mttr: 4h, repair: {crew: ops}}}}
groups: {app: {policy: active_active, members: n-*, need: 2}}
services: {site: {from: users, through: app}}
crews: {ops: {size: 1}}
