nines: 1
title: Parts of which little is known
components:
  users: {kind: client}
  pump: {kind: node, domain: hall, failures: {leak: {mttf: 30d (20d..90d), mttr: 5h (4h..10h)}}}
  valve: {kind: node, failures: {stuck: {availability: 99 % (95 %..99.5 %), mttr: 1h}}}
domains:
  hall: {failures: {flood: {mttf: 20d, strike: {mode: leak, probability: 60 % (10 %..100 %)}}}}
groups:
  pumps: {policy: active_active, members: pump}
  valves: {policy: active_active, members: valve}
services:
  water: {from: users, through: pumps}
  steam: {from: users, through: valves}
objectives: {availability: 98 %}
