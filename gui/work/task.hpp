// Runs work on background threads, so that the GUI stays responsive: `BackgroundTask` for any
// function, `SimulationJob` for a simulation. The rest of this folder (export.hpp) saves charts.
#pragma once

#include <atomic>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>

#include <QObject>
#include <QString>

#include "studies/report/charts/result_charts.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/run/runner.hpp"
#include "topologies/loading/lazily_compiled.hpp"
#include "topologies/structure/structural_analysis.hpp"

namespace nines::gui {

/// Background work leaves a core for the GUI thread.
Workers window_workers(const std::atomic<bool>& cancelled);
Campaign default_campaign_of_window(const Topology& topology);

/// Runs one function at a time on a worker thread. The `Completion` that the function returns is
/// then called on the GUI thread, unless the task was cancelled in the meantime.
class BackgroundTask final : public QObject {
  Q_OBJECT
 public:
  using Completion = std::function<void()>;
  using Work = std::function<Completion(const std::atomic<bool>& cancelled)>;

  explicit BackgroundTask(QObject* parent = nullptr);
  ~BackgroundTask() override;
  /// Cancels the running function without blocking, and starts `work` after that function returns.
  void start(Work work);
  void cancel();
  bool is_running() const { return is_running_; }

 Q_SIGNALS:
  void running_changed(bool is_running);
  /// Emitted if the work throws. `message` is the exception's text.
  void failed(const QString& message);

 private:
  struct SharedState;
  std::shared_ptr<SharedState> shared_state_;
  bool is_running_ = false;
  std::vector<std::thread> threads_;
};

/// Runs a simulation that can be paused and stopped. Emits up to ten partial results a second.
class SimulationJob final : public QObject {
  Q_OBJECT
 public:
  enum class State : unsigned char { idle, running, paused };

  explicit SimulationJob(QObject* parent = nullptr);
  ~SimulationJob() override;

  /// Called on the worker thread with the final result. It should return early if `stopped` is set.
  using FinishCallback =
      std::function<void(const CampaignResult&, const std::atomic<bool>& stopped)>;
  void start(const LazilyCompiledTopologyPtr& topology, const Campaign& campaign,
             const FinishCallback& on_finish = {});
  void pause();
  void resume();
  /// Stops the simulation early. `result_updated` then emits the result so far as the final one.
  void stop_with_partial_result();
  /// Stops the simulation, and emits no further result.
  void cancel();
  State state() const { return state_; }
  double elapsed_s() const;

 Q_SIGNALS:
  void state_changed();
  void result_updated(std::shared_ptr<const nines::CampaignResult> result, bool is_final);
  void failed(const QString& message);

 private:
  struct SharedState;
  void set_state(State state);
  State state_ = State::idle;
  std::shared_ptr<SharedState> shared_state_;
  std::thread thread_;
};

/// These two functions format `result` as `nines run` does for JSON and for CSV output.
std::string format_result_json(const Topology& topology, const CampaignResult& result);
std::string format_result_csv(const Topology& topology, const CampaignResult& result);

}  // namespace nines::gui
