#include "gui/results/fix_section.hpp"

#include <algorithm>

#include "engine/base/lists.hpp"
#include "gui/live/design_changes.hpp"
#include "gui/live/figure_text.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

constexpr std::size_t kFixesShown = 3;

/// Says which objectives the fix changes. A new miss comes first.
report::Text verdict_change_text(const Assessment& now, const DesignFiguresPtr& fixed) {
  if (!fixed || !fixed->is_settled()) return {};
  const std::vector<LabelledVerdict> before = verdicts_by_label(now);
  std::map<Verdict, std::vector<std::string>> changed;
  for (const auto& [label, verdict] : verdicts_by_label(*fixed)) {
    const auto was = std::ranges::find(before, label, &LabelledVerdict::label);
    if (was != before.end() && was->verdict != verdict) changed[verdict].push_back(label);
  }
  for (const auto& [verdict, pattern, tone] :
       {std::tuple(Verdict::missed, Comparing::tr("Misses %1."), report::Tone::bad),
        {Verdict::met, Comparing::tr("Meets %1."), report::Tone::good}}) {
    if (changed.contains(verdict))
      return {to_utf8(pattern.arg(format_element_names(changed[verdict]))), tone};
  }
  return {};
}

}  // namespace

FixSection::FixSection(FixFinder& finder, Estimator& estimator)
    : finder_(finder), estimator_(estimator) {
  connect(&finder_, &FixFinder::changed, this, [this] {
    shows_all_ = false;
    request_figures();
    if (is_active_) Q_EMIT changed();
  });
  connect(&estimator_, &Estimator::changed, this, [this] {
    if (is_active_) Q_EMIT changed();
  });
}

void FixSection::set_active(bool is_active) {
  is_active_ = is_active;
  if (is_active) finder_.start();
  request_figures();
}

void FixSection::request_figures() {
  std::vector<LazilyCompiledTopologyPtr> designs;
  if (is_active_ && finder_.result()) {
    for (const report::Fix& fix : first_n(finder_.result()->fixes().advised, kFixesShown))
      designs.push_back(fix.variant.topology);
  }
  estimator_.request(Estimator::Client::fixes, std::move(designs));
}

DesignFiguresPtr FixSection::figures_with_first_fix() const {
  if (!finder_.result() || finder_.result()->fixes().advised.empty()) return nullptr;
  const DesignFiguresPtr figures =
      estimator_.find(finder_.result()->fixes().advised.front().variant.topology);
  return figures && figures->is_settled() ? figures : nullptr;
}

report::Table::Row FixSection::make_row(const report::Fix& fix, const Assessment& now) {
  const std::shared_ptr<const ReviewedDesign> reviewed = finder_.result();
  // A click is delivered later, when an edit may have discarded the review.
  const auto if_current = [this, reviewed](const std::function<void()>& action) {
    return std::function<void()>([this, reviewed, action] {
      if (reviewed == finder_.result()) action();
    });
  };
  const auto compare = [this, reviewed, &fix] {
    Q_EMIT comparison_requested(
        {[reviewed, &fix] { return title_of(fix); }, fix.variant.topology, finder_.yaml_with(fix)});
  };
  const bool is_first = &fix == reviewed->fixes().advised.data();
  using Look = report::Action::Look;
  return {.cells = {{to_utf8(title_of(fix)), report::Tone::strong,
                     to_utf8(translate_message(fix.change.finding))},
                    gain_text(ui_localiser(), reviewed->review, fix),
                    verdict_change_text(now, estimator_.find(fix.variant.topology)),
                    to_utf8(translate_message(fix.change.price))},
          .actions = {{"", to_utf8(tr("Compare")), if_current(compare), Look::link, "compare-fix"},
                      {"", to_utf8(tr("Apply")), if_current([this, &fix] { finder_.apply(fix); }),
                       is_first ? Look::primary : Look::normal, "apply-fix"}}};
}

