nines: 1
title: Two web servers must have a path to the database; one that has none does not count
types: {p: {failures: {f: {mttf: 90h, mttr: 10h}}}}
components:
  users: {kind: client}
  front: {kind: switch}
  back-[1..2]: {kind: switch, type: p}
  web-[1..3]: {kind: node, type: p}
  db: {kind: node, type: p}
links:
  u: {between: [users, front]}
  f-1: {between: [front, web-1]}
  f-2: {between: [front, web-2]}
  f-3: {between: [front, web-3]}
  b-1: {type: p, between: [web-1, back-1]}
  b-2: {type: p, between: [web-2, back-1]}
  b-3: {type: p, between: [web-3, back-2]}
  d-1: {between: [back-1, db]}
  d-2: {between: [back-2, db]}
groups:
  web: {policy: active_active, members: web-*, need: 2}
  data: {policy: active_active, members: db}
services: {s: {from: users, through: [web, data]}}
