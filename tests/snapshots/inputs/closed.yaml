nines: 1
components: {staff: {kind: client}, server: {kind: node, failures: {board: {mttf: 30d, mttr: 20h}}}}
groups: {files: {policy: active_standby, members: server, detection: perfect}}
services:
  office:
    from: staff
    through: files
    workload: {reads: 1/s}
    profile: {night: {hours: 18:00-08:00, load: 0 %}}
    downtime_cost: 100 EUR/h
    downtime_cost_in: service_hours
objectives: {service_hours: {hours: 08:00-18:00, days: mon-fri}}
work: {backup: {of: files, when: {every: 1week, days: sun, hours: 02:00-06:00}, takes: 2h}}
