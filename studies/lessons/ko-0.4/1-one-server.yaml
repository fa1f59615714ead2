nines-lesson: 1
title: 1. 서버 1대
about: 나인(9)의 뜻과 서버 한 대로 달성할 수 있는 가용성을 알아봅니다.
steps:
  - title: 예비 서버가 없는 서버 1대
    topology: one-server
    text: |
      사용자들이 서버 한 대와 통신합니다. 소프트웨어는 45일쯤마다 고장 났다가 몇 분 만에 복구됩니다.
      하드웨어는 몇 년마다 고장 나고 수리에 몇 시간이 걸립니다.
  - title: 서버가 고장 났을 때
    topology: one-server
    text: 하나만 고장 나도 서비스가 중단되는 구성 요소를 **단일 장애점**(SPOF)이라고 합니다.
    question: 여기서 단일 장애점은 무엇입니까?
    answers:
      - {text: 없음, below: 1}
      - {text: 사용자, point: users}
      - {text: 서버, point: server}
    points: true
    judged_by: points
    explanation: |
      서버가 빨갛게 표시됩니다. *server*는 평균 고장 시간(MTTF)만큼 동작하고 평균
      수리 시간(MTTR)만큼 멈춥니다. 동작하는 시간의 비율인 **가용성**은 MTTF /
      (MTTF + MTTR)입니다.
  - title: 나인으로 본 가용성
    topology: one-server
    text: 가용성 99%는 투 나인, 99.9%는 쓰리 나인입니다. 쓰리 나인은 한 해에 8시간 46분의 중단을 허용합니다.
    question: 한 해에 중단이 얼마나 될까요?
    answers:
      - {text: 3시간쯤, from: 30min, below: 12h}
      - {text: 5분쯤, below: 30min}
      - {text: 3일쯤, from: 12h}
    run: true
    show: [yearly_downtime, failure_modes]
    judged_by: downtime
    explanation: |
      연간 **{downtime}**, {nines} 나인입니다. *연간 중단 시간 분포*를 보면
      대부분의 해는 훨씬 적고 몇몇 해는 훨씬 많습니다. 고장은 소프트웨어가 더 잦지만, *계기별
      중단 시간*을 보면 오래 걸리는 하드웨어 수리의 비중이 가장 큽니다.
