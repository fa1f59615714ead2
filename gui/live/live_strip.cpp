#include "gui/live/live_strip.hpp"

#include <QBoxLayout>
#include <QEvent>
#include <QPainter>
#include <algorithm>
#include <chrono>

#include "gui/document/problem_text.hpp"
#include "gui/live/figure_text.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/summary/key_figures.hpp"
#include "studies/report/summary/reliability.hpp"
#include "studies/report/summary/rule_output.hpp"
#include "topologies/loading/open_ranges.hpp"

namespace nines::gui {
namespace {

constexpr auto kStripDebounce = std::chrono::milliseconds(150);
constexpr double kStripNoteY = 38.0;
constexpr double kStripHeadingY = 58.0;
constexpr PaintedPage::TextStyle kStripNoteStyle{FontSize::caption, &Theme::muted_text};

}  // namespace

LiveStrip::LiveStrip(const Document& document, History& history, Estimator& estimator,
                     FixFinder& fixes)
    : document_(document),
      history_(history),
      estimator_(estimator),
      fixes_(fixes),
      cards_(new VersionCards(history, estimator)) {
  figures_view_->remove_margins();
  figures_view_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  figures_view_->viewport()->setAutoFillBackground(false);
  auto* const row = new QHBoxLayout(cards_row_);
  row->setContentsMargins(0, 0, 0, 0);
  row->addWidget(cards_, 1);
  row->addWidget(compare_button_);
  auto* const column = new QVBoxLayout(this);
  column->setContentsMargins(2 * kSpacing, 0, 2 * kSpacing, 0);
  column->setSpacing(0);
  column->addWidget(figures_view_);
  column->addWidget(cards_row_);

  debounce_.setSingleShot(true);
  debounce_.setInterval(kStripDebounce);
  connect(&debounce_, &QTimer::timeout, this, &LiveStrip::request_figures);
  connect(&document_, &Document::about_to_open, this, [this] { shown_.reset(); });
  connect(&history_, &History::changed, this, [this] {
    if (isVisible()) debounce_.start();
    update_view();
  });
  connect(&estimator_, &Estimator::changed, this, &LiveStrip::update_view);
  connect(&fixes_, &FixFinder::changed, this, &LiveStrip::update_view);
  connect(cards_, &VersionCards::version_chosen, this, &LiveStrip::comparison_requested);
  connect(compare_button_, &QPushButton::clicked, this,
          [this] { Q_EMIT comparison_requested(std::nullopt); });
  update_view();
}

void LiveStrip::set_cards_visible(bool visible) {
  if (visible == cards_row_->isVisibleTo(this)) return;
  cards_row_->setVisible(visible);
  update_view();
}

void LiveStrip::request_figures() {
  std::vector<LazilyCompiledTopologyPtr> designs;
  for (const DesignVersion& version : history_.versions() | std::views::reverse)
    designs.push_back(version.topology);
  estimator_.request(Estimator::Client::strip, std::move(designs));
  update_view();
}

void LiveStrip::update_view() {
  const DesignFiguresPtr current = estimator_.find(document_.validated_topology());
  is_outdated_ = current == nullptr;
  if (current) shown_ = current;
  figures_view_->setAccessibleName(tr("Live figures"));
  compare_button_->setText(tr("Compare"));
  cards_->setAccessibleName(
      VersionCards::tr("History. Enter compares a version with the current one; F2 renames it."));
  if (!isVisible()) return;
  // A design that takes seconds to simulate would take minutes to review.
  if (current && current->state == DesignFigures::State::complete && !estimator_.is_running() &&
      !debounce_.isActive())
    fixes_.start();

  const bool has_cards = cards_row_->isVisibleTo(this);
  const bool has_figures = document_.validated_topology() && shown_ && shown_->result;

  figures_view_->setFixedHeight(kSpacing + scaled_px(has_cards ? 90 : 64));
  figures_view_->set_layout_callback(
      [=, this, cells = has_figures ? make_cells() : std::vector<Cell>()](PaintedPage& page) {
        cells.empty() || !shown_ || !shown_->result ? add_obstacle(page) : add_figures(page, cells);
        if (has_cards) add_history_heading(page);
      });

  compare_button_->setEnabled(history_.versions().size() > 1);
  if (has_cards) cards_->update_cards();
}

/// Says why the figures cannot be relied on as they stand, or else what they were before.
QString LiveStrip::state_note() const {
  if (is_outdated_ || shown_->state == DesignFigures::State::provisional) return tr("updating…");
  if (shown_->state == DesignFigures::State::rough) return tr("rough; Results has more");
  const std::vector<DesignVersion>& versions = history_.versions();
  const DesignFiguresPtr before =
      versions.size() > 1 ? estimator_.find(versions[versions.size() - 2].topology) : nullptr;
  if (!before || !before->is_settled()) return {};
  const std::size_t service = least_available_service(before->result->estimates);
  return tr("%1 before your last edit")
      .arg(to_qstring(
          make_key_figures(before->report(), ui_language(), service, report::RunState::running)[0]
              .value));
}

std::vector<LiveStrip::Cell> LiveStrip::make_cells() const {
  const Assessment& estimates = shown_->result->estimates;
  const std::size_t service = least_available_service(estimates);
  const auto [nines, downtime, lost] =
      make_key_figures(shown_->report(), ui_language(), service, report::RunState::running);
  const bool is_yearly = !estimates.rate_basis.is_per_run;
  const bool is_mission = report::leads_with_reliability(estimates.services[service]);
  QStringList notes{state_note()};
  if (shown_->topology->services.size() > 1)
    notes.prepend(to_qstring(estimates.services[service].name));
  notes.removeAll({});
  std::vector<Cell> cells{{to_qstring(nines.value + " " + nines.unit), notes.join(": ")}};
  if (const StageFigures* const stage = worse_earlier_stage(estimates)) {
    cells = {{format_measure(estimates, ComparedMeasure::unavailability,
                             stage->downtime_per_year_s.value / kYear_s),
              tr("down a year until month %1").arg(stage->last_month)},
             {cells.front().value, tr("after the last order; %1").arg(state_note())}};
  } else if (!is_mission) {
    cells.push_back({to_qstring(downtime.value), is_yearly ? tr("down a year") : tr("down a run")});
  }
  if (const std::optional<Estimate> writes = total_lost_writes(estimates);
      writes && writes->value > 0) {
    cells.push_back(
        {format_measure(estimates, ComparedMeasure::lost_writes_per_year, writes->value),
         is_yearly ? tr("lost writes a year") : tr("lost writes a run")});
  }
  if (estimates.costs) cells.push_back({cost_text(shown_), is_yearly ? tr("a year") : tr("a run")});
  constexpr std::size_t kMaxCells = 4;  // more would crowd out the verdicts
  if (!is_mission && worse_earlier_stage(estimates) == nullptr && cells.size() < kMaxCells) {
    cells.push_back(
        {to_qstring(report::format_availability_digits(estimates.services[service].unavailability) +
                    " %"),
         tr("available")});
  }
  return cells;
}

void LiveStrip::add_figures(PaintedPage& page, const std::vector<Cell>& cells) {
  constexpr double kMinRoomForVerdicts = 190.0;
  const bool is_settled = !is_outdated_ && shown_->is_settled();
  double x = 0.0;
  for (const Cell& cell : cells) {
    const bool is_first = x == 0.0;
    const PaintedPage::TextStyle style{is_first ? FontSize::headline : FontSize::heading,
                                       is_settled ? &Theme::text : &Theme::muted_text};
    // The first keeps its width, so that the others stand still while its note changes.
    const double width =
        std::max({PaintedPage::text_width(cell.value, style),
                  PaintedPage::text_width(cell.note, kStripNoteStyle), is_first ? 144.0 : 0.0});
    if (!is_first && x + width + kMinRoomForVerdicts > page.width()) break;
    page.add_text(cell.value, style, {x, is_first ? 0.0 : 7.0}, width + 1);
    page.add_text(cell.note, kStripNoteStyle, {x, kStripNoteY}, width + 1);
    x += width + 3 * kSpacing;
  }
  if (!is_outdated_) add_verdicts(page, page.width() - x);
}

void LiveStrip::add_verdicts(PaintedPage& page, double room) {
  std::vector<LabelledVerdict> verdicts = verdicts_by_label(*shown_);
  const auto count = [&](Verdict verdict) {
    return std::ranges::count(verdicts, verdict, &LabelledVerdict::verdict);
  };
  const QString sentence =
      verdicts.empty() ? QString()
      : count(Verdict::missed) > 0
          ? tr("%1 of %2 missed.").arg(count(Verdict::missed)).arg(verdicts.size())
      : count(Verdict::not_shown) > 0 ? tr("Not sure yet.")
                                      : tr("All met.");
  const QString link =
      count(Verdict::met) == std::ssize(verdicts) ? tr("See causes") : tr("See why");
  const double link_x = page.width() - PaintedPage::button_width(link, ButtonRole::link);
  page.add_button(
      {link, "see-results", ButtonRole::link, {}, [this] { Q_EMIT results_requested(); }},
      {link_x, kStripNoteY - 8});
  const double free = link_x - (page.width() - room);
  if (PaintedPage::text_width(sentence, kStripNoteStyle) <= free) {
    page.add_text(sentence,
                  {FontSize::caption, &Theme::muted_text, FontWeight::normal, Qt::AlignRight},
                  {0, kStripNoteY}, link_x);
  }
  std::ranges::stable_sort(verdicts, std::greater<>(), &LabelledVerdict::verdict);
  for (; !verdicts.empty(); verdicts.pop_back()) {
    PaintedPage scratch(page.theme(), page.width());
    const double width = add_verdict_signs(scratch, verdicts, {}, HUGE_VAL).width();
    if (width > room) continue;
    add_verdict_signs(page, verdicts, {page.width() - width, 10}, HUGE_VAL);
    return;
  }
}

/// Says why there are no figures.
void LiveStrip::add_obstacle(PaintedPage& page) {
  const LoadResult& design = document_.load_result();
  const bool is_to_be_planned =
      !design.topology && has_purchase_options(design.root) && lacks_only_room(design);
  const QString text =
      design.topology    ? (shown_ && !is_outdated_ ? shown_->error : tr("updating…"))
      : is_to_be_planned ? tr("Nothing has been bought yet, so there is nothing to simulate.")
      : document_.displayed_topology().services.empty() && document_.is_valid_yaml()
          ? tr("The figures appear as soon as users reach a server.")
      : design.errors.empty()
          ? QString()
          : tr("No figures: %1").arg(problem_message(design, design.errors.front()));
  const PaintedPage::TextStyle style{FontSize::large, &Theme::muted_text};
  const double width = page.width() - (is_to_be_planned ? 160 : 0);
  const QRectF box =
      page.add_text(PaintedPage::elided(text, style, 1.8 * width), style, {0, 6}, width);
  if (!is_to_be_planned) return;
  page.add_button({tr("See the plan"),
                   "see-plan",
                   ButtonRole::outline,
                   {},
                   [this] { Q_EMIT plan_requested(); }},
                  {box.right() + 2 * kSpacing, 2});
}

/// Adds the title of the cards and, beside it, the best fix.
void LiveStrip::add_history_heading(PaintedPage& page) {
  const double x =
      page.add_text(tr("History"), {FontSize::caption, &Theme::muted_text, FontWeight::bold},
                    {0, kStripHeadingY + 10}, page.width())
          .right() +
      3 * kSpacing;
  const std::shared_ptr<const ReviewedDesign> reviewed = fixes_.result();
  if (!reviewed || reviewed->fixes().advised.empty()) return;
  const report::Fix& fix = reviewed->fixes().advised.front();
  const report::Text gain = gain_text(ui_localiser(), reviewed->review, fix);
  const QString text = tr("Best fix: %1. %2 (%3)")
                           .arg(title_of(fix), to_qstring(gain.words), to_qstring(gain.note))
                           .remove(" ()");
  const double button_x = page.width() - PaintedPage::button_width(tr("Apply"), ButtonRole::link);
  const PaintedPage::TextStyle style{.align = Qt::AlignRight};
  // Its harm must be read before it is applied.
  const bool fits = PaintedPage::text_width(text, style) <= button_x - x;
  page.add_text(PaintedPage::elided(text, style, button_x - x), style, {x, kStripHeadingY + 8},
                button_x - x);
  page.add_button({fits ? tr("Apply") : tr("Show"), "apply-best-fix", ButtonRole::link, text,
                   [this, reviewed, fits, &fix] {
                     if (fits && reviewed == fixes_.result()) return fixes_.apply(fix);
                     Q_EMIT results_requested();
                   }},
                  {button_x, kStripHeadingY + 2});
}

void LiveStrip::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  request_figures();
}

void LiveStrip::hideEvent(QHideEvent* event) {
  QWidget::hideEvent(event);
  debounce_.stop();
  estimator_.request(Estimator::Client::strip, {});
}

void LiveStrip::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange) update_view();
  QWidget::changeEvent(event);
}

void LiveStrip::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme_of(palette()).background);
  painter.fillRect(0, 0, width(), 1, theme_of(palette()).divider);
}

}  // namespace nines::gui
