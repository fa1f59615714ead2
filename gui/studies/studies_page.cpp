#include "gui/studies/studies_page.hpp"

#include <algorithm>

#include <QAbstractItemView>
#include <QDir>
#include <QFileDialog>
#include <QHeaderView>
#include <QMessageBox>
#include <QMouseEvent>
#include <QSplitter>
#include <QToolTip>
#include <QVBoxLayout>

#include "engine/base/text.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/saved_file.hpp"
#include "studies/report/charts/sweep_answer.hpp"
#include "studies/sweeps/design_cache.hpp"
#include "topologies/editing/operations/alternatives.hpp"
#include "topologies/editing/operations/editable_document.hpp"
#include "topologies/language/reader.hpp"

namespace nines::gui {
namespace {

/// Keeps the current position, or takes `initial` if the box was empty.
void set_combo_entries(QComboBox& box, const QStringList& entries, int initial) {
  const int current = box.count() > 0 ? box.currentIndex() : initial;
  box.clear();
  box.addItems(entries);
  box.setCurrentIndex(std::min(current, box.count() - 1));
}

}  // namespace

StudiesPage::StudiesPage() {
  auto* const choices = new FlowLayout(kSpacing);
  for (QComboBox* const box : {measure_box_, kind_box_, x_box_, y_box_}) {
    box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    choices->addWidget(box);
    connect(box, &QComboBox::activated, this, [this, box] {
      if (box == measure_box_) chosen_measure_ = measure();
      if (x_box_->currentIndex() == y_box_->currentIndex() && x_box_->count() > 1)
        (box == x_box_ ? y_box_ : x_box_)->setCurrentIndex(x_box_->currentIndex() == 0 ? 1 : 0);
      update_table();
    });
  }
  chart_view_->setObjectName("study-chart");
  chart_view_->viewport()->installEventFilter(this);
  set_up_table();
  auto* const splitter = new QSplitter(Qt::Vertical);
  splitter->addWidget(chart_view_);
  splitter->addWidget(table_);
  splitter->setSizes({5000, 2400});
  auto* const content = new QVBoxLayout(content_);
  content->setContentsMargins(0, 0, 0, 0);
  answer_->setObjectName("study-answer");
  answer_->setWordWrap(true);
  outdated_->setWordWrap(true);
  content->addWidget(outdated_);
  content->addWidget(answer_);
  content->addLayout(choices);
  content->addWidget(splitter, 1);
  status_->setWordWrap(true);
  auto* const column = new QVBoxLayout(this);
  column->setContentsMargins(4 * kSpacing, kSpacing, 4 * kSpacing, 0);
  column->addLayout(make_toolbar());
  column->addWidget(status_);
  column->addWidget(examples_, 1);
  column->addWidget(content_, 1);
  column->addStretch();
  connect(&job_, &StudyJob::changed, this, [this] {
    if (std::exchange(results_, job_.results()) != job_.results()) update_choices();
    update_toolbar();
  });
  examples_->setObjectName("bundled-studies");
  examples_->setFrameShape(QFrame::NoFrame);
  const auto run_example = [this](const QListWidgetItem* item) {
    // A double click also counts as a click, which has hidden the list by then.
    if (examples_->isVisible()) open(item->data(Qt::UserRole).toString());
  };
  connect(examples_, &QListWidget::itemClicked, this, run_example);
  connect(examples_, &QListWidget::itemActivated, this, run_example);
  list_bundled_studies();
  update_choices();
  update_toolbar();
}

QLayout* StudiesPage::make_toolbar() {
  auto* const row = new QHBoxLayout;
  title_->setWordWrap(true);
  progress_->setTextVisible(false);
  progress_->setFixedSize(120, kSpacing);
  row->addWidget(title_, 1);
  row->addWidget(progress_);
  for (QWidget* const button : {examples_button_, open_button_, save_button_, export_button_,
                                stop_button_, rerun_button_, new_button_})
    row->addWidget(button);
  connect(open_button_, &QPushButton::clicked, this, [this] {
    const QString path =
        QFileDialog::getOpenFileName(this, open_button_->text(), {},
                                     tr("Studies and stores (*.yaml *.yml *.db);;All files (*)"));
    if (!path.isEmpty()) open(path);
  });
  connect(save_button_, &QPushButton::clicked, this, [this] {
    save_with_dialog("sweep.yaml", tr("Studies (*.yaml)"), &StudiesPage::save_study);
  });
  connect(new_button_, &QPushButton::clicked, this,
          [this] { Q_EMIT new_study_requested(new_button_); });
  connect(rerun_button_, &QPushButton::clicked, this, [this] { Q_EMIT rerun_requested(*varied_); });
  connect(export_button_, &QPushButton::clicked, this, &StudiesPage::prompt_export);
  examples_button_->setCheckable(true);
  connect(examples_button_, &QPushButton::clicked, this, &StudiesPage::update_toolbar);
  connect(stop_button_, &QPushButton::clicked, this,
          [this] { job_.is_running() ? job_.stop() : job_.resume(); });
  return row;
}

void StudiesPage::set_up_table() {
  sorted_model_.setSourceModel(&model_);
  sorted_model_.setSortRole(Qt::UserRole);
  table_->setObjectName("study-table");
  table_->setModel(&sorted_model_);
  table_->setSelectionMode(QAbstractItemView::SingleSelection);
  apply_table_style(*table_);
  table_->horizontalHeader()->setStretchLastSection(true);
  table_->horizontalHeader()->setResizeContentsPrecision(100);
  table_->sortByColumn(0, Qt::AscendingOrder);
  table_->setSortingEnabled(true);
  connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
          [this](const QModelIndex& index) {
            const auto design = static_cast<std::size_t>(sorted_model_.mapToSource(index).row());
            if (index.isValid() && std::exchange(selected_design_, design) != design)
              update_chart();
          });
  connect(table_, &QTableView::activated, this, [this] { open_design(selected_design_); });
}

