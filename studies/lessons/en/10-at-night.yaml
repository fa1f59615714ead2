nines-lesson: 1
title: 10. Three in the morning
about: How much downtime a manual failover costs.
steps:
  - title: Predict, then break
    topology: on-call
    text: |
      The replica is ready, but the on-call engineer must promote it, which takes 10 minutes. It is
      3 in the morning.
    question: The primary fails. How long is the shop down?
    answers:
      - {text: "seconds, there is a replica", below: 1min}
      - {text: about 10 minutes, from: 1min, below: 20min}
      - {text: half an hour or more, from: 20min}
    fail: db-1
    at: 3h
    judged_by: outage
    explanation: |
      **{outage}**. Most of it passed before anyone was at a keyboard.
  - title: Fix
    design:
      when_broken: {outage: 1min}
      choices:
        - text: A script that promotes in 1 minute
          set: {db.manual_failover: by(ops 1min)}
        - text: Automatic failover
          set:
            db.detection: {heartbeat: {interval: 1s, misses: 10}}
            db.failover: 20s
            db.automatic: 95 %
          right: true
    explanation: |
      The automation works in 95 % of the cases. In the others, someone still has to wake up.
  - title: Break again
    again: true
    explanation: The shop was back after **{outage}**, before the engineer was even paged.
