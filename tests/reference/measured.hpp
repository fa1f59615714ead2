// Pairs measurements of real software with simulations of the same configuration. The trials in
// measured/*.csv injected each fault at a random phase, on a loaded machine with two cores.
#pragma once

#include <fstream>
#include <sstream>
#include <string>
#include <tuple>
#include <vector>

#include <fmt/format.h>

#include "engine/run/simulator.hpp"
#include "tests/support/kolmogorov.hpp"
#include "topologies/compiling/compile.hpp"
#include "topologies/loading/load.hpp"

namespace nines::test {

/// The measured and the simulated values of one quantity in one scenario.
struct MeasuredVsSimulatedSamples {
  std::string scenario;       ///< such as "HAProxy, killed"
  std::string quantity_name;  ///< such as "until marked down"
  enum class MeasuredUnit { seconds, requests, writes };
  MeasuredUnit unit = MeasuredUnit::seconds;
  std::vector<double> measured;
  std::vector<double> simulated;
  int faults_per_trial = 1;
  bool is_count() const { return unit != MeasuredUnit::seconds; }

  /// Returns the allowance for noise: 20 ms for the loaded test machine or, for counts, the one
  /// request that may have been in flight at each fault.
  double ks_tolerance() const { return is_count() ? faults_per_trial : 0.020; }
  double ks_statistic() const { return ks_distance(measured, simulated, ks_tolerance()); }
  double ks_critical_value() const {
    return test::ks_critical_value(measured.size(), simulated.size(), 0.01);
  }
  /// Returns 10 % of the measured median, but at least 60 ms, 2 requests or 5 writes.
  double median_tolerance() const {
    return std::max(0.1 * median(measured), unit == MeasuredUnit::writes     ? 5.0
                                            : unit == MeasuredUnit::requests ? 2.0
                                                                             : 0.060);
  }
};

/// Returns the values of column `name` in the rows that start with the cells `row_prefix`.
inline std::vector<double> read_csv_column(const std::string& file,
                                           const std::vector<std::string>& row_prefix,
                                           const std::string& name) {
  std::ifstream in(file);
  std::string line;
  std::getline(in, line);
  const auto split_row = [](const std::string& text) {
    std::vector<std::string> cells;
    std::istringstream row(text);
    for (std::string cell; std::getline(row, cell, ',');) cells.push_back(cell);
    if (!cells.empty() && cells.back().ends_with('\r')) cells.back().pop_back();
    return cells;
  };
  const std::vector<std::string> header = split_row(line);
  const auto column_index =
      static_cast<std::size_t>(std::find(header.begin(), header.end(), name) - header.begin());
  std::vector<double> values;
  while (std::getline(in, line)) {
    const std::vector<std::string> cells = split_row(line);
    if (cells.size() > column_index &&
        std::equal(row_prefix.begin(), row_prefix.end(), cells.begin()) &&
        !cells[column_index].empty()) {
      values.push_back(std::stod(cells[column_index]));
    }
  }
  return values;
}

struct FaultTrialResult {
  double down_detection_s = 0.0;  ///< from the fault until it was detected
  double up_detection_s = 0.0;    ///< from the end of the fault until the recovery was detected
  double failed_requests = 0.0;
  double outage_s = 0.0;    ///< duration of the service's first outage
  double failover_s = 0.0;  ///< from the fault until the standby was active
  double split_votes = 0.0;
  double lost_writes = 0.0;  ///< acknowledged writes only
};

class FaultTrialObserver final : public Observer {
 public:
  explicit FaultTrialObserver(const System& system) : system_(system) {}
  FaultTrialResult result;

