// Says what the results of a study lack, once for all designs.
#include <algorithm>
#include <cmath>
#include <set>

#include "engine/base/lists.hpp"
#include "studies/report/format/objective_label.hpp"
#include "studies/report/study/study_findings.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/rule_output.hpp"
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

std::string example_among(const Localiser& i18n, std::size_t count, std::size_t design,
                          const std::string& text) {
  return count > 1 ? i18n("in {} designs, such as design {}: {}", count, design + 1, text)
                   : i18n("design {}: {}", design + 1, text);
}

/// Quotes the design whose downtime grows most with typical values; "" if no assumption matters.
std::string checked_assumptions_text(const StudyEstimates& estimates, const Localiser& i18n) {
  std::size_t count = 0;
  double largest_growth = -1.0;
  const EstimatedDesign* example = nullptr;
  for (const EstimatedDesign& design : estimates.designs) {
    const AssumptionEffects& effects = design.estimates.assumption_effects;
    if (effects.are_unchecked() || assumed_text(i18n, design.estimates).empty()) continue;
    ++count;
    double growth = 0.0;
    for (const TypicalServiceFigures& s : effects.services)
      growth = std::max(growth, s.downtime_s.typical / s.downtime_s.as_written);
    if (growth > largest_growth) example = &design;
    largest_growth = std::max(largest_growth, growth);
  }
  if (example == nullptr) return {};
  return example_among(i18n, count, example->index, assumed_text(i18n, example->estimates));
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
Text verdict_caveat(const StudyEstimates& estimates, Verdict verdict, const Localiser& i18n) {
  const auto has_verdict = [&](const EstimatedDesign& d) {
    return verdict_of(d.estimates) == verdict;
  };
  const auto first = std::ranges::find_if(estimates.designs, has_verdict);
  if (first == estimates.designs.end()) return {};
  const SummaryLines lines = unmet_lines(i18n, first->estimates);
  const SummaryLine& line = *std::ranges::find(lines, tone_of(verdict), &SummaryLine::tone);
  const auto count =
      static_cast<std::size_t>(std::ranges::count_if(estimates.designs, has_verdict));
  return {example_among(i18n, count, first->index, line.label + " " + line.text), line.tone};
}

}  // namespace

LabelledLines study_caveats(const LoadedStudy& loaded, const StudyEstimates& estimates,
                            const Localiser& i18n) {
  const std::vector<EstimatedDesign>& designs = estimates.designs;
  const Message design_count = counted(designs.size(), "{} design", "{} designs");
  const std::string total = i18n(design_count);
  LabelledLines lines;
  const auto warn = [&](const std::string& label, const std::string& text) {
    if (!text.empty()) lines.push_back({label, {text, Tone::warning}});
  };
  if (!estimates.is_complete) {
    warn(i18n("Incomplete"),
         i18n("runs are missing in {} of {}",
              std::ranges::count(designs, false, &EstimatedDesign::is_complete), total));
  }
  if (!std::ranges::all_of(designs, &EstimatedDesign::is_of_this_release)) {
    warn(i18n("Outdated"),
         i18n("these figures are from nines {}, and only the differences and verdicts are "
              "derived by {}; `nines study resume` archives them and simulates again",
              estimates.format_other_simulator_versions(), version()));
  }
  for (const EstimatedDesign& design : designs) {
    if (const std::string stage = worse_stage_text(i18n, design.estimates); !stage.empty()) {
      warn(i18n("Stages"), i18n("That is once all orders have arrived. Before, {0} is {1}.",
                                study_design_name(*loaded.study, design.index, i18n), stage));
    }
  }
  for (const Diagnostic& column : loaded.missing_units_in_table)
    warn(i18n("Warning"), i18n(column.message));
  if (loaded.study->solved_form == DistributionForm::memoryless) {
    warn(i18n("Warning"), i18n("`memoryless` made all times exponential, so the figures are not "
                               "exact for the topology as written"));
  }
  const auto lacking = std::ranges::count_if(designs, needs_rare_event_sampling);
  if (lacking > 0 && !samples_rare_events(loaded.study->campaign.effort) &&
      loaded.study->event_selection.only_experiment_name.empty()) {
    warn(i18n("Warning"), i18n("rare causes may be missing in {} of {}; to sample them, write "
                               "`precision: 10 %`, without `runs` or `--no-rare-events`",
                               lacking, total));
  }
  if (const AssumptionList assumed = unchecked_in_any_design(estimates); !assumed.empty())
    warn(i18n("Assumed"), unchecked_claims_text(i18n, assumed));
  warn(i18n("Assumed"), checked_assumptions_text(estimates, i18n));
  for (const Verdict verdict : {Verdict::missed, Verdict::not_shown}) {
    if (const Text text = verdict_caveat(estimates, verdict, i18n); !text.empty())
      lines.push_back({i18n("Objectives"), text});
  }
  return lines;
}

}  // namespace nines::report
