nines: 1
title: Roles that move between machines
components:
  users: {kind: client}
  a-[1..2]: {kind: node, failures: {blip: {mttf: 2d, time_to_repair: 2s}, crash: {mttf: 9d, mttr: 1h}, deaf: {mttf: 12d, mttr: 5min, effect: mute}}}
  web-[1..2]: {kind: node, capacity: 30/s, domain: room, failures: {hang: {mttf: 6d, mttr: 20min, effect: hang}}, restart: 40s}
domains:
  room: {failures: {power: {mttf: 20d, mttr: 10min}}}
groups:
  pair: {policy: active_standby, members: a-*, detection: {heartbeat: {interval: 2s, misses: 3}}, takeover: 5s, failback: automatic, failback_after: 10min, failback_takes: 3s}
  web: {policy: active_active, members: web-*, detection: {health_check: {interval: 5s, fall: 2}}, sessions: sticky}
services:
  app: {from: users, through: [web, pair], workload: {reads: 10/s, sessions: 500}}
work:
  patches: {of: pair, when: {every: 1week, day: wed, hours: 01:00-05:00}, takes: 10min}
  release: {of: web, when: {every: 1week, day: thu, hours: 10:00-12:00}, takes: 2min, announced: false}
