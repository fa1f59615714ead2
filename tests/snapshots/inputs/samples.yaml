nines: 1
title: Lives and repairs as they were measured
components:
  users: {kind: client}
  m-[1..2]: {kind: node, age: 3d, failures: {f: &worn {time_to_failure: empirical(file=ages.txt), time_to_repair: empirical(file=repairs.csv)}}}
  k: {kind: node, failures: {f: *worn, g: {<<: [*worn], time_to_failure: 9d}}}
groups: {g: {policy: active_active, members: m-*}, h: {policy: active_active, members: k}}
services: {s: {from: users, through: g}, t: {from: users, through: h}}
