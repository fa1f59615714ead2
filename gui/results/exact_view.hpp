// Shows the exact results from the Markov chain beside the simulated estimates.
#pragma once

#include <QPushButton>
#include <QTableWidget>

#include "gui/document/document.hpp"
#include "gui/results/exact_outcome.hpp"
#include "gui/results/result_snapshot.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

class ExactView final : public QWidget {
  Q_OBJECT
 public:
  /// `simulation` is shown beside the exact values if it comes from the same topology.
  ExactView(Document& document, const DisplayedSimulationResult& simulation);
  void start_markov_solver(DistributionForm form = DistributionForm::as_written);
  QString solver_note_text() const { return note_label_->text(); }

 Q_SIGNALS:
  void status_message(const QString& text);
  void simulation_requested();

 protected:
  void changeEvent(QEvent* event) override;

 private:
  void update_controls();
  void update_table();
  /// `simulated_service` is null if there is no simulation to compare with.
  void add_service_rows(const ExactService& s, const ServiceEstimates* simulated_service);

  Document& document_;
  const DisplayedSimulationResult& simulation_result_;
  BackgroundTask solve_task_;
  ExactOutcome outcome_;
  DistributionForm form_ = DistributionForm::as_written;
  QPushButton* solve_button_;
  QPushButton* approximate_button_;
  QPushButton* simulate_button_;
  ThemedLabel* note_label_;
  QTableWidget* table_;
};

}  // namespace nines::gui
