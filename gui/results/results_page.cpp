#include "gui/results/results_page.hpp"

#include <algorithm>
#include <utility>

#include <QFileDialog>
#include <QMessageBox>
#include <QVBoxLayout>

#include "gui/document/problem_text.hpp"
#include "gui/live/figure_text.hpp"
#include "gui/results/estimates_table.hpp"
#include "gui/results/result_summary.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/saved_file.hpp"
#include "studies/report/charts/result_charts.hpp"
#include "studies/report/run/run_report.hpp"

namespace nines::gui {

namespace {

/// Returns the first view of the tab that has `view`.
ResultsPage::View tab_of(ResultsPage::View view) {
  using enum ResultsPage::View;
  return view >= estimates ? estimates : view >= downtime_shares ? downtime_shares : summary;
}

}  // namespace

ResultsPage::ResultsPage(Document& document, FixFinder& fix_finder, Estimator& estimator)
    : document_(document), remedies_(document, *this), fixes_(fix_finder, estimator) {
  controls_ = new RunControls(job_, snapshot_);
  toolbar_ = make_toolbar();

  summary_view_ = new PaintedPageView("summary");
  result_diagram_ = new ResultDrawing;
  chart_grid_ = new ChartGrid;
  estimates_table_ = make_table("numbers", 5);
  markov_solution_view_ = new ExactView(document_, snapshot_);
  auto* table_widget = new QWidget;
  auto* table_layout = new QVBoxLayout(table_widget);
  table_layout->setContentsMargins(4 * kSpacing, 0, 0, 0);
  table_layout->addWidget(estimates_table_);
  view_stack_ = new QStackedWidget;
  for (QWidget* view :
       std::initializer_list<QWidget*>{summary_view_, result_diagram_, table_widget, chart_grid_,
                                       &cut_sets_.view, markov_solution_view_})
    view_stack_->addWidget(view);
  auto* header = new QVBoxLayout;
  header->setContentsMargins(4 * kSpacing, 2 * kSpacing, 4 * kSpacing, 0);
  header->setSpacing(0);
  header->addWidget(toolbar_);
  header->addWidget(controls_);
  stale_label_->setWordWrap(true);
  header->addWidget(stale_label_);
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->setSpacing(0);
  layout->addLayout(header);
  layout->addWidget(view_stack_, 1);
  retranslator_.add_text_setter([this] {
    estimates_table_->setAccessibleName(tr("All metrics"));
    summary_view_->setAccessibleName(tr("Summary"));
    update_view();
  });
  refresh_timer_.setSingleShot(true);
  refresh_timer_.setInterval(250);
  connect(&refresh_timer_, &QTimer::timeout, this, &ResultsPage::update_view);
  connect(controls_, &RunControls::start_requested, this, [this] { start_simulation(); });
  connect(controls_, &RunControls::settings_changed, this, &ResultsPage::update_view);
  connect(&job_, &SimulationJob::result_updated, this, &ResultsPage::on_result);
  connect(&job_, &SimulationJob::failed, this, &ResultsPage::status_message);
  connect(markov_solution_view_, &ExactView::status_message, this, &ResultsPage::status_message);
  connect(markov_solution_view_, &ExactView::simulation_requested, this,
          [this] { show_view(View::summary); });
  connect(&document_, &Document::changed, this, &ResultsPage::on_design_changed);
  connect_views();
}

void ResultsPage::connect_views() {
  connect(&remedies_, &Remedies::requested, this, &ResultsPage::follow_remedy);
  connect(&fixes_, &FixSection::changed, this, [this] {
    if (!refresh_timer_.isActive()) refresh_timer_.start();
  });
  connect(&cut_sets_.view, &PageView::status_message, this, &ResultsPage::status_message);
  const auto edit = [this](const QString& name) { Q_EMIT edit_element_requested(name, false); };
  connect(result_diagram_, &ResultDrawing::edit_element_requested, this, edit);
  connect(&fixes_, &FixSection::edit_element_requested, this, edit);
  connect(&document_, &Document::opened, this, [this] {
    if (snapshot_.stale_reason.isEmpty()) return;
    snapshot_ = {};  // it is of another file
    update_view();
  });
}

void ResultsPage::on_design_changed() {
  const LazilyCompiledTopologyPtr& design = document_.validated_topology();
  if (!design || design->input_hash != simulated_topology_hash_) {
    job_.cancel();
    if (!snapshot_.summaries) snapshot_ = {};
  }
  start_if_outdated();
  update_view();
}

void ResultsPage::start_if_outdated() {
  const LazilyCompiledTopologyPtr& design = document_.validated_topology();
  const bool is_known = snapshot_.result || job_.state() != SimulationJob::State::idle;
  if (isVisible() && starts_by_itself_ && design &&
      (!is_known || design->input_hash != simulated_topology_hash_))
    start_simulation();
}

/// Carries out the remedies that are no edit of the design.
void ResultsPage::follow_remedy(const report::Remedy& remedy) {
  using Kind = report::Remedy::Kind;
  if (remedy.kind == Kind::show_spofs) return show_view(View::spofs);
  if (remedy.kind == Kind::run_again) return start_simulation();
  if (remedy.kind != Kind::run_longer) {
    Q_EMIT edit_element_requested(to_qstring(remedy.subject), remedy.kind == Kind::set_placement);
    return;
  }
  if (!snapshot_.has_estimates()) return;
  const auto runs = static_cast<double>(snapshot_.result->outcome.summary.runs);
  const double needed_runs =
      runs_to_clear_warnings(snapshot_.service_estimates(), snapshot_.result->campaign.horizon_s);
  start_simulation_of_at_least(
      static_cast<std::uint64_t>(std::clamp(needed_runs, 4 * runs, 100 * runs)));
}

void ResultsPage::set_controls_visible(bool visible) {
  toolbar_->setVisible(visible);
  update_view();
}

void ResultsPage::show_only_blocks(std::vector<std::string> names) {
  only_blocks_ = std::move(names);
  summary_view_->set_shrinks_to_fit(!only_blocks_.empty());
  update_view();
}

QWidget* ResultsPage::make_toolbar() {
  auto* toolbar = new QWidget;
  auto* row = new FlowLayout(kSpacing / 2);
  toolbar->setLayout(row);
  const auto add_button = [&](QButtonGroup& group, View view, QString (*label)()) {
    QPushButton* const button =
        make_button(&group == &tab_buttons_ ? ButtonRole::toggle : ButtonRole::compact);
    button->setCheckable(true);
    group.addButton(button, static_cast<int>(view));
    row->addWidget(button);
    retranslator_.add_text_setter([button, label] { button->setText(label()); });
  };
  service_box_ = new QComboBox;
  service_box_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
  row->addWidget(service_box_);
  add_button(tab_buttons_, View::summary, [] { return tr("Summary"); });
  add_button(tab_buttons_, View::downtime_shares, [] { return tr("On the diagram"); });
  add_button(tab_buttons_, View::estimates, [] { return tr("All metrics"); });
  row->add_stretch();
  add_button(view_buttons_, View::downtime_shares, [] { return tr("Downtime"); });
  add_button(view_buttons_, View::spofs, [] { return tr("Single points of failure"); });
  add_button(view_buttons_, View::load, [] { return tr("Load"); });
  add_button(view_buttons_, View::estimates, [] { return tr("Table"); });
  add_button(view_buttons_, View::charts, [] { return tr("Charts"); });
  add_button(view_buttons_, View::cut_sets, [] { return tr("Cut sets"); });
  add_button(view_buttons_, View::exact, [] { return tr("Exact"); });
  settings_button_ = make_button(ButtonRole::link, "settings");
  settings_button_->setCheckable(true);
  row->addWidget(settings_button_);
  report_button_ = make_button(ButtonRole::link, "run-report");
  row->addWidget(report_button_);
  connect(report_button_, &QPushButton::clicked, this, [this] {
    save_report(QFileDialog::getSaveFileName(this, tr("Save the report"), "report.html"));
  });
  connect(&report_task_, &BackgroundTask::failed, this, [this](const QString& message) {
    QMessageBox::warning(this, tr("Save the report"), message);
  });
  retranslator_.add_text_setter([this] {
    report_button_->setText(tr("Report…"));
    settings_button_->setText(tr("Settings"));
    service_box_->setAccessibleName(tr("Service"));
  });
  connect(settings_button_, &QPushButton::toggled, controls_, &RunControls::set_settings_visible);
  for (QButtonGroup* const group : {&tab_buttons_, &view_buttons_}) {
    connect(group, &QButtonGroup::idClicked, this,
            [this](int view) { show_view(static_cast<View>(view)); });
  }
  connect(service_box_, &QComboBox::currentIndexChanged, this, [this](int service) {
    snapshot_.service_index = static_cast<std::size_t>(std::max(0, service));
    update_view();
  });
  return toolbar;
}

void ResultsPage::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  start_if_outdated();
  update_view();
}

