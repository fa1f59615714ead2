#include "gui/compare/comparison_summary.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

#include "engine/base/lists.hpp"
#include "gui/compare/design_changes.hpp"
#include "gui/results/summary_sections.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/charts/result_charts.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/study/incident_changes.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/verdict_output.hpp"
#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "topologies/editing/design_diff.hpp"

namespace nines::gui {
namespace {

constexpr double kColumnGap = 32.0;
constexpr double kDiagramHeight = 200.0;
constexpr PaintedPage::TextStyle kRowTitleStyle{FontSize::caption, &Theme::muted_text};

bool is_narrow_comparison(const PaintedPage& page) { return page.width() < 720; }

const ServiceEstimates* find_service(const DesignInComparison& design, const std::string& name) {
  if (design.result == nullptr) return nullptr;
  const std::vector<ServiceEstimates>& services = design.result->estimates.services;
  const auto it = std::ranges::find(services, name, &ServiceEstimates::name);
  return it == services.end() ? nullptr : &*it;
}

const DesignDifference* find_difference_from_baseline(const DesignInComparison& design,
                                                      ComparedMeasure measure,
                                                      const std::string& service) {
  if (design.result == nullptr) return nullptr;
  const std::vector<DesignDifference>& differences = design.result->differences;
  const auto it = std::ranges::find_if(differences, [&](const DesignDifference& d) {
    return d.measure == measure && (d.service.empty() || d.service == service);
  });
  return it == differences.end() ? nullptr : &*it;
}

bool has_other_downtime(const ComparedDesign& design, const ComparedDesign& earlier,
                        const std::string& service) {
  const auto found = design.differences_from_earlier.find(earlier.name);
  return found != design.differences_from_earlier.end() &&
         std::ranges::any_of(found->second, [&](const DesignDifference& d) {
           return d.measure == ComparedMeasure::unavailability && d.service == service &&
                  d.is_significant() && !is_zero_difference(d);
         });
}

/// Returns the service with the largest significant change in downtime, or else the first service.
std::string most_affected_service(const std::vector<DesignInComparison>& designs) {
  std::string name = designs[0].diagram_content.topology->services.empty()
                         ? ""
                         : designs[0].diagram_content.topology->services[0].name;
  double max_difference = 0.0;
  for (const DesignInComparison& design : designs) {
    for (const TopologyService& service : design.diagram_content.topology->services) {
      const DesignDifference* const d =
          find_difference_from_baseline(design, ComparedMeasure::unavailability, service.name);
      if (d == nullptr || !d->is_significant() || std::abs(d->difference.value) <= max_difference)
        continue;
      max_difference = std::abs(d->difference.value);
      name = service.name;
    }
  }
  return name;
}

QString format_measure_per_period(const DesignInComparison& design, ComparedMeasure measure,
                                  double value) {
  const Estimates& estimates = design.result->estimates;
  value *= estimates.rate_basis.period_years();
  if (measure == ComparedMeasure::unavailability) return format_duration(value * kYear_s);
  return measure == ComparedMeasure::cost_per_year && estimates.costs
             ? format_rounded_integer(value) + " " + to_qstring(estimates.costs->currency)
             : to_qstring(report::format_two_significant_digits(value));
}

QString format_difference_from_baseline(const DesignInComparison& design,
                                        const DesignDifference& d) {
  if (is_zero_difference(d)) return Comparing::tr("no difference");
  if (!d.is_significant()) {
    const bool looks_equal = format_measure_per_period(design, d.measure, d.baseline.value) ==
                             format_measure_per_period(design, d.measure, d.alternative.value);
    return looks_equal ? Comparing::tr("no difference") : Comparing::tr("not significant");
  }
  return (d.difference.value > 0 ? Comparing::tr("%1 more", "than in the first design")
                                 : Comparing::tr("%1 less", "than in the first design"))
      .arg(format_measure_per_period(design, d.measure, std::abs(d.difference.value)));
}

QString format_headline(const std::vector<DesignInComparison>& designs,
                        const std::string& service) {
  if (designs.size() < 2)
    return Comparing::tr("Compare two designs under the same random failures.");
  const auto unavailability_of = [&](const DesignInComparison& design) {
    const ServiceEstimates* const s = find_service(design, service);
    return s == nullptr ? 2.0 : s->unavailability.value;
  };
  if (std::ranges::any_of(designs, [&](const DesignInComparison& design) {
        return unavailability_of(design) > 1.0;
      }))
    return Comparing::tr("Which design has less downtime?");
  const bool is_per_run = designs[0].result->estimates.rate_basis.is_per_run;
  const auto differs = [&](const DesignInComparison& design) {
    const DesignDifference* const d =
        find_difference_from_baseline(design, ComparedMeasure::unavailability, service);
    return d != nullptr && d->is_significant() && !is_zero_difference(*d);
  };
  if (std::ranges::none_of(designs, differs)) {
    return Comparing::tr("No significant difference in downtime after %1 simulated years.")
        .arg(format_rounded_integer(static_cast<double>(designs[0].result->outcome.summary.runs)));
  }
  if (designs.size() > 2) {
    const DesignInComparison& best = *std::ranges::min_element(designs, {}, unavailability_of);
    const auto is_worse_than_best = [&](const DesignInComparison& other) {
      if (&best == designs.data() || &other == designs.data())
        return differs(&best == designs.data() ? other : best);
      return has_other_downtime(*best.result, *other.result, service) ||
             has_other_downtime(*other.result, *best.result, service);
    };
    QStringList tied_for_best;
    for (const DesignInComparison& design : designs) {
      if (&design == &best || !is_worse_than_best(design)) tied_for_best << design.name;
    }
    if (tied_for_best.size() > 1) {
      return Comparing::tr("Statistically tied for the least downtime: %1.")
          .arg(tied_for_best.join(", "));
    }
    return (is_per_run ? Comparing::tr("%1: %2 has the least downtime, %3 per run.")
                       : Comparing::tr("%1: %2 has the least downtime, %3 per year."))
        .arg(best.name, to_qstring(service),
             format_measure_per_period(best, ComparedMeasure::unavailability,
                                       unavailability_of(best)));
  }
  const double difference =
      find_difference_from_baseline(designs[1], ComparedMeasure::unavailability, service)
          ->difference.value;
  const QString more = is_per_run ? Comparing::tr("%1: %2 has %3 more downtime per run.")
                                  : Comparing::tr("%1: %2 has %3 more downtime per year.");
  const QString less = is_per_run ? Comparing::tr("%1: %2 has %3 less downtime per run.")
                                  : Comparing::tr("%1: %2 has %3 less downtime per year.");
  const QString& pattern = difference > 0 ? more : less;
  return pattern.arg(
      designs[1].name, to_qstring(service),
      format_measure_per_period(designs[1], ComparedMeasure::unavailability, std::abs(difference)));
}

QString format_lost_writes_of(const DesignInComparison& design, const Estimate& lost) {
  return format_measure_per_period(design, ComparedMeasure::lost_writes_per_year, lost.value);
}

/// Compares the lost writes of the designs. Returns an empty text unless they differ significantly.
QString format_lost_writes_headline(const std::vector<DesignInComparison>& designs) {
  for (const DesignInComparison& design : designs) {
    if (design.result == nullptr) continue;
    const std::string loss =
        report::new_permanent_loss_text(report::Localiser(ui_language()), *design.result);
    if (!loss.empty()) return design.name + ": " + to_qstring(loss) + ".";
  }
  const DesignInComparison* most_changed = nullptr;
  const DesignDifference* largest = nullptr;
  for (const DesignInComparison& design : designs) {
    const DesignDifference* const d =
        find_difference_from_baseline(design, ComparedMeasure::lost_writes_per_year, "");
    if (d == nullptr || !d->is_significant() || is_zero_difference(*d) ||
        (largest != nullptr &&
         std::abs(d->difference.value) <= std::abs(largest->difference.value)))
      continue;
    most_changed = &design;
    largest = d;
  }
  if (largest == nullptr) return {};
  const QString before = format_lost_writes_of(*most_changed, largest->baseline);
  const QString after = format_lost_writes_of(*most_changed, largest->alternative);
  if (before == after) return {};
  return (most_changed->result->estimates.rate_basis.is_per_run
              ? Comparing::tr("%1: lost writes per run go from %2 to %3.")
              : Comparing::tr("%1: lost writes per year go from %2 to %3."))
      .arg(most_changed->name, before, after);
}

QStringList describe_design_changes(const DesignInComparison& baseline,
                                    const DesignInComparison& other, const std::string& service,
                                    std::size_t max_changes) {
  QStringList lines = describe_setting_changes(*baseline.diagram_content.topology,
                                               *other.diagram_content.topology, max_changes);
  const ServiceEstimates* const before = find_service(baseline, service);
  const ServiceEstimates* const after = find_service(other, service);
  if (before == nullptr || after == nullptr) return lines;
  const auto only_in = [](const ServiceEstimates& s, const ServiceEstimates& reference) {
    std::vector<std::string> names = spof_names(s);
    std::erase_if(names, [others = spof_names(reference)](const std::string& name) {
      return contains(others, name);
    });
    return names;
  };
  if (const auto names = only_in(*after, *before); !names.empty())
    lines << Comparing::tr("Now a single point of failure: %1.").arg(format_element_names(names));
  if (const auto names = only_in(*before, *after); !names.empty()) {
    lines << Comparing::tr("No longer a single point of failure: %1.")
                 .arg(format_element_names(names));
  }
  for (const std::string& sentence :
       report::incident_change_sentences(report::Localiser(ui_language()), *other.result, service))
    lines << to_qstring(sentence);
  if (failed_requests_exceed_downtime(*after) && !failed_requests_exceed_downtime(*before))
    lines << Comparing::tr("More requests fail than its downtime alone would explain.");
  return lines;
}

/// Adds the diagram of `design`, with added components highlighted. If components were only
/// removed, shows the baseline instead, with those components dashed.
void add_design_diagram(PaintedPage& page, const QRectF& box, const DesignInComparison& baseline,
                        const DesignInComparison& design) {
  QStringList removed;
  QStringList added;
  for (const DesignChange& a :
       diff_designs(*baseline.diagram_content.topology, *design.diagram_content.topology)) {
    for (const std::string& name : a.element_names) {
      if (a.kind != DesignChange::Kind::changed)
        (a.kind == DesignChange::Kind::removed ? removed : added) << to_qstring(name);
    }
  }
  const auto diagram = std::make_shared<Diagram>();
  diagram->set_theme(page.theme());
  const bool can_show_removed = added.isEmpty() && removed.filter("domain:").isEmpty();
  diagram->set_content(
      {(can_show_removed && !removed.isEmpty() ? baseline : design).diagram_content.topology});
  for (const QString& name : removed) {
    if (diagram->find_component_item(name) != nullptr)
      diagram->set_status_mark(name, {StatusMark::Style::absent});
  }
  added.removeIf(
      [&](const QString& name) { return diagram->find_component_item(name) == nullptr; });
  if (2 * added.size() < std::ssize(diagram->component_items())) diagram->select(added);
  page.add_custom_drawing(
      box, [diagram, box](QPainter& painter) { diagram->paint_into(painter, box, 0.8); });
}

double add_measure_row(PaintedPage& page, double y, double width,
                       const std::vector<DesignInComparison>& designs, const DesignDifference& d) {
  const double max_value = std::max(d.baseline.value, d.alternative.value);
  const bool is_significant = d.is_significant() && !is_zero_difference(d);
  for (std::size_t i = 0; i < 2; ++i) {
    const double x = static_cast<double>(i) * (width + kColumnGap);
    const double value = (i == 0 ? d.baseline : d.alternative).value;
    page.add_text(measure_title(d.measure, designs[0].result->estimates.rate_basis), kRowTitleStyle,
                  {x, y + 6}, width);
    const double text_width = page.add_text(format_measure_per_period(designs[i], d.measure, value),
                                            {FontSize::heading}, {x, y + 22}, width)
                                  .width();
    const double bar_offset = std::max(152.0, text_width + kSpacing);
    if (value > 0 && width > bar_offset + 40) {
      page.add_filled_rect(
          {x + bar_offset, y + 30, std::max(1.0, (width - bar_offset) * value / max_value), 12},
          is_significant && value == max_value ? page.theme().heat_scale[3] : page.theme().border);
    }
  }
  const double x = 2 * (width + kColumnGap);
  if (is_significant && std::isfinite(d.difference.high - d.difference.low)) {
    const auto [low, high] = std::minmax({std::abs(d.difference.low), std::abs(d.difference.high)});
    if (low < high) {
      page.add_text(format_range(format_measure_per_period(designs[1], d.measure, low),
                                 format_measure_per_period(designs[1], d.measure, high)),
                    kRowTitleStyle, {x, y + 6}, width);
    }
  }
  return page.add_text(format_difference_from_baseline(designs[1], d),
                       {FontSize::heading, is_significant ? &Theme::text : &Theme::muted_text},
                       {x, y + 22}, width)
             .bottom() +
         4;
}

QString format_largest_downtime_cause(const DesignInComparison& design, const ServiceEstimates& s) {
  const ComparedDesign& result = *design.result;
  const Campaign campaign = default_campaign(*design.diagram_content.topology);
  const auto service = static_cast<std::size_t>(&s - result.estimates.services.data());
  const report::ServiceHeadline headline = report::make_headline(
      {*design.diagram_content.topology, campaign, result.outcome, result.estimates}, ui_language(),
      service);
  return headline.causes.empty() ? QString()
                                 : to_qstring(headline.causes[0].label) + ", " +
                                       format_whole_percent(headline.causes[0].share.value);
}

/// Adds the design's "Keep this one" button, or says that the design is the open one.
QRectF add_keep_button(PaintedPage& page, const DesignInComparison& design, QPointF top_left) {
  if (design.on_keep) {
    return page.add_button(
        {.text = Comparing::tr("Keep this one"),
         .object_name = "keep " + design.name,
         .role = ButtonRole::normal,
         .tooltip = Comparing::tr("Replaces the open design. You can undo this."),
         .on_click = design.on_keep},
        top_left);
  }
  if (!design.is_open_design) return {top_left, QSizeF(0, 0)};
  return page.add_text(Comparing::tr("Current design"), {FontSize::body, &Theme::muted_text},
                       top_left + QPointF(0, 6), page.width());
}

/// Lays out one or two designs in columns, with their differences in a third.
class SideBySideLayout {
 public:
  SideBySideLayout(PaintedPage& page, double y, const std::vector<DesignInComparison>& designs,
                   const std::string& service)
      : page_(page),
        designs_(designs),
        service_(service),
        width_((page.width() - 2 * kColumnGap) / 3),
        y_(y) {}

