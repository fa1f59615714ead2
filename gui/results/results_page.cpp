#include "gui/results/results_page.hpp"

#include <algorithm>

#include <QFileDialog>
#include <QMessageBox>
#include <QVBoxLayout>

#include "gui/charts/figures.hpp"
#include "gui/results/figures_table.hpp"
#include "gui/results/result_poster.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/words.hpp"
#include "studies/report/output.hpp"
#include "studies/report/run_report.hpp"

namespace nines::gui {

ResultsPage::ResultsPage(Document& document, QWidget* parent)
    : QWidget(parent), document_(document) {
  controls_ = new RunControls(job_, answer_);
  bar_ = make_bar();
  stale_ = new Caption(TypeSize::text, Weight::bold, &Theme::warm);
  stale_->setWordWrap(true);
  summary_ = new PosterView("summary");
  drawing_ = new ResultDrawing;
  charts_ = new ChartGrid;
  numbers_ = make_table("numbers", 5);
  exact_ = new ExactView(document_, answer_);
  auto* figures = new QWidget;
  auto* around = new QVBoxLayout(figures);
  around->setContentsMargins(4 * kSpace, 0, 0, 0);
  around->addWidget(numbers_);
  stack_ = new QStackedWidget;
  for (QWidget* view :
       std::initializer_list<QWidget*>{summary_, drawing_, charts_, figures, exact_})
    stack_->addWidget(view);
  auto* head = new QVBoxLayout;
  head->setContentsMargins(4 * kSpace, 2 * kSpace, 4 * kSpace, kSpace);
  head->setSpacing(0);
  head->addWidget(bar_);
  head->addWidget(controls_);
  head->addWidget(stale_);
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->setSpacing(0);
  layout->addLayout(head);
  layout->addWidget(stack_, 1);
  texts_.set([this] {
    numbers_->setAccessibleName(tr("All figures"));
    summary_->setAccessibleName(tr("Summary"));
    show_answer();
  });
  renewal_.setSingleShot(true);
  renewal_.setInterval(250);
  connect(&renewal_, &QTimer::timeout, this, &ResultsPage::show_answer);
  connect(controls_, &RunControls::start_asked, this, [this] { start(); });
  connect(controls_, &RunControls::question_changed, this, &ResultsPage::show_age);
  connect(&job_, &RunJob::updated, this, &ResultsPage::show_result);
  connect(&job_, &RunJob::failed, this, &ResultsPage::say);
  connect(exact_, &ExactView::say, this, &ResultsPage::say);
  connect(&document_, &Document::changed, this,
          [this] { answer_.result ? show_age() : show_answer(); });
}

QWidget* ResultsPage::make_bar() {
  auto* bar = new QWidget;
  auto* row = new FlowLayout(kSpace / 2);
  bar->setLayout(row);
  const auto add = [&](View view, QString (*words)()) {
    QPushButton* const button = make_button(ButtonRole::toggle);
    views_.addButton(button, static_cast<int>(view));
    row->addWidget(button);
    texts_.set([button, words] { button->setText(words()); });
  };
  services_ = new QComboBox;
  services_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
  row->addWidget(services_);
  add(View::summary, [] { return tr("Summary"); });
  add(View::shares, [] { return tr("What takes it down"); });
  add(View::single_points, [] { return tr("Single points of failure"); });
  add(View::load, [] { return tr("Load"); });
  add(View::plain, [] { return tr("Plain"); });
  row->add_stretch();
  add(View::charts, [] { return tr("Charts"); });
  add(View::figures, [] { return tr("All figures"); });
  add(View::exact, [] { return tr("Exact"); });
  QPushButton* const settings = make_button(ButtonRole::link, "settings");
  settings->setCheckable(true);
  row->addWidget(settings);
  report_ = make_button(ButtonRole::link, "run-report");
  row->addWidget(report_);
  connect(report_, &QPushButton::clicked, this, [this] {
    save_report(QFileDialog::getSaveFileName(this, tr("Save the report"), "report.html"));
  });
  connect(&reporting_, &Task::failed, this,
          [this](const QString& why) { QMessageBox::warning(this, tr("Save the report"), why); });
  texts_.set([this, settings] {
    report_->setText(tr("Report…"));
    settings->setText(tr("Settings"));
    services_->setAccessibleName(tr("Service"));
  });
  connect(settings, &QPushButton::toggled, controls_, &RunControls::show_settings);
  connect(&views_, &QButtonGroup::idClicked, this,
          [this](int view) { show_view(static_cast<View>(view)); });
  connect(services_, &QComboBox::currentIndexChanged, this, [this](int service) {
    answer_.service = static_cast<std::size_t>(std::max(0, service));
    show_answer();
  });
  return bar;
}

void ResultsPage::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) texts_.again();
  QWidget::changeEvent(event);
}

void ResultsPage::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  show_answer();
}

void ResultsPage::show_view(View view) {
  view_ = view;
  show_answer();
}

void ResultsPage::start(std::uint64_t runs, const QString& horizon, std::uint64_t seed) {
  controls_->set(runs, horizon, seed);
  start();
}

