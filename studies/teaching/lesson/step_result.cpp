#include "studies/teaching/lesson/step_result.hpp"

#include <algorithm>
#include <cmath>

#include <ranges>
#include <set>
#include "engine/base/lists.hpp"
#include "engine/solve/combine.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/exact/exact.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "topologies/compiling/symmetry.hpp"

namespace nines {
namespace {

constexpr double kForever_s = std::numeric_limits<double>::infinity();

LessonStepResult make_service_result(double unavailability, double outages_per_s) {
  const bool has_outages = outages_per_s > 0;
  return {{{"availability", 1.0 - unavailability},
           {"downtime", unavailability * kYear_s},
           {"nines", -std::log10(unavailability)},
           {"outages", outages_per_s * kYear_s},
           {"mtbf", has_outages ? (1.0 - unavailability) / outages_per_s : kForever_s},
           {"mttr", has_outages ? unavailability / outages_per_s : 0.0}}};
}

LessonStepResult make_service_result(const ServiceEstimates& s) {
  return make_service_result(s.unavailability.value, s.outages_per_year.value / kYear_s);
}

/// Returns the components whose share of the downtime is at least 95 % of the largest share. A
/// component's share is the sum over all cut sets that contain it.
template <class Sets, class Share>
std::vector<std::string> largest_downtime_causes(const Sets& sets, Share share_of) {
  std::map<std::string, double> share_by_component;
  double max_share = 0.0;
  for (const auto& set : sets) {
    for (const Cause& cause : set.causes) {
      const std::string name = cause.subject.empty() ? key_of(cause) : cause.subject;
      max_share = std::max(max_share, share_by_component[name] += share_of(set));
    }
  }
  std::vector<std::string> names;
  for (const auto& [name, share] : share_by_component) {
    if (share >= 0.95 * max_share) names.push_back(name);
  }
  return names;
}

/// Returns nullopt if the topology is not Markovian, or if its chain has too many states.
std::optional<LessonStepResult> try_exact_result(const LazilyCompiledTopology& topology,
                                                 const std::atomic<bool>& cancelled) {
  const System& system = topology.system();
  const auto follows_calendar = [](const DistributionPtr& distribution) {
    return distribution->depends_on_start_time();
  };
  if (system.has_scripted_faults_growth_or_one_offs ||
      std::ranges::any_of(system.model->distributions, follows_calendar))
    return std::nullopt;
  ExactSolverOptions request;
  request.max_states = request.max_single_chain_states;
  request.interchangeable_sets = find_interchangeable_components(topology, system);
  request.avoid_lumping_if_small = true;
  request.interrupted = &cancelled;
  try {
    const ExactSolution exact = solve_exact(system, request);
    const ExactService& s =
        *std::ranges::max_element(exact.services, {}, &ExactService::unavailability);
    LessonStepResult result = make_service_result(s.unavailability, s.outages_per_s);
    result.weak_point_names = largest_downtime_causes(
        s.downtime_by_cut_set, [](const auto& set) { return set.downtime_fraction; });
    return result;
  } catch (const NotMarkovian&) {
    return std::nullopt;
  } catch (const TooManyStates&) {
    return std::nullopt;
  } catch (const TooManyCombinations&) {
    return std::nullopt;
  }
}

Campaign lesson_campaign(const Topology& topology, const std::atomic<bool>& cancelled) {
  Campaign campaign = default_campaign(topology);
  campaign.runs = kLessonRuns;
  campaign.interrupted = &cancelled;
  return campaign;
}

}  // namespace

LessonStepResult to_step_result(const Estimates& estimates) {
  if (estimates.services.empty()) return {};  // cancelled before the first run
  LessonStepResult result = make_service_result(estimates.services.front());
  result.simulated_downtime_s = estimates.services.front().downtime_per_year_s;
  result.metrics["lost_a_year"] =
      total_lost_writes(estimates).value_or(Estimate{0.0, 0.0, 0.0}).value;
  return result;
}

LessonStepResult to_step_result(const Topology& topology,
                                std::span<const StructuralAnalysis> structures) {
  LessonStepResult result;
  for (const StructuralAnalysis& structure : structures) {
    for (const Spof& spof : structure.spofs) {
      add_unique(
          result.weak_point_names,
          topology.components[structure.basic_events[spof.basic_event_index].component].name);
    }
  }
  result.metrics["points"] = static_cast<double>(result.weak_point_names.size());
  return result;
}

LessonStepResult to_step_result(const Comparison& comparison) {
  LessonStepResult result{{{"lost_change", 0.0}}};  // stays 0 if the designs never lose writes
  for (const DesignDifference& d : comparison.designs.back().differences) {
    const double ratio =
        d.alternative.value == d.baseline.value ? 1.0 : d.alternative.value / d.baseline.value;
    if (d.measure == ComparedMeasure::unavailability) {
      result.metrics.insert({{"downtime_ratio", ratio},
                             {"nines_gained", -std::log10(ratio)},
                             {"downtime_change", d.difference.value * kYear_s}});
    }
    if (d.measure == ComparedMeasure::outages_per_year)
      result.metrics.emplace("outages_ratio", ratio);
    if (d.measure == ComparedMeasure::lost_writes_per_year)
      result.metrics["lost_change"] = d.difference.value;
  }
  return result;
}

std::unique_ptr<Playback> begin_lesson_run(const Topology& topology, const FailureScript& failure) {
  auto playback =
      std::make_unique<Playback>(topology, 1, 0, Playback::kUsualHorizon_s, RandomFailures::off);
  playback->seek(failure.start_s);
  return playback;
}

bool inject_script(const FailureScript& failure, Playback& playback) {
  const std::vector<TopologyComponent>& components = playback.topology().components;
  std::set<std::string> absent;
  for (const auto& [component, status] : std::views::zip(components, playback.view().components)) {
    if (status == ComponentStatus::not_provisioned) absent.insert(component.name);
  }
  double t_s = failure.start_s;
  for (const Cause& cause : failure.causes) {
    playback.seek(std::exchange(t_s, t_s + failure.interval_s));
    if (!absent.contains(cause.subject)) playback.inject(cause);
  }
  playback.seek(failure.start_s);
  return !playback.injections().empty();
}

std::unique_ptr<Playback> play_script(const Topology& topology, const FailureScript& failure) {
  std::unique_ptr<Playback> playback = begin_lesson_run(topology, failure);
  if (inject_script(failure, *playback)) playback->settle();
  return playback;
}

LessonStepResult to_step_result(const Playback& playback) {
  if (playback.injections().empty()) return {.no_failure_injected = true};
  const ServiceHistory& history = playback.history(0);
  const ServiceHarm harm =
      history.harm_between(playback.injections().front().t_s, playback.now_s());
  const ServicePeriod& last = history.at(playback.now_s());
  std::ptrdiff_t serving = 0;
  for (const Playback::GroupView& group : playback.view().groups) {
    serving =
        std::max(serving, std::ranges::count_if(group.members, &Playback::MemberView::is_serving));
  }
  return {{{"outage", last.is_available ? harm.outage_s : kForever_s},
           {"failed_requests", last.failed_share == 0 ? harm.failed_requests : kForever_s},
           {"serving", static_cast<double>(serving)},
           {"lost_writes", harm.lost_writes}}};
}

LessonStepResult compute_spof_result(const LazilyCompiledTopology& topology,
                                     const std::atomic<bool>& cancelled, std::size_t max_services) {
  StructuralAnalysisOptions options;
  options.max_cut_order = 1;
  options.compute_probabilities = false;
  options.interrupted = &cancelled;
  const std::vector<SingleFailureEffects> simulated =
      simulate_single_failures(topology, &cancelled);
  std::vector<StructuralAnalysis> structures;
  for (std::size_t s = 0; s < std::min(max_services, topology.services.size()); ++s)
    structures.push_back(analyse_structure_with_spofs(topology, s, options, simulated[s]));
  return to_step_result(topology, structures);
}

LessonStepResult compute_least_available_service_result(const LazilyCompiledTopology& topology,
                                                        const std::atomic<bool>& cancelled) {
  std::optional<LessonStepResult> exact = try_exact_result(topology, cancelled);
  if (exact && (!exact->weak_point_names.empty() || exact->metrics.at("downtime") == 0))
    return *exact;
  Campaign campaign = lesson_campaign(topology, cancelled);
  campaign.effort = Effort::standard;
  const Estimates estimates = simulate(topology, campaign).estimates;
  if (cancelled) return {};
  const ServiceEstimates& s = *std::ranges::max_element(
      estimates.services, {},
      [](const ServiceEstimates& service) { return service.unavailability.value; });
  LessonStepResult result = exact.value_or(make_service_result(s));
  if (!exact) result.simulated_availability = s.availability;
  result.weak_point_names = largest_downtime_causes(
      s.downtime_by_cut_set, [](const CauseShare& set) { return set.share.value; });
  return result;
}

LessonStepResult compute_step_result(const LessonStep& step, const std::atomic<bool>& cancelled) {
  if (step.action == StepAction::none) return {};
  const LazilyCompiledTopology& first = *step.design->topology;
  if (step.action == StepAction::inject_failures)
    return to_step_result(*play_script(first, step.failure));
  if (step.action == StepAction::show_spofs) return compute_spof_result(first, cancelled, 1);
  Campaign campaign = lesson_campaign(first, cancelled);
  if (step.action == StepAction::simulate)
    return to_step_result(simulate(first, campaign).estimates);
  const LazilyCompiledTopology& other = *step.comparison_or_solution_design->topology;
  campaign.effort = Effort::thorough;
  return to_step_result(compare_designs(
      {{"first", &first.system(), &first}, {"other", &other.system(), &other}}, campaign));
}

bool is_correct_answer(const LessonStep& step, std::size_t answer_index,
                       const LessonStepResult& result) {
  const auto metric = result.metrics.find(step.grading_metric);
  const auto matches_result = [&](const LessonStep::Answer& answer) {
    const bool has_bounds = std::isfinite(answer.lower_bound) || std::isfinite(answer.upper_bound);
    return contains(result.weak_point_names, answer.spof_name) ||
           (has_bounds && metric != result.metrics.end() && metric->second >= answer.lower_bound &&
            (metric->second < answer.upper_bound || std::isinf(answer.upper_bound)));
  };
  // An answer with `right: true` ("none of them") is correct only if no earlier answer matches.
  const bool is_correct_by_default =
      step.answers.at(answer_index).is_declared_correct &&
      std::ranges::none_of(first_n(step.answers, answer_index), matches_result);
  return !result.no_failure_injected &&
         (is_correct_by_default || matches_result(step.answers[answer_index]));
}

std::optional<std::size_t> first_correct_answer(const LessonStep& step,
                                                const LessonStepResult& result) {
  for (std::size_t i = 0; i < step.answers.size(); ++i) {
    if (is_correct_answer(step, i, result)) return i;
  }
  return std::nullopt;
}

}  // namespace nines
