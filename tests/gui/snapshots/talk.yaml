# Begins with a comment, and has a step without a deed.
nines-lesson: 1
title: A short talk
steps:
  - {title: First, text: Only read., topology: pair.yaml}
  - title: Second
    question: How many points?
    answers: [{text: none, below: 1}, {text: one, from: 1, below: 2}, {text: more, from: 2}]
    judged_by: points
    points: true
    explanation: "{points} of them"
