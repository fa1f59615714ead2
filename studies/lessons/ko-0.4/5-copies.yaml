nines-lesson: 1
title: 5. 동기 복제와 비동기 복제
about: "다른 곳에 복제본을 두면 시간이나 데이터 가운데 하나를 포기해야 합니다."
steps:
  - title: 승인된 쓰기
    topology: two-sites-asynchronous
    text: |
      60ms 떨어진 곳에 복제본이 있는 데이터베이스입니다. 비동기 복제에서는 프라이머리가 쓰기를 받으면 바로
      승인하고 조금 뒤에 보냅니다. 점선 화살표가 복제 스트림입니다.
    question: 프라이머리가 고장 나고 복제본이 이어받습니다. 마지막 300ms의 쓰기는 어떻게 됩니까?
    answers:
      - {text: 유실됨, from: 1}
      - {text: 나중에 도착함, below: 1}
    fail: db-1
    judged_by: lost_writes
    explanation: |
      쓰기 **{lost_writes}**건이 유실되었습니다. 사용자는 이 쓰기마다 "완료" 응답을 받았습니다.
  - title: 복제본 기다리기
    topology: two-sites-asynchronous
    text: 동기 복제에서는 둘 다 저장해야 쓰기가 승인되므로 왕복 시간 120ms가 더 걸립니다. 승인된 쓰기는 유실되지 않습니다.
    question: 120ms 지연 말고 또 어떤 대가가 있습니까?
    answers:
      - {text: 없음, below: 1.2}
      - {text: 하나만 고장 나도 쓸 수 없으므로 가용성이 낮아짐, from: 1.2}
    compare_with: two-sites-synchronous
    judged_by: downtime_ratio
    explanation: |
      *연간 중단 시간*이 **{downtime_change}**. 둘 중 하나라도 고장 나면
      쓰기가 중단되기 때문입니다. *연간 쓰기 유실*은 {lost_change}. 대부분의
      제품에는 그 중간인 반동기 복제도 있습니다.
