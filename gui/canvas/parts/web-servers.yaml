# The group gets its health checks from topologies/editing/text/default_settings.cpp.
components:
  web-1:
    kind: node
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
    source: round
  web-2:
    kind: node
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
    source: round
  web-3:
    kind: node
    failures:
      software: {mttf: 60d, time_to_repair: lognormal(median=3min p95=20min)}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
    source: round
groups:
  web: {policy: active_active, members: [web-1, web-2, web-3], min_healthy: 2}
layout:
  web-1: [0, -120]
  web-2: [0, 0]
  web-3: [0, 120]
