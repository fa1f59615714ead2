nines-lesson: 1
title: 15. 백업을 보관하는 곳
about: 원격지 백업과 오프라인 백업이 왜 필요한지 알아봅니다.
steps:
  - title: 같은 건물에 있는 백업
    topology: backup-on-site
    text: |
      데이터베이스가 초당 쓰기 5건을 받고, 밤마다 NAS에 백업합니다. 약 7년에 한 번 실수로 인한 삭제, 랜섬웨어 또는
      화재로 두 서버의 데이터가 모두 사라집니다. 지난밤의 백업을 복원하면 평균 반나절 분량, 약 20만 건의 쓰기가 유실됩니다.
    question: 한 해에 평균 몇 건의 쓰기가 유실될까요?
    answers:
      - {text: 7년에 한 번 반나절 분량이므로 약 3만 건, below: 100000}
      - {text: 훨씬 많음, from: 100000}
    run: true
    show: causes
    judged_by: lost_a_year
    explanation: |
      한 해에 **{lost_a_year}**건입니다. 화재나 랜섬웨어는 서버와 함께 NAS도 파괴하므로 모든 쓰기가 유실됩니다.
      백업은 그 백업이 피해를 입지 않는 원인에만 도움이 됩니다.
  - title: 3-2-1 규칙
    topology: backup-3-2-1
    text: |
      이제 밤마다 클라우드에도 백업하고, 매주 테이프를 다른 곳의 금고로 보냅니다. 랜섬웨어는 클라우드 백업을 포함해
      온라인에 있는 모든 것을 암호화합니다.
    question: 이제 한 해에 몇 건이 유실될까요?
    answers:
      - {text: 없음, below: 100}
      - {text: 10분의 1 미만, from: 100, below: 300000}
      - {text: 절반쯤, from: 300000}
    run: true
    show: causes
    judged_by: lost_a_year
    explanation: |
      한 해에 **{lost_a_year}**건입니다. 화재가 나면 클라우드 백업으로 복원해 반나절 분량이 유실됩니다. 랜섬웨어에는
      테이프만 남아 사흘 반 분량이 유실됩니다. 모든 백업을 한꺼번에 파괴하는 원인은 없습니다.
