nines-lesson: 1
title: 5. Synchronous against asynchronous
about: "Time or data: what a copy in another place costs."
steps:
  - title: What was acknowledged
    topology: two-sites-asynchronous
    text: |
      A database with a copy 60 ms away. Asynchronous means that a write is acknowledged as soon as the
      primary has it, and sent a little later. The dashed arrow is the replication stream.
    question: The primary dies and the copy takes over. What happens to the writes of the last 300 ms?
    answers:
      - {text: they are lost, from: 1}
      - {text: they arrive later, below: 1}
    fail: db-1
    judged_by: lost_writes
    explanation: |
      **{lost_writes}** writes are lost. Users were told "done" for each of them.
  - title: Then wait for the copy?
    topology: two-sites-asynchronous
    text: "Synchronous means that a write is acknowledged when both have it: 60 ms later. Nothing is ever lost."
    question: What does it cost besides the 60 ms?
    answers:
      - {text: nothing, below: 1.2}
      - {text: "availability: no writes while either of the two is down", from: 1.2}
    compare_with: two-sites-synchronous
    judged_by: downtime_ratio
    explanation: |
      Downtime: **{downtime_change}** a year, since writes stop whenever one of the two is down. Lost
      writes: {lost_change} a year. Most products let you choose in between, as in
      *mysql-semi-synchronous*.
