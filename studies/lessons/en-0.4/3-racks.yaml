nines-lesson: 1
title: 3. What a second rack is worth
about: Components that fail together are not redundant.
steps:
  - title: Two of everything
    topology: two-racks-shared-power
    text: |
      There are two racks and at least two of every device. The areas on the canvas are **failure
      domains**: when a domain fails, everything in it goes down.
    question: What is the single point of failure?
    answers:
      - {text: the databases, point: db-1}
      - {text: the power feed, point: "domain:feed"}
      - {text: "there is none, everything is redundant", below: 1}
    points: true
    judged_by: points
    explanation: |
      Both racks depend on one power *feed*, so they go down together. Architecture diagrams often
      leave out such common causes of failure.
  - title: Watch the power fail
    topology: two-racks-shared-power
    text: |
      In this playback the power *feed* fails. Nothing else breaks.
    question: Does the shop stay up?
    answers:
      - {text: "yes, on the other rack", below: 1s}
      - {text: no, from: 1s}
    fail: "domain:feed"
    judged_by: outage
    explanation: |
      The components marked *no power* are not broken, but the shop is down until the feed is
      repaired. Click the *feed* to repair it. Even then the servers need a few minutes to restart.
  - title: A second feed
    topology: two-racks-shared-power
    text: |
      Suppose that we add a second power feed, and that each rack stays up as long as either feed
      works.
    question: How many nines does the second feed add?
    answers:
      - {text: less than one, below: 1}
      - {text: between one and two, from: 1, below: 2}
      - {text: two or more, from: 2}
    compare_with: two-racks-dual-feeds
    judged_by: nines_gained
    explanation: |
      Downtime: **{downtime_change}** per year, a gain of {nines_gained} nines. Both designs were
      simulated with the same random numbers, so the difference comes from the feed alone.
