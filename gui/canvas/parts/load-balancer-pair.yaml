# The group gets its VRRP timers from topologies/editing/operations/default_settings.cpp.
components:
  lb-1: {kind: load_balancer, part: load-balancer-appliance}
  lb-2: {kind: load_balancer, part: load-balancer-appliance}
groups:
  edge: {policy: active_standby, members: [lb-1, lb-2]}
layout:
  lb-1: [0, -60]
  lb-2: [0, 60]
