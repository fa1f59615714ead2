#include "studies/incidents/table.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "engine/base/lists.hpp"
#include "engine/base/stable_sort.hpp"
#include "models/mechanisms/replication/backups.hpp"
#include "studies/estimate/data_loss.hpp"
#include "studies/rare_events/estimates/branch_summary.hpp"
#include "studies/rare_events/estimates/incident_sums.hpp"

namespace nines {
namespace {

// Combinations are left out, from the smallest up, until they reach this share of a yearly figure.
constexpr double kMaxOmittedIncidentShare = 0.01;

/// Orders by permanent loss, then by how long the service is down or how far it is set back.
auto severity_of(const Incident& row) {
  return std::tuple(row.permanent_share > kToleratedMissShare,
                    std::max(row.outage_s.bad, row.recovery_point_s.bad), row.downtime_per_year_s);
}

class IncidentTableBuilder {
 public:
  IncidentTableBuilder(const System& system, const EventKinds& kinds, std::size_t service)
      : model_(*system.model) {
    for (const CompiledComponent* c :
         system.services[service].relevant_components.in_name_order()) {
      for (const CompiledFailureMode& mode : c->failure_modes) {
        events_by_kind_[kinds[model_.event_source(mode.id)]].push_back(
            model_.event_source(mode.id));
      }
    }
  }

  void add_single_events(const std::vector<SingleEvents::Row>& rows) {
    for (const SingleEvents::Row& row : rows) rows_[{row.kind}].push_back(row.incident);
  }

  void add_branches(const RunsSummary& branches, std::size_t service, double confidence) {
    using enum IncidentRecord::Quantity;
    sums_ = read_incident_sums(branches, service);
    for (const auto& [key, sums] : sums_) {
      const BivariateRunSums count =
          std::ranges::max(std::array{sums.total(outage_length), sums.total(recovery_point),
                                      sums.total(permanent_losses)},
                           {}, &BivariateRunSums::x);
      if (rows_.contains(key) || !(count.x > 0)) continue;
      Incident& row = rows_[key].emplace_back(Incident{describe(key)});
      row.per_year =
          scaled(estimate_mean(count.x, count.xx, count.max_x, count.runs_added, branches.runs,
                               confidence),
                 kYear_s * static_cast<double>(branches.runs) / branches.total_simulated_s);
      const auto quantiles = [&](WeightedHistogram histogram, double weight) {
        if (weight < count.x) add_to_histogram(histogram, 0, {0.0, count.x - weight});
        return typical_and_bad(histogram);
      };
      row.outage_s = quantiles(sums.outage_lengths_s, sums.total(outage_length).x);
      row.recovery_point_s = quantiles(sums.recovery_points_s, sums.total(recovery_point).x);
      row.permanent_share = sums.total(permanent_losses).x / count.x;
    }
  }

  /// Divides a yearly figure as the branches do, or else as the trials do.
  void divide(double total, IncidentRecord::Quantity quantity, double Incident::*part) {
    totals_.emplace_back(part, total);
    double in_branches = 0.0;
    for (const auto& [key, sums] : sums_) in_branches += sums.total(quantity).x;
    double in_all_trials = 0.0;
    for (const auto& [key, rows] : rows_) in_all_trials += sum_of(rows, part);
    for (auto& [key, rows] : rows_) {
      const double in_trials = sum_of(rows, part);
      const double share = in_branches > 0 ? sums_[key].total(quantity).x / in_branches
                           : in_trials > 0 ? in_trials / std::max(total, in_all_trials)
                                           : 0.0;
      for (Incident& row : rows) {
        row.*part =
            total * share *
            (in_trials > 0 ? row.*part / in_trials : 1.0 / static_cast<double>(rows.size()));
      }
    }
  }

  std::vector<Incident> sorted_rows() const {
    const auto largest_share = [&](const Incident& row) {
      double share = 0.0;
      for (const auto& [part, total] : totals_)
        share = std::max(share, total > 0 ? row.*part / total : 0.0);
      return share;
    };
    std::vector<Incident> all, kept;
    for (const auto& [key, rows] : rows_) append(all, rows);
    sort_stably(all, {}, largest_share);
    double omitted = 0.0;
    for (Incident& row : all) {
      if (row.is_combination()) omitted += largest_share(row);
      if (!row.is_combination() || omitted > kMaxOmittedIncidentShare)
        kept.push_back(std::move(row));
    }
    sort_stably(kept, std::greater<>(), severity_of);
    return kept;
  }

  static double sum_of(const std::vector<Incident>& rows, double Incident::*part) {
    double sum = 0.0;
    for (const Incident& row : rows) sum += row.*part;
    return sum;
  }

 private:
  std::vector<IncidentEvent> describe(const IncidentKey& key) {
    std::vector<IncidentEvent> events;
    for (std::size_t i = 0; i < key.size(); ++i) {
      if (i > 0 && key[i] == key[i - 1]) {
        ++events.back().count;
      } else if (key[i] == EventKinds::kAnyMaintenance) {
        events.push_back({{.detail = label_of(DowntimePhase::maintenance)}});
      } else {
        const auto entry = events_by_kind_.try_emplace(key[i], 1, EventSourceId(key[i])).first;
        events.push_back(describe_events(model_, entry->second));
      }
    }
    return events;
  }

