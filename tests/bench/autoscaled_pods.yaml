nines: 1
title: Benchmark, autoscaled pods with a daily load and surges
components:
  users: {kind: client}
  pod-[1..30]: {kind: node, capacity: 50/s, failures: {crash: {mttf: 20d, mttr: 2min}}}
groups:
  app:
    policy: active_active
    members: pod-*
    detection: {delay: {down: uniform(20s 30s), up: uniform(0s 10s)}}
    scaling: {min: 3, target: 70 %, start: 1min}
services:
  app:
    from: users
    through: app
    workload: {reads: 300/s}
    profile:
      night: {hours: 20:00-08:00, load: 40 %}
    surges:
      campaign: {when: {mean: 30d}, load: 300 %, lasts: 1h}
