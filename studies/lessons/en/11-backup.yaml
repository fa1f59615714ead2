nines-lesson: 1
title: 11. The backup that was empty
about: What a plan is worth that nobody has tried.
steps:
  - title: There is a backup
    topology: backup-never-tried
    text: |
      A database has a replica, and a backup each night. Once in five years somebody removes the data by mistake, and the
      replica does so, too. Nobody has ever restored the backup. It may have been empty for months.
    question: How many writes are lost in a year, on average?
    answers:
      - {text: "none, there is a backup", below: 100}
      - {text: "those of one day, when it happens", from: 100, below: 2000000}
      - {text: far more, from: 2000000}
    run: true
    judged_by: lost_a_year
    explanation: |
      **{lost_a_year}** writes a year. The newest backup that works is as old as the fault that nobody has seen.
  - title: A restore each month
    topology: backup-tried
    text: |
      The same database. Now somebody restores the backup each month, on a machine beside it. An empty backup is found out
      then.
    question: How many writes are lost in a year now?
    answers:
      - {text: as many as before, from: 6000000}
      - {text: less than a quarter, below: 3000000}
      - {text: about half, from: 3000000, below: 6000000}
    run: true
    judged_by: lost_a_year
    explanation: |
      **{lost_a_year}** a year. The drill changes nothing in the database. It changes for how long nobody knows.
