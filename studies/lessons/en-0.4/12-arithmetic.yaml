nines-lesson: 1
title: 12. Calculating availability
about: Series, parallel and k-out-of-n systems on paper. With exercises.
steps:
  - title: One server
    topology: ../designs/one-part
    text: |
      This server runs for **990 hours** on average: its mean time between failures (MTBF). Then it
      fails, and the repair takes **10 hours** on average: its mean time to repair (MTTR).
    calculate: availability
    hints:
      - One cycle is a period of uptime plus a repair. For what fraction of it is the server up?
      - Availability = MTBF / (MTBF + MTTR).
    explanation: |
      990 / (990 + 10) = **{availability}**. That is {downtime} of downtime per year.
  - title: In series
    topology: ../designs/series
    text: |
      Each request needs the web server **and** the database. Each of them is 99 % available, and they fail
      independently.
    calculate: availability
    hints:
      - Both must be up at the same time. Probabilities of independent events multiply.
    explanation: |
      0.99 × 0.99 = **{availability}**. A series system is less available than its worst component.
  - title: In parallel
    topology: ../designs/parallel
    text: There are two servers, each 99 % available. **One** of them is enough.
    calculate: availability
    hints:
      - When is the service down?
      - Each server is down 1 % of the time. Multiply these probabilities.
    explanation: |
      1 − 0.01 × 0.01 = **{availability}**. The second server doubles the number of nines.
  - title: Two out of three
    topology: ../designs/two-of-three
    text: There are three servers, each 99 % available. **Two** are needed to handle the load.
    calculate: availability
    hints:
      - The service is up while all three are up, or exactly one is down.
      - Any of the three can be the one that is down.
    explanation: |
      0.99³ + 3 × 0.99² × 0.01 = **{availability}**. Any of three pairs can fail, so the downtime is
      three times that of two servers in parallel.
  - title: Three nines
    topology: ../designs/three-tiers
    text: |
      The load balancer is 99.95 % available, the web server 99 %, the database 99.5 %. Click a
      component, press *Make redundant*, then *Check*.
    design: {availability: 99.9 %, most_parts: 5, solution: ../designs/three-tiers-three-nines}
    hints:
      - In series, unavailabilities roughly add up. Their sum must not exceed 0.1 %.
      - Duplicate each component that is down more than 0.1 % of the time.
    explanation: |
      The load balancer is still a single point of failure, but a reliable one. Add redundancy where
      most of the downtime comes from.
  - title: Four nines
    topology: ../designs/three-tiers-three-nines
    text: Use the same components to cut the downtime to a tenth.
    design: {availability: 99.99 %, most_points: 0, most_parts: 7, solution: ../designs/three-tiers-four-nines}
    hints:
      - Two of everything is not enough. Which pair is down longest?
    explanation: |
      Two web servers alone use up the 0.01 % that four nines allow. With a third, the service is
      down for {downtime} per year.