  void on_run_begin(const ObserverRunView&) override {
    result = {};
    failed_requests_per_s_ = last_update_s_ = down_since_s_ = 0.0;
  }
  void on_signal_change(const ObserverRunView& snapshot, SignalId signal, bool value,
                        EventSourceId) override {
    const CompiledGroup& group = system_.groups.front();
    const auto time_first_interval = [&](SignalId watched, double& start_s, double& length_s) {
      if (signal != watched) return;
      if (!value) {
        start_s = snapshot.time_s;
      } else if (length_s == 0.0) {
        length_s = snapshot.time_s - start_s;
      }
    };
    time_first_interval(group.downtime_phases[0].signal, detection_start_s_,
                        result.down_detection_s);
    if (group.downtime_phases.size() > 1) {
      time_first_interval(group.downtime_phases[1].signal, recovery_start_s_,
                          result.up_detection_s);
    }
    time_first_interval(system_.services.front().available, down_since_s_, result.outage_s);
    result.failover_s = result.down_detection_s;
  }
  void on_numeric_outputs_change(const ObserverRunView& snapshot, SignalFunctionId,
                                 std::span<const double> numbers) override {
    add_failed_requests(snapshot.time_s);
    const ServiceStateMetrics now = ServiceStateMetrics::read(numbers.data());
    failed_requests_per_s_ = now.offered_per_s - now.served_per_s;
  }
  void on_reward(const ObserverRunView&, MeasureId measure, double amount) override {
    if (system_.model->measure_names[index(measure)].ends_with("/lost writes"))
      result.lost_writes += amount;
    if (system_.model->measure_names[index(measure)].ends_with("/split votes"))
      result.split_votes += 1.0;
  }
  void on_run_end(const ObserverRunView& snapshot) override {
    add_failed_requests(snapshot.time_s);
  }