void ResultsPage::hideEvent(QHideEvent* event) {
  QWidget::hideEvent(event);
  fixes_.set_active(false);
}

void ResultsPage::show_view(View view) {
  current_view_ = view;
  update_view();
}

void ResultsPage::start_simulation_of_exactly(std::uint64_t runs) {
  start_campaign({}, [runs](const Topology& topology) {
    Campaign campaign = default_campaign_of_window(topology);
    campaign.runs = runs;
    return campaign;
  });
}

void ResultsPage::start_simulation() { start_simulation_of_at_least(0); }

void ResultsPage::start_simulation_of_at_least(std::uint64_t min_runs) {
  start_campaign(controls_->trim_options(), [&](const Topology& topology) {
    Campaign campaign = controls_->make_campaign(topology);
    campaign.runs = std::max(campaign.runs, min_runs);
    if (min_runs > 0 && campaign.effort == Effort::standard)
      campaign.effort = Effort::thorough;  // do not stop at the usual precision
    return campaign;
  });
}

void ResultsPage::start_campaign(const SimulatedEventFilter& filter,
                                 const std::function<Campaign(const Topology&)>& make_campaign) {
  if (!document_.validated_topology()) {
    Q_EMIT status_message(tr("The topology has errors. See the Problems panel."));
    return;
  }
  try {
    const LazilyCompiledTopologyPtr topology =
        filter_topology_events(document_.validated_topology(), filter);
    const Campaign campaign = make_campaign(*topology);
    simulated_topology_hash_ = document_.validated_topology()->input_hash;
    simulated_settings_fingerprint_ = controls_->settings_fingerprint();
    const LoadResult& design = document_.load_result();
    simulated_design_ = std::make_shared<const LoadResult>(
        LoadResult{.source = design.source, .data_files = design.data_files, .topology = topology});
    snapshot_ = {{topology, document_.component_positions()}};
    summaries_ = std::make_shared<BilingualRunSummary>();
    job_.start(topology, campaign,
               make_summary_callback(summaries_, document_.load_result(), topology, filter));
    update_view();
  } catch (const std::exception& error) {
    settings_button_->setChecked(true);
    Q_EMIT status_message(translate_message(message_of(error)));
  }
}

