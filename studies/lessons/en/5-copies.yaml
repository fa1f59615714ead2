nines-lesson: 1
title: 5. Synchronous or asynchronous replication
about: A replica costs either lost writes or availability, unless it may drop out.
steps:
  - title: Predict, then break the primary
    topology: ../designs/one-replica
    text: |
      The primary acknowledges each write at once, and sends it to the replica 300 ms later. It gets
      20 writes a second.
    question: The primary fails. How many acknowledged writes are lost?
    answers:
      - {text: "none, they arrive later", below: 1}
      - {text: a handful, from: 1, below: 50}
      - {text: hundreds, from: 50}
    fail: db-1
    judged_by: lost_writes
    explanation: |
      **{lost_writes}** writes never reached the replica, although users were told that they were
      saved.
  - title: Fix
    design:
      when_broken: {lost_writes: 0}
      choices:
        - text: Send writes after 100 ms
          set: {db.replication.lag: 100ms}
        - text: Acknowledge only when both have it
          set: {db.replication: {mode: synchronous}}
          right: true
    explanation: This is **synchronous** replication.
  - title: Break again
    again: true
    explanation: |
      Lost writes: **{lost_writes}**. But look at the chart. Why do some requests still fail?
  - title: Predict, then break the replica
    question: Only the replica fails. What do users notice?
    answers:
      - {text: nothing, below: 1s}
      - {text: all writes fail, from: 1s}
    fail: db-2
    judged_by: outage
    explanation: A write needs both servers, so it fails while either is down.
  - title: Fix
    design:
      when_broken: {outage: 1min}
      choices:
        - text: A second synchronous replica
          set: {components.db-3: {type: server}}
        - text: Stop waiting for a failed replica
          set: {db.replication: {mode: in_sync_set, degrade_after: 10s}}
          right: true
    explanation: The primary waits only for the replicas in its **in-sync set**.
  - title: Break again
    again: true
    explanation: Writes paused for **{outage}**. Until the replica is back, they exist only once.
