nines: 1
components:
  users: {kind: client}
  n-1:
    kind: node
    failures:
      crash:
        mttf: 1y
        time_to_repair: lognormal(median=4h (2h..8h) p95=24h (12h..48h))
groups: {g: {policy: active_active, members: n-1}}
services: {s: {from: users, through: g}}
