nines: 1
components:
  host: {failures: {sag: {mttf: 90d, mttr: 4h, impact: 20 %}}}
  web:
    runs_on: {hosts: host}
    failures: {bug: {mttf: 90d, mttr: 4h, impact: 20 %, destroys_data: true}}
domains:
  rack: {failures: {heat: {mttf: 1y, mttr: 1h, impact: 20 %}}}
services:
  s: {through: web}
