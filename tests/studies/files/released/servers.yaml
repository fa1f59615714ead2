nines: 1
types:
  server: {failures: {crash: {mttf: 60d, mttr: 12h}}, cost: {buy: 900 EUR}}
components:
  users: {kind: client}
  app-[1..2]: {kind: node, type: server}
groups:
  app: {policy: active_standby, members: app-*, detection: perfect, takeover: 30s}
services: {site: {from: users, through: app}}
