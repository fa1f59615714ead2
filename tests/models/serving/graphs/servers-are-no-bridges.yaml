nines: 1
title: Web servers on both switches do not carry what is not for them; the firewall does
types: {p: {failures: {f: {mttf: 90h, mttr: 10h}}}}
components:
  users: {kind: client}
  sw-[1..2]: {kind: switch}
  fw: {kind: firewall, type: p}
  web-[1..2]: {kind: node, type: p}
  batch: {kind: node, type: p}
  db: {kind: node, type: p}
links:
  u: {between: [users, sw-1]}
  w-1a: {type: p, between: [web-1, sw-1]}
  w-1b: {type: p, between: [web-1, sw-2]}
  w-2a: {type: p, between: [web-2, sw-1]}
  b-1: {between: [batch, sw-1]}
  fw-1: {type: p, between: [fw, sw-1]}
  fw-2: {type: p, between: [fw, sw-2]}
  d: {between: [db, sw-2]}
groups:
  web: {policy: active_active, members: web-*}
  jobs: {policy: active_active, members: batch}
  data: {policy: active_active, members: db}
services: {s: {from: users, through: [web, jobs, data]}}
