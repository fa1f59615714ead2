nines: 1
title: Balancers in line, so that the database is reached through them
types: {p: {failures: {f: {mttf: 90h, mttr: 10h}}}}
components:
  users: {kind: client}
  lb-[1..2]: {kind: load_balancer, type: p, forwards: true}
  web-[1..2]: {kind: node, type: p}
  db: {kind: node, type: p}
links:
  up-1: {between: [users, lb-1]}
  up-2: {between: [users, lb-2]}
  w-1: {type: p, between: [lb-1, web-1]}
  w-2: {type: p, between: [lb-2, web-2]}
  d-1: {type: p, between: [lb-1, db]}
  d-2: {type: p, between: [lb-2, db]}
groups:
  edge: {policy: active_active, members: lb-*}
  web: {policy: active_active, members: web-*}
  data: {policy: active_active, members: db}
services: {s: {from: users, through: [edge, web, data]}}
