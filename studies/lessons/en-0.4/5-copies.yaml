nines-lesson: 1
title: 5. Synchronous or asynchronous replication
about: A remote replica costs either write latency or lost data.
steps:
  - title: Acknowledged writes
    topology: two-sites-asynchronous
    text: |
      A database has a replica 60 ms away. With asynchronous replication, the primary acknowledges a
      write at once and sends it to the replica a little later. The dashed arrow is the replication
      stream.
    question: The primary fails and the replica takes over. What happens to the last 300 ms of writes?
    answers:
      - {text: they are lost, from: 1}
      - {text: they arrive later, below: 1}
    fail: db-1
    judged_by: lost_writes
    explanation: |
      **{lost_writes}** writes are lost, although each of them had been acknowledged to the user.
  - title: Why not wait for the replica?
    topology: two-sites-asynchronous
    text: With synchronous replication, a write is acknowledged only once both servers have it, after a round trip of 120 ms. No acknowledged write is lost.
    question: What does it cost besides the 120 ms?
    answers:
      - {text: nothing, below: 1.2}
      - {text: "availability: no writes while either server is down", from: 1.2}
    compare_with: two-sites-synchronous
    judged_by: downtime_ratio
    explanation: |
      *Downtime per year*: **{downtime_change}**, because writes stop whenever either server is
      down. *Lost writes per year*: {lost_change}. Most products also offer a middle ground,
      semi-synchronous replication.
