# The group gets its health checks from topologies/editing/operations/default_settings.cpp.
components:
  web-1:
    kind: node
    part: server-x86
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
    source: round
  web-2:
    kind: node
    part: server-x86
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
    source: round
  web-3:
    kind: node
    part: server-x86
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
    source: round
groups:
  web: {policy: active_active, members: [web-1, web-2, web-3], min_healthy: 2}
layout:
  web-1: [0, -120]
  web-2: [0, 0]
  web-3: [0, 120]
