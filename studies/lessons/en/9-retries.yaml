nines-lesson: 1
title: 9. Why it did not come back
about: An overload that feeds itself.
steps:
  - title: Five minutes of sale
    topology: retry-storm
    text: |
      Four servers that are busy to 45 %. About once a month there is a sale, and for five minutes more people come than the
      servers can take. Whoever gets no answer within two seconds asks again.
    question: How long is the shop down in a year?
    answers:
      - {text: "an hour: twelve sales of five minutes", from: 30min, below: 2h}
      - {text: some seconds, below: 1min}
      - {text: half a day, from: 2h}
    run: true
    judged_by: downtime
    explanation: |
      **{downtime}** a year: each sale takes the shop down for an hour. When the people are gone, thousands of requests still
      wait. Each gets its answer too late, and by then it has been sent again.
  - title: A short queue
    topology: retry-budget
    text: |
      The same servers and the same sale. Now a server rejects at once what would wait for more than a second, and clients
      repeat at most one request in ten.
    question: How many outages a year are left?
    answers:
      - {text: as many as before, from: 6}
      - {text: some, from: 0.5, below: 6}
      - {text: none, below: 0.5}
    run: true
    judged_by: outages
    explanation: |
      The servers still cannot serve all that come in those five minutes. But what they serve, they serve in time, and the
      overload ends with the sale.
