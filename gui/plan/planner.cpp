#include "gui/plan/planner.hpp"

#include <QElapsedTimer>
#include <chrono>

#include "gui/plan/sheets.hpp"
#include "gui/style/formatting.hpp"
#include "studies/planning/orders/margins.hpp"

namespace nines::gui {

Planner::Planner() {
  pause_.setSingleShot(true);
  pause_.setInterval(std::chrono::seconds(1));
  connect(&pause_, &QTimer::timeout, this, [this] {
    simulation_.start([this, load = load_study_, stop = stop_requested_](const std::atomic<bool>&) {
      simulate(load, stop);
      return BackgroundTask::Completion();
    });
  });
  for (BackgroundTask* const task : {&arithmetic_, &simulation_}) {
    connect(task, &BackgroundTask::failed, this, [this](const QString& message) {
      if (std::exchange(is_outdated_, false)) answer_ = {};
      answer_.error = message;
      pause_.stop();
    });
    connect(task, &BackgroundTask::running_changed, this, [this](bool is_running) {
      if (!is_running) Q_EMIT changed();
    });
  }
}

void Planner::cancel() {
  is_outdated_ = true;
  *std::exchange(stop_requested_, std::make_shared<std::atomic<bool>>(false)) = true;
  pause_.stop();
  arithmetic_.cancel();
  simulation_.cancel();
}

void Planner::stop() {
  *stop_requested_ = true;
  pause_.stop();
  Q_EMIT changed();
}

void Planner::plan(const LoadResult& file) {
  cancel();
  const auto copy = std::make_shared<const LoadResult>(file);
  load_study_ = [copy](const DesignSearchOptions& options) {
    return search_designs(*copy, options);
  };
  pause_.start();
  arithmetic_.start([this, copy, stop = stop_requested_](const std::atomic<bool>&) {
    find_orders(*copy, stop);
    return BackgroundTask::Completion();
  });
}

void Planner::plan_study(const QString& path) {
  cancel();
  answer_ = {};
  is_outdated_ = false;
  load_study_ = [path = to_utf8(path)](const DesignSearchOptions&) {
    LoadedStudy loaded = load_study_file(path);
    if (!loaded.study) throw std::runtime_error(format_study_errors(loaded));
    return loaded;
  };
  pause_.start();
}

void Planner::post(const StopFlag& stop, std::function<void()> update) {
  const auto if_current = [this, stop, update = std::move(update)] {
    if (stop != stop_requested_) return;
    update();
    Q_EMIT changed();
  };
  QMetaObject::invokeMethod(this, if_current, Qt::QueuedConnection);
}

void Planner::find_orders(const LoadResult& file, const StopFlag& stop) {
  const Workers workers = window_workers(*stop);
  OrderLadder ladder(file, workers);
  if (!ladder.options().errors.empty()) throw UnplannableError(ladder.options().errors);
  PlanAnswer answer{.over_budget = find_budget_changes(ladder, workers)};
  if (ladder.at(0) != nullptr && ladder.at(0)->design->topology) {
    answer.design = answer.over_budget ? answer.over_budget->nearest : ladder.at(0)->design;
    answer.rules = judge_rules(*answer.design->topology);
  }
  post(stop, [this, answer] {
    // In a large purchase, the simulation may have begun meanwhile.
    if (!std::exchange(is_outdated_, false)) return;
    answer_ = answer;
    if (!answer.over_budget) return;
    pause_.stop();
    simulation_.cancel();
  });
  if (!answer.design || answer.over_budget) return;
  post(stop, [this, margins = find_margins(ladder, 0, workers)] { answer_.margins = margins; });
}

void Planner::simulate(const StudyLoader& load, const StopFlag& stop) {
  const auto show_progress = [&](const QString& text) {
    post(stop, [this, text] { answer_.progress = text; });
  };
  const auto study = std::make_shared<const LoadedStudy>(
      load({.workers = window_workers(*stop), .progress = [&](std::size_t designs) {
              show_progress(Planning::tr("Simulating. Designs so far: %1").arg(designs));
            }}));
  const auto deliver = [&](const PurchaseAnalysis& analysis) {
    post(stop, [this, study, result = std::make_shared<const PurchaseAnalysis>(analysis)] {
      if (std::exchange(is_outdated_, false)) answer_ = {};
      answer_.study = study;
      answer_.analysis = result;
    });
  };
  QElapsedTimer stopwatch;
  stopwatch.start();
  const auto on_progress = [&](PurchaseAnalysisOptions::Stage stage, double share) {
    if (stopwatch.elapsed() < 250) return;
    stopwatch.restart();
    const QStringList stages{Planning::tr("Simulating the best designs: %1"),
                             Planning::tr("Simulating year by year: %1"),
                             Planning::tr("Checking whether other inputs change the choice: %1")};
    show_progress(stages[std::to_underlying(stage)].arg(format_whole_percent(share)));
  };
  deliver(analyse_purchase(*study, {.workers = window_workers(*stop),
                                    .progress = on_progress,
                                    .on_preliminary_result = deliver,
                                    .follows_up_on_orders = false}));
}

}  // namespace nines::gui
