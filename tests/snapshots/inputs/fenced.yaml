nines: 1
title: A member that only fencing stops has a restart
components:
  users: {kind: client}
  n-1: {kind: node, failures: {f: {mttf: 100h, mttr: 1h}}}
  n-2: {kind: node, restart: 5min}
groups: {g: {policy: active_standby, members: n-*, detection: heartbeat, fencing: true}}
services: {s: {from: users, through: g}}
