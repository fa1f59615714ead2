nines: 1
title: One web server on two switches; either path will do
types: {p: {failures: {f: {mttf: 90h, mttr: 10h}}}}
components:
  users: {kind: client}
  sw-[1..2]: {kind: switch, type: p}
  web: {kind: node, type: p}
links:
  up-1: {type: p, between: [users, sw-1]}
  up-2: {type: p, between: [users, sw-2]}
  down-1: {type: p, between: [sw-1, web]}
  down-2: {type: p, between: [sw-2, web]}
groups: {web-tier: {policy: active_active, members: web}}
services: {s: {from: users, through: web-tier}}
