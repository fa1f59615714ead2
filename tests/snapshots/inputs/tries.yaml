nines: 1
title: Requests that are sent again to a server that is away for 40 seconds
components:
  users: {kind: client}
  a-[1..2]: {kind: node}
  b-[1..2]: {kind: node}
  c-[1..2]: {kind: node}
  d-[1..2]: {kind: node}
  e-[1..2]: {kind: node}
  f-[1..2]: {kind: node}
groups:
  silent: {policy: active_active, members: a-*, retries: 2, connect_timeout: 5s, detection: {health_check: {interval: 1h}}}
  refusing: {policy: active_active, members: b-*, retries: 2, connect_timeout: 5s, detection: {health_check: {interval: 1h}}}
  too-late: {policy: active_active, members: c-*, retries: 3, redispatch: last, connect_timeout: 5s, gives_up_after: 14s, detection: {health_check: {interval: 1h}}}
  in-time: {policy: active_active, members: d-*, retries: 3, redispatch: last, connect_timeout: 5s, gives_up_after: 16s, detection: {health_check: {interval: 1h}}}
  noticed: {policy: active_active, members: e-*, retries: 2, connect_timeout: 5s, detection: {delay: {down: 10s}}}
  moved: {policy: active_active, members: f-*, retries: 2, redispatch: once_down, connect_timeout: 5s, detection: {delay: {down: 10s}}}
services:
  silent: {from: users, through: silent, workload: {reads: 20/s}}
  refusing: {from: users, through: refusing, workload: {reads: 20/s}}
  too-late: {from: users, through: too-late, workload: {reads: 20/s}}
  in-time: {from: users, through: in-time, workload: {reads: 20/s}}
  noticed: {from: users, through: noticed, workload: {reads: 20/s}}
  moved: {from: users, through: moved, workload: {reads: 20/s}}
faults:
  - {at: 1h, component: a-1, effect: silent, for: 40s}
  - {at: 1h, component: b-1, effect: crash, for: 40s}
  - {at: 1h, component: c-1, effect: silent, for: 40s}
  - {at: 1h, component: d-1, effect: silent, for: 40s}
  - {at: 1h, component: e-1, effect: silent, for: 40s}
  - {at: 1h, component: f-1, effect: silent, for: 40s}