void ResultsPage::on_result(const std::shared_ptr<const CampaignResult>& result, bool is_final) {
  const bool is_first = !snapshot_.result;
  snapshot_.result = result_without_symmetry_averaging_ = result;
  if (is_final) {
    snapshot_.summaries = summaries_;
    if (summaries_->symmetry_averaged_result)
      snapshot_.result = summaries_->symmetry_averaged_result;
  }
  if (is_first) {
    // Keep showing the service that was selected in the previous result.
    const QSignalBlocker blocker(service_box_);
    const QString selected = service_box_->currentText();
    service_box_->clear();
    for (const ServiceEstimates& s : result->estimates.services)
      service_box_->addItem(to_qstring(s.name));
    const int worst = static_cast<int>(least_available_service(result->estimates));
    service_box_->setCurrentIndex(
        service_box_->findText(selected) >= 0 ? service_box_->findText(selected) : worst);
    snapshot_.service_index = static_cast<std::size_t>(std::max(0, service_box_->currentIndex()));
  }
  if (is_first || is_final) {
    update_view();
  } else if (!refresh_timer_.isActive()) {
    refresh_timer_.start();
  }
  if (is_final) Q_EMIT finished();
}

void ResultsPage::update_stale_reason() {
  const auto current_topology = document_.validated_topology();
  snapshot_.stale_reason = !snapshot_.result   ? QString()
                           : !current_topology ? tr("Out of date: the design now has errors.")
                           : current_topology->input_hash != simulated_topology_hash_
                               ? tr("Out of date: the design has changed.")
                           : controls_->settings_fingerprint() != simulated_settings_fingerprint_
                               ? tr("Out of date: the settings have changed. Press Start.")
                               : QString();
  stale_label_->setText(snapshot_.stale_reason);
  stale_label_->setVisible(!snapshot_.stale_reason.isEmpty());
  // The findings of a stale result may not apply to the design any more.
  remedies_.set_enabled(toolbar_->isVisibleTo(this) && snapshot_.stale_reason.isEmpty());
  Q_EMIT snapshot_changed();
}

