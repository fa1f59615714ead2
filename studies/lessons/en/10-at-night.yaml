nines-lesson: 1
title: 10. Three in the morning
about: What it costs when people have to come.
steps:
  - title: Somebody has to wake up
    topology: on-call
    text: |
      A shop has a database and a replica. When the database fails, whoever is on call promotes the replica. By day that
      takes a quarter of an hour. At night it takes longer, and one call in five is missed.
    question: How long is the shop down in a year?
    answers:
      - {text: "some seconds, there is a replica", below: 1min}
      - {text: about half an hour, from: 1min, below: 2h}
      - {text: a whole day, from: 2h}
    run: true
    judged_by: downtime
    explanation: |
      **{downtime}** a year. The replica has all the data from the first second on. What takes time is the alert, the phone,
      and the person.
  - title: The replica takes over by itself
    topology: on-call-automatic
    text: |
      The same database. Now the replica takes over by itself in half a minute. One time in twenty it does not, and then
      somebody has to wake up after all.
    question: How long is the shop down in a year now?
    answers:
      - {text: about as long as before, from: 15min}
      - {text: some minutes, from: 30s, below: 15min}
      - {text: not at all, below: 30s}
    run: true
    judged_by: downtime
    explanation: |
      **{downtime}**. Automation does not have to be perfect: it lets people sleep through nineteen nights of twenty.
