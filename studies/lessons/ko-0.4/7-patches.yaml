nines-lesson: 1
title: 7. 아무도 모르는 패치
about: 계획된 작업에 드는 비용과 작업이 위험해지는 때를 알아봅니다.
steps:
  - title: 서버 2대의 패치
    topology: patched-in-turn
    text: |
      4주에 한 번 일요일 새벽에 서버를 한 대씩 패치합니다. 한 대가 15분 동안 빠집니다. 그
      서버에는 미리부터 요청을 보내지 않습니다.
    question: 한 해에 사이트가 얼마나 중단될까요?
    answers:
      - {text: 6시간 초과, from: 1h}
      - {text: 몇 초, below: 1min}
      - {text: 30분쯤, from: 1min, below: 1h}
    run: true
    show: causes
    judged_by: downtime
    explanation: |
      연간 **{downtime}**입니다. 다른 서버가 요청을 처리하는 동안에는 한 대를 작업해도 중단이 없습니다.
  - title: 패치하는 15분
    topology: one-server
    text: 서버 한 대가 패치로 빠져 있는 동안 사이트는 이런 모습입니다.
    question: 지금은 무엇이 단일 장애점입니까?
    answers:
      - {text: 서버가 2대이므로 없음, below: 1}
      - {text: 남은 서버, point: server}
      - {text: 사용자, point: users}
    points: true
    judged_by: points
    explanation: |
      첫 번째 서버가 돌아올 때까지 다른 서버는 혼자입니다. 그래서 두 번째 패치는 첫 번째 서버가 돌아오기를 기다리고,
      아무도 두 대를 한꺼번에 패치하지 않습니다.
