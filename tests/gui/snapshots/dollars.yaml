# Priced in another currency than the others.
nines: 1
components: {users: {kind: client}, server: {kind: node, cost: {run: 90 USD/month}, failures: {crash: {mttf: 30d, mttr: 6h}}}}
groups: {serving: {policy: active_active, members: server}}
services: {shop: {from: users, through: serving}}
