// Plans a purchase in the background, as `nines plan` does: the orders by arithmetic at once, and
// the simulation after a second without edits.
#pragma once

#include <QTimer>
#include <memory>
#include <optional>

#include "gui/work/task.hpp"
#include "studies/planning/orders/budget_changes.hpp"
#include "studies/planning/purchase/purchase.hpp"
#include "studies/planning/search/search.hpp"

namespace nines::gui {

struct PlanAnswer {
  /// The cheapest orders by arithmetic, or the nearest ones; null if the file has no demand to
  /// size.
  std::shared_ptr<const LoadResult> design = {};
  std::vector<RuleVerdict> rules = {};  ///< of `design`
  std::optional<OrderMargins> margins = {};
  std::optional<BudgetChanges> over_budget = {};

  std::shared_ptr<const LoadedStudy> study = {};
  std::shared_ptr<const PurchaseAnalysis> analysis = {};  ///< null until the simulation has chosen
  QString progress = {};
  QString error = {};
};

class Planner final : public QObject {
  Q_OBJECT

 public:
  Planner();
  ~Planner() override { *stop_requested_ = true; }

  /// `file` must be valid, except that it may be too small. The old answer stays, as outdated,
  /// until there is a new one.
  void plan(const LoadResult& file);
  void plan_study(const QString& path);
  /// Marks the answer as outdated, and ends all work.
  void cancel();
  void forget_answer() { answer_ = {}; }
  /// Ends the simulation with what it has.
  void stop();

  const PlanAnswer& answer() const { return answer_; }
  bool is_outdated() const { return is_outdated_; }
  bool is_simulating() const { return pause_.isActive() || simulation_.is_running(); }
  bool is_running() const { return is_simulating() || arithmetic_.is_running(); }

 Q_SIGNALS:
  void changed();

 private:
  using StopFlag = std::shared_ptr<std::atomic<bool>>;
  using StudyLoader = std::function<LoadedStudy(const DesignSearchOptions&)>;

  void find_orders(const LoadResult& file, const StopFlag& stop);
  void simulate(const StudyLoader& load, const StopFlag& stop);
  /// Runs `update` on the GUI thread, unless a later plan has begun. Any thread may call it.
  void post(const StopFlag& stop, std::function<void()> update);

  PlanAnswer answer_;
  bool is_outdated_ = true;
  StopFlag stop_requested_ = std::make_shared<std::atomic<bool>>();  ///< also identifies the plan
  StudyLoader load_study_;
  QTimer pause_;
  BackgroundTask arithmetic_;
  BackgroundTask simulation_;
};

}  // namespace nines::gui