void StudiesPage::open(const QString& path) {
  if (!is_study_or_store(path)) {
    Q_EMIT status_message(tr("%1 is neither a study nor a store.").arg(path));
    return;
  }
  if (!confirm_discard_results()) return;
  exported_design_count_ = 0;
  examples_button_->setChecked(false);
  varied_.reset();
  is_sqlite_file(to_utf8(path)) ? job_.watch(path) : job_.run(load_study_file(to_utf8(path)));
}

void StudiesPage::run_sweep(LoadedStudy sweep, const VariedValue& varied) {
  if (!confirm_discard_results()) return;
  exported_design_count_ = 0;
  examples_button_->setChecked(false);
  varied_ = varied;
  job_.run(std::move(sweep));
}

void StudiesPage::set_open_design(LazilyCompiledTopologyPtr design) {
  open_design_ = std::move(design);
  if (varied_) update_toolbar();
}

void StudiesPage::update_toolbar() {
  const int total = results_ ? static_cast<int>(results_->statuses.size()) : 0;
  const int done = results_ ? static_cast<int>(results_->done_count()) : 0;
  QString status = job_.is_running() ? tr("Loading…")
                                     : tr("New study varies one input of the open design, and "
                                          "draws the curve. Or click an example to run it.");
  if (results_) {
    status =
        tr("Designs finished: %1 of %2. Click a point to open its design.").arg(done).arg(total);
    if (!results_->other_release.empty()) {
      status += " " + tr("These figures are from nines %1, and may be outdated.")
                          .arg(to_qstring(results_->other_release));
    }
    if (results_->shard.count > 1) {
      status += " " + tr("This store holds only shard %1 of %2.")
                          .arg(results_->shard.number)
                          .arg(results_->shard.count);
    }
  }
  status_->setText(job_.error().isEmpty() ? status : job_.error());
  title_->setText(!results_
                      ? QString()
                      : to_qstring(results_->study().title.empty() ? results_->study().name
                                                                   : results_->study().title));
  progress_->setVisible(job_.is_running());
  progress_->setRange(0, total);
  progress_->setValue(done);
  open_button_->setText(results_ ? tr("Open…") : tr("Open a study or store…"));
  new_button_->setText(tr("New study…"));
  save_button_->setText(tr("Save as a study…"));
  save_button_->setVisible(varied_.has_value());
  rerun_button_->setText(tr("Run again…"));
  rerun_button_->setVisible(varied_ && !job_.is_running());
  outdated_->setText(tr("The open design has changed. These figures are of the earlier one."));
  outdated_->setVisible(
      varied_ && results_ &&
      (!open_design_ ||
       open_design_->input_hash != results_->loaded->base_topology->topology->input_hash));
  export_button_->setText(tr("Export…"));
  export_button_->setVisible(results_ != nullptr);
  stop_button_->setText(job_.is_running() ? tr("Stop") : tr("Resume"));
  stop_button_->setVisible(job_.own_study() != nullptr && (job_.is_running() || done < total));
  examples_button_->setText(examples_button_->isChecked() ? tr("Back to the results")
                                                          : tr("Examples"));
  examples_button_->setVisible(results_ != nullptr);
  examples_->setVisible(results_ ? examples_button_->isChecked() : !job_.is_running());
  content_->setVisible(results_ != nullptr && !examples_button_->isChecked());
}

