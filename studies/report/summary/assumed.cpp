#include "studies/report/summary/assumed.hpp"

#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "models/mechanisms/failures/failure_modes.hpp"
#include "studies/report/summary/findings.hpp"

namespace nines::report {
namespace {

/// Groups by `key`, in the order of first appearance.
template <class Key>
std::vector<AssumptionList> grouped_by(const AssumptionList& assumptions, const Key& key) {
  std::vector<AssumptionList> groups;
  for (const Assumption* const assumption : assumptions) {
    auto group = std::ranges::find(groups, key(*assumption),
                                   [&](const AssumptionList& g) { return key(*g.front()); });
    if (group == groups.end()) group = groups.emplace(group);
    group->push_back(assumption);
  }
  return groups;
}

const char* claim_of(const Assumption& a) {
  return a.narrower_claim != nullptr ? a.narrower_claim : a.idealisation->claim;
}

AssumptionList assumptions_with_typical_values(const Assessment& estimates) {
  AssumptionList list = all_assumptions(estimates);
  std::erase_if(list, [](const Assumption* a) { return !a->has_typical_values(); });
  return list;
}

AssumptionList assumed_outage_lengths(const Assessment& estimates) {
  AssumptionList list = all_assumptions(estimates);
  std::erase_if(list, [](auto* a) { return a->idealisation->harm != HiddenHarm::outage_length; });
  return list;
}

/// Returns the assumptions whose typical values together give a notably higher figure.
AssumptionList quoted_assumptions(const AssumptionEffects& effects) {
  AssumptionList quoted;
  const bool has_grown = std::ranges::any_of(effects.quoted_services, [](const auto& s) {
    return s.has_more_outages() || s.loses_more_writes();
  });
  for (const CheckedAssumption& a : effects.assumptions) {
    if (has_grown && a.is_quoted) quoted.push_back(&a);
  }
  return quoted;
}

/// Returns "downtime is 4 min a year, not 7 s", and the like for lost writes.
std::vector<std::string> grown_figures_text(const Localiser& i18n, const RateReportingPeriod& basis,
                                            const std::vector<TypicalServiceFigures>& services) {
  const auto per_period = [&](const std::string& amount) {
    return basis.is_per_run ? i18n("{} a run", amount) : i18n("{} a year", amount);
  };
  const auto time = [&](double per_year_s) {
    return per_year_s > 0 ? i18n.rough_duration(per_year_s * basis.period_years()) : "0";
  };
  const auto count = [&](double per_year) {
    return format_two_significant_digits(per_year * basis.period_years());
  };
  const auto of_service = [&](const TypicalServiceFigures& s, const std::string& text) {
    return services.size() > 1 ? i18n("{} ({})", text, s.service) : text;
  };
  std::vector<std::string> figures;
  const auto outages = std::ranges::max_element(services, {}, [](const auto& s) {
    return s.has_more_outages() ? s.failed_request_time_s.growth() : 0;
  });
  if (outages == services.end()) return figures;
  const TypicalFigure& down = outages->downtime_s;
  const TypicalFigure& requests = outages->failed_request_time_s;
  const bool is_mostly_requests =
      outages->fails_more_requests() && requests.growth() > 1.5 * down.growth();
  if (outages->has_more_downtime() && !is_mostly_requests) {
    figures.push_back(of_service(
        *outages,
        i18n("downtime is {}, not {}", per_period(time(down.typical)), time(down.as_written))));
  } else if (outages->fails_more_requests()) {
    figures.push_back(
        of_service(*outages, i18n("failed requests equal {}, not {}",
                                  per_period(time(requests.typical)), time(requests.as_written))));
  }
  const auto losses = std::ranges::find_if(services, &TypicalServiceFigures::loses_more_writes);
  if (losses == services.end()) return figures;
  const bool counts_writes = losses->lost_writes.has_grown_by(0.0);
  const TypicalFigure& lost = counts_writes ? losses->lost_writes : losses->write_loss_events;
  figures.push_back(of_service(
      *losses,
      i18n(counts_writes ? "lost writes are {}, not {}" : "losses of writes are {}, not {}",
           per_period(count(lost.typical)), count(lost.as_written))));
  return figures;
}

}  // namespace

std::vector<AssumptionList> by_idealisation(const AssumptionList& assumptions) {
  return grouped_by(assumptions, [](const Assumption& a) { return a.idealisation; });
}

std::vector<std::string> subjects_of(const AssumptionList& assumptions) {
  std::vector<std::string> subjects;
  for (const Assumption* const assumption : assumptions) subjects.push_back(assumption->subject);
  return subjects;
}

std::string claim_text(const Localiser& i18n, const AssumptionList& assumptions,
                       std::size_t max_names) {
  const auto text_of = [&](const AssumptionList& same) {
    const char* const of_several = same.front()->idealisation->claim_of_several;
    const bool is_plural =
        same.size() > 1 && of_several != nullptr && same.front()->narrower_claim == nullptr;
    return i18n(is_plural ? of_several : claim_of(*same.front()),
                i18n.join_names(subjects_of(same), max_names));
  };
  return join(grouped_by(assumptions, claim_of), i18n.in_context("claims")(", and "), text_of);
}

AssumptionList all_assumptions(const Assessment& estimates) {
  AssumptionList all;
  for (const Assumption& assumption : estimates.assumption_effects.assumptions)
    all.push_back(&assumption);
  return all;
}

std::string claims_text(const Localiser& i18n, const AssumptionList& assumptions) {
  return claim_text(i18n, assumptions, 2);
}

std::string unchecked_claims_text(const Localiser& i18n, const AssumptionList& assumptions) {
  return i18n("{}. The effect of this is not checked", claims_text(i18n, assumptions));
}

std::string key_within_entry(const OmittedKey& key) {
  const bool is_short_form = key.path.size() > 4 && key.path[3] == kShortFailureModeName &&
                             find_parameter(short_failure_schema(), key.path[4]) != nullptr;
  return join(std::span(key.path).subspan(is_short_form ? 4 : 2), ".");
}

std::string keys_to_set_text(const Localiser& i18n, const AssumptionList& assumptions,
                             const SourceText* source) {
  const auto entry_of = [](const Assumption& a) { return a.keys.front().path[1]; };
  const auto line_of = [&](const Assumption& a) -> std::size_t {
    const bool is_in_file = source != nullptr && !source->is_in_cli_option(a.span) &&
                            a.span.end > 0 && a.span.end <= source->text().size();
    return is_in_file && entry_of(a) == a.subject ? source->position(a.span.begin).line : 0;
  };
  std::vector<std::string> parts;
  for (const AssumptionList& same : grouped_by(assumptions, [&](const Assumption& a) {
         return std::pair(a.span.begin, a.span.end > 0 ? "" : entry_of(a));  // a range is one entry
       })) {
    std::vector<std::string> keys;
    std::vector<std::string> names;
    for (const Assumption* const assumption : same) {
      for (const OmittedKey& key : assumption->keys) {
        add_unique(keys, "`" + key_within_entry(key) + "`");
        if (names.size() < 2) add_unique(names, key.path[1]);
      }
    }
    const std::string part = i18n.in_context("keys")(
        "{} on {}", i18n.join_names(keys), names.front() + (names.size() > 1 ? " …" : ""));
    const std::size_t line = line_of(*same.front());
    parts.push_back(line > 0 ? i18n("{} (line {})", part, line) : part);
  }
  const std::string listed = join(first_n(parts, 2), "; ");
  return parts.size() > 2 ? i18n("Set {}; {} more", listed, parts.size() - 2)
                          : i18n("Set {}", listed);
}

AssumptionList assumptions_behind(const Assessment& estimates, const ObjectiveEstimate& objective) {
  const VerdictReason reason = judge(objective);
  if (reason == VerdictReason::unknown_outage_length) return assumed_outage_lengths(estimates);
  AssumptionList behind;
  for (const CheckedAssumption& a : estimates.assumption_effects.assumptions) {
    const bool hides_growth = objective.is_about_data() ? a.hides_losses : a.hides_outages;
    if (reason == VerdictReason::typical_values ? hides_growth
        : reason == VerdictReason::not_simulated
            ? hides_violations_of(a, objective)
            : reason == VerdictReason::unchecked_defaults && a.needs_check_for(objective))
      behind.push_back(&a);
  }
  // The trials of single events can miss it where the runs showed no growth.
  if (behind.empty() &&
      (reason == VerdictReason::typical_values || reason == VerdictReason::unchecked_defaults))
    return assumptions_with_typical_values(estimates);
  return behind;
}

AssumptionList notable_assumptions(const Assessment& estimates) {
  AssumptionList notable = quoted_assumptions(estimates.assumption_effects);
  if (estimates.assumption_effects.are_unchecked())
    append(notable, assumptions_with_typical_values(estimates));
  append(notable, assumed_outage_lengths(estimates));
  std::set<const Assumption*> listed(notable.begin(), notable.end());
  for (const ObjectiveEstimate& objective : estimates.objectives) {
    for (const Assumption* const a : assumptions_behind(estimates, objective)) {
      if (listed.insert(a).second) notable.push_back(a);
    }
  }
  return notable;
}

std::string assumed_text(const Localiser& i18n, const Assessment& estimates) {
  const AssumptionList notable = notable_assumptions(estimates);
  if (notable.empty()) return {};
  const AssumptionEffects& effects = estimates.assumption_effects;
  if (effects.are_unchecked()) return unchecked_claims_text(i18n, notable);
  const AssumptionList quoted = quoted_assumptions(effects);
  if (quoted.empty()) return claims_text(i18n, notable);
  const std::string claims = claims_text(i18n, quoted);
  const std::string figures =
      join(grown_figures_text(i18n, estimates.rate_basis, effects.quoted_services), "; ");
  const double time_s = quoted.front()->typical_s;
  const std::string text =
      time_s > 0 && std::ranges::count(quoted, time_s, &Assumption::typical_s) == std::ssize(quoted)
          ? i18n("{}. With a typical delay of {}, {}", claims, i18n.duration(time_s), figures)
          : i18n("{}. With typical values, {}", claims, figures);
  const AssumptionList others(notable.begin() + std::ssize(quoted), notable.end());
  return others.empty() ? text : i18n("{}. Also, {}", text, claims_text(i18n, others));
}

std::vector<std::string> unmeasured_risks(const Localiser& i18n, const Assessment& estimates) {
  std::vector<std::string> risks;
  for (const AssumptionList& same : by_idealisation(all_assumptions(estimates))) {
    const char* const risk = same.front()->idealisation->unmodelled_risk;
    if (*risk != '\0') risks.push_back(i18n(risk));
  }
  return risks;
}

}  // namespace nines::report