  void add_all() {
    const bool has_figures = designs_.size() == 2 &&
                             find_service(designs_[0], service_) != nullptr &&
                             find_service(designs_[1], service_) != nullptr;
    // On a narrow page the text wraps so much that it would push the figures out of view.
    const bool figures_first = has_figures && is_narrow_comparison(page_);
    add_headings();
    if (figures_first) add_figures();
    add_diagrams_and_changes();
    if (has_figures && !figures_first) add_figures();
    add_assumptions();
  }

 private:
  double column_x(std::size_t i) const { return static_cast<double>(i) * (width_ + kColumnGap); }
  void add_rules() {
    for (std::size_t i = 0; i < 3; ++i) page_.add_horizontal_rule({column_x(i), y_}, width_);
  }

  void add_assumptions() {
    const report::Localiser i18n(ui_language());
    for (const DesignInComparison& design : designs_) {
      const std::string assumed =
          design.result != nullptr ? report::assumed_text(i18n, design.result->estimates) : "";
      if (assumed.empty()) continue;
      y_ = page_
               .add_text(design.name + " · " + to_qstring(i18n("Assumed: {}.", assumed)),
                         {FontSize::body, &Theme::warning}, {0, y_ + kSpacing}, page_.width())
               .bottom();
    }
  }

  void add_headings() {
    const QStringList headings{
        designs_[0].name, designs_.size() > 1 ? designs_[1].name : Comparing::tr("Add a design"),
        Comparing::tr("What changed")};
    const PaintedPage::TextStyle style{
        is_narrow_comparison(page_) ? FontSize::body : FontSize::heading, &Theme::text,
        FontWeight::bold};
    double bottom = y_;
    for (std::size_t i = 0; i <= designs_.size(); ++i) {
      const QString& heading = headings[static_cast<qsizetype>(i)];
      const QRectF text = page_.add_text(heading, style, {column_x(i), y_}, width_);
      bottom = std::max(bottom, text.bottom());
      if (i == designs_.size()) break;
      const double control_width =
          designs_[i].on_keep ? PaintedPage::button_width(Comparing::tr("Keep this one"))
                              : PaintedPage::text_width(Comparing::tr("Current design"), {});
      const bool fits_beside = text.width() + kSpacing + control_width <= width_;
      if (!designs_[i].on_keep && !designs_[i].is_open_design) continue;
      const QPointF at = fits_beside ? QPointF(column_x(i) + width_ - control_width, y_ - 4)
                                     : QPointF(column_x(i), text.bottom());
      bottom = std::max(bottom, add_keep_button(page_, designs_[i], at).bottom());
    }
    y_ = bottom + 4;
  }

