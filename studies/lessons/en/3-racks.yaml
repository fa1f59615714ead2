nines-lesson: 1
title: 3. What a second rack buys
about: Things that share a fate are not redundant.
steps:
  - title: Everything twice
    topology: two-racks-shared-power
    text: |
      Two racks, two of every device. The areas on the canvas are **failure domains**: what is in one
      shares its fate.
    question: What is the single point of failure?
    answers:
      - {text: the databases, point: db-1}
      - {text: the power feed, point: "domain:feed"}
      - {text: "there is none, everything is doubled", below: 1}
    points: true
    judged_by: points
    explanation: |
      One feed under two racks makes one rack of them. Drawings of redundant systems forget such common
      causes.
  - title: Watch it go dark
    topology: two-racks-shared-power
    text: In playback the power feed fails. Violet components are **masked**, which means without power, not broken.
    question: Does the shop go on?
    answers:
      - {text: "yes, on the other rack", below: 1s}
      - {text: no, from: 1s}
    fail: "domain:feed"
    judged_by: outage
    explanation: |
      Nothing serves until the feed is repaired: a click on it offers that. Even then the servers do not
      come back at once, since they restart.
  - title: A second feed
    topology: two-racks-shared-power
    text: "One key changes, `needs_any`: each rack needs any of two feeds."
    question: How many more nines does the second feed bring?
    answers:
      - {text: less than one, below: 1}
      - {text: between one and two, from: 1, below: 2}
      - {text: two or more, from: 2}
    compare_with: two-racks-dual-feeds
    judged_by: nines_gained
    explanation: |
      Downtime: **{downtime_change}** a year, {nines_gained} nines more. Both designs ran under the same
      random failures, so that only the feed makes the difference.
