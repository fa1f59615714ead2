nines: 1
title: Single servers that hardly ever fail, for long or for a moment
components:
  users: {kind: client}
  a: {kind: node, failures: {disk: {mttf: 9000y, mttr: 20h}, daemon: {mttf: 5000y, mttr: 5min}}}
  b: {kind: node, failures: {daemon: {mttf: 5000y, mttr: 5min}, disk: {mttf: 9000y, mttr: 20h}}}
groups: {g: {policy: active_active, members: a}, h: {policy: active_active, members: b}}
services: {s: {from: users, through: g}, t: {from: users, through: h}}
