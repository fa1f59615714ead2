// Sets up a plan: compiles the designs, checks the settings and divides the error probability.
#include <algorithm>
#include <cmath>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "studies/planning/plan/plan_design.hpp"
#include "studies/simulation/run/compare.hpp"
#include "studies/sweeps/design_cache.hpp"

namespace nines {
namespace {

constexpr double kScreeningBlocksPerDesign = 10.0;  // first-stage sample size n0, for one-year runs

bool has_priced_losses(const CompiledCosts& costs) {
  const auto is_price = [](double price) { return price > 0; };
  return costs.prices_lost_data() || std::ranges::any_of(costs.downtime_cost_per_s, is_price) ||
         std::ranges::any_of(costs.failed_request_cost, is_price);
}

}  // namespace

/// Returns the number of feasibility tests of a design: one for each bound on each service or
/// group, and one for each required share. Throws `InvalidDesign` if a bound applies to nothing.
double PlanScheduler::count_feasibility_tests(const DesignDriver& result) const {
  const System& system = *result.design().system;
  double constraints = 0.0;
  for (const MeasureBound& bound : settings_.bounds) {
    const std::optional<ComparedMeasure> measure = find_per_block_measure(bound.measure);
    double subjects = measure ? 0.0 : static_cast<double>(result.design().topology->groups.size());
    for (const CompiledService& service : system.services) {
      subjects +=
          !service.parent_service_index && (!measure || has_measure(system, service, *measure))
              ? 1.0
              : 0.0;
    }
    if (subjects == 0.0) {
      const Message message(
          "'objectives' sets a limit on {}, but this design does not have that measure; request "
          "and write measures need a 'workload'",
          bound.measure);
      throw InvalidDesignError(message, message.english());
    }
    constraints += subjects;
  }
  using enum ObjectiveKind;
  for (const ObjectiveKind kind : {availability, requests, rto, rpo_writes, rpo_time}) {
    const auto objective = result.design().campaign.measure_options.objectives.find_any(kind);
    if (objective && objective->required_share > 0) ++constraints;
  }
  return constraints;
}

double PlanScheduler::add_design(std::size_t d, std::string& currency) {
  DesignState& design = *design_states_.emplace_back(std::make_unique<DesignState>());
  design.design_index = d;
  // A large design near a limit could take hours to decide. A study sets its own limit on runs.
  if (designs_.study().search && !settings_.precision) design.max_cpu_s = kSlowDesignCpuBudget_s;
  double constraints = 0.0;
  try {
    design.result = std::make_shared<DesignDriver>(designs_.get(d));
    const CompiledCosts& costs = design.result->design().system->costs;
    if (costs.has_prices() && currency.empty()) currency = costs.currency;
    if (costs.has_prices() && costs.currency != currency) {
      throw std::invalid_argument(fmt::format(
          "design {} ({}) has prices in {}, but other designs use {}; expected one currency", d + 1,
          designs_.study().design_label(d), costs.currency, currency));
    }
    constraints = count_feasibility_tests(*design.result);
  } catch (const InvalidDesignError& error) {
    design.result.reset();
    design.mark_infeasible(error.is_never_available() ? "unavailability" : "");
    design.invalid_reason = error.reason();
    if (first_invalid_reason_.empty()) first_invalid_reason_ = error.what();
    return 0.0;
  }
  design.request_blocks_up_to(screening_block_count_);
  const Topology& topology = *design.result->design().topology;
  const std::vector<RuleVerdict> rules = judge_rules(topology);
  if (const RuleVerdict* const broken = first_broken_rule(rules))
    design.mark_infeasible(key_of(broken->rule));
  const System& system = *design.result->design().system;
  const CompiledCosts& costs = system.costs;
  has_random_costs_ = has_random_costs_ || !costs.repair_cost_by_mode.empty() ||
                      !costs.scaled_member_running_costs.empty() || has_priced_losses(costs);
  design.yearly_fixed_cost_at_max_size = design.fixed_cost_per_year = fixed_cost_per_year(system);
  for (const OnDemandPurchase& member : costs.amortised_purchase_costs) {
    design.yearly_fixed_cost_at_max_size +=
        cash_flow(member.asset, costs.planning_horizon_s).net_cost() / costs.planning_horizon_s *
        kYear_s;
  }
  return constraints;
}

PlanScheduler::PlanScheduler(DesignCache& designs,
                             std::function<void(const PlanProgress&)> on_progress)
    : designs_(designs),
      on_progress_(std::move(on_progress)),
      settings_(designs.study().plan_settings) {
  designs_.configure_for_design_selection();
  settings_.max_runs_per_design = designs_.max_runs();
  // A run of n years is worth n one-year runs, so longer runs need fewer screening blocks.
  const double years = std::max(1.0, std::floor(designs_.plan_horizon().length_s() / kYear_s));
  screening_block_count_ =
      static_cast<std::uint32_t>(std::max(2.0, std::ceil(kScreeningBlocksPerDesign / years)));
  std::string currency;
  double constraints = 0.0;
  double min_fixed_cost = 0.0;  // the smallest positive fixed cost, at full scale
  for (std::size_t d = 0; d < designs.study().designs.size(); ++d) {
    constraints += add_design(d, currency);
    const double cost = design_states_.back()->yearly_fixed_cost_at_max_size;
    if (cost > 0 && (min_fixed_cost == 0.0 || cost < min_fixed_cost)) min_fixed_cost = cost;
  }
  if (std::ranges::none_of(design_states_, [](const auto& d) { return d->is_valid(); })) {
    throw std::invalid_argument(design_states_.size() == 1
                                    ? first_invalid_reason_
                                    : "no design is valid: " + first_invalid_reason_);
  }
  const auto has_other_goal = [](const auto& d) {
    return d->is_valid() && (has_priced_losses(d->result->design().system->costs) ||
                             d->result->design().topology->rules.any_set());
  };
  // With a rule, or a price on downtime or lost data, cost can be minimised without any bound.
  if (constraints == 0.0 && std::ranges::any_of(design_states_, has_other_goal)) constraints = 1.0;
  if (constraints == 0.0) {
    throw std::invalid_argument(
        "no objectives to meet: neither the study nor its topology has 'objectives'\n"
        "hint: write objectives: {availability: 99.95 %}");
  }
  if (currency.empty()) {
    throw std::invalid_argument(
        "nothing has a price, so designs cannot be ranked by cost\n"
        "hint: write cost: {buy: 4000 USD, run: 90 USD/month} in types, components or parts");
  }
  if (!settings_.cost_tolerance_text.contains(currency) && !settings_.cost_tolerance_text.empty()) {
    throw std::invalid_argument(fmt::format("'cost_tolerance' is \"{}\", but prices are in {}",
                                            settings_.cost_tolerance_text, currency));
  }
  cost_tolerance_per_year_ = settings_.cost_tolerance_per_year > 0
                                 ? settings_.cost_tolerance_per_year
                                 : 0.01 * min_fixed_cost;
  if (has_random_costs_ && cost_tolerance_per_year_ == 0.0) {
    throw std::invalid_argument(
        "cannot derive a default 'cost_tolerance' because no design has a fixed cost\n"
        "hint: write plan: {cost_tolerance: 100 USD/y}");
  }
  const double alpha = 1.0 - settings_.confidence;
  const double cost_alpha = has_random_costs_ ? 0.5 * alpha : 0.0;
  // The screening stage gets a quarter of the error probability of the feasibility tests.
  screening_error_probability_ = 0.25 * (alpha - cost_alpha) / constraints;
  feasibility_error_probability_ = 0.75 * (alpha - cost_alpha) / constraints;
  cost_test_error_probability_ =
      cost_alpha / std::max(1.0, static_cast<double>(design_states_.size()) - 1.0);
}

}  // namespace nines