report::LabelledLines FixSection::make_unfixed_lines() {
  const report::RankedFixes& fixes = finder_.result()->fixes();
  report::LabelledLines lines = unfixed_cause_lines(ui_localiser(), fixes);
  auto line = lines.begin();
  for (const report::MajorCause& cause : fixes.major_causes) {
    if (cause.fix) continue;
    const std::function<void()> edit = [this, name = to_qstring(cause.subject)] {
      Q_EMIT edit_element_requested(name);
    };
    if (!cause.subject.empty()) {
      line->actions.push_back({"", to_utf8(tr("Edit %1").arg(display_name(cause.subject))), edit,
                               report::Action::Look::link, "edit-cause"});
    }
    ++line;
  }
  return lines;
}

double FixSection::add_to(PaintedPage& page, PageColumn column, const Assessment& now) {
  const QRectF title = page.add_text(tr("What to fix first"), {FontSize::heading},
                                     {column.x, column.y}, column.width);
  const auto add_note = [&](const QString& note, const QString& link,
                            std::function<void()> on_click) {
    const double x = title.right() + 2 * kSpacing;
    const double room =
        column.x + column.width - x - PaintedPage::button_width(link, ButtonRole::link);
    const QRectF box = page.add_text(note, {.color = &Theme::muted_text}, {x, column.y + 6}, room);
    if (!link.isEmpty()) {
      page.add_button({link, "more-fixes", ButtonRole::link, {}, std::move(on_click)},
                      {box.right(), column.y});
    }
    return std::max(title.bottom() + 4, box.bottom());
  };
  if (finder_.is_left_to_import_review()) {
    return add_note(tr("This design was imported, so its fixes are changes to the configuration."),
                    tr("Review it"), [this] { Q_EMIT import_review_requested(); });
  }
  if (!finder_.result()) {
    return add_note(finder_.error().isEmpty() ? tr("nines is trying changes.") : finder_.error(),
                    {}, {});
  }

  const report::RankedFixes& fixes = finder_.result()->fixes();
  // The fix of a major cause is never out of sight.
  std::size_t shown = std::min(kFixesShown, fixes.advised.size());
  for (const report::MajorCause& cause : fixes.major_causes)
    shown = std::max(shown, cause.fix ? *cause.fix + 1 : 0);
  const std::size_t others = fixes.advised.size() + fixes.others.size() - shown;
  const QString none =
      fixes.advised.empty() ? tr("No change that nines tried is worth making.") + " " : "";
  column.y = add_note(
      others == 0 ? none : none + tr("Other changes that gain less, or do harm: %1.").arg(others),
      others == 0  ? ""
      : shows_all_ ? tr("Hide them")
                   : tr("Show them"),
      [this] {
        shows_all_ = !shows_all_;
        Q_EMIT changed();
      });
  constexpr auto kLeft = report::Table::Align::left;
  report::Table table{.columns = {{"", kLeft}, {"", kLeft}, {"", kLeft, true}, {"", kLeft}},
                      .fills_width = true};
  std::vector<std::string> conditions;
  for (const std::vector<report::Fix>* const list : {&fixes.advised, &fixes.others}) {
    for (const report::Fix& fix : *list) {
      if (!shows_all_ && table.rows.size() >= shown) continue;
      table.rows.push_back(make_row(fix, now));
      if (!fix.change.rests_on.empty())
        add_unique(conditions, to_utf8(translate_message(fix.change.rests_on)));
    }
  }
  if (!table.rows.empty()) column.y -= kSpacing;  // the table has no titles
  report::LabelledLines lines = make_unfixed_lines();
  if (!conditions.empty())
    lines.push_back({to_utf8(tr("Assumed")), {join(conditions, "; "), report::Tone::faint}});
  return lay_out_block(page, report::Section().add(table).add(lines), column, call_request);
}

}  // namespace nines::gui
