# Of two services one is down once, the other twice: exported soon.
nines: 1
components: {users: {kind: client}, server: {kind: node}, other: {kind: node}}
groups: {left-servers: {policy: active_active, members: server}, more-servers: {policy: active_active, members: other}}
services: {shop: {from: users, through: left-servers}, help: {from: users, through: more-servers}}
faults:
  - {when: {at: 3d}, of: server, for: 1h}
  - {when: {at: 5d}, of: other, for: 2h}
  - {when: {at: 7d}, of: other, for: 8h}
