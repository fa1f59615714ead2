nines: 1
title: Short takeovers, and hosts that seldom fail together
components:
  users: {kind: client}
  lb-[1..2]: {kind: node, failures: {crash: {mttf: 20d, mttr: 3min}, host: {mttf: 2y, mttr: 8h}}}
groups: {edge: {policy: active_standby, members: lb-*, detection: {delay: {down: 1s}}}}
services: {site: {from: users, through: edge}}
