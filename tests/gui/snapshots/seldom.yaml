# In most years nothing happens; in the others it takes so long that the average misses its target.
nines: 1
components: {users: {kind: client}, server: {kind: node, failures: {fire: {mttf: 5y, mttr: 30d}}}}
groups: {serving: {policy: active_active, members: server}}
services: {shop: {from: users, through: serving}}
objectives: {availability: 99.5 %, rto: 1d}
