nines-lesson: 1
title: A lesson of <b> steps
about: What each deed shows.
steps:
  - {title: One, topology: one.yaml, text: "Look *at* it.", points: true, explanation: "{points} lit up."}
  - title: Two
    topology: pair.yaml
    text: Run it.
    question: How long is it down in a year?
    answers: [{text: short, below: 1min}, {text: some hours, from: 1min, below: 1d}, {text: long, from: 1d}]
    run: true
    judged_by: downtime
    explanation: "{downtime}, {outages} outages, {nines} nines, {lost_a_year} writes"
  - title: Three, with the topology of the step before
    question: How long does it take?
    answers: [{text: moments, below: 10s}, {text: longer, from: 10s, below: 1min}]
    fail: db-1
    judged_by: outage
    explanation: "{outage}, {serving} left, {lost_writes} writes"
  - title: Four
    question: Which is single?
    answers: [{text: the other, point: db-2}, {text: the first, point: db-1}, {text: none of them, right: true}]
    points: true
  - {title: Five, compare_with: one.yaml, explanation: "{downtime_change}, {nines_gained} nines, {outages_ratio} times the outages, {lost_change} writes"}
  - title: Six, the other way round
    topology: one.yaml
    question: Which way does the downtime go?
    answers: [{text: up, from: 1}, {text: down, below: 1}]
    compare_with: pair.yaml
    judged_by: downtime_ratio
    explanation: "{downtime_change}, {nines_gained} nines"
