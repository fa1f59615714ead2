// Test helpers that run a replicated database with scripted faults and record its lost writes.
#pragma once

#include <cstdint>
#include <numeric>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "engine/run/simulator.hpp"
#include "tests/support/support.hpp"

namespace nines::test {

/// Returns the YAML of a primary-replica group (two members by default) with only scripted faults.
inline std::string primary_replica_yaml(const std::string& group_keys, const std::string& faults,
                                        const std::string& extra_sections = {},
                                        const std::string& workload = "writes: 200/s",
                                        int members = 2) {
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

inline std::string scripted_fault_yaml(const std::string& component, double at_s, double duration_s,
                                       const std::string& extra_keys = {}) {
  return fmt::format("  - {{at: {}s, component: {}, for: {}s{}}}\n", at_s, component, duration_s,
                     extra_keys);
}

/// Records when the first group loses writes and how many; simultaneous losses are merged.
class WriteLossRecorder final : public Observer {
 public:
  explicit WriteLossRecorder(const System& system) : system_(system) {}
  void on_run_begin(const ObserverRunView&) override {
    loss_times_s.clear();
    writes_per_loss.clear();
    total_data_loss_count = 0;
  }
  void on_reward(const ObserverRunView& snapshot, MeasureId measure, double amount) override {
    const CompiledGroup::ReplicationMeasures& measures =
        *system_.groups.front().replication_measures;
    if (measure == measures.data_losses) ++total_data_loss_count;
    if (measure != measures.lost_writes || amount == 0) return;
    if (!loss_times_s.empty() && loss_times_s.back() == snapshot.time_s) {
      writes_per_loss.back() += amount;
    } else {
      loss_times_s.push_back(snapshot.time_s);
      writes_per_loss.push_back(amount);
    }
  }
  std::vector<double> loss_times_s;
  std::vector<double> writes_per_loss;
  int total_data_loss_count = 0;

 private:
  const System& system_;
};

/// What a permanent loss counts, at 10 writes a second.
inline constexpr double kWritesOfLifetime = 10 * 5 * kYear_s;

struct ReplicationRunResult {
  std::vector<double> loss_times_s;
  std::vector<double> writes_per_loss;
  int total_data_loss_count = 0;
  double rejected_requests = 0.0;  ///< number of requests that the service did not serve
  double down_s = 0.0;       ///< time during which the service served less than the offered load
  double stale_reads = 0.0;  ///< number of reads answered by replicas with missing writes

  double total_lost_writes() const {
    return std::accumulate(writes_per_loss.begin(), writes_per_loss.end(), 0.0);
  }
};

class UnservedRequestRecorder final : public Observer {
 public:
  explicit UnservedRequestRecorder(const CompiledService& service) : service_(service) {}
  void on_run_begin(const ObserverRunView&) override {
    unserved_requests = down_s = stale_reads = last_update_s_ = unserved_per_s_ = stale_per_s_ =
        0.0;
  }
  void on_numeric_outputs_change(const ObserverRunView& snapshot, SignalFunctionId id,
                                 std::span<const double> numbers) override {
    if (id != service_.metrics_source) return;
    integrate_until(snapshot.time_s);
    const auto rates = ServiceStateMetrics::read(numbers.data() + service_.metrics_offset);
    unserved_per_s_ = rates.offered_per_s - rates.served_per_s;
    stale_per_s_ = rates.stale_per_s;
  }
  void on_run_end(const ObserverRunView& snapshot) override { integrate_until(snapshot.time_s); }
  double unserved_requests = 0.0;
  double down_s = 0.0;
  double stale_reads = 0.0;

 private:
  void integrate_until(double t_s) {
    stale_reads += stale_per_s_ * (t_s - last_update_s_);
    unserved_requests += unserved_per_s_ * (t_s - last_update_s_);
    if (unserved_per_s_ > 0) down_s += t_s - last_update_s_;
    last_update_s_ = t_s;
  }
  const CompiledService& service_;
  double unserved_per_s_ = 0.0;
  double stale_per_s_ = 0.0;
  double last_update_s_ = 0.0;
};

inline std::vector<ReplicationRunResult> simulate_replica_runs(const std::string& yaml,
                                                               std::uint32_t runs,
                                                               double horizon_s = 1'000.0,
                                                               std::size_t service_index = 0) {
  const auto system = compile(topology_from_yaml(yaml));
  WriteLossRecorder losses(*system);
  UnservedRequestRecorder unserved(system->services[service_index]);
  Simulator simulator(*system->model, {}, {&losses, &unserved});
  std::vector<ReplicationRunResult> results;
  for (std::uint32_t run = 0; run < runs; ++run) {
    simulator.begin_run(run);
    simulator.advance(horizon_s);
    simulator.end_run();
    results.push_back({losses.loss_times_s, losses.writes_per_loss, losses.total_data_loss_count,
                       unserved.unserved_requests, unserved.down_s, unserved.stale_reads});
  }
  return results;
}

inline ReplicationRunResult simulate_replica_run(const std::string& yaml,
                                                 double horizon_s = 1'000.0,
                                                 std::size_t service_index = 0) {
  return simulate_replica_runs(yaml, 1, horizon_s, service_index).front();
}

inline const char* const kPerfectDetection = "detection: perfect";
inline const char* const kStream = "streams: {wan: {to: db-2}}\n";

}  // namespace nines::test
