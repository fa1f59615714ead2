nines-lesson: 1
title: 6. 스플릿 브레인과 쿼럼
about: 서로 통신할 수 없을 때 어느 서버가 요청을 처리해도 되는지 알아봅니다.
steps:
  - title: 예측하고 고장 내기
    topology: ../designs/two-rooms
    text: 두 전산실의 두 서버가 *trunk*로 하트비트를 주고받습니다. 하트비트가 끊기면 대기 서버가 이어받습니다.
    question: trunk가 끊기면 어느 서버가 활성이 됩니까?
    answers:
      - {text: 전과 같은 서버, from: 1, below: 2}
      - {text: 둘 다, from: 2}
      - {text: 아무도 하지 않음, below: 1}
    fail: trunk
    judged_by: serving
    explanation: |
      서버는 상대의 고장과 끊긴 케이블을 구별하지 못합니다. 둘 다 쓰기를 받아 데이터가 갈라집니다. 이것이
      **스플릿 브레인**입니다. 차트에는 아무 이상도 보이지 않습니다.
  - title: 고치기
    design:
      when_broken: {serving: 1, outage: 1min}
      choices:
        - text: 하트비트 30번을 놓칠 때까지 기다리기
          set: {db.detection.heartbeat.misses: 30}
        - text: 세 번째 표를 가진 위트니스 추가
          set:
            components.witness: {kind: node, type: server}
            links.port-3: {between: [switch-1, witness]}
            db.witness: witness
          right: true
    hints:
      - 네트워크가 어떻게 갈라져도 과반은 한쪽에만 있습니다. 과반의 결정을 따르세요.
    explanation: 이제 서버는 과반의 표, 즉 **쿼럼**이 있어야만 활성이 될 수 있습니다.
  - title: 다시 고장 내기
    again: true
    explanation: |
      *db-2*는 하트비트가 끊겼지만 혼자이므로 대기 상태로 남습니다. 활성 서버는
      **{serving}**대입니다.
