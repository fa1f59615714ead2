nines: 1
title: Names with a dot, and lives from a file beside this one
components:
  users: {kind: client}
  db: {kind: node, failures: {crash: {mttf: 20d, mttr: 1h}}}
  db.eu: {kind: node, failures: {crash: {time_to_failure: empirical(file=ages.txt), mttr: 1h}}}
groups: {one: {policy: active_active, members: db}, two: {policy: active_active, members: db.eu}}
services: {all: {from: users, through: one}, eu: {from: users, through: two}}
