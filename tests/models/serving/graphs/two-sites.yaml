nines: 1
title: Two sites; a web server whose trunk is cut is left with the database of its own site
types: {p: {failures: {f: {mttf: 90h, mttr: 10h}}}}
components:
  users: {kind: client}
  sw-[1..2]: {kind: switch, type: p}
  web-[1..2]: {kind: node, type: p}
  db-[1..2]: {kind: node, type: p}
links:
  up-1: {between: [users, sw-1]}
  up-2: {between: [users, sw-2]}
  trunk: {type: p, between: [sw-1, sw-2]}
  w-1: {between: [sw-1, web-1]}
  w-2: {between: [sw-2, web-2]}
  d-1: {between: [sw-1, db-1]}
  d-2: {between: [sw-2, db-2]}
groups:
  web: {policy: active_active, members: web-*}
  db: {policy: active_active, members: db-*}
services: {s: {from: users, through: [web, db]}}
