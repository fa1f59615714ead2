nines-lesson: 1
title: 9. 복구되지 않은 이유
about: 과부하는 재시도 때문에 스스로 커집니다.
steps:
  - title: 예측하고 세일 시작하기
    topology: retry-storm
    text: |
      5분 동안의 세일로 서버가 처리할 수 있는 것보다 많은 요청이 옵니다. 클라이언트는 2초 안에 응답이
      없으면 재시도합니다.
    question: 서비스는 언제 복구됩니까?
    answers:
      - {text: 세일이 끝날 때, below: 6min}
      - {text: 몇 분 뒤, from: 6min, below: 20min}
      - {text: 한참 뒤, from: 20min}
    fail: flash-sale
    judged_by: outage
    explanation: |
      **{outage}** 뒤입니다. 서버는 클라이언트가 이미 포기하고 재시도한 요청을 계속 처리하고
      있었습니다.
  - title: 고치기
    design:
      when_broken: {outage: 5min}
      choices:
        - text: 클라이언트가 10초 기다리기
          set: {api.overload.gives_up_after: 10s}
        - text: 짧은 대기열과 재시도 예산
          set: {api.overload.longest_wait: 1s, api.overload.budget: 10 %}
          right: true
    hints:
      - 너무 늦게 응답할 요청은 바로 거부하는 편이 낫습니다.
    explanation: 이제 서버는 1초 넘게 기다릴 요청을 거부하고, 재시도는 최대 10%로 제한됩니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      요청 {failed_requests}건이 거부되었지만 나머지는 제때 처리되었습니다. 과부하는 세일과 함께
      끝났습니다.
