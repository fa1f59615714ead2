nines-lesson: 1
title: 2. 로드 밸런서 뒤의 서버 2대
about: 이중화하면 약점은 없어지기 전에 먼저 다른 곳으로 옮겨 갑니다.
steps:
  - title: 서버 2대
    topology: spof-moved
    text: 이제 서버가 두 대이고, 한 대면 충분합니다. 두 서버 앞에 로드 밸런서가 있습니다.
    question: 단일 장애점이 몇 개 남았습니까?
    answers:
      - {text: 서버가 이중화되었으므로 없음, below: 1}
      - {text: 1개, from: 1, below: 2}
      - {text: 3개, from: 2}
    points: true
    judged_by: points
    explanation: |
      로드 밸런서(*lb*)가 빨갛게 표시됩니다. 단일 장애점이 옮겨 갔을 뿐입니다. 모든 요청은
      여전히 장비 한 대를 지납니다.
  - title: 이중화의 효과
    topology: one-server
    text: |
      다시 서버(*server*) 한 대입니다. 앞 단계의 로드 밸런서는 5년마다 고장 나고
      교체에 6시간쯤 걸리는 전용 장비입니다.
    question: 서버 두 대와 로드 밸런서를 쓰면 중단 시간은…
    answers:
      - {text: 더 많음, from: 1.1}
      - {text: 거의 그대로, from: 0.75, below: 1.1}
      - {text: 뚜렷이 적음, below: 0.75}
    compare_with: spof-moved
    judged_by: downtime_ratio
    explanation: |
      중단 시간이 연간 **{downtime_change}**. 전용 장비는 소프트웨어보다 드물게
      고장 나므로 *연간 장애 횟수*는 줄었지만, 한 번의 장애는 더 깁니다. 해결책은 두 번째
      로드 밸런서입니다.
