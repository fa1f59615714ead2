#include "gui/plan/plan_page.hpp"

#include <QDir>
#include <QElapsedTimer>
#include <QEvent>
#include <QFileDialog>
#include <QMessageBox>
#include <QScrollArea>

#include "gui/plan/plan_poster.hpp"
#include "gui/results/answer.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/style.hpp"
#include "gui/style/words.hpp"
#include "studies/report/output.hpp"
#include "studies/report/purchase/purchase_html.hpp"
#include "topologies/document/write.hpp"

namespace nines::gui {
namespace {

/// The first thing that is wrong. Places in a study that the form has written would say nothing.
std::string problem_of(const LoadedStudy& loaded, bool is_of_form) {
  if (!is_of_form || loaded.diagnostics.empty()) return render(loaded);
  const Diagnostic& first = loaded.diagnostics.front();
  return first.hint.empty() ? first.message : first.message + "\n" + first.hint;
}

}  // namespace

PlanPage::PlanPage(Document& document)
    : document_(document), form_(new PlanForm(document)), poster_(new PosterView("plan")) {
  auto* right = new QVBoxLayout;
  right->addLayout(make_bar());
  right->addWidget(poster_, 1);
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(0, 0, 0, 0);
  row->setSpacing(0);
  row->addWidget(make_side(), 100);  // as wide as it may be
  row->addLayout(right, 1);
  texts_.set([this] {
    poster_->setAccessibleName(tr("Plan"));
    designs_->setAccessibleName(tr("Design whose figures are shown"));
    designs_->setMaximumWidth(scaled(280));
    keep_->setText(tr("Save as a study…"));
    draw_->setText(tr("Draw it"));
    report_->setText(tr("Report…"));
    list_designs();
  });
  const auto grow_old = [this] {
    if (!study_path_.isEmpty()) return;
    is_old_ = true;
    problem_.clear();
    if (isVisible()) show_answer();
  };
  connect(form_, &PlanForm::edited, this, grow_old);
  connect(&document_, &Document::changed, this, [this, grow_old] {
    if (isVisible()) form_->follow_design();
    grow_old();
  });
  connect(&task_, &Task::running_changed, this, &PlanPage::show_answer);
  connect(&task_, &Task::failed, this, [this](const QString& why) { problem_ = why; });
}

PlanPage::~PlanPage() { *stopped_ = true; }

QWidget* PlanPage::make_side() {
  auto* side = new QWidget;
  auto* column = new QVBoxLayout(side);
  column->setContentsMargins(4 * kSpace, 2 * kSpace, kSpace, 2 * kSpace);
  file_ = new Caption(TypeSize::room, Weight::bold);
  file_->setWordWrap(true);
  open_ = make_button(ButtonRole::link, "open-study");
  keep_ = make_button(ButtonRole::link, "save-study");
  column->addWidget(file_);
  column->addWidget(form_);
  column->addWidget(open_, 0, Qt::AlignLeft);
  column->addWidget(keep_, 0, Qt::AlignLeft);
  column->addStretch();
  connect(open_, &QPushButton::clicked, this, [this] {
    use_study(study_path_.isEmpty() ? QFileDialog::getOpenFileName(this, tr("Open a study"), {},
                                                                   tr("Studies (*.yaml *.yml)"))
                                    : QString());
  });
  connect(keep_, &QPushButton::clicked, this,
          [this] { save(tr("Save as a study"), "plan.yaml", &PlanPage::save_study); });
  auto* scroll = new QScrollArea;
  scroll->setFrameShape(QFrame::NoFrame);
  scroll->setWidgetResizable(true);
  scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  scroll->setWidget(side);
  texts_.set([scroll] { scroll->setMaximumWidth(scaled(288)); });
  return scroll;
}

QLayout* PlanPage::make_bar() {
  auto* row = new FlowLayout(kSpace / 2);
  start_ = make_button(ButtonRole::outline, "start-plan");
  designs_ = new QComboBox;
  designs_->setObjectName("planned-designs");
  designs_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
  draw_ = make_button(ButtonRole::usual, "draw-design");
  report_ = make_button(ButtonRole::usual, "plan-report");
  row->addWidget(start_);
  row->add_stretch();
  for (QWidget* widget : std::initializer_list<QWidget*>{designs_, draw_, report_})
    row->addWidget(widget);
  connect(start_, &QPushButton::clicked, this, [this] {
    if (!running()) return start();
    *stopped_ = true;
  });
  connect(designs_, &QComboBox::currentIndexChanged, this, &PlanPage::show_answer);
  connect(draw_, &QPushButton::clicked, this, &PlanPage::draw_design);
  connect(report_, &QPushButton::clicked, this,
          [this] { save(tr("Save the report"), "purchase.html", &PlanPage::save_report); });
  auto* bar = new QWidget;
  bar->setLayout(row);
  auto* head = new QVBoxLayout;
  head->setContentsMargins(4 * kSpace, 2 * kSpace, 4 * kSpace, 0);
  head->addWidget(bar);
  return head;
}

void PlanPage::use_study(const QString& path) {
  if (path == study_path_) return;
  study_path_ = path;
  is_old_ = true;
  problem_.clear();
  path.isEmpty() ? show_answer() : start();
}

std::function<LoadedStudy()> PlanPage::study_maker() const {
  if (!study_path_.isEmpty()) return [path = utf8(study_path_)] { return load_study_file(path); };
  return [design = document_.loaded(), question = form_->question()] {
    StudyTexts texts;
    texts.path = "plan.yaml";
    texts.topology_path = design.source.path();
    texts.topology_text = design.source.text();
    texts.files = design.files;
    texts.text = study_text(design, question, texts.topology_path);
    return load_study(std::move(texts));
  };
}

void PlanPage::start() {
  const bool is_of_form = study_path_.isEmpty();
  if (is_of_form && !document_.topology()) {
    Q_EMIT say(tr("Something is wrong with the topology: see the problems."));
    return;
  }
  if (is_of_form) form_->follow_design();
  *stopped_ = true;
  stopped_ = std::make_shared<std::atomic<bool>>(false);
  purchase_.reset();
  is_old_ = false;
  problem_.clear();
  progress_ = tr("running…");
  list_designs();
  task_.start([this, make = study_maker(), stopped = stopped_,
               is_of_form](const std::atomic<bool>&) -> Task::Done {
    const auto study = std::make_shared<const LoadedStudy>(make());
    if (!study->study) throw std::runtime_error(problem_of(*study, is_of_form));
    QElapsedTimer since;
    since.start();
    const auto progress = [&](PurchaseWork::Stage stage, double share) {
      if (since.elapsed() < 100) return;
      since.restart();
      QMetaObject::invokeMethod(
          this, [this, stage, share] { show_progress(stage, share); }, Qt::QueuedConnection);
    };
    const auto found =
        std::make_shared<const Purchase>(plan_purchase(*study, {0, stopped.get(), progress}));
    return [this, study, found] {
      study_ = study;
      purchase_ = found;
      list_designs();
    };
  });
}

void PlanPage::show_progress(PurchaseWork::Stage stage, double share) {
  const QStringList stages{tr("Step 1 of 4, finding the cheapest design: %1"),
                           tr("Step 2 of 4, comparing it with the nearest: %1"),
                           tr("Step 3 of 4, following the years: %1"),
                           tr("Step 4 of 4, trying other inputs: %1")};
  progress_ = stages[static_cast<int>(stage)].arg(share_text(share));
  show_answer();
}

void PlanPage::list_designs() {
  {
    const QSignalBlocker quiet(designs_);
    const int shown = designs_->currentIndex();
    designs_->clear();
    for (std::size_t i = 0; purchase_ && i < purchase_->designs.size(); ++i)
      designs_->addItem(name_of_design(*purchase_, i));
    if (purchase_)
      designs_->setCurrentIndex(shown >= 0 ? shown : static_cast<int>(purchase_->lead.value_or(0)));
  }
  show_answer();
}

void PlanPage::show_answer() {
  const bool is_of_form = study_path_.isEmpty();
  form_->setVisible(is_of_form);
  keep_->setVisible(is_of_form);
  file_->setVisible(!is_of_form);
  file_->setText(QFileInfo(study_path_).fileName());
  open_->setText(is_of_form ? tr("Open a study…") : tr("Back to the form"));
  start_->setText(running() ? tr("Stop") : tr("Find the cheapest"));
  for (QWidget* widget : std::initializer_list<QWidget*>{designs_, draw_, report_})
    widget->setVisible(purchase_ != nullptr);
  if (purchase_) {
    const QString note = is_old_ ? tr("The design or the question has changed since.") : QString();
    const auto pick = [this](std::size_t i) { designs_->setCurrentIndex(static_cast<int>(i)); };
    const auto shown = static_cast<std::size_t>(designs_->currentIndex());
    poster_->show_poster([found = purchase_, shown, note, pick](Poster& poster) {
      compose_plan(poster, *found, shown, note, pick);
    });
    return;
  }
  const bool has_problem = !running() && !problem_.isEmpty();
  const QString words =
      running()     ? progress_
      : has_problem ? problem_
                    : tr("Give the parts their prices under All properties, say at the left what "
                         "may vary and what a design must meet, and press Find the cheapest.");
  poster_->show_poster([words, has_problem](Poster& poster) {
    poster.write(tr("What should we buy?"), {TypeSize::sentence}, {}, poster.width());
    for (const QString& line : words.split('\n', Qt::SkipEmptyParts)) {
      poster.write(line, {TypeSize::room, has_problem ? &Theme::bad : &Theme::faint},
                   {0, poster.height() + kSpace / 2.0}, poster.width());
    }
  });
}

void PlanPage::draw_design() {
  if (!study_->study || !study_->base) return;
  const auto shown = static_cast<std::size_t>(designs_->currentIndex());
  const Loaded design = design_document(*study_->study, *study_->base, shown);
  if (!design.topology) {
    Q_EMIT say(told(purchase_->designs[shown].planned.problem));
    return;
  }
  Q_EMIT design_asked(text(write_yaml(*design.topology, design.files)),
                      text(design.topology->name) + QStringLiteral("-%1.yaml").arg(shown + 1));
}

void PlanPage::save(const QString& title, const QString& file,
                    void (PlanPage::*write)(const QString&) const) {
  const QString path = QFileDialog::getSaveFileName(this, title, file);
  if (path.isEmpty()) return;
  try {
    (this->*write)(path);
    Q_EMIT say(tr("Saved %1.").arg(path));
  } catch (const std::exception& error) {
    QMessageBox::warning(this, title, told(error.what()));
  }
}

void PlanPage::save_report(const QString& path) const {
  cli::write_output(utf8(path), cli::purchase_html(*purchase_, language_of_window(), ""));
}

void PlanPage::save_study(const QString& path) const {
  if (!document_.topology() || document_.path().isEmpty() || document_.is_changed()) {
    throw std::runtime_error(
        utf8(tr("A study names the file of its design: save the design first.")));
  }
  if (QFileInfo(path) == QFileInfo(document_.path()))
    throw std::runtime_error(utf8(tr("That is the file of the design: choose another name.")));
  const QString beside = QFileInfo(path).dir().relativeFilePath(document_.path());
  cli::write_output(utf8(path), study_text(document_.loaded(), form_->question(), utf8(beside)));
}

void PlanPage::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
    texts_.again();
  QWidget::changeEvent(event);
}

void PlanPage::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  form_->follow_design();
  show_answer();
}

}  // namespace nines::gui