 private:
  void add_failed_requests(double t_s) {
    result.failed_requests += failed_requests_per_s_ * (t_s - last_update_s_);
    last_update_s_ = t_s;
  }
  const System& system_;
  double failed_requests_per_s_ = 0.0;
  double last_update_s_ = 0.0;
  double detection_start_s_ = 0.0;
  double recovery_start_s_ = 0.0;
  double down_since_s_ = 0.0;
};

/// Simulates `count` trials of a topology file. A non-empty `effect` replaces the fault's effect.
inline std::vector<FaultTrialResult> simulate_trials(const std::string& file,
                                                     const std::string& effect,
                                                     std::uint32_t count) {
  std::ifstream in(file);
  std::string text(std::istreambuf_iterator<char>(in), {});
  const std::string key = "effect: ";
  const std::size_t at = text.find(key) + key.size();
  if (!effect.empty()) text.replace(at, text.find(',', at) - at, effect);
  const std::string directory = file.substr(0, file.rfind('/'));
  const LoadResult loaded = load_topology(file, text, directory);
  if (!loaded.topology) throw std::runtime_error(format_diagnostics(loaded.errors, loaded.source));
  const auto system = compile(*loaded.topology);
  FaultTrialObserver observer(*system);
  Simulator simulator(*system->model, {}, {&observer});
  std::vector<FaultTrialResult> all;
  for (std::uint32_t run = 0; run < count; ++run) {
    simulator.begin_run(run);
    simulator.advance(60.0);
    simulator.end_run();
    all.push_back(observer.result);
  }
  return all;
}

inline std::vector<double> extract_field(const std::vector<FaultTrialResult>& trials,
                                         double FaultTrialResult::*field) {
  std::vector<double> values;
  for (const FaultTrialResult& trial : trials) values.push_back(trial.*field);
  return values;
}

/// Returns the comparisons for all scenarios whose measurements and topologies are in `directory`.
inline std::vector<MeasuredVsSimulatedSamples> compare_with_measured(const std::string& directory) {
  using MeasuredUnit = MeasuredVsSimulatedSamples::MeasuredUnit;
  std::vector<MeasuredVsSimulatedSamples> all;
  constexpr std::uint32_t kTrials = 20'000;
  struct HaproxyScenario {
    std::string config, fault, topology, effect, name;
  };
  const std::vector<HaproxyScenario> haproxy{
      {"rr200", "kill", "haproxy-rr200", "crash", "HAProxy, two servers, one killed"},
      {"rr200", "hang", "haproxy-rr200", "hang", "HAProxy, two servers, one stopped"},
      {"rr200", "bh", "haproxy-rr200", "silent", "HAProxy, two servers, packets to one dropped"},
      {"rr200_fast", "kill", "haproxy-rr200-fast", "crash", "HAProxy with fastinter, one killed"},
      {"bk200", "kill", "haproxy-bk200", "crash", "HAProxy with a backup, the other killed"}};
  for (const HaproxyScenario& h : haproxy) {
    const std::vector<FaultTrialResult> simulated =
        simulate_trials(directory + "/" + h.topology + ".yaml", h.effect, kTrials);
    const auto measured = [&](const char* name) {
      return read_csv_column(directory + "/haproxy.csv", {h.config, h.fault}, name);
    };
    all.push_back({h.name, "until marked down, s", MeasuredUnit::seconds, measured("detect_down_s"),
                   extract_field(simulated, &FaultTrialResult::down_detection_s)});
    const std::vector<double> requests =
        extract_field(simulated, &FaultTrialResult::failed_requests);
    all.push_back(
        {h.name, "failed requests", MeasuredUnit::requests, measured("n_fail"), requests});
    all.push_back({h.name, "until marked up, s", MeasuredUnit::seconds, measured("up_detect_s"),
                   extract_field(simulated, &FaultTrialResult::up_detection_s)});
  }
  for (const auto& [action, mode] : {std::pair{"killed", "plain"}, {"drained", "drain"}}) {
    all.push_back({fmt::format("HAProxy, four servers {} in turn", action), "failed requests",
                   MeasuredUnit::requests,
                   read_csv_column(directory + "/haproxy-rolling.csv", {mode}, "failed"),
                   extract_field(simulate_trials(directory + "/haproxy-rolling-" + action + ".yaml",
                                                 "", kTrials),
                                 &FaultTrialResult::failed_requests),
                   4});
  }
  all.push_back({"keepalived, link cut", "outage, s", MeasuredUnit::seconds,
                 read_csv_column(directory + "/keepalived.csv", {"v2_adv1_link"}, "outage_s"),
                 extract_field(simulate_trials(directory + "/keepalived.yaml", "", kTrials),
                               &FaultTrialResult::outage_s)});
  all.push_back({"keepalived, daemon killed", "until the backup is master, s",
                 MeasuredUnit::seconds,
                 read_csv_column(directory + "/keepalived.csv", {"v2_adv1_kill"}, "b_master_log_s"),
                 extract_field(simulate_trials(directory + "/keepalived-daemon.yaml", "", kTrials),
                               &FaultTrialResult::failover_s)});
  all.push_back(
      {"etcd, leader killed", "no write is taken, s", MeasuredUnit::seconds,
       read_csv_column(directory + "/etcd.csv", {"kill", "100", "1000"}, "write_unavail_s"),
       extract_field(simulate_trials(directory + "/etcd.yaml", "", kTrials),
                     &FaultTrialResult::outage_s)});
  for (const auto& [fault, effect, action] :
       {std::tuple{"kill", "crash", "killed"}, {"stop", "hang", "stopped"}}) {
    all.push_back({fmt::format("Redis with Sentinel, master {}", action),
                   "until Sentinel names the new one, s", MeasuredUnit::seconds,
                   read_csv_column(directory + "/redis.csv", {fault}, "told_s"),
                   extract_field(simulate_trials(directory + "/redis.yaml", effect, kTrials),
                                 &FaultTrialResult::outage_s)});
  }
  struct PostgresqlScenario {
    std::string csv_key, topology, name;
  };
  const std::vector<PostgresqlScenario> postgresql{
      {"async_d0_kill_p0", "async-d0-kill", "asynchronous, killed"},
      {"async_d100_kill_p0", "async-d100-kill", "asynchronous, 100 ms away, killed"},
      {"async_d20_cut_p0", "async-d20-cut", "asynchronous, 20 ms away, cut off"},
      {"on_d20_kill_p0", "on-d20-kill", "synchronous, 20 ms away, killed"},
      {"apply_d20_kill_p0", "apply-d20-kill", "remote_apply, 20 ms away, killed"}};
  for (const PostgresqlScenario& p : postgresql) {
    all.push_back({"PostgreSQL, " + p.name, "acknowledged writes lost", MeasuredUnit::writes,
                   read_csv_column(directory + "/postgresql.csv", {p.csv_key}, "lost_acked"),
                   extract_field(simulate_trials(directory + "/postgresql-" + p.topology + ".yaml",
                                                 "", kTrials),
                                 &FaultTrialResult::lost_writes)});
  }
  return all;
}

}  // namespace nines::test