  const Model& model_;
  std::map<std::uint32_t, std::vector<EventSourceId>> events_by_kind_;
  std::map<IncidentKey, std::vector<Incident>> rows_;
  std::map<IncidentKey, IncidentSums> sums_;
  std::vector<std::pair<double Incident::*, double>> totals_;
};

EventVerdict judge_single_events(const Estimates& estimates, const Objective& objective) {
  using enum EventVerdict::Status;
  const auto harm_of = [&](const Incident& row) {
    return objective.is_rpo()
               ? std::pair(row.permanent_share > kToleratedMissShare ? row.permanent_losses_per_year
                                                                     : 0.0,
                           row.recovery_point_s.bad)
               : std::pair(0.0, row.outage_s.bad);
  };
  EventVerdict verdict;
  for (const ServiceEstimates& s : estimates.services) {
    if (!s.incidents || (!objective.subject.empty() && objective.subject != s.name)) continue;
    for (const Incident& row : s.incidents->rows) {
      const auto share = row.miss_shares.find(objective.kind);
      if (share == row.miss_shares.end() || share->second.high <= kToleratedMissShare) continue;
      const auto status = share->second.low > kToleratedMissShare ? missed : not_shown;
      if (!verdict.worst ||
          std::pair(status, harm_of(row)) > std::pair(verdict.status, harm_of(*verdict.worst)))
        verdict = {status, row};
    }
  }
  return verdict;
}

/// Without branches, the groups' losses are added, even if one event destroys several groups.
Estimate plain_permanent_losses(const System& system, const Estimates& estimates,
                                const ServiceEstimates& service) {
  Estimate sum{0.0, 0.0, 0.0};
  for (const std::size_t g : service.group_indices) {
    const GroupEstimates& group = estimates.groups[g];
    const CompiledGroup& compiled =
        *std::ranges::find(system.groups, group.name, &CompiledGroup::name);
    if (!group.losses || !may_destroy_data(compiled) ||
        compiled.replication_measures->unrecoverable_losses == kNone<MeasureId>)
      continue;
    const auto own = std::ranges::find(group.extra_measures, &kUnrecoverableLossesPerYear,
                                       &MeasureEstimate::measure);
    const Estimate& e =
        own == group.extra_measures.end() ? group.losses->data_losses_per_year : own->estimate;
    sum = {sum.value + e.value, sum.low + e.low, sum.high + e.high};
  }
  return sum;
}

}  // namespace

void add_permanent_losses(const System& system, const Campaign& campaign,
                          const CampaignOutcome& outcome, Estimates& estimates) {
  for (std::size_t s = 0; s < estimates.services.size(); ++s) {
    ServiceEstimates& service = estimates.services[s];
    if (service.parent_service_index) continue;
    const auto of_all_replicas = sum_over_groups(estimates, service, "data_losses_per_year");
    if (!of_all_replicas) continue;
    Estimate& e = service.permanent_losses_per_year.emplace(
        plain_permanent_losses(system, estimates, service));
    if (!outcome.rare_event_summary || e.high == 0) continue;
    const BivariateRunSums sums = sums_for_key(
        outcome.rare_event_summary->services[s].extra_measure_sums, kPermanentLossesKey);
    if (!(sums.y > 0) || (sums.x == 0 && e.value > 0)) continue;
    const double size = sums.y * sums.y / sums.yy;
    const Estimate share =
        sums.x >= sums.y ? Estimate{1.0, 1.0, 1.0}
        : sums.x > 0
            ? estimate_share_of_total(sums, sums.y, sums.yy, sums.runs_added, campaign.confidence)
            : estimate_proportion(0.0, size, campaign.confidence);
    e = {share.value * of_all_replicas->value, share.low * of_all_replicas->low,
         share.high * of_all_replicas->high};
  }
}

void add_incidents(const System& system, const Campaign& campaign, const CampaignOutcome& outcome,
                   const SingleEvents& single_events, Estimates& estimates) {
  using enum IncidentRecord::Quantity;
  const EventKinds kinds(system);
  for (std::size_t s = 0; s < estimates.services.size(); ++s) {
    ServiceEstimates& service = estimates.services[s];
    if (service.parent_service_index) continue;
    IncidentTableBuilder builder(system, kinds, s);
    if (single_events.by_service.contains(s))
      builder.add_single_events(single_events.by_service.at(s));
    if (outcome.rare_event_summary)
      builder.add_branches(*outcome.rare_event_summary, s, campaign.confidence);
    const double down_s = service.downtime_per_year_s.value;
    const double lost =
        sum_over_groups(estimates, service, "lost_writes_per_year").value_or(Estimate{}).value;
    builder.divide(down_s, downtime, &Incident::downtime_per_year_s);
    builder.divide(lost, lost_writes, &Incident::lost_writes_per_year);
    builder.divide(service.permanent_losses_per_year.value_or(Estimate{}).value, permanent_losses,
                   &Incident::permanent_losses_per_year);
    const std::vector<Incident> rows = builder.sorted_rows();
    const auto rest_of = [&](double total, double Incident::*part) {
      const double rest = total - IncidentTableBuilder::sum_of(rows, part);
      return rest > 1e-9 * total ? rest : 0.0;
    };
    service.incidents = {rows, rest_of(down_s, &Incident::downtime_per_year_s),
                         rest_of(lost, &Incident::lost_writes_per_year)};
  }
  for (ObjectiveEstimate& objective : estimates.objectives) {
    if (objective.kind != ObjectiveKind::rto && !objective.is_rpo()) continue;
    EventVerdict& verdict =
        objective.event_verdict.emplace(judge_single_events(estimates, objective));
    if (!single_events.has_enough_trials && verdict.status != EventVerdict::Status::missed)
      verdict = {EventVerdict::Status::not_shown};
  }
}

}  // namespace nines
