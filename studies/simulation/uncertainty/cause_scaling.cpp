#include "studies/simulation/uncertainty/cause_scaling.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <string>
#include <string_view>

#include "studies/simulation/estimate/undersampled.hpp"
#include "studies/simulation/rare_events/sources.hpp"

namespace nines {
namespace {

/// Returns the shares by failure mode. The last entry is that of other triggers, such as
/// maintenance.
std::vector<double> shares_by_mode(const Model& model, const std::vector<CauseShare>& listed,
                                   const std::vector<CauseShare>& minor) {
  std::map<std::string_view, std::size_t> mode_by_name;
  for (const FailureMode& mode : model.failure_modes)
    mode_by_name.emplace(mode.name, mode_by_name.size());
  std::vector<double> shares(model.failure_modes.size() + 1);
  for (const std::vector<CauseShare>* triggers : {&listed, &minor}) {
    for (const CauseShare& trigger : *triggers) {
      const Cause& cause = trigger.causes.front();
      const auto mode = mode_by_name.find(key_of(cause));
      const bool is_failure = cause.kind == Cause::Kind::event && mode != mode_by_name.end();
      (is_failure ? shares[mode->second] : shares.back()) += trigger.share.value;
    }
  }
  return shares;
}

}  // namespace

double failure_rate_in_run(const Model& model, const Campaign& campaign, FailureModeId id,
                           double lifetime_factor) {
  const FailureMode& mode = model.failure_modes[index(id)];
  const Distribution& lifetime = model.distribution(mode.lifetime);
  if (campaign.steady_state || lifetime.memoryless_rate() || !std::isfinite(lifetime.mean()))
    return renewal_rate_per_s(lifetime) / lifetime_factor;
  // Longer lifetimes are the same as a faster clock.
  return expected_failures(lifetime, mode.initial_age_s / lifetime_factor, lifetime.mean(),
                           campaign.horizon_s / lifetime_factor,
                           StartCondition::all_components_new) /
         campaign.horizon_s;
}

CauseScaling::CauseScaling(const Model& model, const Campaign& campaign,
                           const ServiceEstimates& service)
    : component_count_(model.components.size()) {
  for (std::uint32_t m = 0; m < model.failure_modes.size(); ++m) {
    const FailureMode& mode = model.failure_modes[m];
    const double down_s = mean_repair_and_restart_s(model, FailureModeId(m));
    const double repair_s = std::min(down_s, model.distribution(mode.repair_time).mean());
    modes_.push_back({static_cast<std::uint32_t>(mode.component),
                      failure_rate_in_run(model, campaign, FailureModeId(m)), repair_s,
                      down_s - repair_s});
  }
  nominal_downtime_per_uptime_ = downtime_per_uptime(std::vector<ModeFactors>(modes_.size()));
  add_cut_sets(model, service);
  // The triggers that are left over after the cut sets are those of delays and partial outages.
  const ServiceEstimates::MinorCauseShares& minor = service.minor_shares;
  std::vector<double> triggers =
      shares_by_mode(model, service.downtime_by_cause, minor.downtime_by_cause);
  const std::vector<double> explained = trigger_shares_of_cut_sets();
  for (std::size_t m = 0; m < modes_.size(); ++m)
    triggers[m] = std::max(0.0, triggers[m] - explained[m]);
  double rest = 1.0;
  for (const CutSetShare& cut : cut_sets_) rest -= cut.share;
  add_triggers(std::move(triggers), std::max(0.0, rest));
}

std::vector<double> CauseScaling::downtime_per_uptime(
    const std::vector<ModeFactors>& factors) const {
  std::vector<double> by_component(component_count_);
  for (std::size_t m = 0; m < modes_.size(); ++m) {
    const Mode& mode = modes_[m];
    by_component[mode.component] += mode.failures_per_s * factors[m].failure_rate *
                                    (mode.repair_s * factors[m].repair_time + mode.restart_s);
  }
  return by_component;
}

void CauseScaling::add_cut_sets(const Model& model, const ServiceEstimates& service) {
  std::map<std::string_view, std::uint32_t> component_by_name;
  for (std::uint32_t c = 0; c < model.components.size(); ++c) {
    if (nominal_downtime_per_uptime_[c] > 0) component_by_name[model.components[c].name] = c;
  }
  for (const std::vector<CauseShare>* sets :
       {&service.downtime_by_cut_set, &service.minor_shares.downtime_by_cut_set}) {
    for (const CauseShare& set : *sets) {
      if (set.causes.back().kind == Cause::Kind::partial_outage) continue;
      CutSetShare cut{{}, set.share.value};
      for (const Cause& cause : set.causes) {
        const auto found = component_by_name.find(cause.subject);
        if (cause.kind == Cause::Kind::component && found != component_by_name.end())
          cut.components.push_back(found->second);
      }
      if (!cut.components.empty()) cut_sets_.push_back(std::move(cut));
    }
  }
}

/// The trigger of an overlap is its latest failure, and a brief one is more likely the latest.
std::vector<double> CauseScaling::trigger_shares_of_cut_sets() const {
  std::vector<double> failures_per_s(component_count_);
  for (const Mode& mode : modes_) failures_per_s[mode.component] += mode.failures_per_s;
  const auto repairs_per_s = [&](std::uint32_t c) {
    return failures_per_s[c] / nominal_downtime_per_uptime_[c];
  };
  // By component: the repair rate of the rest of each of its cut sets, and that set's share.
  std::vector<std::vector<std::pair<double, double>>> others(component_count_);
  for (const CutSetShare& cut : cut_sets_) {
    double total_per_s = 0.0;
    for (const std::uint32_t c : cut.components) total_per_s += repairs_per_s(c);
    for (const std::uint32_t c : cut.components)
      others[c].emplace_back(total_per_s - repairs_per_s(c), cut.share);
  }
  std::vector<double> shares;
  for (const Mode& mode : modes_) {
    const double down_s = mode.repair_s + mode.restart_s;
    double& share = shares.emplace_back();
    for (const auto& [others_per_s, cut_share] : others[mode.component]) {
      share += cut_share * mode.failures_per_s * down_s /
               nominal_downtime_per_uptime_[mode.component] / (1.0 + others_per_s * down_s);
    }
  }
  return shares;
}

void CauseScaling::add_triggers(std::vector<double> shares, double weight) {
  const double total = std::accumulate(shares.begin(), shares.end(), 0.0);
  for (std::size_t m = 0; m < modes_.size() && total > 0; ++m)
    modes_[m].trigger_share = weight * shares[m] / total;
}

double CauseScaling::ratio(const std::vector<ModeFactors>& factors) const {
  const std::vector<double> changed = downtime_per_uptime(factors);
  double ratio = 1.0;
  for (const CutSetShare& cut : cut_sets_) {
    double factor = 1.0;
    for (const std::uint32_t c : cut.components) {
      const double nominal = nominal_downtime_per_uptime_[c];
      factor *= changed[c] / nominal * (1.0 + nominal) / (1.0 + changed[c]);
    }
    ratio += cut.share * (factor - 1.0);
  }
  for (std::size_t m = 0; m < modes_.size(); ++m)
    ratio += modes_[m].trigger_share * (factors[m].failure_rate - 1.0);
  return std::max(0.0, ratio);
}

}  // namespace nines