  void add_diagrams_and_changes() {
    add_rules();
    y_ += 12;
    const double height = std::min(kDiagramHeight, 0.6 * width_);
    for (std::size_t i = 0; i < designs_.size(); ++i)
      add_design_diagram(page_, {column_x(i), y_, width_, height}, designs_[0], designs_[i]);
    const QStringList lines =
        designs_.size() > 1 ? describe_design_changes(designs_[0], designs_[1], service_, 4)
                            : QStringList{Comparing::tr(
                                  "Right-click a component in the diagram and choose What if, "
                                  "or add a file or a library topology.")};
    double bottom = y_;
    for (const QString& line : lines) {
      bottom = kSpacing +
               page_.add_text(line, {FontSize::large}, {column_x(designs_.size()), bottom}, width_)
                   .bottom();
    }
    y_ = std::max(bottom, y_ + height + 12);
  }

  void add_text_row(const QString& title, const std::array<QString, 2>& texts, FontSize size) {
    add_rules();
    double bottom = y_;
    for (std::size_t i = 0; i < 2; ++i) {
      page_.add_text(title, kRowTitleStyle, {column_x(i), y_ + 6}, width_);
      bottom = std::max(bottom, page_
                                    .add_text(texts.at(i), {size, &Theme::text, FontWeight::bold},
                                              {column_x(i), y_ + 22}, width_)
                                    .bottom());
    }
    y_ = bottom + 4;
  }

