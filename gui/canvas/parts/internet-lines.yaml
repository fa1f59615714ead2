# The group gets its detection time from topologies/editing/operations/default_settings.cpp.
components:
  isp-1: {kind: internet, part: internet-line}
  isp-2: {kind: internet, part: internet-line}
groups:
  isp: {policy: active_standby, members: [isp-1, isp-2]}
layout:
  isp-1: [0, -60]
  isp-2: [0, 60]
