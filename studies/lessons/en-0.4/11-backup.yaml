nines-lesson: 1
title: 11. The backup that was empty
about: Why a backup needs restore tests, and a place far away.
steps:
  - title: There is a backup
    topology: backup-never-tried
    text: |
      A database has a replica and a nightly backup. Every five years someone deletes the data by
      mistake, and the deletion is replicated. The backup has never been tested. It may have been
      empty for months.
    question: How many writes are lost per year, on average?
    answers:
      - {text: "none, there is a backup", below: 100}
      - {text: one day's writes per incident, from: 100, below: 2000000}
      - {text: far more, from: 2000000}
    run: true
    show: incidents
    judged_by: lost_a_year
    explanation: |
      **{lost_a_year}** writes per year. The latest usable backup dates from before the backups
      began to fail unnoticed.
  - title: A monthly restore test
    topology: backup-tried
    text: |
      Now the backup is restored to a separate machine every month. This test reveals an empty
      backup.
    question: How many writes are lost per year now?
    answers:
      - {text: as many as before, from: 6000000}
      - {text: less than a quarter, below: 3000000}
      - {text: about half, from: 3000000, below: 6000000}
    run: true
    show: incidents
    judged_by: lost_a_year
    explanation: |
      **{lost_a_year}** per year. The test changes nothing in the database. It shortens the time for
      which broken backups go unnoticed.
  - title: The day of the fire
    topology: backup-on-site
    text: |
      Another company keeps its nightly backup on a NAS in the same building, and on the same
      network. Now and then someone deletes data. Rarely, ransomware strikes or the building burns.
    question: What is the availability?
    answers:
      - {text: below 99 %, below: 2}
      - {text: 99 % to 99.9 %, from: 2, below: 3}
      - {text: above 99.9 %, from: 3}
    run: true
    show: incidents
    judged_by: nines
    explanation: |
      **{availability}**, which looks fine. The average hides the bad day: a fire or ransomware also
      destroys the backup, and all data is lost for good.
  - title: A copy far away
    text: |
      The company adds two backups: one in another place, and one that is offline.
    question: What happens to the yearly downtime?
    answers:
      - {text: it falls by half or more, below: 0.5}
      - {text: it falls a little, from: 0.5, below: 1}
      - {text: it rises, from: 1}
    compare_with: backup-3-2-1
    judged_by: downtime_ratio
    explanation: |
      Downtime: **{downtime_change}** per year, because a restore from far away is slow. But the
      data survives. Judge a backup by the bad day, not by downtime.
