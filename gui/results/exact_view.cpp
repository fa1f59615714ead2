#include "gui/results/exact_view.hpp"

#include <cmath>

#include <QEvent>
#include <QVBoxLayout>

#include "engine/base/lists.hpp"
#include "gui/results/estimates_table.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/format/cause_label.hpp"
#include "studies/report/format/text.hpp"

namespace nines::gui {

ExactView::ExactView(Document& document, const DisplayedSimulationResult& simulation)
    : document_(document), simulation_result_(simulation) {
  solve_button_ = make_button(ButtonRole::outline, "solve");
  approximate_button_ = make_button(ButtonRole::normal, "solve-exponential");
  simulate_button_ = make_button(ButtonRole::normal, "simulate-instead");
  note_label_ = new ThemedLabel(FontSize::body, FontWeight::normal, &Theme::muted_text);
  note_label_->setWordWrap(true);
  table_ = make_table("exact", 5);
  auto* toolbar = new FlowLayout;
  for (QPushButton* button : {solve_button_, approximate_button_, simulate_button_})
    toolbar->addWidget(button);
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(4 * kSpacing, kSpacing, 4 * kSpacing, 0);
  layout->addLayout(toolbar);
  layout->addWidget(note_label_);
  layout->addWidget(table_, 1);
  layout->addStretch();
  connect(solve_button_, &QPushButton::clicked, this,
          [this] { solve_task_.is_running() ? solve_task_.cancel() : start_markov_solver(); });
  connect(approximate_button_, &QPushButton::clicked, this,
          [this] { start_markov_solver(DistributionForm::memoryless); });
  connect(simulate_button_, &QPushButton::clicked, this, &ExactView::simulation_requested);
  connect(&solve_task_, &BackgroundTask::running_changed, this, [this](bool is_running) {
    solve_button_->setText(is_running ? tr("Stop") : tr("Solve &exactly"));
    if (is_running) note_label_->setText(tr("Solving the Markov chain…"));
  });
  connect(&solve_task_, &BackgroundTask::failed, this, [this](const QString& message) {
    note_label_->setText(tr("Not solved: %1").arg(message));
  });
  connect(&document_, &Document::changed, this, [this] {
    // The solution no longer matches the edited topology.
    solve_task_.cancel();
    outcome_ = {};
    update_table();
  });
  update_table();
}

void ExactView::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) update_table();
  QWidget::changeEvent(event);
}

void ExactView::start_markov_solver(DistributionForm form) {
  if (!document_.validated_topology()) {
    Q_EMIT status_message(tr("The topology has errors. See the Problems panel."));
    return;
  }
  outcome_ = {};
  form_ = form;
  update_table();
  solve_task_.start(
      [this, form, topology = document_.validated_topology()](const std::atomic<bool>& cancelled) {
        return BackgroundTask::Completion(
            [this, outcome = try_exact_solver(*topology, form, cancelled)] {
              outcome_ = outcome;
              update_table();
            });
      });
}

void ExactView::update_controls() {
  solve_button_->setText(tr("Solve &exactly"));
  approximate_button_->setText(tr("Solve with exponential times"));
  approximate_button_->setVisible(outcome_.can_approximate());
  simulate_button_->setText(tr("Simulate instead"));
  simulate_button_->setVisible(outcome_.obstacle != ExactOutcome::Obstacle::none);
  if (outcome_.obstacle != ExactOutcome::Obstacle::none)
    return note_label_->setText(tr("Not solved: %1").arg(describe_obstacle(outcome_)));
  if (!outcome_.solution) {
    return note_label_->setText(
        tr("If all distributions are exponential, a Markov chain gives exact results with no "
           "sampling error."));
  }
  note_label_->setText(
      (form_ == DistributionForm::memoryless
           ? tr("Approximation: each time was replaced by an exponential one of the same mean. "
                "Steady-state solution, %1 states.")
           : tr("Steady-state solution, %1 states. A simulation starts with all components new, so "
                "it can differ slightly."))
          .arg(format_rounded_integer(static_cast<double>(outcome_.solution->state_count))));
}

