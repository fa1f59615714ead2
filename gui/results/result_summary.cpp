#include "gui/results/result_summary.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "engine/base/lists.hpp"
#include "gui/live/figure_text.hpp"
#include "gui/results/stat_panels.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/summary/rule_output.hpp"
#include "studies/report/summary/verdict_output.hpp"
#include "topologies/editing/changes/differences.hpp"

namespace nines::gui {
namespace {

constexpr double kGutter = 32.0;
constexpr std::size_t kMaxBreakdownRows = 4;
constexpr std::size_t kMaxVerdictRows = 6;

using SummarySection = std::function<double(PageColumn)>;

/// Adds each section to the shortest of as many equal columns as fit, at most `max_columns`.
/// Returns the bottom y.
double add_sections(PaintedPage& page, double y, const std::vector<SummarySection>& sections,
                    std::size_t max_columns) {
  const std::size_t count = std::clamp<std::size_t>(
      static_cast<std::size_t>((page.width() + kGutter) / 320), 1, max_columns);
  const double width = (page.width() + kGutter) / static_cast<double>(count) - kGutter;
  std::vector<double> bottoms(count, y);
  for (const SummarySection& section : sections) {
    const auto shortest = std::ranges::min_element(bottoms);
    const double x = static_cast<double>(shortest - bottoms.begin()) * (width + kGutter);
    *shortest = section({x, *shortest, width}) + 3 * kSpacing;
  }
  return std::ranges::max(bottoms);
}

/// Returns the section with this name (see `lay_out_result_blocks`); empty if it has no data.
SummarySection make_section(PaintedPage& page, const DisplayedSimulationResult& snapshot,
                            const std::string& name, const DesignFiguresPtr& with_fix = nullptr) {
  static const std::map<std::string, report::Breakdown> kBreakdowns{
      {"causes", report::Breakdown::causes},
      {"failure_modes", report::Breakdown::trigger},
      {"incident_phases", report::Breakdown::incident_phase}};
  if (name == "yearly_downtime" && !snapshot.service_estimates().no_downtime_seen) {
    return [&, with_fix](PageColumn area) {
      return snapshot.service_estimates().years.empty()
                 ? add_downtime_section(page, area, snapshot, with_fix)
                 : add_years_section(page, area, snapshot);
    };
  }
  if (name == "outage_duration" && can_chart_outage_durations(snapshot))
    return [&](PageColumn area) { return add_outage_durations_section(page, area, snapshot); };
  if (name == "incidents" && count_incidents(snapshot) > 0)
    return [&](PageColumn area) { return add_incident_section(page, area, snapshot, 6); };
  if (!kBreakdowns.contains(name)) return {};
  const report::DowntimeBreakdown breakdown =
      report::downtime_breakdown(snapshot.report(), ui_language(), snapshot.service_index,
                                 kBreakdowns.at(name), kMaxBreakdownRows);
  if (breakdown.shares.empty()) return {};
  return [&page, &snapshot, breakdown](PageColumn area) {
    return add_breakdown_section(page, area, *snapshot.diagram_content.topology, breakdown);
  };
}

/// Adds the headline. If it is too long, shrinks it and then breaks it between sentences.
double add_headline_sentence(PaintedPage& page, const std::string& text, double width) {
  const QString sentence = to_qstring(text);
  const auto fits = [&](FontSize size) {
    return PaintedPage::text_width(sentence, {size}) <= width;
  };
  const FontSize size = fits(FontSize::headline) ? FontSize::headline : FontSize::heading;
  double y = 0.0;
  for (const QString& line :
       fits(size) ? QStringList{sentence} : QString(sentence).replace(". ", ".\n").split('\n'))
    y = page.add_text(line, {size}, {0, y}, width).bottom();
  return y + 12;
}

report::SummaryLines caveats_of(const DisplayedSimulationResult& snapshot) {
  return snapshot.summary() == nullptr ? report::SummaryLines{}
                                       : snapshot.summary()->downtime_caveats;
}

/// Adds a caveat with a warning sign, followed by `buttons`. Returns the bottom y.
double add_caveat(PaintedPage& page, PageColumn column, const Topology& topology,
                  const report::SummaryLine& line, std::vector<PaintedPage::Button> buttons) {
  const double text_y = column.y + (buttons.empty() ? 2 : 6);
  add_sign(page, report::Tone::warning, {0, text_y});
  double buttons_width = 0.0;
  for (const PaintedPage::Button& button : buttons)
    buttons_width += PaintedPage::button_width(button.text, button.role) + kSpacing;
  const bool is_assumption = line.label == ui_localiser()("Assumed");
  const bool is_beside = buttons_width < 0.5 * column.width;
  const QRectF text =
      page.add_text(is_assumption ? to_qstring(line.label + ": " + line.text)
                                  : as_sentence_start(line.text, topology),
                    {.color = tone_color(line.tone)}, {kSignWidth, text_y},
                    column.width - kSignWidth - (is_beside ? buttons_width + kSpacing : 0.0));
  if (buttons.empty()) return text.bottom() + 2;
  const QPointF start = is_beside ? QPointF(text.right() + kSpacing, column.y)
                                  : QPointF(kSignWidth, text.bottom() + 4);
  return std::max(text.bottom(), add_button_row(page, start, std::move(buttons))) + 2;
}

/// Leads with the misses, if there are any.
std::string summary_headline(const DisplayedSimulationResult& snapshot) {
  const std::vector<LabelledVerdict> verdicts = verdicts_by_label(snapshot.report().estimates);
  const auto missed = std::ranges::count(verdicts, Verdict::missed, &LabelledVerdict::verdict);
  if (missed == 0 || snapshot.summary() == nullptr)
    return report::make_headline(snapshot.report(), ui_language(), snapshot.service_index).sentence;
  return to_utf8(verdicts.size() == 1 ? Results::tr("The design misses its objective.")
                 : missed == std::ssize(verdicts)
                     ? Results::tr("The design misses all %1 objectives.").arg(missed)
                     : Results::tr("The design misses %1 of its %2 objectives.")
                           .arg(missed)
                           .arg(verdicts.size()));
}

/// Adds what is missed or undecided, then the ideal defaults, then what is met on one line.
double add_verdict_table(PaintedPage& page, PageColumn column,
                         const DisplayedSimulationResult& snapshot,
                         const SummaryControls& controls) {
  constexpr auto kLeft = report::Table::Align::left;
  report::Table table{.columns = {{"", kLeft, true}, {"", kLeft}}, .fills_width = true};
  std::size_t omitted = 0;
  for (const report::SummaryLine& line : report::list_verdicts(snapshot.report(), ui_language())) {
    if (line.tone == report::Tone::good) continue;
    if (table.rows.size() == kMaxVerdictRows && !controls.is_expanded) {
      ++omitted;
    } else {
      table.rows.push_back({{{line.label, line.tone}, line.text}});
    }
  }
  if (omitted > 0) table.rows.push_back({{"", ui_localiser()("and {} more", omitted)}});
  std::vector<std::string> met;
  for (const auto& [label, verdict] : verdicts_by_label(snapshot.report().estimates)) {
    if (verdict == Verdict::met) met.push_back(label);
  }
  if (!met.empty())
    table.rows.push_back({{{to_utf8(Results::tr("Met")), report::Tone::good}, join(met, "; ")}});
  if (const std::string stage =
          report::worse_stage_text(ui_localiser(), snapshot.report().estimates);
      !stage.empty()) {
    table.rows.insert(table.rows.begin(),
                      {{{ui_localiser()("Earlier stages"), report::Tone::bad}, stage}});
  }
  if (!table.rows.empty())
    column.y = lay_out_block(page, table, {column.x, column.y - kSpacing, column.width});

  std::vector<report::Remedy> missing;
  for (const report::KeyFigure& figure : snapshot.key_figures()) {
    if (figure.missing_input) missing.push_back(*figure.missing_input);
  }
  const std::vector<PaintedPage::Button> buttons = controls.remedies.buttons_for(missing);
  return buttons.empty()
             ? column.y
             : add_button_row(page, {column.x - kSpacing, column.y - kSpacing}, buttons);
}

/// Adds the nines in large type, above the downtime and the lost writes. Returns the bottom y.
double add_figure_card(PaintedPage& page, PageColumn column,
                       const DisplayedSimulationResult& snapshot) {
  const std::array figures = snapshot.key_figures();
  const bool is_final = snapshot.summary() != nullptr && snapshot.stale_reason.isEmpty();
  const auto add_content = [&](PaintedPage& target) {
    const double x = column.x + 3 * kSpacing;
    const double width = column.width - 5 * kSpacing;
    const auto color = is_final ? &Theme::text : &Theme::muted_text;
    const auto& [nines, downtime, lost] = figures;
    const QRectF value = target.add_text(to_qstring(nines.value), {FontSize::display, color},
                                         {x, column.y + 4}, width);
    target.add_text(to_qstring(nines.unit), {FontSize::heading, color},
                    value.bottomRight() + QPointF(12, -36), width);
    double y =
        target
            .add_text(to_qstring(join(nines.notes, "; ")), {FontSize::caption, &Theme::muted_text},
                      {x, value.bottom() - 4}, width)
            .bottom() +
        4;
    for (const report::KeyFigure* const figure : {&downtime, &lost}) {
      const QString text = to_qstring(figure->title + ": " + figure->value + " " + figure->unit);
      const QString note = to_qstring(join(figure->notes, "; "));
      y = target.add_text(text.trimmed(), {FontSize::large, color}, {x, y}, width).bottom();
      y = target.add_text(note, {FontSize::caption, &Theme::muted_text}, {x, y}, width).bottom();
    }
    return y + 12;
  };
  PaintedPage scratch(page.theme(), page.width());  // the background must be painted first
  page.add_rounded_rect({column.x, column.y, column.width, add_content(scratch) - column.y},
                        page.theme().background);
  return add_content(page);
}

}  // namespace

void lay_out_result_summary(PaintedPage& page, const DisplayedSimulationResult& snapshot,
                            const SummaryControls& controls) {
  constexpr double kCardWidth = 412.0;
  constexpr std::size_t kUsualIncidentRows = 3;
  const bool is_wide = page.width() > 2.2 * kCardWidth;
  const double width = is_wide ? page.width() - kCardWidth - kGutter : page.width();
  double y = add_headline_sentence(page, summary_headline(snapshot), width);
  if (snapshot.summary() != nullptr) y = add_verdict_table(page, {0, y, width}, snapshot, controls);
  for (const report::SummaryLine& line : caveats_of(snapshot)) {
    y = add_caveat(page, {0, y, width}, *snapshot.diagram_content.topology, line,
                   controls.remedies.buttons_for(line.remedies));
  }
  const PageColumn card =
      is_wide ? PageColumn{width + kGutter, 0, kCardWidth} : PageColumn{0, y, width};
  y = std::max(y, add_figure_card(page, card, snapshot)) + kSpacing;
  if (controls.fixes != nullptr)
    y = controls.fixes->add_to(page, {0, y, page.width()}, snapshot.report().estimates);

  std::vector<SummarySection> sections{
      make_section(page, snapshot, "causes"),
      make_section(page, snapshot, "yearly_downtime",
                   controls.fixes != nullptr ? controls.fixes->figures_with_first_fix() : nullptr)};
  if (count_incidents(snapshot) > 0) {
    sections.emplace_back([&](PageColumn area) {
      return add_incident_section(page, area, snapshot,
                                  controls.is_expanded ? kMaxIncidentRows : kUsualIncidentRows,
                                  controls.play);
    });
  }
  sections.push_back(make_section(page, snapshot, "incident_phases"));
  std::erase_if(sections, std::logical_not<>());
  y = add_sections(page, y + 4, sections, 3) - 2 * kSpacing;
  if (snapshot.summary() == nullptr) return;
  if (count_incidents(snapshot) > kUsualIncidentRows ||
      verdicts_by_label(snapshot.report().estimates).size() > kMaxVerdictRows) {
    const QString label =
        controls.is_expanded ? Results::tr("Show less") : Results::tr("Show more");
    y = page.add_button({label, "expand-summary", ButtonRole::link, {}, controls.toggle_expanded},
                        {-kSpacing, y})
            .bottom();
  }
  lay_out_blocks(page, snapshot.summary()->page, nullptr, y + kSpacing);
}

void lay_out_result_blocks(PaintedPage& page, const DisplayedSimulationResult& snapshot,
                           const std::vector<std::string>& names) {
  std::array figures = snapshot.key_figures();
  for (report::KeyFigure& figure : figures) {
    figure.verdicts.clear();
    figure.notes.resize(std::min<std::size_t>(1, figure.notes.size()));
  }
  const double y = add_headline_sentence(
      page,
      report::make_headline(snapshot.report(), ui_language(), snapshot.service_index).sentence,
      page.width());
  std::vector<SummarySection> sections;
  for (const std::string& name : names) sections.push_back(make_section(page, snapshot, name));
  std::erase_if(sections, std::logical_not<>());
  add_sections(page, add_stat_panels(page, y, figures) + 2 * kSpacing, sections,
               std::clamp<std::size_t>(sections.size(), 1, 3));
}

void lay_out_result_slide(PaintedPage& page, const DisplayedSimulationResult& snapshot) {
  const Topology& topology = *snapshot.diagram_content.topology;
  const report::ServiceHeadline headline =
      report::make_headline(snapshot.report(), ui_language(), snapshot.service_index);
  double y = add_stat_panels(page, add_headline_sentence(page, headline.sentence, page.width()),
                             snapshot.key_figures()) +
             kSpacing;
  for (const report::SummaryLine& line : caveats_of(snapshot))
    y = add_caveat(page, {0, y, page.width()}, topology, line, {});
  y += 4;
  const double label_width = 0.45 * page.width();
  for (const report::LabelledDowntimeCause& cause : first_n(headline.causes, 3)) {
    const std::size_t heat_level = report::heat_level_of_share(cause.share.value);
    if (heat_level == 0) break;
    page.add_horizontal_rule({0, y}, page.width());
    page.add_text(format_whole_percent(cause.share.value),
                  {FontSize::heading, &Theme::text, FontWeight::bold, Qt::AlignRight}, {0, y + 4},
                  64);
    page.add_filled_rect(
        {80 + label_width, y + 6,
         (page.width() - 80 - label_width) * cause.share.value / headline.causes[0].share.value,
         24},
        page.theme().color_of(report::color_for_heat_level(heat_level)));
    y = page.add_text(as_sentence_start(cause.label, topology), {FontSize::large}, {80, y + 6},
                      label_width - kSpacing)
            .bottom() +
        6;
  }
}

}  // namespace nines::gui
