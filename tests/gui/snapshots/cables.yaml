# Two cables between the same two, a link with a failure, and a link that is written as a block.
nines: 1
components:
  users: {kind: client}
  left: {kind: switch}
  right: {kind: switch}
  server: {kind: node}
links:
  up: {between: [users, left]}
  cable-[1..2]: {between: [left, right], failures: {cut: {mttf: 90d, mttr: 4h}}}
  down:
    between: [right, server]
groups: {serving: {policy: active_active, members: server}}
services: {shop: {from: users, through: serving}}
