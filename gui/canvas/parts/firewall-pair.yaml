# The group gets its VRRP timers from topologies/editing/operations/default_settings.cpp.
components:
  fw-1: {kind: firewall, part: firewall}
  fw-2: {kind: firewall, part: firewall}
groups:
  fw: {policy: active_standby, members: [fw-1, fw-2]}
layout:
  fw-1: [0, -60]
  fw-2: [0, 60]
