nines-lesson: 1
title: 11. 비어 있던 백업
about: 아무도 시험해 보지 않은 계획을 얼마나 믿을 수 있는지 알아봅니다.
steps:
  - title: 복원해 보지 않은 백업
    topology: backup-never-tried
    text: |
      데이터베이스에 복제본이 있고 밤마다 백업을 합니다. 5년에 한 번 누군가 실수로 데이터를 지우고, 복제본에서도
      지워집니다. 백업을 복원해 본 사람은 없습니다. 몇 달째 비어 있을지도 모릅니다.
    question: 한 해에 평균 몇 건의 쓰기가 유실될까요?
    answers:
      - {text: 백업이 있으므로 없음, below: 100}
      - {text: "일이 생길 때마다 하루치", from: 100, below: 2000000}
      - {text: 훨씬 많음, from: 2000000}
    run: true
    show: incidents
    judged_by: lost_a_year
    explanation: |
      한 해에 **{lost_a_year}**건입니다. 쓸 수 있는 최신 백업은 백업이 비기 시작하기 전의 것입니다.
  - title: 달마다 하는 복원
    topology: backup-tried
    text: |
      데이터베이스는 같습니다. 이제 달마다 별도의 서버에 백업을 복원해 봅니다. 빈 백업은 그때 드러납니다.
    question: 이제 한 해에 몇 건이 유실될까요?
    answers:
      - {text: 전과 같음, from: 6000000}
      - {text: 4분의 1 미만, below: 3000000}
      - {text: 절반쯤, from: 3000000, below: 6000000}
    run: true
    show: incidents
    judged_by: lost_a_year
    explanation: |
      한 해에 **{lost_a_year}**건입니다. 복원 훈련을 해도 데이터베이스는 그대로입니다. 고장을 모르고 지내는 기간을 줄입니다.
  - title: 불이 난 날
    topology: backup-on-site
    text: |
      다른 회사는 밤마다 만든 백업을 같은 건물, 같은 네트워크의 NAS에 둡니다. 가끔 누군가 데이터를 지웁니다. 드물게는
      랜섬웨어에 감염되거나 건물에 불이 납니다.
    question: 가용성은 얼마일까요?
    answers:
      - {text: 99% 미만, below: 2}
      - {text: 99%에서 99.9% 사이, from: 2, below: 3}
      - {text: 99.9% 이상, from: 3}
    run: true
    show: incidents
    judged_by: nines
    explanation: |
      가용성은 **{availability}** 수준이라 괜찮아 보입니다. 평균은 최악의 날을 가립니다. 화재나 랜섬웨어는 백업까지 파괴하므로
      모든 데이터가 영구히 사라집니다.
  - title: 멀리 둔 사본
    text: |
      이 회사가 백업 두 개를 추가합니다. 하나는 다른 장소에, 하나는 오프라인으로 둡니다.
    question: 연간 중단 시간은 어떻게 될까요?
    answers:
      - {text: 절반 이하로 줄어듦, below: 0.5}
      - {text: 조금 줄어듦, from: 0.5, below: 1}
      - {text: 늘어남, from: 1}
    compare_with: backup-3-2-1
    judged_by: downtime_ratio
    explanation: |
      연간 중단 시간: **{downtime_change}**. 먼 곳에서 복원하면 오래 걸리기 때문입니다. 하지만 데이터는 살아남습니다. 백업은
      중단 시간이 아니라 최악의 날을 기준으로 평가해야 합니다.
