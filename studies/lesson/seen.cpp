#include "studies/lesson/seen.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/lists.hpp"
#include "engine/solve/combine.hpp"
#include "studies/exact/exact.hpp"
#include "studies/run/simulate.hpp"
#include "topologies/compiling/symmetry.hpp"

namespace nines {
namespace {

constexpr double kNever = std::numeric_limits<double>::infinity();

Seen seen_of_service(double unavailability, double outages_per_s) {
  const bool fails = outages_per_s > 0;
  return {{{"availability", 1.0 - unavailability},
           {"downtime", unavailability * kYear_s},
           {"nines", -std::log10(unavailability)},
           {"outages", outages_per_s * kYear_s},
           {"mtbf", fails ? (1.0 - unavailability) / outages_per_s : kNever},
           {"mttr", fails ? unavailability / outages_per_s : 0.0}}};
}

Seen seen_of_service(const ServiceEstimates& s) {
  return seen_of_service(s.unavailability.value, s.outages_per_year.value / kYear_s);
}

/// Each part has the shares of all sets that it is in. Shares within 5 % count as equal.
template <class Sets, class Share>
std::vector<std::string> largest_causes(const Sets& sets, Share share_of) {
  std::map<std::string, double> by_part;
  double most = 0.0;
  for (const auto& set : sets) {
    for (const std::string& name : set.names)
      most = std::max(most, by_part[name.substr(0, name.find(": "))] += share_of(set));
  }
  std::vector<std::string> names;
  for (const auto& [name, share] : by_part) {
    if (share >= 0.95 * most) names.push_back(name);
  }
  return names;
}

/// None: the topology is no Markov chain, or its chain has too many states.
std::optional<Seen> solved_exactly(const Prepared& topology, const std::atomic<bool>& stopped) {
  const System& system = topology.system();
  const auto by_the_clock = [](const LawPtr& law) { return law->goes_by_the_clock(); };
  if (system.scripted || std::ranges::any_of(system.model->laws, by_the_clock)) return std::nullopt;
  ExactQuestion question;
  question.most_states = question.most_states_of_whole;
  question.interchangeable = interchangeable(topology, system);
  question.apart_if_small = true;
  question.interrupted = &stopped;
  try {
    const Exact exact = solve(system, question);
    const ExactService& s =
        *std::ranges::max_element(exact.services, {}, &ExactService::unavailability);
    Seen seen = seen_of_service(s.unavailability, s.outages_per_s);
    seen.names = largest_causes(s.by_set, [](const auto& set) { return set.of_downtime; });
    return seen;
  } catch (const NotMarkovian&) {
    return std::nullopt;
  } catch (const TooManyStates&) {
    return std::nullopt;
  } catch (const TooManyCombinations&) {
    return std::nullopt;
  }
}

Campaign lesson_campaign(const Topology& topology, const std::atomic<bool>& stopped) {
  Campaign campaign = campaign_for(topology);
  campaign.runs = kLessonRuns;
  campaign.interrupted = &stopped;
  return campaign;
}

Seen seen_in_playback(const Playback& playback) {
  double outage_s = 0.0;
  double since_s = kNever;  // while the service is up
  for (const Playback::Change& change : playback.changes()) {
    if (!change.of_service || change.index != 0 || change.t_s < kFailsAt_s) continue;
    if (change.to == Standing::up) outage_s += std::max(0.0, change.t_s - since_s);
    since_s = change.to == Standing::up ? kNever : change.t_s;
  }
  std::ptrdiff_t serving = 0;
  double lost = 0.0;
  for (const Playback::Group& group : playback.view().groups) {
    serving = std::max(serving, std::ranges::count_if(group.members, &Playback::Member::serves));
    lost += group.lost_writes;
  }
  return {{{"outage", std::isfinite(since_s) ? kNever : outage_s},
           {"serving", static_cast<double>(serving)},
           {"lost_writes", lost}}};
}

}  // namespace

Seen seen_in(const Estimates& estimates) {
  Seen seen = seen_of_service(estimates.services.front());
  seen.numbers["lost_a_year"] = lost_writes_of(estimates).value_or(Estimate{0.0, 0.0, 0.0}).value;
  return seen;
}

Seen seen_in(const Topology& topology, std::span<const Structure> structures) {
  Seen seen;
  for (const Structure& structure : structures) {
    for (const SinglePoint& point : structure.single_points)
      add_once(seen.names, topology.components[structure.elements[point.element].component].name);
  }
  seen.numbers["points"] = static_cast<double>(seen.names.size());
  return seen;
}

Seen seen_in(const Comparison& comparison) {
  Seen seen{{{"lost_change", 0.0}}};  // where neither loses writes, too
  for (const Difference& d : comparison.designs.back().differences) {
    const double ratio = d.other.value == d.first.value ? 1.0 : d.other.value / d.first.value;
    if (d.measure == Compared::unavailability) {
      seen.numbers.insert({{"downtime_ratio", ratio},
                           {"nines_gained", -std::log10(ratio)},
                           {"downtime_change", d.difference.value * kYear_s}});
    }
    if (d.measure == Compared::outages_per_year) seen.numbers.emplace("outages_ratio", ratio);
    if (d.measure == Compared::lost_writes_per_year)
      seen.numbers["lost_change"] = d.difference.value;
  }
  return seen;
}

bool fail_in_turn(const LessonStep& step, Playback& playback) {
  const std::vector<TopologyComponent>& all = playback.topology().components;
  playback.seek(kFailsAt_s);
  const std::vector<Standing> before = playback.view().components;
  bool any = false;
  for (std::size_t i = 0; i < step.parts.size(); ++i) {
    const auto c = static_cast<std::size_t>(
        std::ranges::find(all, step.parts[i], &TopologyComponent::name) - all.begin());
    playback.seek(kFailsAt_s + static_cast<double>(i) * step.apart_s);
    if (c < all.size() && before[c] != Standing::absent && playback.fails_by_hand(c)) any = true;
  }
  playback.seek(kFailsAt_s);
  return any;
}

Seen seen_after_failures(const LessonStep& step, std::uint32_t run) {
  Playback playback(*step.design->topology, 1, run, kYear_s);
  if (!fail_in_turn(step, playback)) return {.is_nothing = true};
  while (const auto next_s = playback.next_told_s(playback.now_s() + Playback::kFollows_s))
    playback.seek(*next_s);
  return seen_in_playback(playback);
}

Seen single_points_of(const Prepared& topology, const std::atomic<bool>& stopped,
                      std::size_t services) {
  StructureQuestion question;
  question.order = 1;
  question.probabilities = false;
  question.interrupted = &stopped;
  const std::vector<SingleFailures> simulated = simulate_single_failures(topology, &stopped);
  std::vector<Structure> structures;
  for (std::size_t s = 0; s < std::min(services, topology.services.size()); ++s)
    structures.push_back(structure_of(topology, s, question, simulated[s]));
  return seen_in(topology, structures);
}

Seen long_run_of(const Prepared& topology, const std::atomic<bool>& stopped) {
  std::optional<Seen> exact = solved_exactly(topology, stopped);
  if (exact && (!exact->names.empty() || exact->numbers.at("downtime") == 0)) return *exact;
  Campaign campaign = lesson_campaign(topology, stopped);
  campaign.sampling = Sampling::as_needed;
  const Estimates estimates = simulate(topology, campaign).estimates;
  const ServiceEstimates& s = *std::ranges::max_element(
      estimates.services, {}, [](const ServiceEstimates& one) { return one.unavailability.value; });
  Seen seen = exact.value_or(seen_of_service(s));
  if (!exact) seen.simulated = s.availability;
  seen.names = largest_causes(s.by_set, [](const BlameShare& set) { return set.share.value; });
  return seen;
}

Seen seen_in_step(const LessonStep& step, const std::atomic<bool>& stopped) {
  if (step.deed == Deed::none) return {};
  if (step.deed == Deed::fail) return seen_after_failures(step, 0);
  const Prepared& first = *step.design->topology;
  if (step.deed == Deed::points) return single_points_of(first, stopped, 1);
  Campaign campaign = lesson_campaign(first, stopped);
  if (step.deed == Deed::run) return seen_in(simulate(first, campaign).estimates);
  const Prepared& other = *step.other->topology;
  campaign.sampling = Sampling::with_rare_events;
  return seen_in(
      compare({{"first", &first.system(), &first}, {"other", &other.system(), &other}}, campaign));
}

bool is_right(const LessonStep& step, std::size_t answer, const Seen& seen) {
  const auto number = seen.numbers.find(step.judged_by);
  const auto fits = [&](const LessonStep::Answer& one) {
    const bool bounded = std::isfinite(one.from) || std::isfinite(one.below);
    return contains(seen.names, one.point) ||
           (bounded && number != seen.numbers.end() && number->second >= one.from &&
            (number->second < one.below || std::isinf(one.below)));
  };
  // "None of them" stands last, and is right only if none of them is.
  const bool is_plainly_right =
      step.answers.at(answer).right && std::ranges::none_of(first_of(step.answers, answer), fits);
  return !seen.is_nothing && (is_plainly_right || fits(step.answers[answer]));
}

std::optional<std::size_t> right_answer(const LessonStep& step, const Seen& seen) {
  for (std::size_t i = 0; i < step.answers.size(); ++i) {
    if (is_right(step, i, seen)) return i;
  }
  return std::nullopt;
}

}  // namespace nines
