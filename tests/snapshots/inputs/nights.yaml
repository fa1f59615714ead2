nines: 1
title: Two tills that are cleaned in the same night
components:
  users: {kind: client}
  till-[1..2]: {kind: node}
groups: {left: {policy: active_active, members: till-1}, right: {policy: active_active, members: till-2}}
services: {sales: {from: users, through: [{any: [left, right]}]}}
work:
  cleaning: {of: left, when: {every: 10d}, takes: 1h}
  counting: {of: right, when: {every: 10d}, takes: 2h}
