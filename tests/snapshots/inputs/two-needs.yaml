nines: 1
types:
  server: {failures: {crash: {mttf: 100d, mttr: 1d}}, cost: {run: 100 USD/month}}
components:
  users:    {kind: client}
  a-[1..2]: {kind: node, type: server}
  b-[1..2]: {kind: node, type: server}
groups:
  ga: {policy: active_active, members: a-*}
  gb: {policy: active_active, members: b-*}
services:
  loose:  {from: users, through: ga}
  strict: {from: users, through: gb, objectives: {availability: 99.9 %}}
objectives: {availability: 99.5 %}
