nines: 1
components:
  users: {kind: client}
  p-1-[1..3]: {kind: node, failures: {f: {mttf: 110h, mttr: 2h}}}
  p-2-[1..3]: {kind: node, failures: {f: {mttf: 120h, mttr: 3h}}}
  p-3-[1..3]: {kind: node, failures: {f: {mttf: 130h, mttr: 4h}}}
  p-4-[1..3]: {kind: node, failures: {f: {mttf: 140h, mttr: 5h}}}
  p-5-[1..3]: {kind: node, failures: {f: {mttf: 150h, mttr: 6h}}}
  p-6-[1..3]: {kind: node, failures: {f: {mttf: 160h, mttr: 7h}}}
  p-7-[1..3]: {kind: node, failures: {f: {mttf: 170h, mttr: 8h}}}
  p-8-[1..3]: {kind: node, failures: {f: {mttf: 180h, mttr: 9h}}}
  p-9-[1..3]: {kind: node, failures: {f: {mttf: 190h, mttr: 10h}}}
  p-10-[1..3]: {kind: node, failures: {f: {mttf: 200h, mttr: 11h}}}
  p-11-[1..3]: {kind: node, failures: {f: {mttf: 210h, mttr: 12h}}}
  p-12-[1..3]: {kind: node, failures: {f: {mttf: 220h, mttr: 13h}}}
groups:
  g-1: {policy: active_active, members: p-1-*}
  g-2: {policy: active_active, members: p-2-*}
  g-3: {policy: active_active, members: p-3-*}
  g-4: {policy: active_active, members: p-4-*}
  g-5: {policy: active_active, members: p-5-*}
  g-6: {policy: active_active, members: p-6-*}
  g-7: {policy: active_active, members: p-7-*}
  g-8: {policy: active_active, members: p-8-*}
  g-9: {policy: active_active, members: p-9-*}
  g-10: {policy: active_active, members: p-10-*}
  g-11: {policy: active_active, members: p-11-*}
  g-12: {policy: active_active, members: p-12-*}
services: {s: {from: users, through: [g-1, g-2, g-3, g-4, g-5, g-6, g-7, g-8, g-9, g-10, g-11, g-12]}}
