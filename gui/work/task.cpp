#include "gui/work/task.hpp"

#include <algorithm>
#include <chrono>

#include <QMetaObject>
#include <QPointer>

#include "engine/platform/resources.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/json/run_json.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"

namespace nines::gui {
namespace {

using Clock = std::chrono::steady_clock;
constexpr auto kMinUpdateInterval = std::chrono::milliseconds(100);
/// The interval between partial results is at least this many times the time to compute one.
constexpr int kUpdateIntervalToSnapshotTimeRatio = 10;

unsigned window_threads() { return std::max(1U, platform::usable_cores() - 1); }

QString error_message(const std::exception& error) { return translate_message(message_of(error)); }

}  // namespace

Workers window_workers(const std::atomic<bool>& cancelled) {
  return {.threads = window_threads(), .interrupted = &cancelled};
}

Campaign default_campaign_of_window(const Topology& topology) {
  Campaign campaign = default_campaign(topology);
  campaign.checks_assumptions = true;
  campaign.threads = window_threads();
  return campaign;
}

// ---- BackgroundTask ----

struct BackgroundTask::SharedState {
  std::atomic<bool> cancelled{false};
  std::atomic<bool> ended{false};
};

BackgroundTask::BackgroundTask(QObject* parent) : QObject(parent) {}

BackgroundTask::~BackgroundTask() {
  if (shared_state_) shared_state_->cancelled = true;
  for (std::thread& thread : threads_) thread.join();
}

void BackgroundTask::start(Work work) {
  cancel();
  // The new thread joins the cancelled ones first, so that the GUI thread never blocks.
  auto previous_threads = std::make_shared<std::vector<std::thread>>(std::move(threads_));
  threads_.clear();
  shared_state_ = std::make_shared<SharedState>();
  is_running_ = true;
  Q_EMIT running_changed(true);
  threads_.emplace_back([this, shared = shared_state_, previous_threads, work = std::move(work)] {
    for (std::thread& thread : *previous_threads) thread.join();
    Completion completion;
    QString message;
    try {
      if (!shared->cancelled) completion = work(shared->cancelled);
    } catch (const std::exception& error) {
      message = error_message(error);
    }
    QMetaObject::invokeMethod(
        this,
        [this, shared, completion = std::move(completion), message] {
          if (shared->cancelled) return;
          is_running_ = false;
          shared_state_.reset();
          if (!message.isEmpty()) Q_EMIT failed(message);
          if (message.isEmpty() && completion) completion();
          Q_EMIT running_changed(is_running_);
        },
        Qt::QueuedConnection);
  });
}

void BackgroundTask::cancel() {
  if (!shared_state_) return;
  shared_state_->cancelled = true;
  shared_state_.reset();
  if (!is_running_) return;
  is_running_ = false;
  Q_EMIT running_changed(false);
}

// ---- SimulationJob ----

struct SimulationJob::SharedState {
  std::atomic<bool> interrupted{false};
  std::atomic<bool> last_update_reached_gui{true};
  std::mutex mutex;
  std::condition_variable resumed;
  bool paused = false;
  Clock::time_point started_at = Clock::now();
  Clock::duration paused_duration{};
  Clock::time_point paused_at;
};

SimulationJob::SimulationJob(QObject* parent) : QObject(parent) {}

SimulationJob::~SimulationJob() {
  stop_with_partial_result();
  if (thread_.joinable()) thread_.join();
}

void SimulationJob::set_state(State state) {
  if (state_ == state) return;
  state_ = state;
  Q_EMIT state_changed();
}

double SimulationJob::elapsed_s() const {
  if (!shared_state_) return 0.0;
  const std::lock_guard lock(shared_state_->mutex);
  const auto end_time = shared_state_->paused ? shared_state_->paused_at : Clock::now();
  return std::chrono::duration<double>(end_time - shared_state_->started_at -
                                       shared_state_->paused_duration)
      .count();
}

void SimulationJob::start(const LazilyCompiledTopologyPtr& topology, const Campaign& campaign,
                          const FinishCallback& on_finish) {
  stop_with_partial_result();
  // A stopped thread first finishes its current batch of runs; the new thread waits for it.
  auto previous_thread = std::make_shared<std::thread>(std::move(thread_));
  shared_state_ = std::make_shared<SharedState>();
  set_state(State::running);
  thread_ =
      std::thread([this, shared = shared_state_, previous_thread, topology, campaign, on_finish] {
        if (previous_thread->joinable()) previous_thread->join();
        const auto post_update = [&](std::shared_ptr<const CampaignResult> result, bool is_final) {
          shared->last_update_reached_gui = false;
          QMetaObject::invokeMethod(
              this,
              [this, shared, result = std::move(result), is_final] {
                shared->last_update_reached_gui = true;
                if (shared_state_ != shared) return;
                if (is_final) set_state(State::idle);
                Q_EMIT result_updated(result, is_final);
              },
              Qt::QueuedConnection);
        };
        try {
          Campaign run_campaign = campaign;
          run_campaign.interrupted = &shared->interrupted;
          run_campaign.charted_service_count = SIZE_MAX;
          Clock::time_point next_update = Clock::now() + kMinUpdateInterval;
          const auto on_progress = [&](const Progress& progress, const auto& result_so_far) {
            {
              std::unique_lock lock(shared->mutex);
              shared->resumed.wait(lock, [&] { return !shared->paused || shared->interrupted; });
            }
            const Clock::time_point now = Clock::now();
            if (now < next_update || !shared->last_update_reached_gui) return;
            auto result = std::make_shared<CampaignResult>(result_so_far());
            // Rare-event sampling follows the ordinary runs, so by then `runs_done` is their total.
            if (progress.rare_event_runs) result->campaign.runs = progress.runs_done;
            post_update(std::move(result), false);
            const Clock::time_point snapshot_end = Clock::now();
            next_update =
                snapshot_end +
                std::max<Clock::duration>(
                    kMinUpdateInterval, kUpdateIntervalToSnapshotTimeRatio * (snapshot_end - now));
          };
          const auto final_result =
              std::make_shared<CampaignResult>(simulate(*topology, run_campaign, on_progress));
          if (on_finish) on_finish(*final_result, shared->interrupted);
          post_update(final_result, true);
        } catch (const std::exception& error) {
          QMetaObject::invokeMethod(
              this,
              [this, shared, message = error_message(error)] {
                if (shared_state_ != shared) return;
                set_state(State::idle);
                Q_EMIT failed(message);
              },
              Qt::QueuedConnection);
        }
      });
}

void SimulationJob::pause() {
  if (state_ != State::running) return;
  {
    const std::lock_guard lock(shared_state_->mutex);
    shared_state_->paused = true;
    shared_state_->paused_at = Clock::now();
  }
  set_state(State::paused);
}

void SimulationJob::resume() {
  if (state_ != State::paused) return;
  {
    const std::lock_guard lock(shared_state_->mutex);
    shared_state_->paused = false;
    shared_state_->paused_duration += Clock::now() - shared_state_->paused_at;
  }
  shared_state_->resumed.notify_all();
  set_state(State::running);
}

void SimulationJob::stop_with_partial_result() {
  if (!shared_state_ || state_ == State::idle) return;
  resume();
  shared_state_->interrupted = true;
  shared_state_->resumed.notify_all();
}

void SimulationJob::cancel() {
  stop_with_partial_result();
  shared_state_.reset();
  set_state(State::idle);
}

std::string format_result_json(const Topology& topology, const CampaignResult& result) {
  return report::report_json({topology, result.campaign, result.outcome, result.estimates});
}

std::string format_result_csv(const Topology& topology, const CampaignResult& result) {
  return report::report_csv({topology, result.campaign, result.outcome, result.estimates}, false);
}

}  // namespace nines::gui
