nines-lesson: 1
title: With slips in it
steps:
  - {title: One, topology: ones.yaml, question: "Which?", answers: [{text: this}], run: true, points: true}
