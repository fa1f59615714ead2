// Groups and labels the causes of a service's downtime, for the summary.
#include <algorithm>
#include <map>
#include <set>

#include "engine/base/lists.hpp"
#include "models/mechanisms/hosting/hosting_keys.hpp"
#include "studies/report/format/cause_phrases.hpp"
#include "studies/report/summary/similar_components.hpp"
#include "studies/report/summary/summary_context.hpp"
#include "topologies/document/readable_name.hpp"

namespace nines::report {
namespace {

using SharesByLabel = std::map<std::string, Estimate>;

void add_cause_share(SharesByLabel& shares, const std::string& label, const Estimate& share) {
  add_share_to_sum(shares.try_emplace(label, Estimate{0.0, 0.0, 0.0}).first->second, share);
}

std::string display_name_of(const Topology& topology, const std::string& name) {
  return strip_failure_domain_prefix(readable_name(topology, name));
}

/// Returns the smallest group that has all the `causes` as failed members, or null.
const TopologyGroup* smallest_group_with(const Topology& topology,
                                         const std::vector<Cause>& causes) {
  const TopologyGroup* found = nullptr;
  for (const TopologyGroup& group : topology.groups) {
    const auto is_named = [&](ComponentOrGroupRef member) {
      return is_down_in(causes, topology.name_of(member));
    };
    if (found != nullptr && found->members.size() <= group.members.size()) continue;
    if (std::ranges::count_if(group.members, is_named) == std::ssize(causes)) found = &group;
  }
  return found;
}

/// Returns the primary-replica group if `causes` are a failed member and a resyncing one, or null.
const TopologyGroup* group_failed_during_resync(const Topology& topology,
                                                const std::vector<Cause>& causes) {
  if (causes.size() != 2 || causes[1].phase != DowntimePhase::resync) return nullptr;
  const TopologyGroup* const group =
      smallest_group_with(topology, {causes[0], {Cause::Kind::component, causes[1].subject}});
  return group != nullptr && group->policy->uses_replication_streams ? group : nullptr;
}

/// True if the outages that the load triggered were real overloads. Otherwise, requests merely ran
/// into a failure that had occurred during hours with no load.
bool load_caused_real_overload(const ServiceEstimates& service, const CategoryShare& load_share) {
  const auto is_overload = [](const CauseShare& set) {
    const Cause& cause = set.causes.front();
    return cause.kind == Cause::Kind::load_only || cause.phase == DowntimePhase::queue_full ||
           cause.phase == DowntimePhase::overload;
  };
  const double triggered_s = load_share.share.value * service.downtime_per_year_s.value;
  return std::ranges::any_of(service.downtime_by_cut_set, is_overload) ||
         (service.saturated_per_year_s && service.saturated_per_year_s->high > 0.5 * triggered_s);
}

constexpr double kMinNotableShare = 0.1;
constexpr double kMaxUnexplainedShare = 0.19;  // limit on the downtime share listed as "other"

/// Sums shares by label, merging causes that differ only in which similar component they name.
class CauseShareGrouper {
 public:
  void add(const std::string& specific_label, const std::string& general_label,
           const CauseShare& cause) {
    add_cause_share(shares_by_general_label_[general_label], specific_label, cause.share);
    examples_.try_emplace(specific_label, cause.causes);
    examples_.try_emplace(general_label, cause.causes);
  }
  std::vector<LabelledDowntimeCause> sorted() const {
    SharesByLabel shares;
    for (const auto& [general, exact] : shares_by_general_label_) {
      for (const auto& [label, share] : exact)
        add_cause_share(shares, exact.size() > 1 ? general : label, share);
    }
    std::vector<LabelledDowntimeCause> causes;
    for (const auto& [label, share] : shares)
      causes.push_back({label, share, {}, examples_.at(label)});
    std::ranges::stable_sort(causes, std::greater<>(),
                             [](const LabelledDowntimeCause& c) { return c.share.value; });
    return causes;
  }

