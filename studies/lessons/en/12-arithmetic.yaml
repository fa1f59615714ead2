nines-lesson: 1
title: 12. The arithmetic of availability
about: Series, parallel and k of n, with a pencil. With exercises.
steps:
  - title: One server
    topology: ../designs/one-part
    text: |
      This server runs for **990 hours** on average (MTBF). Then it fails, and the repair takes **10 hours**
      on average (MTTR).
    calculate: availability
    hints:
      - One cycle is a time up and a repair. Which share of it is the server up?
      - Availability = MTBF / (MTBF + MTTR).
    explanation: |
      990 / (990 + 10) = **{availability}**. That is {downtime} of downtime a year.
  - title: In series
    topology: ../designs/series
    text: |
      Each request needs the web server **and** the database. Each of them is 99 % available, and they fail
      independently.
    calculate: availability
    hints:
      - Both must be up at the same time. Probabilities of independent events multiply.
    explanation: |
      0.99 × 0.99 = **{availability}**. A chain is less available than its worst part.
  - title: In parallel
    topology: ../designs/parallel
    text: Two servers of 99 %, and **one** of them is enough.
    calculate: availability
    hints:
      - When is the service down?
      - Each server is down for 1 % of the time. Multiply these shares.
    explanation: |
      1 − 0.01 × 0.01 = **{availability}**. The second server doubles the nines.
  - title: Two of three
    topology: ../designs/two-of-three
    text: Three servers of 99 %. The load needs **two** of them.
    calculate: availability
    hints:
      - The service is up while all three are up, or exactly one is down.
      - Any of the three can be the one that is down.
    explanation: |
      0.99³ + 3 × 0.99² × 0.01 = **{availability}**. Three pairs can fail, so it is down three times as long
      as one of two.
  - title: Three nines
    topology: ../designs/three-tiers
    text: |
      The balancer has 99.95 %, the web server 99 %, the database 99.5 %. Click a part, press **Double**, then **Check**.
    design: {availability: 99.9 %, most_parts: 5, solution: ../designs/three-tiers-three-nines}
    hints:
      - In series the shares of downtime nearly add up. Together they may be 0.1 %.
      - Double each part that is down for more than 0.1 % by itself.
    explanation: |
      The balancer is still a single point of failure, but a good one. A second part belongs where the most
      downtime comes from.
  - title: Four nines
    topology: ../designs/three-tiers-three-nines
    text: The same parts, and a tenth of the downtime.
    design: {availability: 99.99 %, most_points: 0, most_parts: 7, solution: ../designs/three-tiers-four-nines}
    hints:
      - Two of everything is not enough. Which pair is down longest?
    explanation: |
      Two web servers alone use up the 0.01 % that four nines allow. With a third one the service is down for
      {downtime} a year.
