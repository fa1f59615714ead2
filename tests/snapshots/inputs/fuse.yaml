nines: 1
title: One fuse takes the sessions of two servers
components:
  users: {kind: client}
  web-[1..2]: {kind: node, domain: room}
  web-3: {kind: node}
domains: {room: {failures: {power: {time_to_failure: never, mttr: 1h}}}}
groups: {web: {policy: active_active, members: web-*, sessions: sticky}}
services: {shop: {from: users, through: web, workload: {reads: 1/s, sessions: 300, session_length: 1h}}}
faults: [{at: 1d, component: room, for: 1h}]