 private:
  std::map<std::string, SharesByLabel> shares_by_general_label_;
  std::map<std::string, std::vector<Cause>> examples_;
};

bool top_causes_cover_most_downtime(const std::vector<LabelledDowntimeCause>& causes) {
  double unexplained = 1.0;
  for (const LabelledDowntimeCause& cause : first_n(causes, 4)) unexplained -= cause.share.value;
  return unexplained < kMaxUnexplainedShare;
}

std::vector<CauseShare> with_minor_shares(std::vector<CauseShare> listed,
                                          const std::vector<CauseShare>& minor) {
  append(listed, minor);
  return listed;
}

/// Returns the label of a category such as maintenance, human error or load; "" for a failure mode.
std::string cause_category_label(const SummaryContext& context, const ServiceEstimates& service,
                                 const CauseCategory& category) {
  std::string label = built_in_category_text(context.i18n, category);
  const BuiltInCategory kind = built_in_category(category);
  // The reader of an import did not write its maintenance, and needs to be told which it is.
  const std::vector<PlannedWork>& work = context.report.topology.planned_work;
  if (kind == BuiltInCategory::maintenance && context.is_import() && work.size() == 1) {
    return context.i18n("{} ({})", label, work.front().name);
  }
  // Requests that fail although nothing has happened meet too little capacity. In steady state,
  // something may have happened before the start, unless the overload is the normal state.
  const double least_overload_s = context.report.campaign.steady_state ? 0.5 * kYear_s : 0.0;
  if (category.name == Model().cause_categories.front().name && !category.is_mode_name &&
      service.saturated_per_year_s && service.saturated_per_year_s->value > least_overload_s)
    return context.i18n("overload");
  if (kind != BuiltInCategory::load) return label;
  const auto load_share = std::ranges::find(service.downtime_by_category, category.name,
                                            [](const CategoryShare& b) { return b.category.name; });
  const bool load_is_incidental = partial_share_of(service) < kMinNotableShare &&
                                  load_share != service.downtime_by_category.end() &&
                                  !load_caused_real_overload(service, *load_share);
  return load_is_incidental ? context.i18n("failures") : label;
}

enum class TriggerDetail : unsigned char {
  as_needed,  ///< by component, or by category if the top four then explain too little
  component,  ///< by failure mode and kind of component, or by entry of planned work
  category,
};

/// Groups the triggers of outages or failed requests.
std::vector<LabelledDowntimeCause> causes_by_trigger(
    const SummaryContext& context, const ServiceEstimates& service,
    const std::vector<CauseShare>& causes, TriggerDetail detail = TriggerDetail::as_needed) {
  const Localiser& i18n = context.i18n;
  const ComponentFamilyLabeller similar(context.report.topology, i18n);
  CauseShareGrouper by_component;
  CauseShareGrouper by_mode;
  for (const CauseShare& cause : causes) {
    const Cause& trigger = cause.causes.front();
    const std::string component = trigger.has_element_as_subject() ? trigger.subject : "";
    const std::string category_text = cause_category_label(context, service, cause.category);
    const bool is_component_failure = category_text.empty() && similar.is_component(component);
    // A user-defined category may be "hangs of pods" or "lost"; append "failures" only to a noun.
    const bool is_noun = !cause.category.name.contains(' ') && cause.category.name != "lost";
    const std::string word = failure_mode_word(i18n, cause.category.name);
    const std::string mode = !category_text.empty()                  ? category_text
                             : !is_component_failure || !is_noun     ? word
                             : cause.category.name == "failure"      ? i18n("failures")
                             : cause.category.name == "outage"       ? i18n("outages")
                             : cause.category.name == "provider"     ? i18n("{} outages", word)
                             : is_name_of_event(cause.category.name) ? word
                                                                     : i18n("{} failures", word);
    const bool names_work = detail == TriggerDetail::component && !category_text.empty() &&
                            trigger.kind == Cause::Kind::maintenance;
    const std::string name = display_name_of(context.report.topology, component);
    const auto label_for = [&](const std::string& subject) {
      if (names_work) return i18n("{} ({})", mode, trigger.subject);
      if (!is_component_failure) return std::string(mode);
      if (!is_noun) return i18n("{} ({})", mode, subject);
      return subject == name ? failure_of_mode_text(i18n, name, cause.category.name)
                             : i18n.in_context("cause")("{0} of {1}", mode, subject);
    };
    by_component.add(label_for(name), label_for(similar.family_label(component)), cause);
    by_mode.add(mode, mode, cause);
  }
  const std::vector<LabelledDowntimeCause> detailed = by_component.sorted();
  const bool is_detailed = detail == TriggerDetail::as_needed
                               ? top_causes_cover_most_downtime(detailed)
                               : detail == TriggerDetail::component;
  return is_detailed ? detailed : by_mode.sorted();
}

/// Returns, for each component with a `restart`, the share of the downtime that its own failures
/// triggered. Where it is a cut set beyond that share, it restarts after an outage of its domain.
std::map<std::string, double> own_failure_shares(const Topology& topology,
                                                 const ServiceEstimates& service) {
  std::map<std::string, double> shares;
  for (const TopologyComponent& component : topology.components) {
    if (component.spec->restart) shares[component.name] = 0.0;
    // A common cause is the trigger of its victims' failures, which would then look like restarts.
    for (const FailureSpec& mode : component.failure_modes()) {
      if (mode.strike) return {};
    }
  }
  for (const CauseShare& cause :
       with_minor_shares(service.downtime_by_cause, service.minor_shares.downtime_by_cause)) {
    const Cause& trigger = cause.causes.front();
    const auto own = shares.find(trigger.subject);
    if (trigger.has_element_as_subject() && own != shares.end()) own->second += cause.share.value;
  }
  return shares;
}

/// Removes `part` from `share` and returns it, scaling the confidence limits in proportion.
Estimate split_off_share(Estimate& share, double part) {
  const double fraction = part / share.value;
  const Estimate taken{part, fraction * share.low, fraction * share.high};
  share = {share.value - taken.value, share.low - taken.low, share.high - taken.high};
  return taken;
}

/// Relabels the time before detection in a group whose members restart sooner; otherwise "".
std::string restart_before_failover_label(const SummaryContext& context,
                                          const ServiceEstimates& service,
                                          const std::vector<Cause>& causes) {
  const Topology& topology = context.report.topology;
  if (causes.size() != 1 || causes[0].phase != DowntimePhase::detection || !service.single_failures)
    return {};
  const auto group = std::ranges::find(topology.groups, causes[0].subject, &TopologyGroup::name);
  if (group == topology.groups.end()) return {};
  bool restarts = false;
  bool fails_over = false;
  for (const SelfRecoveringOutage& pause : service.single_failures->self_recovering_outages) {
    if (pause.component_name != topology.name_of(group->members.front())) continue;
    (pause.ended_by == SelfRecoveringOutage::EndedBy::restart ? restarts : fails_over) = true;
  }
  if (!restarts) return {};
  return context.i18n(fails_over ? "{}: time to restart or to detect a failure" : "{} restart",
                      readable_name(*group));
}

/// Groups the cut sets that kept the service down, merging those of similar components.
std::vector<LabelledDowntimeCause> causes_by_cut_set(const SummaryContext& context,
                                                     const ServiceEstimates& service) {
  const Topology& topology = context.report.topology;
  const ComponentFamilyLabeller similar(topology, context.i18n);
  CauseShareGrouper shares;
  constexpr std::size_t kMaxExactLabels = 200;  // naming each cut set is slow if there are many
  std::size_t count = 0;
  const std::map<std::string, double> own_shares = own_failure_shares(topology, service);
  for (CauseShare& set :
       with_minor_shares(service.downtime_by_cut_set, service.minor_shares.downtime_by_cut_set)) {
    const auto own = own_shares.find(only_failed_component(set.causes));
    if (own != own_shares.end() && own->second < 0.9 * set.share.value) {
      const auto restart_of = [&](const std::string& name) {
        return context.i18n("{} restart", name);
      };
      CauseShare restart = set;
      restart.share = split_off_share(set.share, set.share.value - own->second);
      shares.add(restart_of(display_name_of(topology, own->first)),
                 restart_of(similar.family_label(own->first)), restart);
      if (!(own->second > 0)) continue;
    }
    if (const std::string label = restart_before_failover_label(context, service, set.causes);
        !label.empty()) {
      shares.add(label, label, set);
      continue;
    }
    const std::string general = group_failed_during_resync(topology, set.causes) != nullptr
                                    ? ""
                                    : similar.describe_similar_cut_sets(set.causes);
    const bool is_exact = general.empty() || ++count <= kMaxExactLabels;
    const std::string exact =
        is_exact ? describe_cut_set(topology, context.i18n, set.causes) : general;
    shares.add(exact, general.empty() ? exact : general, set);
  }
  return shares.sorted();
}

std::string describe_phase(const Topology& topology, const Localiser& i18n, const Cause& cause) {
  const auto group = std::ranges::find(topology.groups, cause.subject, &TopologyGroup::name);
  if (group == topology.groups.end())
    return downtime_phase_text(i18n, cause.phase, display_name_of(topology, cause.subject));
  // A group of one has no member to fail over to; it waits until its only member is back.
  const bool is_recovery = cause.phase == DowntimePhase::failover && group->members.size() == 1;
  return downtime_phase_text(i18n, is_recovery ? DowntimePhase::recovery : cause.phase,
                             readable_name(*group));
}

std::string describe_single_cause(const Topology& topology, const Localiser& i18n,
                                  const Cause& cause) {
  const auto has_required_rule = [](const TopologyComponent& c) {
    return !c.candidate_hosts.empty() && c.spec->runs_on->has_required_rule();
  };
  switch (cause.kind) {
    case Cause::Kind::phase:
      return describe_phase(topology, i18n, cause);
    case Cause::Kind::load_only:
      return i18n("overload");
    case Cause::Kind::misplaced_role:
      return i18n("failures that trigger no failover");
    case Cause::Kind::no_host:
      return std::ranges::any_of(topology.components, has_required_rule)
                 ? i18n("waiting for a host (room, placement rules)")
                 : i18n("waiting for a host with free capacity");
    case Cause::Kind::no_members:
      return i18n("waiting for new members");
    case Cause::Kind::partial_outage:
      return i18n("partial outages in planned work");
    case Cause::Kind::other_cut_sets:
      return i18n("other combinations of failures");
    default:
      return i18n("{} failure", display_name_of(topology, cause.subject));
  }
}

}  // namespace

void add_share_to_sum(Estimate& sum, const Estimate& share) {
  sum.value = std::min(1.0, sum.value + share.value);
  sum.low = std::min(sum.value, sum.low + std::max(0.0, share.low));
  sum.high = std::min(1.0, sum.high + share.high);
}

std::string describe_cut_set(const Topology& topology, const Localiser& i18n,
                             const std::vector<Cause>& causes) {
  if (causes.size() > 1 && causes.back().kind == Cause::Kind::partial_outage)
    return i18n("{}, in part", describe_single_cause(topology, i18n, causes.front()));
  if (causes.size() == 1) return describe_single_cause(topology, i18n, causes.front());
  if (const TopologyGroup* const resyncing = group_failed_during_resync(topology, causes))
    return i18n("{} failure during a resync", readable_name(*resyncing));
  const TopologyGroup* const group = smallest_group_with(topology, causes);
  if (group != nullptr && causes.size() > 2 && causes.size() == group->members.size()) {
    return i18n("all {} down together",
                counted_members_text(i18n, causes.size(), readable_name(*group)));
  }
  std::vector<std::string> plain_names;
  for (const Cause& cause : causes) {
    plain_names.push_back(cause.subject.empty() ? key_of(cause)
                                                : display_name_of(topology, cause.subject));
  }
  return i18n("{} down together", i18n.join_names(plain_names));
}

std::vector<LabelledDowntimeCause> downtime_causes(const SummaryContext& context,
                                                   const ServiceEstimates& service) {
  double non_failure_share = partial_share_of(service);  // a cut set says little about these
  for (const CategoryShare& category : service.downtime_by_category) {
    const std::string label = cause_category_label(context, service, category.category);
    if (!label.empty() && label != context.i18n("failures"))
      non_failure_share += category.share.value;
  }
  if (non_failure_share < kMinNotableShare) {
    std::vector<LabelledDowntimeCause> sets = causes_by_cut_set(context, service);
    if (top_causes_cover_most_downtime(sets) || service.downtime_by_cause.empty()) return sets;
  }
  return causes_by_trigger(
      context, service,
      with_minor_shares(service.downtime_by_cause, service.minor_shares.downtime_by_cause));
}

std::vector<LabelledDowntimeCause> downtime_by_trigger(const SummaryContext& context,
                                                       const ServiceEstimates& service) {
  return causes_by_trigger(
      context, service,
      with_minor_shares(service.downtime_by_cause, service.minor_shares.downtime_by_cause),
      TriggerDetail::component);
}

std::vector<LabelledDowntimeCause> downtime_by_category(const SummaryContext& context,
                                                        const ServiceEstimates& service) {
  return causes_by_trigger(
      context, service,
      with_minor_shares(service.downtime_by_cause, service.minor_shares.downtime_by_cause),
      TriggerDetail::category);
}

std::map<std::string, double> downtime_s_by_label(const RunReportData& report, Language language,
                                                  std::size_t service) {
  const SummaryOptions options{.language = language, .medium = Medium::window};
  const SummaryContext context = make_summary_context(report, options);
  const ServiceEstimates& s = report.estimates.services.at(service);
  std::map<std::string, double> downtimes_s;
  for (const auto list : {causes_by_cut_set, downtime_by_trigger, downtime_by_category}) {
    for (const LabelledDowntimeCause& cause : list(context, s))
      downtimes_s.try_emplace(cause.label, cause.share.value * s.downtime_per_year_s.value);
  }
  return downtimes_s;
}

std::vector<LabelledDowntimeCause> notable_causes(const SummaryContext& context,
                                                  const ServiceEstimates& service) {
  constexpr std::size_t kUsualCount = 3;  // exceeded if these explain too little
  constexpr std::size_t kMaxCount = 8;
  constexpr double kMinShare = 0.01;
  std::vector<LabelledDowntimeCause> causes;
  double unexplained = 1.0;
  // That the only component fails says less than how it fails.
  const std::vector<CauseShare>& sets = service.downtime_by_cut_set;
  const bool is_one_component = sets.size() == 1 && service.downtime_by_cause.size() > 1 &&
                                !only_failed_component(sets.front().causes).empty();
  // Without repair, most parts are down in the end, whichever of them ended the mission.
  const bool is_mostly_over =
      leads_with_reliability(service) && service.no_outage_probability.value < 0.5;
  for (const LabelledDowntimeCause& cause : is_one_component || is_mostly_over
                                                ? downtime_by_trigger(context, service)
                                                : downtime_causes(context, service)) {
    const bool is_needed = cause.share.value >= kMinNotableShare ||
                           unexplained >= kMaxUnexplainedShare ||
                           (causes.size() < kUsualCount && cause.share.value >= kMinShare);
    if (!is_needed || causes.size() == kMaxCount) break;
    causes.push_back(cause);
    unexplained -= cause.share.value;
  }
  if (!causes.empty() && unexplained >= kMinNotableShare)
    causes.push_back({context.i18n("other causes"), {unexplained, unexplained, unexplained}});
  if (is_availability_above_nine_nines(service) || leads_with_reliability(service)) return causes;
  add_downtimes(context.i18n, service, causes);
  // All of the downtime must read the same here as in the headline.
  if (causes.size() == 1 && causes.front().share.value > 1.0 - 1e-4)
    causes.front().downtime = mean_downtime_text(context.i18n, service.downtime_per_year_s);
  return causes;
}

}  // namespace nines::report
