nines: 1
title: With the trunk cut only the client links the two halves, and a client forwards nothing
types: {p: {failures: {f: {mttf: 90h, mttr: 10h}}}}
components:
  users: {kind: client}
  sw-[1..2]: {kind: switch, type: p}
  web: {kind: node, type: p}
  db: {kind: node, type: p}
links:
  up-1: {type: p, between: [users, sw-1]}
  up-2: {type: p, between: [users, sw-2]}
  trunk: {type: p, between: [sw-1, sw-2]}
  w: {type: p, between: [sw-1, web]}
  d: {type: p, between: [sw-2, db]}
groups:
  web-tier: {policy: active_active, members: web}
  data: {policy: active_active, members: db}
services: {s: {from: users, through: [web-tier, data]}}
