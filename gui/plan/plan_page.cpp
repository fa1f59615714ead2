#include "gui/plan/plan_page.hpp"

#include <QBoxLayout>
#include <QDir>
#include <QFileInfo>

#include "gui/document/problem_text.hpp"
#include "gui/studies/study_job.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/saved_file.hpp"
#include "gui/work/configuration_path.hpp"
#include "studies/report/json/plan_json.hpp"
#include "studies/report/purchase/order_list.hpp"
#include "studies/report/purchase/purchase_html.hpp"
#include "topologies/editing/changes/generator.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/editing/text/yaml_writing.hpp"
#include "topologies/loading/open_ranges.hpp"

namespace nines::gui {
namespace {

/// True for a store, a sensitivity study, and a study without prices.
bool is_sweep_or_store(const QString& path) {
  if (!is_study_or_store(path)) return false;
  if (is_sqlite_file(to_utf8(path))) return true;
  const LoadedStudy loaded = load_study_file(to_utf8(path));
  if (!loaded.study) return false;
  const auto lacks_prices = [&](std::size_t d) {
    const LoadResult design = load_design_topology(*loaded.study, *loaded.base_topology, d);
    return !design.topology || design.topology->costs.currency.empty();
  };
  return loaded.study->sweep != SweepKind::full_factorial ||
         (lacks_prices(0) && lacks_prices(loaded.study->designs.size() - 1));
}

}  // namespace

PlanPage::PlanPage(Document& document)
    : document_(document),
      inputs_(new PlanInputs(document)),
      answer_view_(new PlanAnswerView(planner_)) {
  auto* const tabs = new QHBoxLayout;
  for (const int side : {0, 1}) {
    side_buttons_.addButton(make_button(ButtonRole::toggle), side);
    tabs->addWidget(side_buttons_.button(side));
  }
  side_buttons_.button(0)->setChecked(true);
  auto* const progress = new QHBoxLayout;
  progress->setContentsMargins(4 * kSpacing, 0, 2 * kSpacing, 0);
  progress_label_->setObjectName("plan-progress");
  progress_label_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  progress->addWidget(progress_label_, 1);
  progress->addWidget(stop_button_);
  progress->addWidget(leave_study_button_);
  auto* const grid = new QGridLayout(this);
  grid->setContentsMargins(0, 0, 0, 0);
  grid->setSpacing(0);
  grid->addLayout(tabs, 0, 0, 1, 2);
  grid->addWidget(inputs_, 1, 0, 2, 1);
  grid->addWidget(answer_view_, 1, 1);
  grid->addLayout(progress, 2, 1);
  grid->setRowStretch(1, 1);
  add_export_buttons();
  connect_parts();
  retranslator_.add_text_setter([this] {
    side_buttons_.button(0)->setText(Planning::tr("Inputs"));
    side_buttons_.button(1)->setText(Planning::tr("Order"));
    stop_button_->setText(Planning::tr("Stop"));
    leave_study_button_->setText(Planning::tr("Back to the open design"));
    order_button_->setText(Planning::tr("Order list…"));
    report_button_->setText(Planning::tr("Report…"));
    update_view();
  });
}

void PlanPage::add_export_buttons() {
  auto* const row = new QHBoxLayout(&export_buttons);
  row->setContentsMargins(kSpacing, 0, 0, 0);
  const auto add = [&](QPushButton* button, const char* name, const char* filter,
                       void (PlanPage::*write)(const QString&) const) {
    row->addWidget(button);
    connect(button, &QPushButton::clicked, this, [=, this] {
      commit_pending_edit();
      if (purchase_analysis() == nullptr) return;
      const QString folder =
          document_.path().isEmpty() ? QString() : QFileInfo(document_.path()).path() + "/";
      ask_and_save(this, button->text(), folder + name, filter, [&](const QString& path) {
        std::invoke(write, this, path);
        Q_EMIT status_message(Planning::tr("Saved %1.").arg(path));
      });
    });
  };
  add(order_button_, "order.csv", "CSV (*.csv)", &PlanPage::save_order);
  add(report_button_, "purchase.html", "HTML (*.html)", &PlanPage::save_report);
}

void PlanPage::connect_parts() {
  connect(&side_buttons_, &QButtonGroup::idClicked, this, &PlanPage::arrange_sides);
  connect(stop_button_, &QPushButton::clicked, &planner_, &Planner::stop);
  connect(leave_study_button_, &QPushButton::clicked, this, [this] { use_study_file({}); });
  connect(&planner_, &Planner::changed, this, &PlanPage::update_view);
  connect(inputs_, &PlanInputs::rejections_changed, this, &PlanPage::plan_if_outdated);
  connect(inputs_, &PlanInputs::study_requested, this, [this] {
    use_study_file(QFileDialog::getOpenFileName(this, Planning::tr("Plan a study file…"), {},
                                                "YAML (*.yaml *.yml)"));
  });
  connect(answer_view_, &PlanAnswerView::rule_change_requested, inputs_, &PlanInputs::set_rule);
  connect(answer_view_, &PlanAnswerView::quote_chosen, this, &PlanPage::use_quote);
  connect(answer_view_, &PlanAnswerView::open_design_requested, this, &PlanPage::open_design);
  connect(&document_, &Document::about_to_open, this, [this] {
    if (study_path_.isEmpty()) planner_.forget_answer();
  });
  connect(&document_, &Document::changed, this, [this] {
    if (!study_path_.isEmpty()) return;
    planner_.cancel();
    plan_if_outdated();
  });
}

void PlanPage::use_study_file(const QString& path) {
  if (path == study_path_) return;
  if (is_configuration_path(path))
    return Q_EMIT status_message(Planning::tr("%1 is a configuration, not a study.").arg(path));
  if (is_sweep_or_store(path)) return Q_EMIT sweep_opened(path);
  study_path_ = path;
  planner_.cancel();
  planner_.forget_answer();
  if (!path.isEmpty()) planner_.plan_study(path);
  arrange_sides();
  plan_if_outdated();
}

QString PlanPage::obstacle() const {
  const LoadResult& design = document_.load_result();
  if (!study_path_.isEmpty()) return {};
  if (design.root.find("components") == nullptr)
    return Planning::tr("Draw a design, or open a purchase from the start page or the library.");
  if (!design.topology && !lacks_only_room(design) && !without_empty_domains(design).topology) {
    return Planning::tr("The design has an error: %1")
        .arg(problem_message(design, design.errors.front()));
  }
  const bool has_prices =
      has_purchase_options(design.root) || !any_topology_of(design).costs.currency.empty();
  return has_prices
             ? QString()
             : Planning::tr("Enter the prices under Quotes, and the availability under Rules.");
}

void PlanPage::plan_if_outdated() {
  // A pasted row with a rejected price would compete at the price of its model.
  if (planner_.is_outdated() && inputs_->has_rejected_text()) {
    if (planner_.is_running()) planner_.cancel();
  } else if (isVisible() && planner_.is_outdated() && !planner_.is_running() &&
             obstacle().isEmpty()) {
    planner_.plan(document_.load_result());
  }
  update_view();
}

const PurchaseAnalysis* PlanPage::purchase_analysis() const {
  const bool is_current =
      !planner_.is_outdated() && (!study_path_.isEmpty() || !inputs_->has_rejected_text());
  return is_current ? planner_.answer().analysis.get() : nullptr;
}

void PlanPage::update_view() {
  if (!isVisible()) return;
  const PurchaseAnalysis* const analysis = purchase_analysis();
  order_button_->setEnabled(analysis != nullptr && analysis->chosen_index &&
                            analysis->is_conclusive);
  report_button_->setEnabled(analysis != nullptr);
  stop_button_->setVisible(planner_.is_simulating());
  leave_study_button_->setVisible(!study_path_.isEmpty());
  const QString& progress = planner_.answer().progress;
  progress_label_->setText(!planner_.is_simulating() ? QFileInfo(study_path_).fileName()
                           : progress.isEmpty() || planner_.is_outdated()
                               ? Planning::tr("simulating…")
                               : progress);
  answer_view_->show_answer(
      study_path_.isEmpty() && inputs_->has_rejected_text()
          ? Planning::tr("This answer is without the marked input. Correct it, or clear it.")
      : planner_.is_outdated() ? (planner_.is_running() ? Planning::tr("updating…") : obstacle())
                               : QString());
}

void PlanPage::arrange_sides() {
  const bool is_narrow = width() < scaled_px(1100);
  const bool has_inputs = study_path_.isEmpty();
  for (QAbstractButton* const button : side_buttons_.buttons())
    button->setVisible(is_narrow && has_inputs);
  inputs_->setVisible(has_inputs && (!is_narrow || side_buttons_.checkedId() == 0));
  answer_view_->setVisible(!has_inputs || !is_narrow || side_buttons_.checkedId() == 1);
  auto& grid = *static_cast<QGridLayout*>(layout());
  grid.setColumnStretch(0, inputs_->isHidden() ? 0 : 2);
  grid.setColumnStretch(1, answer_view_->isHidden() ? 0 : 3);
}

void PlanPage::use_quote(const Offering::Pick& quote) {
  document_.apply_edit(
      Planning::tr("Use only %1").arg(to_qstring(quote.name)), [&](EditableDocument& edit) {
        return edit.find({"components", quote.subject}) != nullptr &&
               edit.set({"components", quote.subject, "type"}, yaml_scalar(quote.name, true));
      });
}

void PlanPage::open_design(std::size_t index) {
  if (purchase_analysis() == nullptr) return;
  const LoadedStudy& study = *planner_.answer().study;
  const LoadResult design = load_design_topology(*study.study, *study.base_topology, index);
  Q_EMIT open_design_requested(
      to_qstring(study.study->search && design.data_files.contents.empty()
                     ? design.source.text()
                     : text_of_variant(*study.base_topology, design)),
      to_qstring(design.topology->name) + QStringLiteral("-%1.yaml").arg(index + 1));
}

void PlanPage::save_report(const QString& path) const {
  if (purchase_analysis() == nullptr)
    throw std::runtime_error(to_utf8(Planning::tr("There is no result yet.")));
  confirmed_output(path, report::kPurchaseReport)
      .write(report::purchase_html(*purchase_analysis(), ui_language(), ""));
}

void PlanPage::save_order(const QString& path) const {
  if (purchase_analysis() == nullptr)
    throw std::runtime_error(to_utf8(Planning::tr("There is no result yet.")));
  confirmed_output(path, report::kOrderList).write(report::order_csv(*purchase_analysis()));
}

void PlanPage::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  plan_if_outdated();
}

void PlanPage::resizeEvent(QResizeEvent* event) {
  QWidget::resizeEvent(event);
  arrange_sides();
}

}  // namespace nines::gui
