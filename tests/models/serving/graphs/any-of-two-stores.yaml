nines: 1
title: Two stores as alternatives, one of which needs a SAN over the network
types: {p: {failures: {f: {mttf: 90h, mttr: 10h}}}}
components:
  users: {kind: client}
  sw-[1..2]: {kind: switch, type: p}
  web-[1..2]: {kind: node, type: p}
  fast: {kind: node, type: p, needs: san}
  slow-[1..2]: {kind: node, type: p}
  san: {kind: storage, type: p}
links:
  u-1: {between: [users, sw-1]}
  u-2: {between: [users, sw-2]}
  w-1: {between: [web-1, sw-1]}
  w-2: {between: [web-2, sw-2]}
  trunk: {type: p, between: [sw-1, sw-2]}
  f: {between: [fast, sw-1]}
  s: {type: p, between: [san, sw-2]}
  l-1: {between: [slow-1, sw-1]}
  l-2: {between: [slow-2, sw-2]}
groups:
  web: {policy: active_active, members: web-*}
  fast-store: {policy: active_active, members: fast}
  slow-store: {policy: active_active, members: slow-*, need: 2}
services: {s: {from: users, through: [web, {any: [fast-store, slow-store]}]}}
