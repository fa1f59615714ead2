# Of two services one is down once, the other twice: exported soon.
nines: 1
components: {users: {kind: client}, server: {kind: node}, other: {kind: node}}
groups: {left-servers: {policy: active_active, members: server}, more-servers: {policy: active_active, members: other}}
services: {shop: {from: users, through: left-servers}, help: {from: users, through: more-servers}}
faults:
  - {at: 3d, component: server, for: 1h}
  - {at: 5d, component: other, for: 2h}
  - {at: 7d, component: other, for: 8h}