StoredResults::Measure StudiesPage::measure() const {
  return measures_.empty() ? StoredResults::Measure{}
                           : measures_[static_cast<std::size_t>(measure_box_->currentIndex())];
}

void StudiesPage::update_choices() {
  measure_box_->setAccessibleName(tr("Measure"));
  kind_box_->setAccessibleName(tr("Chart"));
  x_box_->setAccessibleName(tr("First factor"));
  y_box_->setAccessibleName(tr("Second factor"));
  table_->setAccessibleName(tr("All designs. Enter opens a design."));
  if (!results_) {
    for (QComboBox* const box : {measure_box_, kind_box_, x_box_, y_box_}) box->clear();
    measures_.clear();
    chosen_measure_.reset();
    selected_design_ = 0;
    return update_table();
  }
  if (measure_box_->view()->isVisible()) return update_table();  // the user is choosing
  QStringList titles, kinds, x_factors, y_factors;
  measures_ = report::measures_by_interest(*results_);
  for (const StoredResults::Measure& one : measures_)
    titles << to_qstring(report::sweep_measure_title(ui_localiser(), one));
  const auto chosen =
      std::ranges::find(measures_, chosen_measure_.value_or(StoredResults::Measure{}));
  measure_box_->clear();
  set_combo_entries(*measure_box_, titles,
                    chosen == measures_.end() ? 0 : static_cast<int>(chosen - measures_.begin()));
  // Two designs show which measures vary. From then on, only the user changes the measure.
  if (!chosen_measure_ && !measures_.empty() && results_->done_count() > 1)
    chosen_measure_ = measure();
  const QStringList kind_names{tr("Curves"), tr("Heat map"), tr("Tornado chart")};
  for (const report::SweepChartKind kind : report::suitable_chart_kinds(results_->study()))
    kinds << kind_names[static_cast<int>(kind)];
  for (const Factor& factor : results_->study().factors) {
    x_factors << tr("by %1").arg(to_qstring(factor.display_name()));
    y_factors << tr("and by %1").arg(to_qstring(factor.display_name()));
  }
  set_combo_entries(*kind_box_, kinds, 0);
  set_combo_entries(*x_box_, x_factors, 0);
  set_combo_entries(*y_box_, y_factors, 1);
  update_table();
}

void StudiesPage::update_table() {
  model_.show_results(results_, measure());
  table_->resizeColumnsToContents();
  table_->setAutoScroll(false);  // new results must not move the rows that the user is reading
  table_->setCurrentIndex(
      sorted_model_.mapFromSource(model_.index(static_cast<int>(selected_design_), 0)));
  table_->setAutoScroll(true);
  update_chart();
}

