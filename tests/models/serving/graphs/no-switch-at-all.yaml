nines: 1
title: Cables from machine to machine; each pair is joined directly or not at all
types: {p: {failures: {f: {mttf: 90h, mttr: 10h}}}}
components:
  users: {kind: client}
  web-[1..3]: {kind: node, type: p}
  db-[1..2]: {kind: node, type: p}
links:
  u-1: {type: p, between: [users, web-1]}
  u-2: {type: p, between: [users, web-2]}
  u-3: {type: p, between: [users, web-3]}
  c-11: {type: p, between: [web-1, db-1]}
  c-21: {type: p, between: [web-2, db-1]}
  c-22: {type: p, between: [web-2, db-2]}
  c-32: {type: p, between: [web-3, db-2]}
groups:
  web: {policy: active_active, members: web-*}
  db: {policy: active_active, members: db-*}
services: {s: {from: users, through: [web, db]}}
