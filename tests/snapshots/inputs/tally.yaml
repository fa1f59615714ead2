nines: 1
title: A porter whose deputy often oversleeps
components:
  users: {kind: client}
  porter-[1..2]: {kind: node, failures: {ill: {mttf: 900y, time_to_repair: 9d}}}
groups: {gate: {policy: active_standby, members: porter-*, detection: {heartbeat: {interval: 1s}}, takeover: 4s, fails_on_demand: 50 %}}
services: {entrance: {from: users, through: gate}}
