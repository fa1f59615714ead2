nines-lesson: 1
title: Down twice
steps:
  - {title: A door behind it, topology: orders.yaml, text: Both count., fail: books-1, explanation: "{outage}, {lost_writes} writes"}
