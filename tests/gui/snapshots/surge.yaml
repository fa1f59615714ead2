# One surge in the rack strikes both servers.
nines: 1
domains: {rack: {failures: {surge: {mttf: 5y, strike: {mode: burnt}}}}}
components:
  users: {kind: client}
  server-[1..2]: {kind: node, domain: rack, failures: {burnt: {time_to_failure: never, mttr: 4h}}}
groups: {serving: {policy: active_active, members: server-*}}
services: {shop: {from: users, through: serving}}
