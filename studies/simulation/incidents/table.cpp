#include "studies/simulation/incidents/table.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "engine/base/check.hpp"
#include "engine/base/lists.hpp"
#include "studies/simulation/estimate/data_loss.hpp"
#include "studies/simulation/incidents/verdicts.hpp"
#include "studies/simulation/rare_events/estimates/branch_summary.hpp"
#include "studies/simulation/rare_events/estimates/incident_sums.hpp"

namespace nines {
namespace {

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
    for (const SingleEvents::Row& row : rows) {
      rows_[{row.kind}].push_back(row.incident);
      tried_.insert({row.kind});
    }
  }

  /// Adds the combinations, and the single events whose harm is too rare for the trials.
  void add_branches(const RunsSummary& branches, const SingleEvents& tried, std::size_t service,
                    double confidence) {
    using enum IncidentRecord::Quantity;
    sums_ = read_incident_sums(branches, service);
    for (const auto& [key, sums] : sums_) {
      BivariateRunSums outages = sums.total(outage_length);
      outages.merge(sums.total(partial_outage_length));
      const BivariateRunSums count = std::ranges::max(
          std::array{outages, sums.total(recovery_point), sums.total(permanent_losses)}, {},
          &BivariateRunSums::x);
      if (rows_.contains(key) || !(count.x > 0)) continue;
      Incident& row = rows_[key].emplace_back(Incident{describe(key)});
      if (key.size() == 1 && tried.per_year_by_kind.contains(key.front())) {
        const std::size_t components =
            std::max<std::size_t>(1, row.events.front().components.size());
        row.per_year =
            scaled(tried.per_year_by_kind.at(key.front()), static_cast<double>(components));
        continue;
      }
      row.per_year =
          scaled(estimate_mean(count.x, count.xx, count.max_x, count.runs_added, branches.runs,
                               confidence),
                 kYear_s * static_cast<double>(branches.runs) / branches.total_simulated_s);
      const auto quantiles = [&](WeightedHistogram histogram, double weight) {
        if (weight < count.x) add_to_histogram(histogram, 0, {0.0, count.x - weight});
        return typical_and_bad(histogram);
      };
      row.outage_s = quantiles(sums.outage_lengths_s, outages.x);
      row.recovery_point_s = quantiles(sums.recovery_points_s, sums.total(recovery_point).x);
      if (outages.x > 0) row.guests_down = sums.total(guests_down).x / outages.x;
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
    std::vector<Incident> untried, kept;
    for (const auto& [key, rows] : rows_) append(tried_.contains(key) ? kept : untried, rows);
    std::ranges::stable_sort(untried, {}, largest_share);
    double omitted = 0.0;
    for (Incident& row : untried) {
      omitted += largest_share(row);
      if (omitted > kMaxOmittedIncidentShare) kept.push_back(std::move(row));
    }
    std::ranges::stable_sort(kept, std::greater<>(), &Incident::severity);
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
  std::set<IncidentKey> tried_;
  std::map<IncidentKey, IncidentSums> sums_;
  std::vector<std::pair<double Incident::*, double>> totals_;
};

}  // namespace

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
      builder.add_branches(*outcome.rare_event_summary, single_events, s, campaign.confidence);
    const double down_s = service.downtime_per_year_s.value;
    const auto total_of_groups = [&](const char* measure) {
      return sum_over_groups(estimates, service, measure).value_or(Estimate{}).value;
    };
    const double lost = total_of_groups("lost_writes_per_year");
    builder.divide(down_s, downtime, &Incident::downtime_per_year_s);
    builder.divide(service.outages_per_year.value, outage_length, &Incident::outages_per_year);
    builder.divide(lost, lost_writes, &Incident::lost_writes_per_year);
    builder.divide(total_of_groups("data_losses_per_year"), data_losses,
                   &Incident::data_losses_per_year);
    builder.divide(service.permanent_losses_per_year.value_or(Estimate{}).value, permanent_losses,
                   &Incident::permanent_losses_per_year);
    std::vector<Incident> rows = builder.sorted_rows();
    for (Incident& row : rows) {
      row.may_be_partial = partial_share_of(service) > 0;
      if (row.miss_shares.contains(ObjectiveKind::rto) && has_assumed_outage_length(system, row))
        row.miss_shares.erase(ObjectiveKind::rto);
    }
    const auto rest_of = [&](double total, double Incident::*part) {
      const double rest = total - IncidentTableBuilder::sum_of(rows, part);
      const double rounding_error = 1e-9 * total;
      CHECK(!(rest < -rounding_error), "the incidents exceed their total of {} by {}", total,
            -rest);
      return rest > rounding_error ? rest : 0.0;
    };
    service.incidents = {rows, rest_of(down_s, &Incident::downtime_per_year_s),
                         rest_of(lost, &Incident::lost_writes_per_year)};
  }
  const std::vector<EventVerdict> misses =
      find_event_misses(system, campaign.measure_options.objectives, single_events);
  for (ObjectiveEstimate& objective : estimates.objectives) {
    if (objective.is_rto_or_rpo())
      objective.event_verdict = worst_event_verdict(misses, objective, single_events);
  }
}

}  // namespace nines
