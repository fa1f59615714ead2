#include "gui/work/task.hpp"

#include <algorithm>
#include <chrono>

#include <QMetaObject>
#include <QPointer>

#include "studies/report/report.hpp"
#include "studies/run/simulate.hpp"

namespace nines::gui {
namespace {

using Clock = std::chrono::steady_clock;
constexpr auto kBetweenUpdates = std::chrono::milliseconds(100);
/// What making a snapshot may take of the time of the runs.
constexpr int kSnapshotShare = 10;

QString words_of(const std::exception& error) { return QString::fromStdString(error.what()); }

}  // namespace

// ---- Task ------------------------------------------------------------------------------------

struct Task::Shared {
  std::atomic<bool> cancelled{false};
  std::atomic<bool> ended{false};
};

Task::Task(QObject* parent) : QObject(parent) {}

Task::~Task() {
  if (now_) now_->cancelled = true;
  for (std::thread& thread : threads_) thread.join();
}

void Task::start(Work work) {
  cancel();
  // One that was cancelled looks up soon; the next waits for it on its own thread.
  auto before = std::make_shared<std::vector<std::thread>>(std::move(threads_));
  threads_.clear();
  now_ = std::make_shared<Shared>();
  running_ = true;
  Q_EMIT running_changed(true);
  threads_.emplace_back([this, shared = now_, before, work = std::move(work)] {
    for (std::thread& thread : *before) thread.join();
    Done done;
    QString why;
    try {
      if (!shared->cancelled) done = work(shared->cancelled);
    } catch (const std::exception& error) {
      why = words_of(error);
    }
    QMetaObject::invokeMethod(
        this,
        [this, shared, done = std::move(done), why] {
          if (shared->cancelled) return;
          running_ = false;
          now_.reset();
          if (!why.isEmpty()) Q_EMIT failed(why);
          if (why.isEmpty() && done) done();
          Q_EMIT running_changed(running_);
        },
        Qt::QueuedConnection);
  });
}

void Task::cancel() {
  if (!now_) return;
  now_->cancelled = true;
  now_.reset();
  if (!running_) return;
  running_ = false;
  Q_EMIT running_changed(false);
}

// ---- RunJob ----------------------------------------------------------------------------------

struct RunJob::Shared {
  std::atomic<bool> interrupted{false};
  std::atomic<bool> shown{true};  ///< the last update has arrived
  std::mutex mutex;
  std::condition_variable go_on;
  bool paused = false;
  Clock::time_point begun = Clock::now();
  Clock::duration rested{};
  Clock::time_point paused_at;
};

RunJob::RunJob(QObject* parent) : QObject(parent) {}

RunJob::~RunJob() {
  stop();
  if (thread_.joinable()) thread_.join();
}

void RunJob::set_state(State state) {
  if (state_ == state) return;
  state_ = state;
  Q_EMIT state_changed();
}

double RunJob::spent_s() const {
  if (!now_) return 0.0;
  const std::lock_guard lock(now_->mutex);
  const auto until = now_->paused ? now_->paused_at : Clock::now();
  return std::chrono::duration<double>(until - now_->begun - now_->rested).count();
}

void RunJob::start(const PreparedPtr& topology, const Campaign& campaign, const Finish& finish) {
  stop();
  // The thread that was stopped ends after its slice; the new one waits for it.
  auto before = std::make_shared<std::thread>(std::move(thread_));
  now_ = std::make_shared<Shared>();
  set_state(State::running);
  thread_ = std::thread([this, shared = now_, before, topology, campaign, finish] {
    if (before->joinable()) before->join();
    const auto tell = [&](std::shared_ptr<const RunResult> result, bool final) {
      shared->shown = false;
      QMetaObject::invokeMethod(
          this,
          [this, shared, result = std::move(result), final] {
            shared->shown = true;
            if (now_ != shared) return;
            if (final) set_state(State::idle);
            Q_EMIT updated(result, final);
          },
          Qt::QueuedConnection);
    };
    try {
      Campaign own = campaign;
      own.interrupted = &shared->interrupted;
      own.charted_services = SIZE_MAX;
      Clock::time_point next = Clock::now() + kBetweenUpdates;
      const auto on_progress = [&](const Progress& progress, const auto& result_so_far) {
        {
          std::unique_lock lock(shared->mutex);
          shared->go_on.wait(lock, [&] { return !shared->paused || shared->interrupted; });
        }
        const Clock::time_point now = Clock::now();
        if (now < next || !shared->shown) return;
        auto result = std::make_shared<RunResult>(result_so_far());
        if (progress.runs_with_copies) result->campaign.runs = progress.runs_done;  // no more
        tell(std::move(result), false);
        const Clock::time_point after = Clock::now();
        next = after + std::max<Clock::duration>(kBetweenUpdates, kSnapshotShare * (after - now));
      };
      const auto last = std::make_shared<RunResult>(simulate(*topology, own, on_progress));
      if (finish) finish(*last, shared->interrupted);
      tell(last, true);
    } catch (const std::exception& error) {
      QMetaObject::invokeMethod(
          this,
          [this, shared, why = words_of(error)] {
            if (now_ != shared) return;
            set_state(State::idle);
            Q_EMIT failed(why);
          },
          Qt::QueuedConnection);
    }
  });
}

void RunJob::pause() {
  if (state_ != State::running) return;
  {
    const std::lock_guard lock(now_->mutex);
    now_->paused = true;
    now_->paused_at = Clock::now();
  }
  set_state(State::paused);
}

void RunJob::go_on() {
  if (state_ != State::paused) return;
  {
    const std::lock_guard lock(now_->mutex);
    now_->paused = false;
    now_->rested += Clock::now() - now_->paused_at;
  }
  now_->go_on.notify_all();
  set_state(State::running);
}

void RunJob::stop() {
  if (!now_ || state_ == State::idle) return;
  go_on();
  now_->interrupted = true;
  now_->go_on.notify_all();
}

std::string json_of(const Topology& topology, const RunResult& result) {
  return cli::report_json({topology, result.campaign, result.outcome, result.estimates});
}

std::string csv_of(const Topology& topology, const RunResult& result) {
  return cli::report_csv({topology, result.campaign, result.outcome, result.estimates}, false);
}

}  // namespace nines::gui
