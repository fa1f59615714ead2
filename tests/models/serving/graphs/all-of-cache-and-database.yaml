nines: 1
title: A web server must reach a cache and a database; two halves of a server make none
types: {p: {failures: {f: {mttf: 90h, mttr: 10h}}}}
components:
  users: {kind: client}
  sw: {kind: switch}
  web-[1..2]: {kind: node, type: p}
  cache-[1..2]: {kind: node, type: p}
  db-[1..2]: {kind: node, type: p}
links:
  u: {between: [users, sw]}
  w-1: {between: [web-1, sw]}
  w-2: {between: [web-2, sw]}
  c-1: {type: p, between: [web-1, cache-1]}
  c-2: {type: p, between: [web-2, cache-2]}
  d-1: {type: p, between: [web-1, db-1]}
  d-2: {type: p, between: [web-2, db-2]}
groups:
  web: {policy: active_active, members: web-*}
  cache: {policy: active_active, members: cache-*}
  db: {policy: active_active, members: db-*}
services: {s: {from: users, through: [web, {all: [cache, db]}]}}
