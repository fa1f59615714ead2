nines-lesson: 1
title: 12. Calculating availability
about: Series, parallel and k-out-of-n systems on paper.
steps:
  - title: Calculate one server
    topology: ../designs/one-part
    text: |
      This server runs for **990 hours** on average: its mean time between failures (MTBF). A repair
      takes **10 hours**: its mean time to repair (MTTR).
    calculate: availability
    hints:
      - Availability = MTBF / (MTBF + MTTR).
    explanation: 990 / (990 + 10) = **{availability}**. That is {downtime} of downtime a year.
  - title: Break a series
    topology: ../designs/series
    text: Each request needs the web server **and** the database.
    fail: db-1
    explanation: In series, any one failure stops the service.
  - title: Calculate the series
    text: Each of the two is 99 % available, and they fail independently.
    calculate: availability
    hints:
      - Both must be up at the same time. Probabilities of independent events multiply.
    explanation: 0.99 × 0.99 = **{availability}**. A series is less available than its worst part.
  - title: Break a pair
    topology: ../designs/parallel
    text: |
      **One** of these servers is enough.
    fail: web-1
    explanation: In parallel, the service stops only if all parts are down. Break *web-2* to see it.
  - title: Calculate the pair
    text: Each server is 99 % available.
    calculate: availability
    hints:
      - Each server is down 1 % of the time. Multiply these probabilities.
    explanation: |
      1 − 0.01 × 0.01 = **{availability}**. The second server doubles the number of nines.
  - title: Break two out of three
    topology: ../designs/two-of-three
    text: |
      **Two** of three servers are needed. After *web-1*, a second one fails.
    fail: [web-1, web-2]
    apart: 5s
    explanation: The service survives one failure, but no pair of them.
  - title: Calculate two out of three
    text: Each server is 99 % available.
    calculate: availability
    hints:
      - The service is up while all three are up, or exactly one of them is down.
    explanation: 0.99³ + 3 × 0.99² × 0.01 = **{availability}**.
  - title: Break three tiers
    topology: ../designs/three-tiers
    text: The load balancer is 99.95 % available, the web server 99 %, the database 99.5 %.
    fail: web-1
    explanation: Three tiers are a series.
  - title: Build four nines
    text: Click a part, and press *Make redundant*.
    design: {availability: 99.99 %, most_parts: 7, solution: ../designs/three-tiers-four-nines}
    hints:
      - In series, unavailabilities roughly add up. Their sum must not exceed 0.01 %.
      - Two of everything is not enough. Which pair is down longest?
    explanation: |
      Two web servers alone use up the 0.01 % that four nines allow. With a third, the service is
      down for {downtime} a year.
  - title: Break again
    again: true
    explanation: |
      The other web servers carry on. Add redundancy where most of the downtime comes from.
