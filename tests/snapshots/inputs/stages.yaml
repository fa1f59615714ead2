nines: 1
title: Repairs in several stages, an hour on average
components:
  users: {kind: client}
  a-1: {kind: node, failures: {crash: {mttf: 99h, time_to_repair: erlang(k=3 mean=1h)}}}
  b-1: {kind: node, failures: {crash: {mttf: 99h, time_to_repair: gamma(shape=2 scale=30min)}}}
  c-1: {kind: node, failures: {crash: {mttf: 99h, time_to_repair: hyperexponential(50%=30min 50%=90min)}}}
  d-1: {kind: node, failures: {crash: {mttf: 99h, time_to_repair: mixture(75%=erlang(k=2 mean=20min) 25%=exponential(mean=3h))}}}
  e-1: {kind: node, failures: {crash: {time_to_failure: erlang(k=2 mean=99h), mttr: 1h}}}
groups:
  a: {policy: active_active, members: a-1}
  b: {policy: active_active, members: b-1}
  c: {policy: active_active, members: c-1}
  d: {policy: active_active, members: d-1}
  e: {policy: active_active, members: e-1}
services:
  erlang: {from: users, through: a}
  gamma: {from: users, through: b}
  two-kinds: {from: users, through: c}
  mixture: {from: users, through: d}
  lives: {from: users, through: e}
