#include "studies/report/summary/headline.hpp"

#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"

#include "studies/report/summary/similar_components.hpp"
#include "studies/report/summary/summary_context.hpp"

namespace nines::report {
namespace {

std::string headline_sentence(const SummaryContext& context, const ServiceEstimates& s,
                              const std::vector<LabelledDowntimeCause>& causes) {
  const Localiser& i18n = context.i18n;
  // A bare name reads badly as the subject of a sentence: "events is down".
  const std::string name = s.name.ends_with("service") ? i18n.in_context("service")("{}", s.name)
                                                       : i18n("{} service", s.name);
  if (leads_with_reliability(s)) {
    const KeyFigure reliability = reliability_figure(context, s);
    return i18n("The {} is never repaired. Its {} is {} %.", name, reliability.notes.back(),
                reliability.value);
  }
  if (is_availability_above_nine_nines(s)) {
    return i18n(
        "In this model the downtime of the {} is negligible. Unmodelled causes will dominate.",
        name);
  }
  if (cannot_go_down(s)) {
    return i18n("The {} is never down: nothing that it depends on can fail.", name);
  }
  const std::uint64_t runs = context.report.outcome.summary.runs;
  if (s.no_downtime_seen) {
    return context.report.has_one_year_runs()
               ? i18n.in_context("years")("The {} had no outage in {}.", name,
                                          format_count(runs, "year"), format_integer(runs))
               : i18n.in_context("runs")("The {} had no outage in {}.", name,
                                         format_count(runs, "run"), format_integer(runs));
  }
  const std::string downtime =
      context.with_per_year_or_run_suffix(mean_downtime_text(i18n, s.downtime_per_year_s));
  if (causes.empty()) return i18n("The {} is down {}.", name, downtime);
  return causes.front().share.value >= 0.5
             ? i18n("The {} is down {}. Main cause: {}.", name, downtime, causes.front().label)
             : i18n("The {} is down {}. Largest cause: {}.", name, downtime, causes.front().label);
}

/// Resolves the causes in a cut set to component indices.
class CauseToComponentResolver {
 public:
  CauseToComponentResolver(const Topology& topology, const std::string& service)
      : topology_(topology) {
    for (std::size_t c = 0; c < topology.components.size(); ++c)
      entity_by_name_[topology.components[c].name] = {false, c};
    for (std::size_t g = 0; g < topology.groups.size(); ++g) {
      entity_by_name_[topology.groups[g].name] = {true, g};
      entity_by_name_.try_emplace(topology.groups[g].declared_name(), ComponentOrGroupRef{true, g});
    }
    const auto match = std::ranges::find(topology.services, service, &TopologyService::name);
    if (match != topology.services.end()) clients_ = {match->client_component};
  }

  std::vector<std::size_t> components_of(const Cause& cause) const {
    if (cause.kind == Cause::Kind::load_only) return clients_;
    const auto at = entity_by_name_.find(cause.subject);
    return at == entity_by_name_.end() ? std::vector<std::size_t>{}
                                       : topology_.leaf_components(at->second);
  }

 private:
  const Topology& topology_;
  std::map<std::string, ComponentOrGroupRef> entity_by_name_;
  std::vector<std::size_t> clients_;  ///< the source of the load
};

}  // namespace

void add_downtimes(const Localiser& i18n, const ServiceEstimates& service,
                   std::vector<LabelledDowntimeCause>& causes) {
  if (leads_with_reliability(service)) return;
  for (LabelledDowntimeCause& cause : causes)
    cause.downtime = i18n.rough_duration(cause.share.value * service.downtime_per_year_s.value);
}

std::string downtime_and_share_text(const Localiser& i18n, const LabelledDowntimeCause& cause) {
  const std::string share = i18n.rounded_percent(cause.share.value);
  return cause.downtime.empty() ? share : i18n("{} ({})", cause.downtime, share);
}

ServiceHeadline make_headline(const RunReportData& report, Language language, std::size_t service) {
  const SummaryOptions options{.language = language, .medium = Medium::window};
  const SummaryContext context = make_summary_context(report, options);
  const ServiceEstimates& s = context.estimates.services.at(service);
  ServiceHeadline headline;
  headline.causes = downtime_causes(context, s);
  headline.sentence = headline_sentence(context, s, headline.causes);
  return headline;
}

DowntimeAttribution attribute_downtime(const RunReportData& report, Language language,
                                       std::size_t service) {
  const ServiceEstimates& s = report.estimates.services.at(service);
  const CauseToComponentResolver resolver(
      report.topology, report.estimates.services[s.parent_service_index.value_or(service)].name);
  constexpr std::size_t kMaxLabelledSets = 200;
  const Localiser i18n(language);
  DowntimeAttribution attribution;
  const ComponentFamilyLabeller similar(report.topology, i18n);
  const auto label_of_set = [&](const std::vector<Cause>& causes) {
    const std::string general = similar.describe_similar_cut_sets(causes);
    return general.empty() ? describe_cut_set(report.topology, i18n, causes) : general;
  };
  std::vector<CauseShare> sets = s.downtime_by_cut_set;
  append(sets, s.minor_shares.downtime_by_cut_set);
  for (const CauseShare& set : sets) {
    std::set<std::size_t> components;
    for (const Cause& cause : set.causes) {
      for (const std::size_t c : resolver.components_of(cause)) components.insert(c);
    }
    if (components.empty()) continue;
    for (const std::size_t c : components) {
      add_share_to_sum(
          attribution.share_by_component.try_emplace(c, Estimate{0, 0, 0}).first->second,
          set.share);
    }
    if (set.causes.size() == 2 && components.size() == 2 &&
        set.causes.back().kind != Cause::Kind::partial_outage) {
      attribution.two_component_cut_sets.push_back(
          {*components.begin(), *components.rbegin(), set.share.value});
    }
    const bool needs_label = attribution.cut_sets.size() < kMaxLabelledSets;
    attribution.cut_sets.push_back({{components.begin(), components.end()},
                                    {needs_label ? label_of_set(set.causes) : "", set.share}});
  }
  return attribution;
}

LabelledDowntimeCause DowntimeAttribution::total_share_involving(
    const std::vector<std::size_t>& components) const {
  const std::set<std::size_t> wanted(components.begin(), components.end());
  LabelledDowntimeCause total{{}, {0.0, 0.0, 0.0}};
  std::map<std::string, double> share_by_label;
  for (const AttributedCutSet& set : cut_sets) {
    if (std::ranges::none_of(set.components, [&](std::size_t c) { return wanted.contains(c); }))
      continue;
    add_share_to_sum(total.share, set.cause.share);
    if (!set.cause.label.empty()) share_by_label[set.cause.label] += set.cause.share.value;
  }
  const auto largest =
      std::ranges::max_element(share_by_label, {}, [](const auto& entry) { return entry.second; });
  if (largest != share_by_label.end()) total.label = largest->first;
  return total;
}

}  // namespace nines::report
