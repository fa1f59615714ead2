nines-lesson: 1
title: 13. Common-cause failures
about: The formula for parallel components holds only if they fail independently.
steps:
  - title: Predict, then break
    topology: ../designs/one-rack
    text: Each of two servers is 99.9 % available, and one is enough. Both are in the same rack.
    question: The rack loses power. What do the users see?
    answers:
      - {text: "nothing, there are two servers", below: 1s}
      - {text: an outage, from: 1s}
    fail: rack-1
    judged_by: outage
    explanation: |
      One cause has stopped both servers. The formula for a pair assumes that no such cause exists.
  - title: Calculate
    text: The rack's power is 99.95 % available, and each server 99.9 %.
    calculate: availability
    hints:
      - The rack is in series with the pair of servers.
    explanation: |
      0.9995 × (1 − 0.001²) = **{availability}**. However many servers it has, the service cannot be
      more available than its rack.
  - title: Find the weak points
    topology: ../designs/hidden-points
    text: |
      Each request needs a web server, a database and the file storage. You can also select a rack.
    find: single_points
    hints:
      - Cover each component in turn, then each rack. Does every row still have a member?
    explanation: |
      There is only one storage device, *files-1*. There are two databases, but both are in
      *rack-2*.
  - title: Break
    topology: ../designs/rack-for-each-tier
    text: In this shop, each tier has its own rack.
    fail: rack-2
    explanation: The service needs both racks, so a second rack has made it worse.
  - title: Fix
    text: Without buying anything, **drag** servers from one rack to the other.
    design: {availability: 99.999 %, most_points: 0, most_parts: 4, solution: ../designs/tiers-across-racks}
    hints:
      - Either rack alone should be enough.
    explanation: With the same servers, the shop is down for {downtime} a year.
  - title: Break again
    again: true
    explanation: |
      *rack-1* serves alone. Redundant components belong in different failure domains.
