nines-lesson: 1
title: 8. The canary that saw nothing
about: Releases take more services down than machines do.
steps:
  - title: A release every Tuesday
    topology: weekly-releases
    text: |
      Ten servers, of which six are enough. Every Tuesday they get a new version; one in twenty is bad, and it takes half
      an hour until somebody notices.
    question: How many nines does the shop have?
    answers:
      - {text: about two, below: 3}
      - {text: about four, from: 3, below: 5}
      - {text: "more than six, there are ten servers", from: 5}
    run: true
    judged_by: nines
    explanation: |
      **{nines}** nines, {downtime} down a year. Look at *what took it down*: the release. A bad version is on all
      ten servers, and an eleventh one would have it, too.
  - title: One server first
    topology: canary-releases
    text: Now one server gets the new version first. A check counts its errors each minute, for a quarter of an hour.
    question: How many outages a year are left?
    answers:
      - {text: "none, in most years", below: 0.5}
      - {text: about one, from: 0.5, below: 2}
      - {text: as many as before, from: 2}
    run: true
    judged_by: outages
    explanation: The canary dies for the others. A tenth of the requests fails for a minute, and the release is taken back.
  - title: A fault that takes its time
    topology: canary-slow-poison
    text: The same canary. But the bad version loses memory, and its servers fail after two hours.
    question: How long is the shop down in a year now?
    answers:
      - {text: not at all, below: 1min}
      - {text: some minutes, from: 1min, below: 30min}
      - {text: "half an hour, or more", from: 30min}
    run: true
    judged_by: downtime
    explanation: |
      **{downtime}**. The canary saw nothing in its quarter of an hour, and two hours later all ten servers fail
      together. Somebody has to watch after a release, too.
