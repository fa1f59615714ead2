nines-lesson: 1
title: 14. From one server to two sites
about: What each nine costs, within a budget.
steps:
  - title: Calculate
    topology: ../designs/one-server-one-site
    text: |
      The server crashes every 30 days for 30 minutes, and its hardware fails every 3 years for 2
      days. The site goes down every 5 years for 1 day.
    calculate: downtime
    hints:
      - Work out the hours of downtime a year for each of the three causes, and add them.
    explanation: |
      **{downtime}**, an availability of {availability}.
  - title: Break the server
    fail: server-1
    explanation: The server causes most of that downtime.
  - title: Build three nines
    text: |
      A server costs 3,000 EUR, a site 8,000 EUR. You have one of each. Click one, and press *Make
      redundant*.
    design: {availability: 99.9 %, budget: 15000 EUR, solution: ../designs/two-servers}
    explanation: Another 3,000 EUR cuts the downtime to {downtime} a year.
  - title: Break again
    again: true
    explanation: The second server carries on.
  - title: Predict
    text: The vendor offers a third server.
    find: largest_cause
    hints:
      - What do both servers depend on?
    explanation: The site causes almost all that is left. More servers cannot reduce that.
  - title: Break the site
    fail: site-1
    explanation: Both servers go down with it.
  - title: Build four nines
    text: The budget has grown. Making a site redundant duplicates everything in it.
    design: {availability: 99.99 %, most_points: 0, budget: 22000 EUR, solution: ../designs/two-sites}
    hints:
      - Each site backs up the other, so neither needs a spare server.
    explanation: One server at each site gives {downtime} of downtime a year.
  - title: Break again
    again: true
    explanation: |
      Here the other site takes over instantly, and has all the data. The lessons on detection and
      replication show what a real failover costs.
