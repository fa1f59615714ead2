nines: 1
domains:
  room: {}
  rack: {failures: {surge: {mttf: 1y, strike: {mode: burnt}}}}
components:
  users: {kind: client}
  guests: {kind: client}
  a: {kind: node, domain: rack, failures: {crash: {mttf: 9d, mttr: 1h}}}
  b: {kind: node, forwards: true}
  sw: {kind: switch, latency: 1ms}
  nas: {kind: storage}
groups: {one: {policy: active_active, members: a}, two: {policy: active_active, members: b}}
services: {s: {from: users, through: one}}
crews: {ops: {size: 1}}
