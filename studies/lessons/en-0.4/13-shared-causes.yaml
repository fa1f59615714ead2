nines-lesson: 1
title: 13. Common-cause failures
about: The formula for parallel components holds only if they fail independently. With exercises.
steps:
  - title: Two servers, one rack
    topology: ../designs/one-rack
    text: |
      Two servers are each 99.9 % available, and one is enough, so the formula gives 99.9999 %. Both
      are in the same rack.
    question: The rack loses power. What do the users see?
    answers:
      - {text: "nothing, there are two servers", below: 1s}
      - {text: an outage, from: 1s}
    fail: rack-1
    judged_by: outage
    explanation: |
      One cause has stopped both servers. The formula assumes that no such cause exists.
  - title: What is left of six nines?
    text: The rack's power is 99.95 % available, and each server 99.9 %.
    calculate: availability
    hints:
      - The rack is in series with the pair of servers.
    explanation: |
      0.9995 × 0.999999 = **{availability}**. However many servers it has, the service cannot be
      more available than its rack.
  - title: A second rack
    text: Suppose that each of these two servers gets a rack of its own.
    question: How much of the downtime is left?
    answers:
      - {text: about half, from: 0.25}
      - {text: about a tenth, from: 0.02, below: 0.25}
      - {text: less than a hundredth, below: 0.02}
    compare_with: ../designs/two-racks
    judged_by: downtime_ratio
    explanation: |
      Downtime: **{downtime_change}** per year. Each server with its rack is down 0.15 % of the
      time, and these probabilities now multiply.
  - title: Find the weak points
    topology: ../designs/hidden-points
    text: A shop has two racks. Each request needs a web server, a database and the file storage. You can also select a rack.
    find: single_points
    hints:
      - Cover each component in turn, then each rack. Does every row still have a member?
    explanation: |
      There is only one storage device, *files-1*. There are two databases, but both are in
      *rack-2*.
  - title: Five nines for free
    topology: ../designs/rack-for-each-tier
    text: Each tier has its own rack. Without buying anything, **drag** servers from one rack to the other.
    design: {availability: 99.999 %, most_points: 0, most_parts: 4, solution: ../designs/tiers-across-racks}
    hints:
      - The service now needs both racks. Either rack alone should be enough.
    explanation: |
      With the same four servers, downtime falls from almost nine hours to {downtime} per year.
      Redundant components belong in different failure domains.
