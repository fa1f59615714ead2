#include "gui/live/figure_text.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>

#include "gui/pages/page_layout.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/study/comparison_page.hpp"
#include "studies/report/summary/verdict_output.hpp"

namespace nines::gui {

std::vector<LabelledVerdict> verdicts_by_label(const Assessment& assessment) {
  const report::Localiser i18n = ui_localiser();
  std::vector<LabelledVerdict> verdicts;
  const auto add = [&](const std::string& label, Verdict verdict) {
    const auto known = std::ranges::find(verdicts, label, &LabelledVerdict::label);
    if (known == verdicts.end()) return verdicts.push_back({label, verdict});
    known->verdict = std::max(known->verdict, verdict);
  };
  for (const ObjectiveEstimate& o : assessment.objectives)
    add(report::objective_label(i18n, o), verdict_of(o));
  for (const RuleVerdict& rule : assessment.rules) {
    if (rule.rule != PurchaseRule::earlier_stages || rule.reason() != VerdictReason::none)
      add(i18n(rule.name), verdict_for(rule.reason()));
  }
  return verdicts;
}

std::vector<LabelledVerdict> verdicts_by_label(const DesignFigures& figures) {
  std::vector<LabelledVerdict> verdicts = verdicts_by_label(figures.result->estimates);
  for (auto& [label, verdict] : verdicts) {
    if (verdict == Verdict::met ? figures.state != DesignFigures::State::complete
                                : !figures.is_settled())
      verdict = Verdict::not_shown;
  }
  return verdicts;
}

QRectF add_verdict_signs(PaintedPage& page, const std::vector<LabelledVerdict>& verdicts,
                         QPointF top_left, double width) {
  QRectF all(top_left, QSizeF(0, 0));
  QPointF at = top_left;
  for (const auto& [label, verdict] : verdicts) {
    const PaintedPage::TextStyle style{.weight = verdict == Verdict::missed ? FontWeight::bold
                                                                            : FontWeight::normal};
    const double needed = kSignWidth + PaintedPage::text_width(to_qstring(label), style);
    if (at.x() > top_left.x() && at.x() + needed > top_left.x() + width)
      at = {top_left.x(), all.bottom() + 4};
    add_sign(page, verdict == Verdict::not_shown ? report::Tone::faint : report::tone_of(verdict),
             at);
    const QRectF text = page.add_text(to_qstring(label), style, at + QPointF(kSignWidth, 0), width);
    all = QRectF(top_left, QPointF(std::max(all.right(), text.right()), text.bottom()));
    at.setX(text.right() + 2 * kSpacing);
  }
  return all;
}

std::size_t least_available_service(const Estimates& estimates) {
  const auto worst = std::ranges::max_element(estimates.services, {}, [](const auto& service) {
    return std::pair(!service.parent_service_index, service.unavailability.value);
  });
  return static_cast<std::size_t>(worst - estimates.services.begin());
}

QString format_measure(const Estimates& estimates, ComparedMeasure measure, double value) {
  value *= estimates.rate_basis.period_years();
  if (measure == ComparedMeasure::unavailability)
    return to_qstring(ui_localiser().rough_duration(value * kYear_s));
  return measure == ComparedMeasure::cost_per_year && estimates.costs
             ? format_rounded_integer(value) + " " + to_qstring(estimates.costs->currency)
             : to_qstring(report::format_two_significant_digits(value));
}

QString downtime_text(const DesignFiguresPtr& figures) {
  if (!figures || !figures->result) return QStringLiteral("…");
  const Estimates& estimates = figures->result->estimates;
  const ServiceEstimates& service = estimates.services[least_available_service(estimates)];
  const Estimate& down = service.unavailability;
  const bool is_bound = service.no_downtime_seen && down.high > 0;
  return (is_bound                                           ? "<"
          : figures->state != DesignFigures::State::complete ? "~"
                                                             : "") +
         format_measure(estimates, ComparedMeasure::unavailability,
                        is_bound ? down.high : down.value);
}

QString cost_text(const DesignFiguresPtr& figures) {
  if (!figures || !figures->result || !figures->result->estimates.costs) return {};
  const Estimates& estimates = figures->result->estimates;
  return format_measure(estimates, ComparedMeasure::cost_per_year, estimates.costs->total.value);
}

report::Text difference_text(const Estimates& estimates, const DesignDifference& d) {
  constexpr double kNarrowShareOfBaseline = 0.1;
  constexpr double kNegligibleShare = 0.005;  // hidden by the rounding of both figures
  const auto amount = [&](double x) { return format_measure(estimates, d.measure, std::fabs(x)); };
  const auto [least, most] =
      std::minmax({std::fabs(d.difference.low), std::fabs(d.difference.high)});
  const bool is_zero = most <= 1e-12 * d.baseline.value || d.baseline.value == d.alternative.value;
  const bool is_negligible =
      d.measure != ComparedMeasure::cost_per_year && most < kNegligibleShare * d.baseline.value;
  if (is_zero || is_negligible || !d.is_significant()) {
    const bool is_narrow = is_zero || most < kNarrowShareOfBaseline * d.baseline.value;
    return {to_utf8(is_narrow ? FigureText::tr("no change") : FigureText::tr("unclear")),
            report::Tone::faint,
            is_zero || std::isinf(most)
                ? ""
                : to_utf8(FigureText::tr("under %1 either way").arg(amount(most)))};
  }
  const bool is_more = d.difference.value > 0;
  const bool has_interval = std::isfinite(most) && amount(least) != amount(most);
  return {to_utf8((is_more ? FigureText::tr("%1 more") : FigureText::tr("%1 less"))
                      .arg(amount(d.difference.value))),
          d.measure == ComparedMeasure::cost_per_year ? report::Tone::strong
          : is_more                                   ? report::Tone::bad
                                                      : report::Tone::good,
          has_interval ? to_utf8(format_range(amount(least), amount(most))) : ""};
}

StepFigures::StepFigures(const DesignFiguresPtr& before, const DesignFiguresPtr& after) {
  if (!before || !after || !before->is_settled() || !after->is_settled()) return;
  const CampaignResult& a = *before->result;
  const CampaignResult& b = *after->result;
  const std::vector<DesignDifference> differences = compute_measure_differences(
      {before->topology->system(), a.estimates, a.block_means},
      {after->topology->system(), b.estimates, b.block_means}, a.campaign.confidence);
  if (const auto* const d =
          report::leading_difference(differences, ComparedMeasure::unavailability)) {
    downtime = difference_text(b.estimates, *d);
    if (after->topology->services.size() > 1 && downtime.tone != report::Tone::faint)
      downtime.note = d->service + (downtime.note.empty() ? "" : ": ") + downtime.note;
  }
  const auto& costs = a.estimates.costs;
  if (b.estimates.costs && (!costs || costs->currency == b.estimates.costs->currency)) {
    const double added = b.estimates.costs->total.value - (costs ? costs->total.value : 0.0);
    cost = (added <= -0.5 ? "−" : "+") +
           format_measure(b.estimates, ComparedMeasure::cost_per_year, std::fabs(added));
  }
  const std::vector<LabelledVerdict> old = verdicts_by_label(*before);
  for (const auto& [label, verdict] : verdicts_by_label(*after)) {
    const auto was = std::ranges::find(old, label, &LabelledVerdict::label);
    if (was != old.end() && was->verdict == verdict) continue;
    if (verdict == Verdict::missed) now_missed.push_back(label);
    if (verdict == Verdict::met && was != old.end() && was->verdict == Verdict::missed)
      now_met.push_back(label);
  }
}

}  // namespace nines::gui
