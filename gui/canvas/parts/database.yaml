components:
  db-1:
    kind: node
    part: server-x86
    failures:
      software: {mttf: 120d, time_to_repair: lognormal(median=3min p95=20min)}
    source: round
groups:
  db: {policy: primary_replica, members: [db-1]}
