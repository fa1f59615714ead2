# Two services, one through both servers; nothing has a memory, so that it can be solved.
nines: 1
title: One of each
components:
  users: {kind: client}
  server: {kind: node, cost: {run: 100 EUR/month}, failures: {crash: {mttf: 30d, mttr: 6h}}}
  other: {kind: node, failures: {crash: {mttf: 60d, mttr: 6h}}}
groups: {serving: {policy: active_active, members: server}, helping: {policy: active_active, members: other}}
services: {shop: {from: users, through: serving}, help: {from: users, through: [serving, helping]}}
