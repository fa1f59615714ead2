nines-lesson: 1
title: 1. One server
about: What a nine is, and what one machine can promise.
steps:
  - title: One machine, nothing behind it
    topology: one-server
    text: |
      Users talk to one server. Its software crashes about every two months and is back in minutes.
      Its hardware fails every few years, and the repair takes hours.
  - title: What happens without it?
    topology: one-server
    text: A component whose failure alone takes the service down is a **single point of failure**, a SPOF.
    question: Which components here are single points of failure?
    answers:
      - {text: none, below: 1}
      - {text: the users, point: users}
      - {text: the server, point: server}
    points: true
    judged_by: points
    explanation: |
      The server is lit up. No care in operation changes that: its availability is
      MTTF / (MTTF + MTTR), for each way in which it fails.
  - title: How many nines?
    topology: one-server
    text: 99 % available is two nines, 99.9 % is three. Three nines allow 8 hours and 46 minutes of downtime a year.
    question: How much downtime do you expect in a year?
    answers:
      - {text: about 3 hours, from: 30min, below: 12h}
      - {text: about 5 minutes, below: 30min}
      - {text: about 3 days, from: 12h}
    run: true
    judged_by: downtime
    explanation: |
      The runs say **{downtime}** a year, {nines} nines. Most years have far less, a few have a day:
      the histogram shows it. Rare, long repairs of hardware make the mean, although software fails
      far more often. *What took it down* tells both.
