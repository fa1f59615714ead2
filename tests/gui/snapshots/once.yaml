# One fault at a time that is written: figures are told by run, not by year.
nines: 1
components: {users: {kind: client}, n: {kind: node}}
groups: {serving: {policy: active_active, members: n}}
services: {shop: {from: users, through: serving}}
objectives: {availability: 98.7 %}
faults: [{when: {at: 3d}, of: n, for: 3h}]
