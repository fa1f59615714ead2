// The caveats in the summary: warnings, risks that are not modelled, and the quality of the inputs.
#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "engine/base/lists.hpp"
#include "models/mechanisms/failures/failure_modes.hpp"
#include "models/mechanisms/schedule.hpp"
#include "studies/report/format/cause_label.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/summary_context.hpp"
#include "studies/simulation/assessment/bottleneck.hpp"
#include "studies/simulation/run/stopping.hpp"
#include "studies/sweeps/sensitivity.hpp"
#include "topologies/features/schedules.hpp"
#include "topologies/structure/blind_spots.hpp"

namespace nines::report {
namespace {

/// Warns if the runs stopped early or undersampled a cause; otherwise returns "".
std::string insufficient_sampling_warning(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const StopReason stop_reason = context.report.outcome.stop_reason;
  if (stop_reason == StopReason::interrupt) return i18n("interrupted: this is a partial result");
  std::vector<std::string> parts;
  if (stop_reason == StopReason::time_limit) parts.push_back(i18n("stopped by --time-limit"));
  if (context.report.campaign.precision && stop_reason != StopReason::precision) {
    parts.push_back(i18n("--precision was not reached"));
  }
  std::vector<SamplingWarning> service_warnings;
  bool may_miss_outages = false;
  std::string not_estimated;
  for (const ServiceEstimates* const s : context.top_level_services) {
    append(service_warnings, s->warnings);
    may_miss_outages = may_miss_outages || may_underestimate_downtime(*s);
  }
  std::stable_partition(
      service_warnings.begin(), service_warnings.end(), [](const SamplingWarning& warning) {
        return warning.reason != SamplingWarning::Reason::check_skipped;  // it names no cause
      });
  std::erase_if(service_warnings, [&](const SamplingWarning& warning) {
    if (warning.reason != SamplingWarning::Reason::not_estimated) return false;
    not_estimated = sampling_warning_text(i18n, warning);
    may_miss_outages = false;  // it says so already
    return true;
  });
  if (!service_warnings.empty()) {
    parts.push_back(sampling_warning_text(i18n, service_warnings.front()));
  } else if (may_miss_outages) {
    parts.push_back(
        i18n("rare, long outages may be missing, so the confidence interval may be too narrow; "
             "simulate more runs"));
  }
  for (const GroupEstimates& group : context.report.estimates.groups) {
    if (sampling_warnings_of(group).empty()) continue;
    add_unique(parts, sampling_warning_text(i18n, sampling_warnings_of(group).front()));
    break;
  }
  if (!not_estimated.empty()) add_unique(parts, not_estimated);
  return join(parts, "; ");
}

/// Returns nullopt for what is a SPOF of some service from the start.
std::optional<int> first_year_as_spof(const SummaryContext& context, const std::string& name) {
  std::set<std::optional<int>> years;
  for (const ServiceEstimates* const s : context.top_level_services) {
    if (!s->single_failures) continue;
    const std::vector<SimulatedSpof>& spofs = s->single_failures->spofs;
    const auto spof = std::ranges::lower_bound(spofs, name, {}, &SimulatedSpof::name);
    if (spof != spofs.end() && spof->name == name) years.insert(spof->from_year);
  }
  return years.empty() ? std::nullopt : *years.begin();
}

std::string spofs_text(const SummaryContext& context, const std::vector<std::string>& names) {
  if (std::ranges::all_of(context.top_level_services, [](auto* s) { return cannot_go_down(*s); })) {
    return context.i18n(names.size() == 1
                            ? "{} is a single point of failure, but never fails in this model"
                            : "{} are single points of failure, but never fail in this model",
                        context.i18n.join_names(names, 5));
  }
  return context.i18n(
      names.size() == 1 ? "{} is a single point of failure" : "{} are single points of failure",
      context.i18n.join_names(names, 5));
}

std::string spof_warning(const SummaryContext& context) {
  std::map<std::optional<int>, std::vector<std::string>> names_by_first_year;
  std::set<std::string> seen;
  for (const ServiceEstimates* const s : context.top_level_services) {
    for (const std::string& name : spof_names(*s)) {
      if (seen.insert(name).second) {
        names_by_first_year[first_year_as_spof(context, name)].push_back(
            strip_failure_domain_prefix(name));
      }
    }
  }
  return join(names_by_first_year, "; ", [&](const auto& entry) {
    const std::string text = spofs_text(context, entry.second);
    return entry.first ? context.i18n("from year {}, {}", *entry.first, text) : text;
  });
}

std::string capacity_warning(const SummaryContext& context) {
  const auto shortfall =
      find_capacity_shortfall(context.report.topology, context.report.campaign.horizon_s);
  if (!shortfall) return {};
  const Localiser& i18n = context.i18n;
  const std::string condition = shortfall->failed_domain_or_member.empty()
                                    ? i18n("even with everything up")
                                    : i18n("without {}", shortfall->failed_domain_or_member);
  // The group around a lone component may be the loader's, whose name the user has never seen.
  const Topology& topology = context.report.topology;
  std::string name = shortfall->bottleneck.group_name;
  const auto group = std::ranges::find(topology.groups, name, &TopologyGroup::name);
  if (group != topology.groups.end() && group->members.size() == 1)
    name = topology.name_of(group->members.front());
  return i18n("{}, {} can serve only {} of {} requests/s", condition, name,
              format_number(shortfall->bottleneck.capacity_per_s),
              format_number(shortfall->bottleneck.load_per_s));
}

/// Warns if downtime grows with the horizon, because some parts are repaired and others never.
std::string unrepaired_parts_warning(const SummaryContext& context) {
  if (std::ranges::all_of(context.top_level_services, &ServiceEstimates::is_never_repaired))
    return {};
  const auto is_for_good = [](const FailureSpec& mode) {
    return std::isinf(time_to_repair_of(mode)->mean()) &&
           std::isfinite(time_to_failure_of(mode)->mean());
  };
  std::vector<std::string> names;
  for (const TopologyComponent& component : context.report.topology.components) {
    if (std::ranges::any_of(component.failure_modes(), is_for_good))
      names.push_back(component.declared_name());
  }
  if (names.empty()) return {};
  return context.i18n("{} can fail for good, so these figures hold only for the first {}",
                      context.i18n.join_names(names),
                      period_text(context.i18n, context.report.campaign.horizon_s)) +
         (context.may_name_keys() ? " (--horizon)" : "");
}

/// Warns if a run cuts a maintenance schedule so that the leading figure is off by 2 % or more.
/// For example, `every: 30d` starts 13 times in the first year, but 12.2 times in an average year.
std::string uneven_schedule_warning(const SummaryContext& context) {
  const Campaign& campaign = context.report.campaign;
  if (campaign.steady_state || context.report.uses_exponential_distributions ||
      context.report.estimates.rate_basis.is_per_run)
    return {};
  for (const PlannedWork& work : context.report.topology.planned_work) {
    const Schedule schedule = schedule_of(*work.spec.when);
    if (schedule.is_random() || schedule.is_one_off() || schedule.max_jitter_s > 0 ||
        schedule.interval->depends_on_start_time())
      continue;
    const double starts =
        std::ceil((campaign.horizon_s - schedule.first_start_s) / schedule.period_s - 1e-9);
    const double mean_starts = campaign.horizon_s / schedule.period_s;
    const auto distorts_result = [&](const CauseShare& cause) {
      return cause.causes.front() == Cause{Cause::Kind::maintenance, work.name} &&
             cause.share.value * std::abs(starts - mean_starts) >= 0.02 * starts;
    };
    if (std::ranges::none_of(context.top_level_services, [&](const ServiceEstimates* s) {
          return std::ranges::any_of(s->downtime_by_cause, distorts_result);
        }))
      continue;
    return context.i18n(
        "maintenance '{}' starts {:.0f} times in a run, but {:.1f} times on average in the long "
        "term; "
        "add --steady-state for that average",
        work.name, starts, mean_starts);
  }
  return {};
}

std::string event_after_lifetime_warning(const SummaryContext& context) {
  const Campaign& campaign = context.report.campaign;
  const Topology& topology = context.report.topology;
  if (!campaign.judges_each_year || campaign.horizon_s != topology.remaining_lifetime_s())
    return {};
  for (const Schedule& schedule : all_schedules(topology)) {
    if (schedule.first_start_s < campaign.horizon_s) continue;
    return context.i18n("the event scheduled at {} is left out, as the lifetime ends at {}",
                        context.i18n.rough_duration(schedule.first_start_s),
                        context.i18n.rough_duration(campaign.horizon_s));
  }
  return {};
}

std::string unmodelled_common_causes_text(const SummaryContext& context,
                                          const FailureModelOmissions& blind_spots) {
  const Localiser& i18n = context.i18n;
  if (context.is_import()) {
    return blind_spots.groups_without_common_cause.empty()
               ? ""
               : i18n("failures of all replicas at once");
  }
  if (blind_spots.has_no_common_cause) {
    return i18n("common-cause failures");
  }
  if (blind_spots.groups_without_common_cause.empty()) return {};
  const TopologyGroup& first = *blind_spots.groups_without_common_cause.front();
  std::vector<std::string> names;
  if (blind_spots.groups_without_common_cause.size() == 1 && first.members.size() == 2) {
    for (const ComponentOrGroupRef member : first.members)
      names.push_back(context.report.topology.name_of(member));
    return i18n("common-cause failures of {}", i18n.join_names(names));
  }
  for (const TopologyGroup* const group : blind_spots.groups_without_common_cause)
    names.push_back(group->declared_name());
  return i18n(names.size() == 1 ? "common-cause failures in the group {}"
                                : "common-cause failures in the groups {}",
              i18n.join_names(names));
}

bool has_any_capacity(const Topology& topology) {
  return std::ranges::any_of(topology.components, [](const TopologyComponent& c) {
    return c.spec->capacity_per_s.has_value();
  });
}

/// Leaves out the risks that nearly every topology omits, such as human error.
std::vector<std::string> particular_unmodelled_risks(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const Topology& topology = context.report.topology;
  const FailureModelOmissions blind_spots = find_failure_model_omissions(topology);
  std::vector<std::string> risks;
  if (has_leaderless_writes(topology)) risks.push_back(i18n("overwritten concurrent updates"));
  risks.push_back(unmodelled_common_causes_text(context, blind_spots));
  if (!blind_spots.never_failing_infrastructure.empty()) {
    risks.push_back(
        i18n("failures of {}", i18n.join_names(blind_spots.never_failing_infrastructure)));
  }
  append(risks, unmeasured_risks(i18n, context.report.estimates));
  if (has_any_capacity(topology))
    std::ranges::replace(risks, i18n("overload"), i18n("overload where no capacity is set"));
  if (blind_spots.has_no_replicated_data_loss) {
    risks.push_back(i18n("deletion or corruption that reaches all replicas"));
  }
  std::erase(risks, "");
  return risks;
}

/// Counts the inputs by kind of source: "17 values (3 sourced, 14 guessed)".
std::string input_citation_counts_summary(const Localiser& i18n,
                                          const std::vector<InputSensitivity>& inputs) {
  const auto published = static_cast<std::size_t>(std::ranges::count_if(
      inputs, [](const auto& effect) { return effect.input.cites_evidence(); }));
  const auto guessed = static_cast<std::size_t>(
      std::ranges::count_if(inputs, [](const auto& effect) { return effect.input.is_guess(); }));
  std::vector<std::string> parts;
  if (published > 0) parts.push_back(i18n("{} sourced", format_integer(published)));
  if (guessed > 0) parts.push_back(i18n("{} guessed", format_integer(guessed)));
  const std::size_t unsourced = inputs.size() - published - guessed;
  if (unsourced > 0) parts.push_back(i18n("{} without a source", format_integer(unsourced)));
  return i18n.in_context("inputs")("{} ({})", format_count(inputs.size(), "value"),
                                   join(parts, ", "), inputs.size());
}

/// Names an input in words: "server disk mttr" becomes "the repair time of server disk".
std::string input_label(const Localiser& i18n, const NumericModelInput& input) {
  const std::string& key = input.parameter->key;
  const std::string name = input.display_name();
  const std::string subject = name.substr(0, name.rfind(' '));
  if (key == "mttr" || key == "time_to_repair") return i18n("the repair time of {}", subject);
  const bool is_rate = key == "mttf" || key == "afr" || key == "fit" || key == "failure_rate" ||
                       key == "time_to_failure";
  return is_rate ? i18n("the failure rate of {}", subject) : input.display_name();
}

/// Names the inputs that add most uncertainty to the least available service.
std::vector<std::string> most_influential_input_labels(
    const SummaryContext& context, const std::vector<InputSensitivity>& inputs) {
  const ServiceUncertainty* const uncertainty =
      context.input_uncertainty_of(*context.top_level_services.front());
  std::vector<std::string> names;
  if (uncertainty == nullptr) return names;
  for (const std::uint32_t offset : uncertainty->dominant_input_offsets) {
    const auto at = std::ranges::find(inputs, offset,
                                      [](const auto& effect) { return effect.input.span.begin; });
    if (at != inputs.end()) names.push_back(input_label(context.i18n, at->input));
  }
  return names;
}

}  // namespace

std::string describe_modelled_events(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const ModelledEventKinds events = find_modelled_event_kinds(context.report.topology);
  std::vector<std::string> included{i18n("failures")};
  const auto add = [&](bool is_modelled, const char* kind) {
    if (is_modelled) included.push_back(i18n(kind));
  };
  add(events.has_bad_releases, "deployments");
  add(events.has_maintenance, "maintenance");
  add(events.has_human_error, "human error");
  add(events.has_traffic_surges, "traffic surges");
  add(events.has_traffic_growth, "traffic growth");
  add(events.has_chaos_experiments, "experiments");
  add(events.has_scripted_faults, "scripted faults");
  std::string text = included.size() == 1
                         ? i18n("unplanned failures only")
                         : i18n("with {}", i18n.join_names(included, included.size()));
  if (context.report.uses_exponential_distributions) text += i18n(", all times exponential");
  if (context.report.campaign.steady_state) text += i18n(", in steady state");
  return text;
}

std::string unfinished_maintenance_text(const Localiser& i18n, const Estimates& estimates) {
  for (const GroupEstimates& group : estimates.groups) {
    for (const MeasureEstimate& measured : group.extra_measures) {
      if (measured.measure->key != "work_left_over_per_year" || measured.estimate.low < 1) continue;
      return i18n(
          "maintenance of {} does not finish {:.0f} times a year; the skipped work causes no "
          "downtime in this result",
          group.name, measured.estimate.value);
    }
  }
  return {};
}

SummaryLines assumed_lines(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const Assessment& estimates = context.report.estimates;
  const AssumptionList notable = notable_assumptions(estimates);
  if (notable.empty()) return {};
  SummaryLines lines{{i18n("Assumed"), assumed_text(i18n, estimates), Tone::warning}};
  Remedy remedy{Remedy::Kind::enter_typical_values};
  for (const Assumption* const assumption : notable) {
    if (assumption->has_typical_values())
      add_unique(remedy.idealisations, std::string(assumption->idealisation->name));
  }
  if (!remedy.idealisations.empty()) lines[0].remedies = {remedy};
  if (context.may_name_keys())
    lines.push_back({lines[0].label, keys_to_set_text(i18n, notable, context.options.source)});
  return lines;
}

SummaryLines warning_lines(const SummaryContext& context) {
  using Kind = Remedy::Kind;
  const Localiser& i18n = context.i18n;
  const Topology& topology = context.report.topology;
  SummaryLines lines;
  const auto add = [&](const std::string& text, std::vector<Remedy> remedies) {
    if (text.empty()) return;
    lines.push_back({.label = i18n("Warning"),
                     .text = text,
                     .tone = Tone::warning,
                     .remedies = std::move(remedies)});
  };
  const bool was_interrupted = context.report.outcome.stop_reason == StopReason::interrupt;
  add(insufficient_sampling_warning(context),
      {{was_interrupted ? Kind::run_again : Kind::run_longer}});
  add(spof_warning(context), {{Remedy::Kind::show_spofs}});
  add(capacity_warning(context), {});
  add(uneven_schedule_warning(context), {});
  add(event_after_lifetime_warning(context), {});
  add(unrepaired_parts_warning(context), {});
  if (const std::string text = assumed_rack_awareness_warning(
          i18n, topology, context.may_name_keys() ? Medium::terminal : Medium::window);
      !text.empty()) {
    add(text, {{Kind::set_placement,
                find_failure_model_omissions(topology).assumed_rack_aware_groups.front()}});
  }
  add(unfinished_maintenance_text(i18n, context.report.estimates), {});
  return lines;
}

SummaryLines unmodelled_risk_lines(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const Topology& topology = context.report.topology;
  const ModelledEventKinds events = find_modelled_event_kinds(topology);
  std::vector<std::string> risks = particular_unmodelled_risks(context);
  // The author of a topology with any planned work has thought of the others; an import has not.
  // The subtitle of a brief summary says that only failures are modelled.
  if (context.is_import() ||
      (!context.is_brief() && !events.has_bad_releases && !events.has_maintenance)) {
    if (!events.has_maintenance) risks.push_back(i18n("maintenance"));
    if (!events.has_bad_releases) risks.push_back(i18n("deployments"));
    if (!events.has_human_error) risks.push_back(i18n("human error"));
  }
  if (context.is_import() && !has_any_capacity(topology)) add_unique(risks, i18n("overload"));
  if (risks.empty()) return {};
  const bool has_inner_list = std::ranges::any_of(
      risks, [](const std::string& risk) { return risk.contains(',') || risk.contains(" and "); });
  return {{i18n("Not modelled"),
           i18n("this design says nothing of {}", join(risks, has_inner_list ? "; " : ", "))}};
}

SummaryLines input_quality_lines(const SummaryContext& context) {
  const Localiser& i18n = context.i18n;
  const std::vector<InputSensitivity> inputs = list_inputs_to_vary(context.report.topology).effects;
  if (inputs.empty()) return {};
  const std::string label = i18n("Inputs");
  const auto range_count = std::ranges::count_if(inputs, &InputSensitivity::has_uncertainty_range);
  const std::string sources =
      context.is_import()
          ? i18n(
                "failure rates and repair times are defaults of nines, not measured on your system")
          : input_citation_counts_summary(i18n, inputs);
  if (range_count == 0) {
    return {{label, i18n("{}; errors in them are not included above", sources)}};
  }
  if (context.report.input_uncertainty == nullptr && !context.is_for_terminal()) {
    return {{label, i18n("{}; their uncertainty ranges are not included above", sources),
             Tone::warning}};
  }
  if (context.report.input_uncertainty == nullptr) {
    return {{label,
             i18n("{0}; {2} not sampled (add --input-uncertainty 60)", sources, range_count,
                  format_count(static_cast<std::size_t>(range_count), "range")),
             Tone::warning}};
  }
  SummaryLines lines;
  const std::vector<std::string> dominant = most_influential_input_labels(context, inputs);
  if (!dominant.empty() && context.is_import() && context.top_level_services.size() == 1) {
    lines.push_back(
        {label, i18n("the uncertainty comes mainly from {}", i18n.join_names(dominant))});
  } else if (!dominant.empty()) {
    lines.push_back(
        {label, i18n("the uncertainty for {} comes mainly from {}",
                     context.top_level_services.front()->name, i18n.join_names(dominant))});
  }
  if (context.is_import()) {
    lines.insert(lines.begin(), {label, sources});
    return lines;
  }
  const auto exact_count = std::ssize(inputs) - range_count;
  lines.push_back({label, exact_count == 0
                              ? i18n("{}; all have an uncertainty range", sources)
                              : i18n("{}; {} without an uncertainty range, taken as exact", sources,
                                     exact_count)});
  return lines;
}

std::string sampling_warning_text(const Localiser& i18n, const SamplingWarning& warning) {
  const std::string cause = format_outage_cause(warning.causes);
  const bool is_about_losses = nines::is_data_loss_measure(warning.measure_key);
  const std::string measure_name = is_about_losses ? i18n("data loss")
                                   : warning.measure_key == "unavailability"
                                       ? i18n("downtime")
                                       : i18n("failed requests");
  if (warning.reason == SamplingWarning::Reason::not_sampled) {
    return i18n("too few samples of {}; the confidence interval of the {} was widened for it",
                cause, measure_name);
  }
  if (warning.reason == SamplingWarning::Reason::check_skipped)
    return i18n("rare causes were not checked, and may be missing; a default run samples them");
  if (warning.reason == SamplingWarning::Reason::not_estimated) {
    return i18n(
        "rare causes are not estimated, as that would take minutes; --precision 10% samples them");
  }
  if (warning.reason == SamplingWarning::Reason::not_checked) {
    return i18n("the check for rare causes was too slow; {} may be missing from the {}", cause,
                measure_name);
  }
  if (warning.reason == SamplingWarning::Reason::cut_short) {
    return i18n(
        "a rare failure leaves a weaker state for longer than was simulated; the upper limit of "
        "the {} allows for it",
        measure_name);
  }
  if (warning.reason == SamplingWarning::Reason::disagreement) {
    return i18n(
        "plain Monte Carlo and rare-event sampling disagree on {}; the confidence interval of the "
        "{} covers both",
        cause, measure_name);
  }
  if (is_about_losses) {
    return i18n(
        "rare, large data losses of {} may be missing, so the confidence interval may be too "
        "narrow; simulate more runs",
        cause);
  }
  return i18n(
      "rare, long outages ({}) may be missing, so the confidence interval may be too narrow; "
      "simulate more runs",
      cause);
}

}  // namespace nines::report
