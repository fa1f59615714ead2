nines-lesson: 1
title: 7. 아무도 모르는 패치
about: 계획된 작업에 드는 비용과 작업이 위험해지는 때를 알아봅니다.
steps:
  - title: 예측하고 패치하기
    topology: ../designs/patched-pair
    text: 서버를 한 대씩 패치합니다. 각 서버는 요청을 비운 뒤 15분 동안 빠집니다.
    question: 사용자가 알아챕니까?
    answers:
      - {text: 알아채지 못함, below: 1}
      - {text: 요청의 절반이 실패함, from: 1}
    fail: patches
    judged_by: failed_requests
    explanation: |
      실패한 요청은 **{failed_requests}**건입니다. 하지만 패치하는 동안에는 남은 서버가 단일
      장애점이었습니다.
  - title: 고장 내기
    text: 다시 패치합니다. 이번에는 *web-1*의 패치가 시작되고 5분 뒤에 *web-2*가 고장 납니다.
    fail: [patches, web-2]
    apart: 5min
    explanation: |
      *web-1*이 돌아올 때까지 사이트가 **{outage}** 동안 중단되었습니다.
  - title: 고치기
    design:
      when_broken: {outage: 0s}
      choices:
        - text: 10분 만에 패치하기
          set: {maintenance.patches.takes: 10min}
        - text: 세 번째 서버
          set: {components.web-3: {type: server}}
          right: true
    explanation: 예비 한 대는 작업에, 한 대는 고장에 대비합니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      헬스 체크가 감지할 때까지 요청 {failed_requests}건만 실패했습니다. 나머지는
      *web-3*이 처리했습니다.