void StudiesPage::update_chart() {
  shown_chart_ = {};
  answer_->clear();
  if (results_ && results_->columns.contains(measure())) {
    const std::vector<report::SweepChartKind> kinds =
        report::suitable_chart_kinds(results_->study());
    report::SweepView view{measure(),
                           kinds[static_cast<std::size_t>(kind_box_->currentIndex())],
                           static_cast<std::size_t>(std::max(0, x_box_->currentIndex())),
                           {},
                           selected_design_};
    if (kinds.front() == report::SweepChartKind::heat_map) view.y_factor = y_box_->currentIndex();
    kind_box_->setVisible(kinds.size() > 1);
    x_box_->setVisible(x_box_->count() > 1 && view.kind != report::SweepChartKind::tornado);
    y_box_->setVisible(view.y_factor.has_value());
    shown_chart_ = report::make_sweep_chart(results_->study(), results_->columns.at(view.measure),
                                            view, ui_language());
    if (!shown_chart_.chart.lines.empty()) add_slo_line();
    if (view.kind != report::SweepChartKind::tornado)
      answer_->setText(to_qstring(sweep_answer(ui_localiser(), *results_, view, shown_chart_)));
  }
  chart_view_->show_chart(shown_chart_.chart);
}

/// An SLO for service hours, or for each window, has no place on the axis of a year.
void StudiesPage::add_slo_line() {
  const LazilyCompiledTopologyPtr& design = results_->loaded->base_topology->topology;
  if (!design || measure().key != "downtime_per_year_s") return;
  const Objectives& objectives = design->objectives;
  const std::optional<double> slo =
      objectives.overrides_of(measure().subject).with_defaults(objectives.defaults).availability;
  if (!slo || *slo == 1.0 || objectives.service_hours || objectives.window_s) return;
  shown_chart_.chart.reference_lines.push_back(
      {"SLO " + ui_localiser().exact_percent(*slo), (1.0 - *slo) * kYear_s});
}

std::optional<std::size_t> StudiesPage::design_at(QPoint chart_position) const {
  const QPoint reach = shown_chart_.chart.cells.empty()
                           ? QPoint(12, 12)
                           : chart_view_->pixel_of(0.5, 0.5) - chart_view_->pixel_of(0, 0);
  std::optional<std::size_t> nearest;
  int least_distance = INT_MAX;
  for (const auto& [x, y, design] : shown_chart_.points) {
    const QPoint offset = chart_view_->pixel_of(x, y) - chart_position;
    if (std::abs(offset.x()) > std::abs(reach.x()) || std::abs(offset.y()) > std::abs(reach.y()) ||
        offset.manhattanLength() >= least_distance)
      continue;
    least_distance = offset.manhattanLength();
    nearest = design;
  }
  return nearest;
}

bool StudiesPage::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() == QEvent::ToolTip) {
    const auto& help = static_cast<const QHelpEvent&>(*event);
    const std::optional<std::size_t> design = design_at(help.pos());
    QToolTip::showText(
        help.globalPos(),
        design ? "<p>" + to_qstring(results_->study().design_title(*design)).toHtmlEscaped()
               : QString());
    return true;
  }
  if (event->type() == QEvent::MouseButtonRelease) {
    const auto& click = static_cast<const QMouseEvent&>(*event);
    if (const auto design = design_at(click.pos()); design && click.button() == Qt::LeftButton)
      open_design(*design);
  }
  return QWidget::eventFilter(watched, event);
}

void StudiesPage::open_design(std::size_t design) {
  const LoadResult& base = *results_->loaded->base_topology;
  const LoadResult loaded = load_design_topology(results_->study(), base, design);
  if (!loaded.topology) {
    Q_EMIT status_message(translate_message(summarise_errors(loaded)));
    return;
  }
  Q_EMIT open_design_requested(
      to_qstring(text_of_variant(base, loaded)),
      to_qstring(loaded.topology->name) + QStringLiteral("-%1.yaml").arg(design + 1));
}

void StudiesPage::save_with_dialog(const QString& default_name, const QString& filter,
                                   void (StudiesPage::*write)(const QString&)) {
  const QString path = QFileDialog::getSaveFileName(this, {}, default_name, filter);
  if (path.isEmpty()) return;
  try {
    (this->*write)(path);
    Q_EMIT status_message(tr("Saved %1.").arg(path));
  } catch (const std::exception& error) {
    QMessageBox::warning(this, title_->text(), translate_message(message_of(error)));
  }
}