void ResultsPage::update_view_buttons() {
  tab_buttons_.button(static_cast<int>(tab_of(current_view_)))->setChecked(true);
  for (QAbstractButton* const button : view_buttons_.buttons()) {
    const auto view = static_cast<View>(view_buttons_.id(button));
    button->setVisible(tab_of(view) == tab_of(current_view_) &&
                       (view != View::load || view == current_view_ || has_utilisation(snapshot_)));
    if (view == current_view_) button->setChecked(true);
  }
  report_button_->setEnabled(snapshot_.has_estimates() && snapshot_.summary() != nullptr &&
                             snapshot_.stale_reason.isEmpty());
  service_box_->setVisible(snapshot_.result && service_box_->count() > 1);
}

/// Refreshes the summary and the current view. Other views are refreshed when they are selected.
void ResultsPage::update_view() {
  refresh_timer_.stop();
  controls_->refresh_from_job_state();
  if (!snapshot_.result && job_.state() == SimulationJob::State::idle)
    snapshot_.diagram_content = document_.diagram_content();
  update_stale_reason();
  update_view_buttons();
  const bool is_diagram_view = tab_of(current_view_) == View::downtime_shares;
  view_stack_->setCurrentIndex(is_diagram_view ? 1
                                               : std::max(0, static_cast<int>(current_view_) - 2));
  if (!isVisible()) return;
  if (is_diagram_view && (snapshot_.result || document_.validated_topology())) {
    result_diagram_->show_snapshot(
        snapshot_, static_cast<ResultDrawing::ResultOverlay>(static_cast<int>(current_view_) - 1));
  } else if (current_view_ == View::charts) {
    chart_grid_->show_charts(without_repeated_breakdowns(charts()));
  } else if (current_view_ == View::cut_sets) {
    cut_sets_.analyse(document_.validated_topology());
  } else if (current_view_ == View::estimates) {
    populate_estimates_table(*estimates_table_, snapshot_.has_estimates()
                                                    ? result_without_symmetry_averaging_->estimates
                                                    : Assessment{});
  }
  update_summary();
}

