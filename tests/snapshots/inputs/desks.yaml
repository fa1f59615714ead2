nines: 1
title: 'Desks, files & the "old" printer'
components:
  users: {kind: client}
  desk-[1..2]: {kind: node, capacity: 90/s, failures: {crash: {mttf: 20d, mttr: 2h}}, cost: {buy: 3000 EUR, run: 10 EUR/month, repair: 40 EUR}}
  files: {kind: node, failures: {disk: {mttf: 60d, mttr: 8h, repair_cost: 200 EUR}}}
  -printer: {kind: node, failures: {jam: {mttf: 25d, mttr: 150min}}}
groups:
  desks: {policy: active_active, members: desk-*}
  files-group: {policy: active_active, members: files}
  printers: {policy: active_active, members: -printer}
services:
  mail: {from: users, through: desks, workload: {reads: 2400/min}, serves_at_least: 90 %}
  파일: {from: users, through: [desks, files-group], downtime_cost: 2 EUR/min}
  -print: {from: users, through: printers}
costs: {lifetime: 3y}
objectives: {availability: 99 %, rto: 3h}
