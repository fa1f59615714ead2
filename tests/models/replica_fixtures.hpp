// Test helpers that run a replicated database with scripted faults and record its lost writes.
#pragma once

#include <cstdint>
#include <numeric>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "engine/run/simulator.hpp"
#include "tests/support.hpp"

namespace nines::test {

/// Returns the YAML of a primary-replica group (two members by default) with only scripted faults.
inline std::string database_pair(const std::string& group_keys, const std::string& faults,
                                 const std::string& extra_sections = {},
                                 const std::string& workload = "writes: 200/s", int members = 2) {
  return fmt::format(
      "nines: 1\n"
      "components:\n"
      "  users: {{kind: client}}\n"
      "  db-[1..{}]: {{kind: node}}\n"
      "{}"
      "groups:\n"
      "  db: {{policy: primary_replica, members: db-*, {}}}\n"
      "services: {{s: {{from: users, through: db, workload: {{{}}}}}}}\n"
      "faults:\n{}",
      members, extra_sections, group_keys, workload, faults);
}

inline std::string fault(const std::string& component, double at_s, double duration_s,
                         const std::string& extra_keys = {}) {
  return fmt::format("  - {{at: {}s, component: {}, for: {}s{}}}\n", at_s, component, duration_s,
                     extra_keys);
}

/// Records when the first group loses writes and how many; simultaneous losses are merged.
class LossRecorder final : public Observer {
 public:
  explicit LossRecorder(const System& system) : system_(system) {}
  void on_run_begin(const Snapshot&) override {
    at_s.clear();
    amounts.clear();
    data_losses = 0;
  }
  void on_reward(const Snapshot& snapshot, MeasureId measure, double amount) override {
    const CompiledGroup::ReplicationMeasures& measures = *system_.groups.front().replication;
    if (measure == measures.data_losses) ++data_losses;
    if (measure != measures.lost_writes || amount == 0) return;
    if (!at_s.empty() && at_s.back() == snapshot.time_s) {
      amounts.back() += amount;
    } else {
      at_s.push_back(snapshot.time_s);
      amounts.push_back(amount);
    }
  }
  std::vector<double> at_s;
  std::vector<double> amounts;
  int data_losses = 0;

 private:
  const System& system_;
};

struct ReplicaRun {
  std::vector<double> at_s;
  std::vector<double> amounts;
  int data_losses = 0;
  double rejected = 0.0;  ///< number of requests that the service did not serve
  double down_s = 0.0;    ///< time during which the service served less than the offered load
  double stale = 0.0;     ///< number of reads answered by replicas with missing writes

  double lost() const { return std::accumulate(amounts.begin(), amounts.end(), 0.0); }
};

class UnservedRecorder final : public Observer {
 public:
  explicit UnservedRecorder(const CompiledService& service) : service_(service) {}
  void on_run_begin(const Snapshot&) override {
    unserved_requests = down_s = stale = last_update_s_ = unserved_per_s_ = stale_per_s_ = 0.0;
  }
  void on_numbers_change(const Snapshot& snapshot, EvaluationId id,
                         std::span<const double> numbers) override {
    if (id != service_.evaluation) return;
    integrate_until(snapshot.time_s);
    const auto rates = ServiceNumbers::read(numbers.data() + service_.first_number);
    unserved_per_s_ = rates.offered_per_s - rates.served_per_s;
    stale_per_s_ = rates.stale_per_s;
  }
  void on_run_end(const Snapshot& snapshot) override { integrate_until(snapshot.time_s); }
  double unserved_requests = 0.0;
  double down_s = 0.0;
  double stale = 0.0;

 private:
  void integrate_until(double t_s) {
    stale += stale_per_s_ * (t_s - last_update_s_);
    unserved_requests += unserved_per_s_ * (t_s - last_update_s_);
    if (unserved_per_s_ > 0) down_s += t_s - last_update_s_;
    last_update_s_ = t_s;
  }
  const CompiledService& service_;
  double unserved_per_s_ = 0.0;
  double stale_per_s_ = 0.0;
  double last_update_s_ = 0.0;
};

inline std::vector<ReplicaRun> replica_runs(const std::string& yaml, std::uint32_t runs,
                                            double horizon_s = 1'000.0,
                                            std::size_t service_index = 0) {
  const auto system = compile(topology_from_yaml(yaml));
  LossRecorder losses(*system);
  UnservedRecorder unserved(system->services[service_index]);
  Simulator simulator(*system->model, {}, {&losses, &unserved});
  std::vector<ReplicaRun> results;
  for (std::uint32_t run = 0; run < runs; ++run) {
    simulator.begin_run(run);
    simulator.advance(horizon_s);
    simulator.end_run();
    results.push_back({losses.at_s, losses.amounts, losses.data_losses, unserved.unserved_requests,
                       unserved.down_s, unserved.stale});
  }
  return results;
}

inline ReplicaRun replica_run(const std::string& yaml, double horizon_s = 1'000.0,
                              std::size_t service_index = 0) {
  return replica_runs(yaml, 1, horizon_s, service_index).front();
}

inline const char* const kPerfectDetection = "detection: perfect";
inline const char* const kStream = "streams: {wan: {to: db-2}}\n";

}  // namespace nines::test