void ResultsPage::update_summary() {
  SummaryControls controls{
      .remedies = remedies_, .is_expanded = is_summary_expanded_, .toggle_expanded = [this] {
        is_summary_expanded_ = !is_summary_expanded_;
        update_view();
      }};
  if (remedies_.is_enabled()) {
    controls.play = [this](const Incident& row) { Q_EMIT incident_selected(row); };
    if (snapshot_.summaries && starts_by_itself_) controls.fixes = &fixes_;
  }
  fixes_.set_active(controls.fixes != nullptr && current_view_ == View::summary);
  const LoadResult& design = document_.load_result();
  const QString note = design.topology ? QString()
                       : design.errors.empty() || document_.displayed_topology().components.empty()
                           ? tr("There is no design without errors to simulate yet.")
                           : tr("Correct this in the Design tab first: %1")
                                 .arg(problem_message(design, design.errors.front()));
  summary_view_->set_layout_callback(
      [this, snapshot = snapshot_, controls, note](PaintedPage& page) {
        if (snapshot.has_estimates()) {
          return only_blocks_.empty() ? lay_out_result_summary(page, snapshot, controls)
                                      : lay_out_result_blocks(page, snapshot, only_blocks_);
        }
        page.add_text(tr("How many nines will it have?"), {FontSize::headline}, {}, page.width());
        page.add_text(note, {FontSize::large, &Theme::muted_text}, {0, page.height() + kSpacing},
                      page.width());
      });
}

std::vector<Chart> ResultsPage::charts() const {
  if (!snapshot_.has_estimates()) return {};
  return report::make_result_charts(*snapshot_.diagram_content.topology, *snapshot_.result,
                                    ui_language(), snapshot_.service_index);
}

void ResultsPage::solve_markov_chain() {
  show_view(View::exact);
  markov_solution_view_->start_markov_solver();
}

void ResultsPage::save_report(const QString& path) {
  if (path.isEmpty() || !snapshot_.has_estimates() || snapshot_.summary() == nullptr) return;
  Q_EMIT status_message(tr("Writing the report…"));
  report_task_.start([this, path, snapshot = snapshot_, summary = *snapshot_.summary(),
                      loaded = simulated_design_,
                      language = ui_language()](const std::atomic<bool>&) {
    confirmed_output(path, report::kRunReport)
        .write(report::run_report_html({.topology = loaded->topology,
                                        .topology_text = loaded->source.text(),
                                        .report = snapshot.report(),
                                        .summary = summary,
                                        .convergence = snapshot.result->convergence,
                                        .language = language}));
    return [this, path] { Q_EMIT status_message(tr("Saved %1.").arg(path)); };
  });
}

void ResultsPage::save_all_charts(QWidget* dialog_parent) {
  const std::vector<Chart> result_charts = charts();
  if (result_charts.empty()) {
    Q_EMIT status_message(tr("No results yet."));
    return;
  }
  const QString folder =
      QFileDialog::getExistingDirectory(dialog_parent, tr("Folder for charts and data"));
  if (folder.isEmpty()) return;
  // The dialog for a folder has not asked about the files in it.
  std::vector<std::pair<QString, const Chart*>> files;
  QStringList in_the_way;
  for (const Chart& chart : result_charts) {
    for (const QString extension : {".png", ".svg", ".pdf", ".csv"}) {
      const QString path = folder + "/" + to_qstring(chart.file_stem) + extension;
      files.emplace_back(path, &chart);
      if (report::would_replace_work(to_utf8(path),
                                     extension == ".csv" ? report::kChartData : report::kPicture))
        in_the_way << QFileInfo(path).fileName();
    }
  }
  if (!in_the_way.isEmpty() &&
      QMessageBox::question(dialog_parent, tr("Save charts"),
                            tr("Replace these files?") + "\n" + in_the_way.join('\n'),
                            QMessageBox::Yes | QMessageBox::No,
                            QMessageBox::No) != QMessageBox::Yes)
    return;
  try {
    for (const auto& [path, chart] : files) save_chart(*chart, theme_of(palette()), path);
    Q_EMIT status_message(tr("Charts saved: %1.").arg(result_charts.size()));
  } catch (const std::exception& error) {
    QMessageBox::warning(dialog_parent, tr("Save charts"), to_qstring(error.what()));
  }
}

}  // namespace nines::gui