  void add_figures() {
    const ServiceEstimates& before = *find_service(designs_[0], service_);
    const ServiceEstimates& after = *find_service(designs_[1], service_);
    const DesignDifference* const downtime_difference =
        find_difference_from_baseline(designs_[1], ComparedMeasure::unavailability, service_);
    const double nines_gained = after.nines.value - before.nines.value;
    if (downtime_difference != nullptr && downtime_difference->is_significant() &&
        std::isfinite(nines_gained) && std::abs(nines_gained) >= 0.005 &&
        std::max(before.nines.value, after.nines.value) <= kMaxNines) {
      page_.add_text((nines_gained > 0 ? Comparing::tr("%1 more", "than in the first design")
                                       : Comparing::tr("%1 less", "than in the first design"))
                         .arg(std::abs(nines_gained), 0, 'f', 2),
                     {FontSize::heading}, {column_x(2), y_ + 22}, width_);
    }
    add_text_row(Comparing::tr("Nines"), {format_nines(before.nines), format_nines(after.nines)},
                 FontSize::heading);
    const bool shows_failed_requests =
        failed_requests_exceed_downtime(before) || failed_requests_exceed_downtime(after);
    for (const ComparedMeasure measure :
         {ComparedMeasure::unavailability, ComparedMeasure::lost_writes_per_year,
          ComparedMeasure::outages_per_year, ComparedMeasure::failed_requests_per_year,
          ComparedMeasure::cost_per_year}) {
      const DesignDifference* const d =
          find_difference_from_baseline(designs_[1], measure, service_);
      if (d == nullptr || d->baseline.value + d->alternative.value <= 0 ||
          (measure == ComparedMeasure::failed_requests_per_year && !shows_failed_requests))
        continue;
      add_rules();
      y_ = add_measure_row(page_, y_, width_, designs_, *d);
      if (measure == ComparedMeasure::lost_writes_per_year) add_write_latency_row();
    }
    add_permanent_loss_and_objective_rows(before, after);
    add_text_row(Comparing::tr("Largest cause"),
                 {format_largest_downtime_cause(designs_[0], before),
                  format_largest_downtime_cause(designs_[1], after)},
                 FontSize::large);
  }

