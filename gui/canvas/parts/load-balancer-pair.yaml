# The group gets its VRRP timers from topologies/editing/text/default_settings.cpp.
components:
  lb-1:
    kind: load_balancer
    failures:
      software: {mttf: 180d, mttr: 5min}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
    source: round
  lb-2:
    kind: load_balancer
    failures:
      software: {mttf: 180d, mttr: 5min}
      hardware: {effect: silent, mttf: 4y, time_to_repair: lognormal(mean=8h cv=0.8)}
    source: round
groups:
  edge: {policy: active_standby, members: [lb-1, lb-2]}
layout:
  lb-1: [0, -60]
  lb-2: [0, 60]
