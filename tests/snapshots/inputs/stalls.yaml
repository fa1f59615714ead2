nines: 1
components:
  users: {kind: client}
  kettle: {kind: node, capacity: 9/min, failures: {cold: {mttf: 9d, mttr: 5h}}}
  oven: {kind: node, failures: {cold: {mttf: 4d, mttr: 9h}}}
groups: {kettles: {policy: active_active, members: kettle}, ovens: {policy: active_active, members: oven}}
services:
  tea: {from: users, through: kettles, workload: {reads: 2/min}, downtime_cost: 9 EUR/h}
  cake: {from: users, through: ovens, workload: {reads: 3/min}, downtime_cost: 5 EUR/h}
