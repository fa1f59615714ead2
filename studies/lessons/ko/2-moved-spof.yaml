nines-lesson: 1
title: 2. 로드 밸런서 뒤의 서버 2대
about: 이중화하면 단일 장애점이 없어지지 않고 옮겨 가기도 합니다.
steps:
  - title: 예측
    topology: ../designs/one-balancer
    text: 로드 밸런서가 요청을 서버 두 대에 나눕니다. 한 대만으로도 모든 요청을 처리할 수 있습니다.
    question: 무엇 하나가 고장 나면 사이트가 멈춥니까?
    answers:
      - {text: 없음, below: 1}
      - {text: web-1, point: web-1}
      - {text: lb-1, point: lb-1}
    points: true
    judged_by: points
    explanation: 모든 요청이 *lb-1*을 지납니다. 이제 두 고장을 직접 확인해 봅니다.
  - title: 서버 고장 내기
    text: 로드 밸런서는 2초마다 각 서버를 확인합니다.
    fail: web-1
    explanation: |
      헬스 체크가 고장을 감지하기 전까지 요청 {failed_requests}건이 실패했습니다. 그 뒤에는
      *web-2*가 모두 처리했습니다.
  - title: 로드 밸런서 고장 내기
    text: 두 서버가 다시 동작합니다.
    fail: lb-1
    explanation: 두 서버 모두 동작하지만 요청이 도달하지 못합니다.
  - title: 고치기
    text: 장비를 한 대 더 살 수 있습니다.
    design:
      most_points: 0
      choices:
        - text: 세 번째 웹 서버
          set: {components.web-3: {type: server}}
        - text: 대기 로드 밸런서
          set:
            components.lb-2: {kind: load_balancer, type: balancer}
            groups.edge: {policy: active_standby, members: lb-*, detection: vrrp}
          right: true
    explanation: 단일 장애점이 남지 않았습니다. 연간 중단 시간은 **{downtime}**입니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      이번에는 **{outage}** 만에 *lb-2*가 이어받았습니다. 두 번째 서버는 단일 장애점을 옮겼을
      뿐입니다. 없애려면 요청이 지나는 모든 곳에 예비가 있어야 합니다.
