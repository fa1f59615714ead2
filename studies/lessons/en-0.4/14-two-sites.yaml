nines-lesson: 1
title: 14. From one server to two sites
about: What each nine costs, within a budget. With exercises.
steps:
  - title: One server, one site
    topology: ../designs/one-server-one-site
    text: |
      The server crashes once a month for half an hour, and its hardware fails every three years for
      two days. The site goes down every five years for a day.
    calculate: downtime
    hints:
      - Work out the hours of downtime per year for each of the three causes, and add them.
    explanation: |
      6 h + 16 h + 4.8 h add up to about **{downtime}**, an availability of {availability}.
  - title: Three nines
    text: |
      A server costs 3,000 EUR, a site 8,000 EUR. You have paid for one of each. Click a server or a
      site, and press *Make redundant*.
    design: {availability: 99.9 %, budget: 15000 EUR, solution: ../designs/two-servers}
    hints:
      - The cheaper of the two causes most of the downtime.
    explanation: |
      Another 3,000 EUR cuts the downtime to {downtime} per year.
  - title: A third server
    topology: ../designs/two-servers
    text: The second server was a good purchase. The vendor offers a third.
    question: What happens to the downtime?
    answers:
      - {text: it falls by the same factor again, below: 0.35}
      - {text: it is about halved, from: 0.35, below: 0.8}
      - {text: it hardly changes, from: 0.8}
    compare_with: ../designs/three-servers
    judged_by: downtime_ratio
    explanation: |
      Downtime: **{downtime_change}** per year. Two servers are rarely down at the same time.
  - title: What causes the rest?
    text: With two servers, the service is still down for almost five hours per year.
    find: largest_cause
    hints:
      - What do both servers depend on?
    explanation: |
      The site causes 99 % of the downtime. More servers cannot reduce that.
  - title: Four nines
    text: The budget has grown. Making a site redundant duplicates everything in it.
    design: {availability: 99.99 %, most_points: 0, budget: 22000 EUR, solution: ../designs/two-sites}
    hints:
      - You need a second site. How many servers does the rest of the money buy?
      - Each site backs up the other, so neither needs a spare server.
    explanation: |
      One server at each site gives {downtime} of downtime per year. This assumes that the other
      site takes over instantly and has all the data. Lessons 4 and 5 show what a real failover
      costs.
