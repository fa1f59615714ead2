nines-lesson: 1
title: 10. 새벽 3시
about: 사람이 와야 할 때 시간이 얼마나 드는지 알아봅니다.
steps:
  - title: 예측하고 고장 내기
    topology: on-call
    text: 복제본은 준비되어 있지만 당직 엔지니어가 10분에 걸쳐 승격해야 합니다. 지금은 새벽 3시입니다.
    question: 주 서버가 고장 나면 쇼핑몰은 얼마나 중단됩니까?
    answers:
      - {text: 복제본이 있으므로 몇 초, below: 1min}
      - {text: 10분쯤, from: 1min, below: 20min}
      - {text: 30분 이상, from: 20min}
    fail: db-1
    at: 3h
    judged_by: outage
    explanation: |
      **{outage}**입니다. 대부분은 누군가 작업을 시작하기 전에 흘러간 시간입니다.
  - title: 고치기
    design:
      when_broken: {outage: 1min}
      choices:
        - text: 1분 만에 승격하는 스크립트
          set: {db.manual_failover: by(ops 1min)}
        - text: 자동 장애 조치
          set:
            db.detection: {heartbeat: {interval: 1s, misses: 10}}
            db.failover: 20s
            db.automatic: 95 %
          right: true
    explanation: 자동화는 95%의 경우에 성공합니다. 나머지 경우에는 여전히 누군가 일어나야 합니다.
  - title: 다시 고장 내기
    again: true
    explanation: 엔지니어를 호출하기도 전인 **{outage}** 만에 쇼핑몰이 복구되었습니다.
