nines-lesson: 1
title: 13. Shared causes
about: The formula for parallel parts holds only if they fail apart. With exercises.
steps:
  - title: Two servers, one rack
    topology: ../designs/one-rack
    text: |
      Two servers of 99.9 %, of which one is enough: the formula says 99.9999 %. Both stand in one rack.
    question: The power of the rack fails. What do the users see?
    answers:
      - {text: "nothing, there are two servers", below: 1s}
      - {text: an outage, from: 1s}
    fail: rack-1
    judged_by: outage
    explanation: |
      One cause has stopped both servers. The formula assumes that no such cause exists.
  - title: What is left of six nines?
    text: The power of the rack is 99.95 % available, each server 99.9 %.
    calculate: availability
    hints:
      - The rack is in series with the pair of servers.
    explanation: |
      0.9995 × 0.999999 = **{availability}**. The service is as good as its rack, however many servers it has.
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
      Downtime: **{downtime_change}** a year. Each server with its rack is down for 0.15 %, and now these shares
      multiply.
  - title: Find the fault
    topology: ../designs/hidden-points
    text: A shop has two racks. Each request needs a web server, a database and the files. A rack can be selected, too.
    find: single_points
    hints:
      - Cover each part with a finger, then each rack. Is a member of each row left?
    explanation: |
      The storage exists once. The databases exist twice, but both stand in one rack.
  - title: Five nines for nothing
    topology: ../designs/rack-for-each-tier
    text: Somebody has given each tier a rack of its own. Buy nothing, and **drag** servers from rack to rack.
    design: {availability: 99.999 %, most_points: 0, most_parts: 4, solution: ../designs/tiers-across-racks}
    hints:
      - The service needs both racks now. It should need either of them.
    explanation: |
      The same four servers are now down for {downtime} a year, where they were down for almost nine hours.
      Redundant parts belong in different failure domains.
