nines-lesson: 1
title: 3. What a second rack is worth
about: Components that fail together are not redundant.
steps:
  - title: Predict, then break a rack
    topology: ../designs/one-feed
    text: The grey areas are **failure domains**. When one fails, everything in it goes down.
    question: The breaker of rack-a trips. Does the shop stay up?
    answers:
      - {text: "yes, on the other rack", below: 1s}
      - {text: "no", from: 1s}
    fail: rack-a
    judged_by: outage
    explanation: |
      *rack-b* has one of everything, and serves all requests.
  - title: Predict, then break the feed
    text: Both racks get their power from the *feed*.
    question: Are two racks enough against any one failure?
    answers:
      - {text: "yes, there is two of everything", below: 1s}
      - {text: "no", from: 1s}
    fail: feed
    judged_by: outage
    explanation: |
      The servers with *no power* are not broken, but the shop is down. Drawings often leave out
      such common causes.
  - title: Fix
    design:
      most_points: 0
      choices:
        - text: A third rack with servers
          set:
            domains.rack-c: {in: feed, failures: {breaker: {mttf: 10y, mttr: 3h}}}
            components.web-3: {type: server, domain: rack-c}
            components.db-3: {type: server, domain: rack-c}
        - text: A second feed for rack-b
          set:
            domains.feed-2: {failures: {power: {mttf: 3y, mttr: 2h}}}
            domains.rack-b.in: feed-2
          right: true
    explanation: The shop is now down for **{downtime}** a year.
  - title: Break again
    again: true
    explanation: |
      *rack-b* keeps its power. A second rack is worth as much as it is independent of the first.
