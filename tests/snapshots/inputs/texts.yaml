nines: 1
title: 'Databases: old and new'
components:
  users: {kind: client}
  db:
    kind: node
    failures:
      m-1: {mttf: 9d, mttr: 1h, counts_as: 'disk: worn out'}
      m-2: {mttf: 9d, mttr: 1h, counts_as: 'disk:'}
      m-3: {mttf: 9d, mttr: 1h, counts_as: ':disk'}
      m-4: {mttf: 9d, mttr: 1h, counts_as: 'disk #2'}
      m-5: {mttf: 9d, mttr: 1h, counts_as: '- disk'}
      m-6: {mttf: 9d, mttr: 1h, counts_as: '? disk'}
      m-7: {mttf: 9d, mttr: 1h, counts_as: ' disk'}
      m-8: {mttf: 9d, mttr: 1h, counts_as: 'disk '}
      m-9: {mttf: 9d, mttr: 1h, counts_as: 'C:\disk'}
      m-10: {mttf: 9d, mttr: 1h, counts_as: 'null'}
      m-11: {mttf: 9d, mttr: 1h, counts_as: '~'}
      m-12: {mttf: 9d, mttr: 1h, counts_as: '50 % slower'}
      m-13: {mttf: 9d, mttr: 1h, counts_as: "disk's end"}
      m-14: {mttf: 9d, mttr: 1h, counts_as: '"disk"'}
      m-15: {mttf: 9d, mttr: 1h, counts_as: '{disk}'}
      m-16: {mttf: 9d, mttr: 1h, counts_as: '[disk]'}
      m-17: {mttf: 9d, mttr: 1h, counts_as: '*disk'}
      m-18: {mttf: 9d, mttr: 1h, counts_as: '&disk'}
      m-19: {mttf: 9d, mttr: 1h, counts_as: '!disk'}
      m-20: {mttf: 9d, mttr: 1h, counts_as: '|'}
      m-21: {mttf: 9d, mttr: 1h, counts_as: ''}
      m-22: {mttf: 9d, mttr: 1h, counts_as: 12:30}
  db-2: {kind: node}
  old-db: {kind: node}
  my-db-2: {kind: node}
groups:
  begin: {policy: active_active, members: db*}
  end: {policy: active_active, members: "*db"}
  within: {policy: active_active, members: "*db*"}
  twice: {policy: active_active, members: "*d*-2"}
  exact: {policy: active_active, members: db}
services:
  all: {from: users, through: [begin, end, within, twice, exact]}
