nines: 1
components:
  users: {kind: client}
  sack: {kind: node, failures: {tear: {mttf: 20d, mttr: 20min}, fire: {mttf: 9000y, mttr: 90d}, flood: {mttf: 2000y, mttr: 20d}}}
groups: {sacks: {policy: active_active, members: sack}}
services: {corn: {from: users, through: sacks}}
