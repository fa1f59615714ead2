// Says what the results of a study lack, once for all designs.
#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/study/study_output.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/verdict_output.hpp"
#include "studies/simulation/version/version.hpp"

namespace nines::report {
namespace {

bool needs_rare_event_sampling(const EstimatedDesign& design) {
  const auto has_unseen_outages = [](const ServiceEstimates& s) {
    return !s.parent_service_index && s.no_downtime_seen && std::isfinite(s.nines.low);
  };
  return may_lack_rare_causes(design.estimates) ||
         std::ranges::any_of(design.estimates.services, has_unseen_outages);
}

/// Quotes the design whose downtime grows most with typical values; "" if no assumption matters.
std::string checked_assumptions_text(const StudyEstimates& estimates) {
  std::size_t count = 0;
  double largest_growth = -1.0;
  std::string example;
  for (const EstimatedDesign& design : estimates.designs) {
    const AssumptionEffects& effects = design.estimates.assumption_effects;
    const std::string text = assumed_text(Localiser(Language::english), design.estimates);
    if (text.empty() || effects.are_unchecked()) continue;
    ++count;
    double growth = 0.0;
    for (const TypicalServiceFigures& s : effects.services)
      growth = std::max(growth, s.downtime_s.typical / s.downtime_s.as_written);
    if (growth > largest_growth) example = fmt::format("design {}: {}", design.index + 1, text);
    largest_growth = std::max(largest_growth, growth);
  }
  return count > 1 ? fmt::format("in {} designs, such as {}", count, example) : example;
}

AssumptionList unchecked_in_any_design(const StudyEstimates& estimates) {
  AssumptionList all;
  std::set<std::pair<const Idealisation*, std::string>> listed;
  for (const EstimatedDesign& design : estimates.designs) {
    if (!design.estimates.assumption_effects.are_unchecked()) continue;
    for (const Assumption* const a : notable_assumptions(design.estimates)) {
      if (listed.emplace(a->idealisation, a->subject).second) all.push_back(a);
    }
  }
  return all;
}

/// Counts the designs with this verdict, and gives the reason of the first.
SummaryLines verdict_caveats(const StudyEstimates& estimates, Verdict verdict) {
  std::size_t count = 0;
  std::string example;
  for (const EstimatedDesign& design : estimates.designs) {
    if (verdict_of(design.estimates) != verdict || ++count > 1) continue;
    const SummaryLines lines = unmet_lines(Localiser(Language::english), design.estimates);
    const SummaryLine& line = *std::ranges::find(lines, tone_of(verdict), &SummaryLine::tone);
    example = fmt::format("design {}: {} {}", design.index + 1, line.label, line.text);
  }
  if (count == 0) return {};
  return {{"Objectives",
           count > 1 ? fmt::format("in {} designs, such as {}", count, example) : example,
           tone_of(verdict)}};
}

}  // namespace

SummaryLines study_caveats(const LoadedStudy& loaded, const StudyEstimates& estimates) {
  const std::vector<EstimatedDesign>& designs = estimates.designs;
  const std::string total = format_count(designs.size(), "design");
  SummaryLines lines;
  if (!estimates.is_complete) {
    lines.push_back(
        {"Incomplete",
         fmt::format("runs are missing in {} of {}",
                     std::ranges::count(designs, false, &EstimatedDesign::is_complete), total),
         Tone::warning});
  }
  if (!std::ranges::all_of(designs, &EstimatedDesign::is_of_this_release)) {
    lines.push_back(
        {"Outdated",
         fmt::format("these figures are from nines {}, and only the differences and verdicts are "
                     "derived by {}; `nines study resume` archives them and simulates again",
                     estimates.format_other_simulator_versions(), version()),
         Tone::warning});
  }
  for (const Diagnostic& column : loaded.missing_units_in_table)
    lines.push_back({"Warning", column.message.english(), Tone::warning});
  if (loaded.study->solved_form == DistributionForm::memoryless) {
    lines.push_back({"Warning",
                     "`memoryless` made all times exponential, so the figures are not exact for "
                     "the topology as written",
                     Tone::warning});
  }
  const auto lacking = std::ranges::count_if(designs, needs_rare_event_sampling);
  if (lacking > 0 && !samples_rare_events(loaded.study->campaign.effort) &&
      loaded.study->event_selection.only_experiment_name.empty()) {
    lines.push_back({"Warning",
                     fmt::format("rare causes may be missing in {} of {}; to sample them, write "
                                 "`precision: 10 %`, without `runs` or --no-rare-events",
                                 lacking, total),
                     Tone::warning});
  }
  if (const AssumptionList assumed = unchecked_in_any_design(estimates); !assumed.empty()) {
    lines.push_back(
        {"Assumed", unchecked_claims_text(Localiser(Language::english), assumed), Tone::warning});
  }
  if (const std::string text = checked_assumptions_text(estimates); !text.empty())
    lines.push_back({"Assumed", text, Tone::warning});
  for (const Verdict verdict : {Verdict::missed, Verdict::not_shown})
    append(lines, verdict_caveats(estimates, verdict));
  return lines;
}

}  // namespace nines::report
