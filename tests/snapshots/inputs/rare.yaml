nines: 1
components:
  users: {kind: client}
  store-[1..3]: {kind: node, failures: {disk: {mttf: 4y, mttr: 8h}, daemon: {mttf: 90d, mttr: 5min}}}
groups: {stores: {policy: active_active, members: store-*}}
services: {files: {from: users, through: stores}}
