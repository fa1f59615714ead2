# Repairs took as long as a file beside it says.
nines: 1
components: {users: {kind: client}, server: {kind: node, failures: {crash: {mttf: 30d, time_to_repair: empirical(file=repairs.csv)}}}}
groups: {serving: {policy: active_active, members: server}}
services: {shop: {from: users, through: serving}}