  void add_permanent_loss_and_objective_rows(const ServiceEstimates& before,
                                             const ServiceEstimates& after) {
    const report::Localiser i18n(ui_language());
    if (before.permanent_losses_per_year && after.permanent_losses_per_year &&
        before.permanent_losses_per_year->value + after.permanent_losses_per_year->value > 0) {
      add_text_row(Comparing::tr("Data lost for good"),
                   {to_qstring(report::permanent_loss_text(i18n, before)),
                    to_qstring(report::permanent_loss_text(i18n, after))},
                   FontSize::large);
    }
    for (const ObjectiveEstimate& a : designs_[0].result->estimates.objectives) {
      for (const ObjectiveEstimate& b : designs_[1].result->estimates.objectives) {
        if (a.kind != b.kind || a.subject != b.subject || a.is_slo() || !a.subject.empty())
          continue;
        add_text_row(to_qstring(report::objective_label(i18n, a)),
                     {to_qstring(report::verdict_text(i18n, designs_[0].result->estimates, a)),
                      to_qstring(report::verdict_text(i18n, designs_[1].result->estimates, b))},
                     FontSize::large);
      }
    }
  }

  /// Shows what synchronous replication costs, beside the writes that it saves.
  void add_write_latency_row() {
    const std::optional<Estimate> before = write_latency_s(designs_[0].result->estimates, service_);
    const std::optional<Estimate> after = write_latency_s(designs_[1].result->estimates, service_);
    if (!before || !after || format_duration(before->value) == format_duration(after->value))
      return;
    add_text_row(Comparing::tr("Write latency"),
                 {format_duration(before->value), format_duration(after->value)}, FontSize::large);
  }

