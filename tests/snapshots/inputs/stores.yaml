nines: 1
components:
  users: {kind: client}
  a-[1..2]: {kind: node, failures: {crash: {mttf: 10d, mttr: 1h}}}
  b-[1..2]: {kind: node, failures: {crash: {mttf: 10d, mttr: 1h}}}
groups:
  orders: {policy: primary_replica, members: a-*, replication: {lag: 2s}, detection: perfect}
  mail: {policy: primary_replica, members: b-*, replication: {lag: 1s}, detection: perfect}
services:
  orders: {from: users, through: orders, workload: {writes: 10/s}}
  mail: {from: users, through: mail, workload: {writes: 10/s}}
costs: {lost_write: 1 EUR}
