nines-lesson: 1
title: 1. 서버 1대
about: 나인(9)의 뜻과 서버 한 대로 달성할 수 있는 가용성을 알아봅니다.
steps:
  - title: 예측
    topology: ../designs/first-server
    text: |
      이 서버의 소프트웨어는 45일마다 멈추고 몇 분 만에 복구됩니다. 하드웨어는 4년마다 고장 나고,
      수리에는 평균 8시간이 걸립니다.
    question: 사이트는 1년에 얼마나 중단됩니까?
    answers:
      - {text: 몇 분, below: 30min}
      - {text: 몇 시간, from: 30min, below: 12h}
      - {text: 며칠, from: 12h}
    run: true
    show: [failure_modes]
    judged_by: downtime
    explanation: |
      연간 **{downtime}**입니다. 사이트가 동작하는 시간의 비율을 **가용성**이라고 하며,
      여기서는 {availability}, 즉 {nines} 나인입니다.
  - title: 고장 내기
    text: |
      *server*의 하드웨어를 고장 내고 요청을 지켜보세요.
    fail: server/hardware
    explanation: |
      사이트가 **{outage}** 동안 중단되었고 요청 {failed_requests}건이 실패했습니다.
      혼자 고장 나도 서비스를 멈추는 부분을 **단일 장애점**이라고 합니다.
  - title: 고치기
    text: 한 가지만 개선할 예산이 있습니다.
    design:
      availability: 99.98 %
      choices:
        - text: 절반만큼 멈추는 소프트웨어
          set: {types.server.failures.software.mttf: 90d}
        - text: 1시간 만에 수리할 예비 부품
          set: {types.server.failures.hardware.time_to_repair: lognormal(mean=1h cv=0.8)}
          right: true
    hints:
      - 짧고 잦은 중단과 길고 드문 중단 중 어느 쪽이 1년에 더 긴지 생각해 보세요.
    explanation: 이제 연간 중단 시간은 **{downtime}**입니다.
  - title: 다시 고장 내기
    text: |
      *server*에 같은 고장을 다시 일으켜 보세요.
    again: true
    explanation: |
      이번에는 **{outage}** 만에 복구되었습니다. 서버 한 대의 가용성은 수리 속도에 달려 있습니다.
