nines: 1
title: Pumps that wear out, and what is done about it
types:
  pump: {failures: {wear: {time_to_failure: weibull(shape=2 scale=73d), time_to_repair: 1min, renews: false}}}
components:
  users: {kind: client}
  pump-1: {kind: node, type: pump}
  pump-2: {kind: node, type: pump, age: 73d}
  pump-3: {kind: node, type: pump, failures: {wear: {replaced: {after: 73d, takes: 1s}}}}
  pump-4: {kind: node, type: pump}
groups:
  one: {policy: active_active, members: pump-1}
  two: {policy: active_active, members: pump-2}
  three: {policy: active_active, members: pump-3}
  four: {policy: active_active, members: pump-4}
services:
  new: {from: users, through: one}
  used: {from: users, through: two}
  replaced: {from: users, through: three}
  overhauled: {from: users, through: four}
work:
  overhaul: {of: four, when: {every: 73d}, takes: 1s, renews: true}