void ExactView::update_table() {
  update_controls();
  const ExactSolution* const solution = outcome_.solution.get();
  table_->setAccessibleName(tr("Exact"));
  table_->setHorizontalHeaderLabels(
      {tr("service"), tr("metric"),
       form_ == DistributionForm::memoryless ? tr("exponential times") : tr("exact"),
       tr("simulated"), tr("in confidence interval")});
  table_->setRowCount(0);
  table_->setVisible(solution != nullptr);
  if (solution == nullptr) return;
  // Compare only with a finished simulation of the same topology. A simulation starts with all
  // components new, so it only approximates the exact steady-state values.
  const auto current_topology = document_.validated_topology();
  const bool is_comparable =
      simulation_result_.result && simulation_result_.summaries && current_topology &&
      simulation_result_.diagram_content.topology->input_hash == current_topology->input_hash;
  for (std::size_t i = 0; i < solution->services.size(); ++i) {
    const bool is_simulated =
        is_comparable && i < simulation_result_.result->estimates.services.size();
    add_service_rows(solution->services[i],
                     is_simulated ? &simulation_result_.result->estimates.services[i] : nullptr);
  }
  table_->resizeColumnsToContents();
}

void ExactView::add_service_rows(const ExactService& s, const ServiceEstimates* simulated_service) {
  const auto add_row = [&](const QString& measure, double value, const Estimate* estimate,
                           const std::function<QString(double, int)>& formatter) {
    const int row = table_->rowCount();
    table_->setRowCount(row + 1);
    QStringList cells{to_qstring(s.name), measure, formatter(value, 12)};
    if (estimate != nullptr) {
      cells << formatter(estimate->value, 6)
            << (estimate->low <= value && value <= estimate->high ? tr("yes") : tr("no"));
    }
    for (int c = 0; c < cells.size(); ++c) table_->setItem(row, c, make_cell(cells[c]));
  };
  const auto add_measure = [&](const char* key, auto... rest) {
    add_row(measure_label(key), rest...);
  };
  const auto simulated_estimate = [&](Estimate ServiceEstimates::*member) {
    return simulated_service != nullptr ? &(simulated_service->*member) : nullptr;
  };
  const auto format_digits = [](double value, int count) {
    return QString::number(value, 'g', count);
  };
  const auto format_time = [](double value, int) { return format_duration(value); };
  add_measure("unavailability", s.unavailability,
              simulated_estimate(&ServiceEstimates::unavailability), format_digits);
  add_measure("availability", 1.0 - s.unavailability,
              simulated_estimate(&ServiceEstimates::availability), [](double value, int count) {
                return QString::number(100.0 * value, 'g', count + 2) + " %";
              });
  add_measure("nines", -std::log10(s.unavailability), simulated_estimate(&ServiceEstimates::nines),
              format_digits);
  add_measure("downtime_per_year_s", s.unavailability * kYear_s,
              simulated_estimate(&ServiceEstimates::downtime_per_year_s), format_time);
  add_measure("outages_per_year", s.outages_per_s * kYear_s,
              simulated_estimate(&ServiceEstimates::outages_per_year), format_digits);
  if (s.outages_per_s > 0) {
    add_measure("time_between_outages_s", s.mean_uptime_s(), nullptr, format_time);
    add_measure("outage_duration_s", s.mean_outage_s(), nullptr, format_time);
  }
  if (s.load && simulated_service != nullptr && simulated_service->failed_requests_per_year) {
    add_measure("failed_requests_per_year", s.load->failed_requests_per_s * kYear_s,
                &*simulated_service->failed_requests_per_year, format_digits);
  }
  constexpr std::size_t kMaxCutSets = 8;
  for (const ExactService::CutSetShare& set : first_n(s.downtime_by_cut_set, kMaxCutSets)) {
    const std::vector<CauseShare> no_shares;
    const std::vector<CauseShare>& simulated_shares =
        simulated_service != nullptr ? simulated_service->downtime_by_cut_set : no_shares;
    const auto same_set = std::ranges::find(simulated_shares, set.causes, &CauseShare::causes);
    add_row(tr("share of %1").arg(to_qstring(report::format_outage_cause(set.causes))),
            set.downtime_fraction, same_set == simulated_shares.end() ? nullptr : &same_set->share,
            [](double value, int) { return QString::number(100.0 * value, 'f', 2) + " %"; });
  }
}

}  // namespace nines::gui