void ResultsPage::start() {
  if (!document_.topology()) {
    Q_EMIT say(tr("Something is wrong with the topology: see the problems."));
    return;
  }
  try {
    const PreparedPtr topology = trimmed(document_.topology(), controls_->trim());
    const Campaign campaign = controls_->campaign(*topology);
    from_ = document_.topology()->input_hash;
    question_ = controls_->question();
    const Loaded& design = document_.loaded();
    loaded_ = std::make_shared<const Loaded>(
        Loaded{.source = design.source, .files = design.files, .topology = topology});
    trim_ = controls_->trim();
    answer_ = {{topology, document_.positions()}};
    {
      const QSignalBlocker quiet(services_);
      services_->clear();
    }
    summaries_ = std::make_shared<Summaries>();
    job_.start(topology, campaign,
               summarise_into(summaries_, document_.loaded(), topology, controls_->trim()));
    show_view(view_ == View::exact ? View::summary : view_);
  } catch (const std::exception& error) {
    Q_EMIT say(told(error.what()));
  }
}

void ResultsPage::show_result(const std::shared_ptr<const RunResult>& result, bool final) {
  const bool is_first = !answer_.result;
  answer_.result = as_counted_ = result;
  if (final) {
    answer_.summaries = summaries_;
    if (summaries_->for_people) answer_.result = summaries_->for_people;
  }
  if (is_first) {
    const QSignalBlocker quiet(services_);
    for (const ServiceEstimates& s : result->estimates.services) services_->addItem(text(s.name));
  }
  if (is_first || final) {
    show_answer();
  } else if (!renewal_.isActive()) {
    renewal_.start();
  }
  if (final) Q_EMIT finished();
}

void ResultsPage::show_age() {
  const auto now = document_.topology();
  stale_->setText(
      !answer_.result                      ? QString()
      : !now || now->input_hash != from_   ? tr("The topology has changed since: start again.")
      : controls_->question() != question_ ? tr("The settings have changed since: start again.")
                                           : QString());
  stale_->setVisible(!stale_->text().isEmpty());
  answer_.why_old = stale_->text();
  Q_EMIT answer_changed();
}

/// Only the view that is looked at is renewed.
void ResultsPage::show_answer() {
  report_->setEnabled(answer_.is_known() && answer_.summary() != nullptr);
  renewal_.stop();
  views_.button(static_cast<int>(view_))->setChecked(true);
  services_->setVisible(services_->count() > 1);
  controls_->show_state();
  const bool is_running = job_.state() != RunJob::State::idle;
  if (!answer_.result && !is_running && document_.topology()) answer_.drawn = document_.drawn();
  show_age();
  const bool is_drawing = view_ >= View::shares && view_ <= View::plain;
  stack_->setCurrentIndex(is_drawing ? 1 : std::max(0, static_cast<int>(view_) - 3));
  if (!isVisible() && !answer_.summaries) return;
  if (is_drawing) {
    drawing_->show_answer(answer_, static_cast<ResultDrawing::Shows>(static_cast<int>(view_) - 1));
  } else if (view_ == View::charts) {
    charts_->show_charts(charts());
  } else if (view_ == View::figures) {
    show_figures(*numbers_,
                 answer_.is_known() ? figures_of(as_counted_->estimates) : std::vector<Figure>{});
  }
  summary_->show_poster([answer = answer_, is_running](Poster& poster) {
    if (answer.is_known()) return compose_result(poster, answer);
    if (is_running) return;
    const double y =
        poster.write(tr("How many nines will it have?"), {TypeSize::sentence}, {}, poster.width())
            .bottom();
    poster.write(tr("Press Run. nines simulates thousands of years of the design, and tells how "
                    "long it is down and why."),
                 {TypeSize::room, &Theme::faint}, {0, y + kSpace}, poster.width());
  });
}

/// How the estimate converged comes last.
std::vector<Chart> ResultsPage::charts() const {
  std::vector<Chart> all =
      answer_.is_known() ? charts_of(*answer_.result, answer_.service) : std::vector<Chart>{};
  std::stable_partition(all.begin(), all.end(),
                        [](const Chart& chart) { return chart.key != "convergence"; });
  return all;
}

void ResultsPage::solve_exactly() {
  show_view(View::exact);
  exact_->start();
}

void ResultsPage::save_report(const QString& path) {
  if (path.isEmpty() || !answer_.is_known() || answer_.summary() == nullptr) return;
  Q_EMIT say(tr("Writing the report…"));
  reporting_.start([this, path, answer = answer_, summary = *answer_.summary(), loaded = loaded_,
                    trim = trim_, language = language_of_window()](const std::atomic<bool>&) {
    const LoadedStudy study =
        cli::run_as_study(*loaded, loaded->source.text(), answer.result->campaign, trim, "");
    cli::Drawing figures({"--run", study.study ? study.study->label(0) : ""},
                         charted_bytes(*answer.result));
    cli::write_output(
        utf8(path), cli::run_report_html(study, answer.report(), summary, language, &figures, ""));
    return [this, path] { Q_EMIT say(tr("Saved %1.").arg(path)); };
  });
}

void ResultsPage::save_all(QWidget* over) {
  const std::vector<Chart> all = charts();
  if (all.empty()) {
    Q_EMIT say(tr("There is no result yet."));
    return;
  }
  const QString folder = QFileDialog::getExistingDirectory(over, tr("Folder for charts and data"));
  if (folder.isEmpty()) return;
  try {
    for (const Chart& chart : all) {
      for (const char* ending : {".png", ".svg", ".pdf", ".csv"}) {
        save_chart(chart, theme_of(palette()), folder + "/" + text(chart.key) + ending);
      }
    }
    Q_EMIT say(tr("Charts saved: %1.").arg(all.size()));
  } catch (const std::exception& error) {
    QMessageBox::warning(over, tr("Save charts"), text(error.what()));
  }
}

}  // namespace nines::gui
