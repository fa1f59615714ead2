nines-lesson: 1
title: 6. 스플릿 브레인과 쿼럼
about: 서로 통신할 수 없을 때 어느 서버가 요청을 처리해도 되는지 알아봅니다.
steps:
  - title: 트렁크 단절
    topology: split-brain
    text: |
      두 전산실의 두 서버가 트렁크(*trunk*) 하나로 하트비트를 주고받습니다. 상대의 하트비트가 끊기면 이어받습니다.
    question: 두 서버는 정상이고 사이의 트렁크만 끊어졌습니다. 어느 쪽이 요청을 처리합니까?
    answers:
      - {text: 처리하던 쪽, from: 1, below: 2}
      - {text: 둘 다, from: 2}
      - {text: 아무도 하지 않음, below: 1}
    fail: trunk
    judged_by: serving
    explanation: |
      응답이 없다는 것만으로는 서버 고장인지 네트워크 단절인지 알 수 없습니다. 둘 다 활성이고, 한쪽에 쓴
      데이터는 다른 쪽에 없습니다. **스플릿 브레인**입니다. 그동안 가용성은 정상으로 보입니다.
  - title: 과반의 결정
    topology: etcd-three
    text: |
      구성원이 세 개이면 두 개가 과반이고, 과반이 두 곳일 수는 없습니다. 혼자 남은 쪽은 정지합니다.
    question: 리더가 고장 납니다. 얼마 동안 쓸 수 없습니까?
    answers:
      - {text: 리더가 수리될 때까지, from: 1min}
      - {text: 언제나 쓸 수 있음, below: 50ms}
      - {text: 1초쯤, from: 50ms, below: 1min}
    fail: etcd-1
    judged_by: outage
    explanation: |
      **{outage}**입니다. 나머지 두 구성원이 리더를 선출합니다. 팔로어가 고장 나도 쓰기에는 영향이 없습니다. 두 번째
      구성원까지 고장 나면 하나가 돌아올 때까지 아무것도 쓸 수 없습니다. 구성원을 클릭하면 고장 낼 수 있습니다.
  - title: 구성원 5개의 효과
    topology: etcd-three
    text: |
      이 클러스터는 구성원 하나가 고장 나도 됩니다. 구성원이 다섯 개이면 두 개가 고장 나도
      됩니다.
    question: 구성원이 다섯 개이면 장애가 줄어듭니까?
    answers:
      - {text: 뚜렷이 줄어듦, below: 0.8}
      - {text: 거의 줄지 않음, from: 0.8}
    compare_with: etcd-five
    judged_by: outages_ratio
    explanation: |
      중단 시간이 연간 **{downtime_change}**. 이중 고장은 더는 문제가
      아닙니다. 그러나 리더가 고장 날 때마다 장애가 나므로 *연간 장애 횟수*는 거의
      그대로이고, 쓰기마다 응답 하나를 더 기다립니다.
