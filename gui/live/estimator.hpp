// Simulates designs in the background, one at a time, and keeps their figures.
//
// Start reading this folder here. history.hpp lists the versions of the open design, and
// live_strip.hpp shows their figures below the canvas.
//
// Figures are stored under the hash of their topology, so those of one design can never be taken
// for those of another. All designs get the default seed, which makes their runs comparable.
#pragma once

#include <QObject>
#include <QTimer>
#include <deque>
#include <map>
#include <memory>
#include <vector>

#include "gui/work/task.hpp"
#include "studies/report/summary/run_report_data.hpp"

namespace nines::gui {

struct DesignFigures {
  enum class State : unsigned char {
    provisional,
    rough,  ///< stopped at the time limit
    complete,
    failed,
  };
  LazilyCompiledTopologyPtr topology;
  std::shared_ptr<const CampaignResult> result = {};  ///< has runs; null only if it failed
  State state = State::provisional;
  QString error = {};

  bool is_settled() const { return state == State::rough || state == State::complete; }
  report::RunReportData report() const {
    return {*topology, result->campaign, result->outcome, result->estimates};
  }
};
using DesignFiguresPtr = std::shared_ptr<const DesignFigures>;

class Estimator final : public QObject {
  Q_OBJECT

 public:
  /// In order of priority. Only the two designs of a comparison have no time limit.
  enum class Client : unsigned char { comparison, comparison_history, strip, fixes };

  Estimator();

  /// Replaces the designs for which `client` wants figures, the most urgent first.
  void request(Client client, std::vector<LazilyCompiledTopologyPtr> designs);
  /// Returns null if `design` is null, or has no figures yet.
  DesignFiguresPtr find(const LazilyCompiledTopologyPtr& design) const;
  bool is_running() const { return running_ != nullptr; }
  void set_time_limit(std::chrono::milliseconds limit) { time_limit_.setInterval(limit); }

 Q_SIGNALS:
  void changed();

 private:
  void start_most_urgent();
  void on_result(const std::shared_ptr<const CampaignResult>& result, bool is_final);
  void finish(DesignFigures figures);
  void store(DesignFigures figures);

  std::map<Client, std::vector<LazilyCompiledTopologyPtr>> requests_;
  std::deque<DesignFiguresPtr> figures_;  ///< the latest first
  LazilyCompiledTopologyPtr running_;
  QTimer time_limit_;
  bool is_out_of_time_ = false;
  bool has_own_figures_ = false;  ///< the running job has delivered some
  SimulationJob job_;
};

}  // namespace nines::gui
