nines: 1
title: Databases on both switches, each web server on one
types: {p: {failures: {f: {mttf: 90h, mttr: 10h}}}}
components:
  users: {kind: client}
  sw-[1..2]: {kind: switch, type: p}
  web-[1..2]: {kind: node, type: p}
  db-[1..2]: {kind: node, type: p}
links:
  up-1: {between: [users, sw-1]}
  up-2: {between: [users, sw-2]}
  w-1: {between: [sw-1, web-1]}
  w-2: {between: [sw-2, web-2]}
  d-1a: {type: p, between: [sw-1, db-1]}
  d-1b: {type: p, between: [sw-2, db-1]}
  d-2a: {type: p, between: [sw-1, db-2]}
  d-2b: {type: p, between: [sw-2, db-2]}
groups:
  web: {policy: active_active, members: web-*}
  db: {policy: active_active, members: db-*}
services: {s: {from: users, through: [web, db]}}