  PaintedPage& page_;
  const std::vector<DesignInComparison>& designs_;
  const std::string& service_;
  double width_;
  double y_;
};

/// Returns the design's value of `measure`; nullopt if it has not been simulated or lacks it.
std::optional<Estimate> find_compared_estimate(const DesignInComparison& design,
                                               ComparedMeasure measure,
                                               const std::string& service) {
  const ServiceEstimates* const s = find_service(design, service);
  if (s == nullptr) return std::nullopt;
  const Estimates& estimates = design.result->estimates;
  return compared_estimate(estimates, static_cast<std::size_t>(s - estimates.services.data()),
                           measure);
}

double largest_compared_value(const std::vector<DesignInComparison>& designs,
                              ComparedMeasure measure, const std::string& service) {
  double largest = 0.0;
  for (const DesignInComparison& design : designs) {
    largest = std::max(largest,
                       find_compared_estimate(design, measure, service).value_or(Estimate{}).value);
  }
  return largest;
}

/// Adds the value, its difference from the baseline and a bar. Returns the bottom.
double add_measure_cell(PaintedPage& page, const QRectF& box, const DesignInComparison& design,
                        ComparedMeasure measure, const std::string& service, double max_value) {
  const std::optional<Estimate> estimate = find_compared_estimate(design, measure, service);
  if (!estimate) return box.top();
  QString text = format_measure_per_period(design, measure, estimate->value);
  if (const DesignDifference* const d = find_difference_from_baseline(design, measure, service))
    text += " (" + format_difference_from_baseline(design, *d) + ")";
  const double bottom = page.add_text(text, {FontSize::large, &Theme::text, FontWeight::bold},
                                      box.topLeft() + QPointF(0, 2), box.width())
                            .bottom();
  const double share = max_value > 0 ? estimate->value / max_value : 0.0;
  page.add_filled_rect({box.left(), bottom + 6, std::max(1.0, box.width() * share), 12},
                       page.theme().border);
  return bottom + 18;
}

/// Adds the design's name, nines, cost and button. Returns the bottom.
double add_design_name_cell(PaintedPage& page, double y, double width,
                            const DesignInComparison& design, const std::string& service) {
  y = page.add_text(design.name, {FontSize::heading}, {0, y}, width).bottom();
  if (const ServiceEstimates* const s = find_service(design, service)) {
    const Estimates& estimates = design.result->estimates;
    QString details = Comparing::tr("%1 nines").arg(format_nines(s->nines));
    if (estimates.costs) {
      details += ", " +
                 measure_title(ComparedMeasure::cost_per_year, estimates.rate_basis).toLower() +
                 " " +
                 format_measure_per_period(design, ComparedMeasure::cost_per_year,
                                           estimates.costs->total.value);
    }
    y = page.add_text(details, {FontSize::body, &Theme::muted_text}, {0, y}, width).bottom();
  }
  return add_keep_button(page, design, {0, design.on_keep ? y + 4 : y}).bottom();
}

void add_one_row_per_design(PaintedPage& page, double y,
                            const std::vector<DesignInComparison>& designs,
                            const std::string& service) {
  std::vector<ComparedMeasure> measures{ComparedMeasure::unavailability};
  if (largest_compared_value(designs, ComparedMeasure::lost_writes_per_year, service) > 0)
    measures.push_back(ComparedMeasure::lost_writes_per_year);
  const double gap = is_narrow_comparison(page) ? kColumnGap / 2 : kColumnGap;
  const double pitch = (page.width() + gap) / static_cast<double>(measures.size() + 2);
  const double width = pitch - gap;
  const auto measure_x = [&](std::size_t i) { return static_cast<double>(i + 1) * pitch; };
  const double changes_x = measure_x(measures.size());
  if (designs[0].result != nullptr) {
    double bottom =
        page.add_text(Comparing::tr("What changed"), kRowTitleStyle, {changes_x, y}, width)
            .bottom();
    for (std::size_t i = 0; i < measures.size(); ++i) {
      const QString heading =
          Comparing::tr("%1, and the difference from the first design")
              .arg(measure_title(measures[i], designs[0].result->estimates.rate_basis));
      bottom = std::max(bottom,
                        page.add_text(heading, kRowTitleStyle, {measure_x(i), y}, width).bottom());
    }
    y = bottom + 4;
  }
  for (const DesignInComparison& design : designs) {
    page.add_horizontal_rule({0, y}, page.width());
    y += kSpacing;
    double bottom = add_design_name_cell(page, y, width, design, service);
    for (std::size_t i = 0; i < measures.size(); ++i) {
      bottom = std::max(
          bottom, add_measure_cell(page, {measure_x(i), y, width, 0}, design, measures[i], service,
                                   largest_compared_value(designs, measures[i], service)));
    }
    if (&design != designs.data()) {
      for (const QString& line : describe_design_changes(designs[0], design, service, 2))
        y = page.add_text(line, {}, {changes_x, y}, width).bottom();
    }
    y = std::max(bottom, y) + kSpacing;
  }
}

}  // namespace

bool is_zero_difference(const DesignDifference& d) {
  const double max_magnitude = std::max(std::abs(d.difference.low), std::abs(d.difference.high));
  return max_magnitude <= 1e-12 * std::abs(d.baseline.value);
}

void lay_out_comparison(PaintedPage& page, const std::vector<DesignInComparison>& designs,
                        const QString& note) {
  const std::string service = designs.empty() ? "" : most_affected_service(designs);
  const bool is_narrow = is_narrow_comparison(page);
  QStringList headlines{format_headline(designs, service)};
  if (const QString lost_writes = format_lost_writes_headline(designs); !lost_writes.isEmpty())
    headlines.prepend(lost_writes);
  double y = page.add_text(headlines.front(), {is_narrow ? FontSize::heading : FontSize::headline},
                           {}, page.width())
                 .bottom();
  y = page.add_text(
              headlines.value(1),
              {is_narrow ? FontSize::body : FontSize::heading, &Theme::text, FontWeight::bold},
              {0, y}, page.width())
          .bottom();
  y = page.add_text(note, {FontSize::body, &Theme::muted_text}, {0, y}, page.width()).bottom() + 16;
  if (designs.empty()) {
    page.add_text(Comparing::tr("Draw a design first, or add a file or a library topology."),
                  {FontSize::large, &Theme::muted_text}, {0, y}, page.width());
    return;
  }
  designs.size() > 2 ? add_one_row_per_design(page, y, designs, service)
                     : SideBySideLayout(page, y, designs, service).add_all();
  if (!std::ranges::all_of(designs, &DesignInComparison::result)) return;
  page.add_text(Comparing::tr("All designs used common random numbers: components with the same "
                              "name fail at the same times."),
                kRowTitleStyle, {0, page.height() + kSpacing}, page.width());
}

}  // namespace nines::gui
