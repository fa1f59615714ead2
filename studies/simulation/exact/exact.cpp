#include "studies/simulation/exact/exact.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include <fmt/format.h>

#include "engine/solve/fluid_levels.hpp"

#include "studies/simulation/exact/internal.hpp"
#include "topologies/compiling/symmetry.hpp"

namespace nines {

ExploreOptions make_explore_options(const ExactSolverOptions& request,
                                    const std::string* progress_suffix) {
  ExploreOptions options;
  options.max_states = request.max_states;
  options.max_fitted_phases = request.max_fitted_phases;
  options.interchangeable_sets = request.interchangeable_sets;
  options.interrupted = request.interrupted;
  options.on_progress = [&request, progress_suffix](std::size_t found, std::size_t explored) {
    // The search is breadth-first, and its growth slows gradually. For independent components,
    // three more levels at the present growth give at most twice the final number of states.
    const double growth = static_cast<double>(found) / static_cast<double>(explored);
    if (request.max_expected_states && explored > 0 &&
        0.5 * static_cast<double>(found) * std::pow(growth, 3) >
            static_cast<double>(*request.max_expected_states))
      throw TooManyStates(*request.max_expected_states);
    if (!request.on_progress) return;
    request.on_progress(
        fmt::format("{} states explored, {} more found{}", explored, found - explored,
                    progress_suffix == nullptr ? "" : *progress_suffix),
        std::nullopt);
  };
  return options;
}

void RequestMetricsAccumulator::add(const ServiceStateMetrics& numbers, double probability,
                                    bool with_responses) {
  offered_per_s_ += probability * numbers.offered_per_s;
  sums_.stale_reads_per_s += probability * numbers.stale_per_s;
  const double unserved_per_s = numbers.offered_per_s - numbers.served_per_s;
  if (unserved_per_s > 0) {
    sums_.failed_requests_per_s += probability * unserved_per_s;
    if (numbers.available > 0) {
      sums_.degraded_fraction += probability;
      partial_unavailability_ += probability * numbers.failed_share();
    }
  }
  if (std::isinf(numbers.mean_response_s)) {
    sums_.saturated_fraction += probability;
  } else if (with_responses && numbers.served_per_s > 0) {
    finite_response_requests_per_s_ += probability * numbers.served_per_s;
    rate_weighted_response_time_sum_ +=
        probability * numbers.served_per_s * numbers.mean_response_s;
  }
}

void RequestMetricsAccumulator::add_in_flight_failures(const CompiledService& service,
                                                       const std::vector<double>& rewards_per_s) {
  for (const CompiledService::InFlightFailures& failures : service.in_flight_failures) {
    const double failed_per_s = rewards_per_s[index(failures.requests)];
    sums_.failed_requests_per_s += failed_per_s;
    in_flight_per_s_ += failed_per_s;
  }
}

void RequestMetricsAccumulator::add_to(const CompiledService& service, ExactService& out) const {
  out.counts_partial_outages = service.counts_partial_outages;
  if (service.counts_partial_outages) {
    out.unavailability =
        std::min(1.0, out.unavailability + partial_unavailability_ + in_flight_share());
  }
  if (!service.has_workload) return;
  ExactService::LoadMetrics& result = out.load.emplace(sums_);
  result.failed_requests_per_s = std::min(result.failed_requests_per_s, offered_per_s_);
  result.unserved_fraction =
      offered_per_s_ > 0 ? result.failed_requests_per_s / offered_per_s_ : 0.0;
  if (finite_response_requests_per_s_ > 0)
    result.mean_response_s = rate_weighted_response_time_sum_ / finite_response_requests_per_s_;
}

ExactGroup make_exact_group(const CompiledGroup& group,
                            const std::function<double(MeasureId)>& reward_rate,
                            double split_brain_fraction) {
  const CompiledGroup::FailoverMeasures& failovers = group.failover_measures;
  const auto rate_of = [&](MeasureId measure) {
    return measure == kNone<MeasureId> ? 0.0 : reward_rate(measure);
  };
  ExactGroup out;
  out.name = group.name;
  out.has_failover = failovers.started != kNone<MeasureId>;
  out.failovers_per_s = rate_of(failovers.started);
  out.failed_failovers_per_s = rate_of(failovers.failed);
  out.false_alarms_per_s = rate_of(failovers.false_alarms);
  out.failbacks_per_s = rate_of(failovers.failbacks);
  out.split_brain_fraction = split_brain_fraction;
  for (const auto& [measure, id] : group.policy_measures) {
    out.extra_measures.push_back({measure, zero_width_estimate(rate_of(id) * kYear_s), {}});
  }
  if (group.replication_measures) {
    if (group.replication_measures->has_workload()) {
      out.lost_writes_per_s = std::min(rate_of(group.replication_measures->lost_writes),
                                       group.most_lost_writes_per_s());
    }
    if (group.replication_measures->data_losses != kNone<MeasureId>) {
      out.data_losses_per_s = rate_of(group.replication_measures->data_losses);
    }
  }
  return out;
}

void set_session_metrics(const SessionMeasures& sessions, double lost_per_s,
                         double can_start_fraction, ExactService& out) {
  out.lost_sessions_per_s = lost_per_s;
  const double started_per_s = sessions.starts_per_s * can_start_fraction;
  if (started_per_s > 0) out.session_loss_probability = lost_per_s / started_per_s;
}

/// Returns the fluids that `rewards` read, and those that flow into them.
static std::vector<StateSpace::FluidDynamics> fluids_behind(
    const std::vector<StateSpace::RewardRate>& rewards, const StateSpace& space) {
  std::set<FluidId> needed;
  for (const StateSpace::RewardRate& reward : rewards) needed.insert(reward.fluid);
  for (std::size_t before = 0; before != needed.size();) {
    before = needed.size();
    for (const StateSpace::FluidDynamics& fluid : space.fluids) {
      if (!needed.contains(fluid.fluid)) continue;
      for (const auto& transfer : fluid.transfers) needed.insert(transfer.source);
    }
  }
  std::vector<StateSpace::FluidDynamics> fluids = space.fluids;
  std::erase_if(fluids, [&](const auto& fluid) { return !needed.contains(fluid.fluid); });
  return fluids;
}

std::vector<double> compute_reward_rates(const System& system, const StateSpace& space,
                                         const Vector& probability) {
  const std::vector<StateSpace::RewardRate>& rewards = space.reward_rates;
  const std::vector<StateSpace::FluidDynamics> fluids = fluids_behind(rewards, space);
  std::vector<Vector> means = solve_mean_levels(space.chain, probability, fluids);
  std::map<FluidId, Vector> levels;
  for (std::size_t f = 0; f < means.size(); ++f) levels[fluids[f].fluid] = std::move(means[f]);

  std::vector<double> rewards_per_s(system.model->measure_names.size(), 0.0);
  for (const StateSpace::RewardRate& reward : rewards) {
    const double weight = reward.fluid == kNone<FluidId> ? probability[reward.state]
                                                         : levels.at(reward.fluid)[reward.state];
    rewards_per_s[index(reward.measure)] += weight * reward.amount_per_s;
  }
  return rewards_per_s;
}

namespace {

/// Solves the system as one CTMC, or returns nullopt if that has more than `state_limit` states.
std::optional<ExactSolution> try_single_chain(const System& system, ExactSolverOptions request,
                                              std::size_t state_limit) {
  request.max_states = std::min(request.max_states, state_limit);
  try {
    return solve_single_chain(system, request);
  } catch (const TooManyStates&) {
    return std::nullopt;
  }
}

/// Returns the number of states of the product of all modules, after lumping. For n interchangeable
/// modules of s states each, only the number of modules in each state counts.
double count_product_states(const System& system, const ExactSolverOptions& request,
                            const std::vector<SolvedModule>& modules) {
  std::vector<std::size_t> module_of(system.model->components.size(), modules.size());
  for (std::size_t m = 0; m < modules.size(); ++m) {
    for (const ComponentId c : modules[m].components) module_of[index(c)] = m;
  }
  std::vector<bool> counted(modules.size(), false);
  double states = 1.0;
  for (const InterchangeableUnitSet& set : request.interchangeable_sets) {
    std::vector<std::size_t> unit_modules;
    for (const InterchangeableUnitSet::SymmetricUnit& unit : set.units) {
      if (unit.components.empty()) continue;
      const std::size_t module_index = module_of[index(unit.components.front())];
      const bool is_own_module = module_index < modules.size() && !counted[module_index] &&
                                 modules[module_index].components.size() == unit.components.size();
      if (is_own_module) unit_modules.push_back(module_index);
    }
    // Skip interchangeable units that share a module: its state count is already lumped.
    if (unit_modules.size() != set.units.size()) continue;
    const auto s = static_cast<double>(modules[unit_modules.front()].state_count);
    for (std::size_t k = 0; k < unit_modules.size(); ++k) {  // C(n + s - 1, n)
      counted[unit_modules[k]] = true;
      states *= (s + static_cast<double>(k)) / static_cast<double>(k + 1);
    }
  }
  for (std::size_t m = 0; m < modules.size(); ++m) {
    if (!counted[m]) states *= static_cast<double>(modules[m].state_count);
  }
  return states;
}

ExactSolution solve_assuming_symmetry(const System& system, const ExactSolverOptions& request) {
  for (const CompiledService& service : system.services) {
    if (!service.fleet) continue;
    throw NotMarkovian({{service.name, "", "only nines run follows the guests of a fleet"}});
  }
  std::vector<NotMarkovian::Reason> reasons = find_non_markovian(*system.model);
  // Non-exponential times do not rule out a Markov chain if phase-type fitting replaces them.
  if (request.max_fitted_phases > 0)
    std::erase_if(reasons, [](const auto& r) { return !r.distribution.empty(); });
  if (!reasons.empty()) throw NotMarkovian(std::move(reasons));
  std::optional<ExactSolution> solution;
  const bool is_lumped = !request.interchangeable_sets.empty();
  std::size_t module_count = ModulePartition(*system.model).modules_with_events().size();
  if (module_count != 1) {
    const std::vector<SolvedModule> modules = solve_modules(system, request);
    module_count = modules.size();
    const std::size_t state_limit = std::min(request.max_single_chain_states, request.max_states);
    if (module_count != 1) {
      const double states = count_product_states(system, request, modules);
      if (module_count > 0 && states <= static_cast<double>(state_limit)) {
        solution = try_single_chain(system, request, state_limit);
      }
      if (!solution) solution = combine_modules(system, request, modules);
    }
  }
  if (!solution) solution = solve_single_chain(system, request);
  solution->module_count = module_count;
  solution->max_fitted_phases = request.max_fitted_phases;
  if (is_lumped) {
    solution->is_lumped = true;
    for (ExactService& service : solution->services) {
      service.downtime_by_cut_set.clear();
      for (MeasureEstimate& metric : service.extra_measures) metric.by_component.clear();
    }
    if (solution->is_single_chain) {
      solution->omitted_metric_notes.push_back(
          "downtime by cut set: the states of identical components were merged (--lump)");
    }
  }
  return std::move(*solution);
}

/// Solves with symmetric states merged. Retries without any set that proves not to be symmetric.
ExactSolution solve_with_lumping(const System& system, ExactSolverOptions request) {
  for (;;) {
    try {
      return solve_assuming_symmetry(system, request);
    } catch (const NotInterchangeable& error) {
      request.interchangeable_sets.erase(
          request.interchangeable_sets.begin() +
          static_cast<std::ptrdiff_t>(error.interchangeable_set_index));
    }
  }
}

}  // namespace

ExactSolution solve_exact(const System& system, const ExactSolverOptions& request) {
  if (request.interchangeable_sets.empty() || !request.avoid_lumping_if_small) {
    return solve_with_lumping(system, request);
  }
  // Transient analysis costs the most per state, so it gets a lower limit on unlumped states.
  const bool needs_transient = !request.time_points_s.empty() || request.horizon_s;
  ExactSolverOptions unlumped = request;
  unlumped.interchangeable_sets.clear();
  unlumped.max_states =
      std::min<std::size_t>(request.max_states, needs_transient ? 20'000 : 300'000);
  std::optional<ExactSolution> unlumped_solution;
  try {
    ExactSolution solution = solve_assuming_symmetry(system, unlumped);
    const auto is_complete = [&](const ExactService& s) {
      return s.point_unavailability.size() == request.time_points_s.size() &&
             s.horizon.has_value() == request.horizon_s.has_value();
    };
    if (solution.is_single_chain &&
        std::all_of(solution.services.begin(), solution.services.end(), is_complete)) {
      return solution;
    }
    if (solution.was_interrupted) return solution;
    unlumped_solution = std::move(solution);
    if (request.on_steady_state) request.on_steady_state();
  } catch (const TooManyStates&) {
  } catch (const TooManyCombinations&) {
  }
  try {
    ExactSolution solution = solve_with_lumping(system, request);
    return solution.is_single_chain || !unlumped_solution ? std::move(solution)
                                                          : std::move(*unlumped_solution);
  } catch (const TooManyStates&) {
    if (!unlumped_solution) throw;
  } catch (const TooManyCombinations&) {
    if (!unlumped_solution) throw;
  } catch (const Interrupted&) {
    if (!unlumped_solution) throw;
    unlumped_solution->was_interrupted = true;
  }
  return std::move(*unlumped_solution);
}

bool is_time_homogeneous(const System& system) {
  return !system.has_scripted_faults_growth_or_one_offs &&
         std::ranges::none_of(system.model->distributions, &Distribution::depends_on_start_time);
}

std::optional<ExactSolution> solve_if_quick(const Topology& topology, const System& system,
                                            std::optional<double> horizon_s) {
  constexpr std::size_t kMaxQuickComponents = 40;
  constexpr std::size_t kMaxStates = 2'000;
  if (system.components.size() > kMaxQuickComponents || !is_time_homogeneous(system))
    return std::nullopt;
  ExactSolverOptions request;
  request.horizon_s = horizon_s;
  request.wants_only_quick_means = true;
  request.max_states = request.max_single_chain_states = kMaxStates;
  request.interchangeable_sets = find_interchangeable_components(topology, system);
  try {
    return solve_exact(system, request);
  } catch (const std::runtime_error&) {  // each reason for which `solve_exact` refuses a system
    return std::nullopt;
  }
}

}  // namespace nines
