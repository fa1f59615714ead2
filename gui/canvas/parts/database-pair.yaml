# The group gets its lag, detection and failover time from topologies/editing/operations/default_settings.cpp.
components:
  db-1:
    kind: node
    part: server-x86
    failures:
      software: {mttf: 120d, time_to_repair: lognormal(median=3min p95=20min)}
    source: round
  db-2:
    kind: node
    part: server-x86
    failures:
      software: {mttf: 120d, time_to_repair: lognormal(median=3min p95=20min)}
    source: round
groups:
  db: {policy: primary_replica, members: [db-1, db-2]}
layout:
  db-1: [0, -60]
  db-2: [0, 60]
