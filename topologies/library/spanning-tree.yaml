# yaml-language-server: $schema=../topology.schema.json
# Topic: networks
#
# An access switch has two uplinks, of which the spanning tree protocol (STP) blocks the second.
# When the first uplink or the root switch fails, the blocked port listens and learns for 30 s
# before it forwards. The repair interrupts traffic for another 30 s. Rapid STP (RSTP) needs about a
# second: try `--set uplinks.failover=1s --set uplinks.failback_takes=1s`.
#
# Sources: HPE and H3C switch manuals, STP timers: forward delay 15 s, max age 20 s. If the port
# stays up during a failure, the switch first waits for max age: set `failover: 50s`.
nines: 1
title: Spanning tree with one forwarding and one blocked uplink
source: round  # values without their own source are round-number estimates

types:
  cable: {failures: {cut: {mttf: 5y, mttr: 4h}}}

components:
  staff: {kind: client}
  access: {kind: switch, depends_on: uplinks}  # cut off while its uplinks fail over
  core-[1..2]: {kind: switch, failures: {hardware: {mttf: 10y, mttr: 4h}}}
  server: {kind: node, failures: {}}

links:
  desk:  {between: [staff, access]}
  up-1:  {between: [access, core-1], type: cable}
  up-2:  {between: [access, core-2], type: cable}
  trunk: {between: [core-1, core-2], type: cable}
  port:  {between: [server, core-*]}

groups:
  uplinks:
    policy: active_standby
    members: [up-1, up-2]
    detection: perfect  # the port goes down
    failover: 30s
    failback: automatic
    failback_takes: 30s
    source: "derived: STP timers: twice the default forward delay of 15 s"
  app: {policy: active_active, members: server}

services:
  intranet: {from: staff, through: app}