/// The design may have changed or never been saved, so the study gets a copy of it as it was run.
void StudiesPage::save_study(const QString& path) {
  const LoadedStudy& sweep = *job_.own_study();
  const LoadResult& base = *sweep.base_topology;
  const report::OutputFile study_file =
      confirmed_output(path, report::kYamlToEdit, {sweep.texts.topology_path});
  const QFileInfo file(path);
  QString name = file.completeBaseName() + "-topology.yaml";
  for (int number = 2; file.dir().exists(name); ++number)
    name = file.completeBaseName() + QStringLiteral("-topology-%1.yaml").arg(number);
  report::OutputFile(to_utf8(file.dir().filePath(name)), report::kYamlToEdit,
                     report::Overwrite::own_output)
      .write(base.data_files.contents.empty() ? base.source.text()
                                              : expanded_text_of_variant(base, base));
  EditableDocument study(sweep.texts.study_text);
  study.set({"topology"}, yaml_scalar(to_utf8(name), false));
  study_file.write(study.text().value_or(sweep.texts.study_text));
}

void StudiesPage::prompt_export() {
  QString filter = tr("Table of all measures (*.csv)") + ";;" + picture_file_filter();
  if (job_.own_study() != nullptr && !job_.is_running())
    filter += ";;" + tr("Store, to resume elsewhere (*.db)");
  save_with_dialog(to_qstring(results_->study().name) + ".csv", filter,
                   &StudiesPage::export_results);
}

void StudiesPage::export_results(const QString& path) {
  if (path.endsWith(".csv", Qt::CaseInsensitive)) {
    confirmed_output(path, report::kResultsAsCsv).write(report::stored_results_csv(*results_));
  } else if (!path.endsWith(".db") || job_.own_study() == nullptr || job_.is_running()) {
    return save_chart(shown_chart_.chart, light_theme(), path);
  } else if (QFile store(job_.store_path()); !store.copy(path)) {
    throw std::runtime_error(to_utf8(path + ": " + store.errorString()));
  }
  exported_design_count_ = results_->done_count();
}

bool StudiesPage::confirm_discard_results() {
  const auto has_unsaved_results = [this] {
    return job_.own_study() != nullptr && results_ &&
           results_->done_count() > exported_design_count_;
  };
  if (!has_unsaved_results()) return true;
  const QMessageBox::StandardButton answer = ask_about_results();
  if (answer == QMessageBox::Save) prompt_export();
  return answer == QMessageBox::Discard || !has_unsaved_results();
}

QMessageBox::StandardButton StudiesPage::show_results_dialog() {
  QMessageBox box(
      QMessageBox::Question, tr("Unsaved study"),
      tr("The results of “%1” have not been exported, and will be lost.").arg(title_->text()),
      QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, this);
  box.setTextFormat(Qt::PlainText);
  box.button(QMessageBox::Save)->setText(tr("Export…"));
  box.button(QMessageBox::Discard)->setText(tr("Discard"));
  return static_cast<QMessageBox::StandardButton>(box.exec());
}

void StudiesPage::list_bundled_studies() {
  examples_->clear();
  examples_->setAccessibleName(tr("Examples"));
  for (const std::string& name : study_library_names()) {
    const std::string path = study_library_path(name);
    const YamlText study(read_text_file(path, kMaxDocumentBytes).text);
    const YamlValue* const title = study.root().find("title");
    auto* const item = new QListWidgetItem(
        title == nullptr ? to_qstring(name) : translate_text(title->text, "library"), examples_);
    item->setData(Qt::UserRole, to_qstring(path));
    item->setSizeHint({0, scaled_px(32)});
  }
}

void StudiesPage::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) {
    list_bundled_studies();
    update_choices();
    update_toolbar();
  }
  if (event->type() == QEvent::FontChange)  // queued, because the table gets its font later
    QMetaObject::invokeMethod(table_, &QTableView::resizeColumnsToContents, Qt::QueuedConnection);
  QWidget::changeEvent(event);
}

}  // namespace nines::gui
