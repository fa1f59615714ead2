// The report sections on the remaining risks of the best design: outages and their causes.
#include <cmath>

#include "engine/base/lists.hpp"
#include "studies/planning/purchase/lifetime_costs.hpp"
#include "studies/report/purchase/sections.hpp"
#include "studies/report/summary/summary_context.hpp"

namespace nines::report::purchase {
namespace {

/// The downtime that the shares of the causes divide.
struct AttributedDowntime {
  Estimate per_year_s;
  std::string note = {};  ///< says so if it covers more hours than the rest of the page
};

/// The shares cover all hours. They hold for service hours too if outages are spread evenly.
AttributedDowntime attributed_downtime(const PurchaseReportFormatter& p) {
  const Estimate& all_hours_s = p.best_service_estimates().downtime_per_year_s;
  const Estimate& counted_s = p.best_design()->downtime_per_year_s;
  if (!p.counts_service_hours()) return {all_hours_s};
  const double even_s =
      all_hours_s.value * p.purchase.service_time_per_year_s.value_or(0.0) / kYear_s;
  if (std::fabs(counted_s.value - even_s) <= 0.15 * even_s) return {counted_s};
  return {all_hours_s, p.i18n(", counting all hours")};
}

/// Describes the year with the most downtime. Returns "" if all years are alike.
std::string worst_year_text(const PurchaseReportFormatter& p) {
  const Localiser& i18n = p.i18n;
  const std::vector<YearForecast>& years = p.best_design()->year_forecasts;
  if (!p.purchase.varies_by_year || years.size() < 2) return {};
  const YearForecast& worst = years[index_of_year_with_most_downtime(p)];
  const std::string year = p.spell_number(index_of_year_with_most_downtime(p) + 1);
  double other_years_s = -worst.downtime_s.value;
  for (const YearForecast& other_year : years) other_years_s += other_year.downtime_s.value;
  std::vector<std::string> sentences;
  if (worst.downtime_s.low > 19 * other_years_s) {
    sentences.push_back(i18n("Nearly all of the downtime comes in year {}.", year));
  } else if (worst.downtime_s.low > other_years_s) {
    sentences.push_back(i18n("Year {} has most of the downtime.", year));
  }
  sentences.push_back(load_vs_capacity_text(p, *p.best_design()));
  if (worst.downtime_probabilities && p.purchase.yearly_downtime_budget_s &&
      worst.downtime_probabilities->over_budget.value >= 0.005) {
    sentences.push_back(
        i18n("In {} of 100 cases, year {} exceeds the downtime limit.",
             p.cases_in_100_text(worst.downtime_probabilities->over_budget, "percent"), year));
  }
  std::erase(sentences, "");
  return join(sentences, " ");
}

/// Names the month in which overload begins, if that is within a year after the horizon.
std::string overload_start_month_text(const PurchaseReportFormatter& p) {
  const double month_s = kYear_s / 12;
  const auto last_month = static_cast<int>(std::ceil(p.purchase.horizon_s / month_s - 1e-9));
  for (int month = last_month; month <= last_month + 12; ++month) {
    const auto bottleneck =
        find_bottleneck(*p.best_design()->compiled->topology, (month - 0.5) * month_s);
    if (!bottleneck || bottleneck->load_per_s <= bottleneck->capacity_per_s) continue;
    if (month == last_month) break;
    return p.i18n("From month {} on, the load exceeds this design's capacity.", month);
  }
  return {};
}

}  // namespace

std::vector<LabelledDowntimeCause> best_design_downtime_causes(const PurchaseReportFormatter& p) {
  const CandidateDesign& best = *p.best_design();
  const CampaignOutcome no_outcome;  // the causes depend only on the estimates
  const RunReportData report{*best.compiled->topology, best.compiled->campaign, no_outcome,
                             best.assessment.estimates};
  const SummaryOptions options{p.language};
  return downtime_causes(make_summary_context(report, options),
                         reported_service_estimates(p.purchase, best.assessment.estimates));
}

std::string load_vs_capacity_text(const PurchaseReportFormatter& p, const CandidateDesign& design) {
  const auto at_start = find_bottleneck(*design.compiled->topology, 0.0);
  const auto at_end = find_bottleneck(*design.compiled->topology, p.purchase.horizon_s);
  if (!at_start || !at_end || at_start->group_name != at_end->group_name) return {};
  const auto load = [&](double per_s) {
    return with_non_breaking_spaces(
        format_significant(per_s, per_s < 100 ? 3 : 4) +
        (at_end->load_unit.empty() ? "/s" : " " + escape_html(at_end->load_unit)));
  };
  if (at_end->load_per_s == at_start->load_per_s) {
    if (at_end->load_per_s < at_end->capacity_per_s) return {};
    return p.i18n("The load is {}; capacity is {}.", load(at_end->load_per_s),
                  load(at_end->capacity_per_s));
  }
  return p.i18n("The load grows from {} to {}; capacity is {}.", load(at_start->load_per_s),
                load(at_end->load_per_s), load(at_end->capacity_per_s));
}

ReportSection causes_section(const PurchaseReportFormatter& p, Detail detail) {
  ReportSection section{p.i18n("Causes of downtime")};
  const std::vector<LabelledDowntimeCause> causes = best_design_downtime_causes(p);
  const AttributedDowntime attributed = attributed_downtime(p);
  const Estimate& downtime_s = attributed.per_year_s;
  for (const LabelledDowntimeCause& cause : first_n(causes, detail == Detail::minimal ? 2 : 4)) {
    if (cause.share.value < 0.1 && !section.paragraphs.empty()) break;
    const Estimate cause_downtime_s{cause.share.value * downtime_s.value,
                                    cause.share.low * downtime_s.low,
                                    cause.share.high * downtime_s.high};
    section.paragraphs.push_back(
        html_tag("b", p.as_sentence_start(escape_html(cause.label))) +
        p.i18n(": {} a year{}.", p.rounded_duration_text(cause_downtime_s), attributed.note));
  }
  std::vector<std::string> spofs;
  Estimates estimates = p.best_design()->assessment.estimates;
  add_single_failure_analysis(*p.best_design()->compiled->topology, estimates);
  for (const std::string& name : spof_names(reported_service_estimates(p.purchase, estimates))) {
    spofs.push_back(p.component_name(name));
  }
  if (!spofs.empty()) {
    section.paragraphs.push_back(p.i18n("Single points of failure: {}.", p.i18n.join_names(spofs)));
  }
  return section;
}

ReportSection improvements_section(const PurchaseReportFormatter& p, Detail detail) {
  const Localiser& i18n = p.i18n;
  ReportSection section{i18n("What would help most")};
  const std::vector<LabelledDowntimeCause> causes = best_design_downtime_causes(p);
  if (causes.size() < 2 || !p.is_single_design()) return section;
  const AttributedDowntime attributed = attributed_downtime(p);
  const Estimate& downtime_s = attributed.per_year_s;
  const std::optional<double>& budget_s = p.purchase.yearly_downtime_budget_s;
  // Show no savings if the price applies to other hours than those that the shares divide.
  const bool divides_service_hours = p.counts_service_hours() && attributed.note.empty();
  const double cost_per_s = p.purchase.prices_service_hours_only != divides_service_hours
                                ? 0.0
                                : p.purchase.downtime_cost_per_h.value_or(0.0) / 3600.0;
  // Outages rarely overlap, so removing one cause leaves the downtime of the others unchanged.
  for (const auto& [label, share, time_text, example] :
       first_n(causes, detail == Detail::full ? 2 : 1)) {
    if (share.value < 0.1) break;
    const Estimate remaining_s{(1 - share.value) * downtime_s.value,
                               (1 - share.high) * downtime_s.low,
                               (1 - share.low) * downtime_s.high};
    std::string text = html_tag("b", i18n("Without {}", escape_html(label))) +
                       i18n(": down {} a year", p.rounded_duration_text(remaining_s)) +
                       attributed.note;
    if (budget_s && p.best_design()->verdict() == Verdict::missed && remaining_s.high < *budget_s)
      text += i18n(", within the limit");
    if (cost_per_s > 0) {
      text += i18n(". That cuts losses by {} a year",
                   p.rounded_money_text({cost_per_s * share.value * downtime_s.value,
                                         cost_per_s * share.low * downtime_s.low,
                                         cost_per_s * share.high * downtime_s.high}));
    }
    section.paragraphs.push_back(text + ".");
  }
  if (!section.paragraphs.empty()) {
    section.paragraphs.front() += i18n(" The cost of this is not included.");
  }
  return section;
}

ReportSection residual_risk_section(const PurchaseReportFormatter& p) {
  const ServiceEstimates& s = p.best_service_estimates();
  std::vector<std::string> sentences = outage_sentences(p);

  if (const std::string maintenance_note =
          unfinished_maintenance_text(p.i18n, p.best_design()->assessment.estimates);
      !maintenance_note.empty())
    sentences.push_back(escape_html(maintenance_note) + ".");
  if (failed_requests_exceed_downtime(s) && s.degraded_per_year_s &&
      s.degraded_per_year_s->value > 0 && !s.full_outage_per_year_s) {
    sentences.push_back(
        p.i18n("Some requests also fail for {} a year, which does not count as downtime.",
               p.rounded_duration_text(*s.degraded_per_year_s)));
  }
  if (may_underestimate_downtime(s)) {
    sentences.push_back(p.i18n("Rare, long outages may be missing from these results."));
  }
  std::erase(sentences, "");
  ReportSection section{p.i18n("How bad can it get?"), {join(sentences, " ")}};
  if (const std::vector<std::string>& spofs = p.purchase.spofs; !spofs.empty()) {
    section.paragraphs.push_back(
        p.i18n("Single points of failure: {}.", escape_html(p.i18n.join_names(spofs))));
  }
  append(section.paragraphs, data_loss_paragraphs(p));
  section.paragraphs.push_back(worst_year_text(p));
  section.paragraphs.push_back(overload_start_month_text(p));
  std::erase(section.paragraphs, "");
  return section;
}

}  // namespace nines::report::purchase
