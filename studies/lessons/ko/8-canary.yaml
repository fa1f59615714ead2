nines-lesson: 1
title: 8. 카나리
about: 서버를 늘려도 잘못된 릴리스는 막지 못합니다.
steps:
  - title: 예측하고 배포하기
    topology: ../designs/ten-servers
    text: |
      서버는 10대이고 6대면 충분합니다. 이번 주 릴리스는 모든 요청에 오류로 응답합니다. 25분 뒤에
      누군가 알아챕니다.
    question: 예비 서버 덕분에 쇼핑몰이 계속 동작합니까?
    answers:
      - {text: 동작함, below: 1min}
      - {text: 중단됨, from: 1min}
    fail: release
    judged_by: outage
    explanation: |
      릴리스가 모든 서버에 배포되었습니다. 쇼핑몰이 **{outage}** 동안 중단되었고 요청
      {failed_requests}건이 실패했습니다.
  - title: 고치기
    design:
      when_broken: {outage: 0s}
      choices:
        - text: 서버 두 대 추가
          set: {components.web-11: {type: server}, components.web-12: {type: server}}
        - text: 한 대에 먼저 배포하고 지켜보기
          set:
            maintenance.release.steps: [{members: 1, pause: 15min}]
            maintenance.release.bad.check: {interval: 1min, threshold: 1 %, failed_checks: 2}
          right: true
    explanation: 이 서버가 **카나리**입니다. 1분마다 오류를 셉니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      카나리만 릴리스를 받았고 요청 **{failed_requests}**건이 실패했습니다. 몇 시간 뒤에야
      나타나는 문제는 여전히 카나리를 통과합니다.
