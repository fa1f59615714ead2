nines-lesson: 1
title: 14. From one server to two sites
about: What each nine costs, within a budget. With exercises.
steps:
  - title: One server, one site
    topology: ../designs/one-server-one-site
    text: |
      The server crashes once a month for half an hour, and breaks once in three years for two days. The site is
      lost once in five years, for a day.
    calculate: downtime
    hints:
      - Work out the hours of a year for each of the three causes, and add them.
    explanation: |
      6 h + 16 h + 4.8 h make about **{downtime}**: {availability}.
  - title: Three nines
    text: |
      A server costs 3,000 EUR, a site 8,000 EUR. You have paid for one of each. Click a server or a site, and
      press **Double**.
    design: {availability: 99.9 %, budget: 15000 EUR, solution: ../designs/two-servers}
    hints:
      - Most of the downtime comes from the cheaper part.
    explanation: |
      3,000 EUR more have cut the downtime to {downtime} a year.
  - title: A third server
    topology: ../designs/two-servers
    text: The second server was a good purchase. The dealer offers a third one.
    question: What does it do to the downtime?
    answers:
      - {text: it falls as much again, below: 0.35}
      - {text: it is about halved, from: 0.35, below: 0.8}
      - {text: almost nothing, from: 0.8}
    compare_with: ../designs/three-servers
    judged_by: downtime_ratio
    explanation: |
      Downtime: **{downtime_change}** a year. Two servers are seldom down together.
  - title: Where does it come from?
    text: With two servers the service is still down for almost five hours a year.
    find: largest_cause
    hints:
      - What do both servers need?
    explanation: |
      The site causes 99 % of the downtime. No server can help with that.
  - title: Four nines
    text: The budget has grown. A site is doubled with all that is in it.
    design: {availability: 99.99 %, most_points: 0, budget: 22000 EUR, solution: ../designs/two-sites}
    hints:
      - You need a second site. How many servers does the rest of the money buy?
      - Each site is the spare of the other one, so it needs no spare server.
    explanation: |
      One server at each site: {downtime} a year. Here the other site takes over at once and has all data. Lessons
      4 and 5 show what a real failover takes.
