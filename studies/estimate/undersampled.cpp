#include "studies/estimate/undersampled.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "studies/estimate/effort.hpp"
#include "topologies/structure/structure.hpp"

namespace nines {
namespace {

constexpr std::size_t kMostElements = 400;
constexpr std::size_t kMostForThree = 60;
constexpr std::size_t kMostCuts = 2000;
constexpr std::size_t kMostTold = 2;
/// What comes more often in all runs shows its spread there, whatever law it follows.
constexpr double kOften = 100.0;
/// How much too short an interval may be: the standard error of a mean of fifty outages errs by
/// about so much.
constexpr double kMuch = 1.2;
constexpr double kNearlyAll = 0.99;

/// What a failure mode is expected to do in one run.
struct ModeInRun {
  std::string name;  ///< "web-1/software"
  ModeId id{};
  double times = 0.0;
  double down_s = 0.0;     ///< of each, on average
  double spread_s2 = 0.0;  ///< variance of all its downtime
};

/// How a repair of that mean is shortened by the end of the run, if it begins at any time in it:
/// the mean of its square, as a share (of an exponential time).
double left_by_the_end(double repair_s, double run_s) {
  const double h = run_s / repair_s;
  return h > 0 ? 1.0 - (2.0 - std::exp(-h) * (2.0 + h)) / h : 0.0;
}

/// Failures in a run: what the hazard adds up to while the part is young, and its rate in the long
/// run (Cox, "Renewal Theory", 1962, section 4.2).
double failures_in(const Law& life, double age_s, double cycle_s, double run_s, Start start) {
  const double long_run = run_s / cycle_s;
  if (start == Start::equilibrium) return long_run;
  const double cv = life.cv();
  const double left = life.complement(age_s + run_s) / life.complement(age_s);
  const double early = left > 0 ? -std::log(left) : long_run;
  return std::min(early, long_run + std::max(0.0, 0.5 * (cv * cv - 1.0)));
}

std::vector<ModeInRun> modes_of(const System& system, std::size_t number, double run_s,
                                Start start) {
  const CompiledComponent& component = system.components[number];
  const Model& model = *system.model;
  std::vector<ModeInRun> modes;
  if (component.id == kNone<ComponentId>) return modes;
  const LawId restart = model.components[index(component.id)].restart;
  const double restart_s = restart == kNone<LawId> ? 0.0 : model.law(restart).mean();
  for (const CompiledMode& compiled : component.modes) {
    const Mode& mode = model.modes[index(compiled.id)];
    const Law& life = model.law(mode.life);
    const Law& repair = model.law(mode.repair);
    const double down_s = repair.mean() + restart_s;
    if (mode.effect != Effect::down || !std::isfinite(life.mean()) || !std::isfinite(down_s) ||
        !(down_s > 0)) {
      continue;
    }
    const double cycle_s = life.mean() + down_s;
    ModeInRun one{mode.name, compiled.id, 0.0, down_s, 0.0};
    one.times = failures_in(life, mode.age_s, cycle_s, run_s, start);
    // Of an alternating renewal process in the long run; few lives come as those of Poisson do.
    const auto square = [](double cv) { return std::isfinite(cv) ? cv * cv : 1.0; };
    const double regular = square(life.cv());
    const double counts = regular + (1.0 - regular) * std::exp(-one.times);
    const double up = life.mean() / cycle_s;
    one.spread_s2 = one.times * up * up * down_s * down_s * (square(repair.cv()) + counts) *
                    left_by_the_end(down_s, run_s);
    modes.push_back(std::move(one));
  }
  return modes;
}

/// Failures that take a service down while all of them last, in all runs.
struct Coincidence {
  std::vector<std::string> names;
  double times = 0.0;
  double down_s = 0.0;
  double spread_s2 = 0.0;
  bool is_rare() const { return times < kOften; }
};

/// Of a cut set, by failure mode: a pair of machines whose crashes are short may have long repairs,
/// too. `awake`: how much more seldom members on standby fail than those that serve.
std::vector<Coincidence> coincidences(const std::vector<std::vector<ModeInRun>>& parts,
                                      double awake, double run_s, double runs) {
  std::vector<Coincidence> all;
  std::vector<std::size_t> at(parts.size(), 0);
  if (std::ranges::any_of(parts, [](const auto& part) { return part.empty(); })) {
    return all;
  }
  for (;;) {
    Coincidence one;
    double share = awake;  // of the time in which all of them are down
    double ends_per_s = 0.0;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      const ModeInRun& mode = parts[i][at[i]];
      one.names.push_back(mode.name);
      share *= std::min(1.0, mode.times * mode.down_s / run_s);
      ends_per_s += 1.0 / mode.down_s;
    }
    one.down_s = share * run_s * runs;
    one.times = one.down_s * ends_per_s;
    // What is left of several repairs is about exponential.
    one.spread_s2 = parts.size() == 1 ? runs * parts[0][at[0]].spread_s2
                                      : 2.0 * one.times / (ends_per_s * ends_per_s);
    all.push_back(std::move(one));
    std::size_t i = 0;
    while (i < parts.size() && ++at[i] == parts[i].size()) at[i++] = 0;
    if (i == parts.size()) return all;
  }
}

double spread_of(const PairSums& sums, double runs) { return sums.xx - sums.x * sums.x / runs; }

/// The downtime of a service, as its cut sets let expect it and as the runs have had it.
class Expected {
 public:
  Expected(const Topology& topology, const System& system, const Campaign& campaign,
           const RunsSummary& summary)
      : topology_(topology),
        system_(system),
        start_(campaign.steady_state ? Start::equilibrium : Start::all_new),
        runs_(static_cast<double>(summary.runs)),
        run_s_(summary.observed_s / runs_) {}

  struct Held {
    std::vector<Coincidence> rare;
    double missing_s2 = 0.0;  ///< by how much the spread of the runs is too small without them
    bool explained = false;   ///< nothing else takes the service down
  };
  /// What was seen of a service against its cut sets.
  Held held(const Structure& structure, const ServiceSummary& seen) const {
    Held held;
    std::map<CutSet, PairSums> seen_of;  // by components in order
    for (const auto& [set, sums] : seen.by_set) {
      CutSet components = set;
      std::ranges::sort(components);
      seen_of[components].merge(sums);
    }
    double explained_s = 0.0;
    for (const ElementSet& cut : structure.cuts.sets) {
      std::vector<std::vector<ModeInRun>> parts;
      CutSet components;
      for (const std::uint32_t e : cut) {
        const StructureElement& element = structure.elements[e];
        parts.push_back(element.struck.empty()
                            ? modes_of(system_, element.component, run_s_, start_)
                            : std::vector<ModeInRun>());
        components.push_back(static_cast<std::uint32_t>(system_.components[element.component].id));
      }
      std::ranges::sort(components);
      const PairSums& found = seen_of[components];
      explained_s += found.x;
      double often_s2 = 0.0;
      double rare_s2 = 0.0;
      for (Coincidence& one : coincidences(parts, awake(structure, cut), run_s_, runs_)) {
        (one.is_rare() ? rare_s2 : often_s2) += one.spread_s2;
        if (one.is_rare()) held.rare.push_back(std::move(one));
      }
      const double seen_s2 = spread_of(found, runs_);
      if (rare_s2 > 0) held.missing_s2 += std::min(often_s2, seen_s2) + rare_s2 - seen_s2;
    }
    const auto many = seen_of.find({kAnyOfMany});  // which sets, nobody knows
    if (many != seen_of.end()) held.missing_s2 -= spread_of(many->second, runs_);
    held.explained = structure.cuts.complete && explained_s >= kNearlyAll * seen.down.x;
    return held;
  }

 private:
  /// Members of a group that are on standby age more slowly: of those that fail one after the other
  /// each time one serves, and the others wait.
  double awake(const Structure& structure, const ElementSet& cut) const {
    double awake = 1.0;
    for (const TopologyGroup& group : topology_.groups) {
      const double dormancy = group.settings.number_or("dormancy", 1.0);
      if (dormancy == 1.0) continue;
      const auto in_cut = std::ranges::count_if(cut, [&](std::uint32_t e) {
        return std::ranges::find(group.members, Ref{false, structure.elements[e].component}) !=
               group.members.end();
      });
      for (auto left = static_cast<double>(in_cut); left > 1; --left) {
        awake *= (1.0 + (left - 1.0) * dormancy) / left;
      }
    }
    return awake;
  }

  const Topology& topology_;
  const System& system_;
  Start start_;
  double runs_;
  double run_s_;
};

/// Runs that have seen nothing report an upper limit alone, which nobody takes for precise.
std::size_t count_fallible(const Topology& topology) {
  return static_cast<std::size_t>(std::ranges::count_if(
      topology.components, [](const TopologyComponent& c) { return !c.failures().empty(); }));
}

/// None: the topology is too large, or the service is a part of another.
std::optional<Structure> small_structure(const Topology& topology, const CompiledService& service,
                                         std::size_t fallible) {
  const auto of = std::ranges::find(topology.services, service.name, &TopologyService::name);
  if (fallible > kMostElements || service.part_of || of == topology.services.end())
    return std::nullopt;
  StructureQuestion question;
  question.order = fallible > kMostForThree ? 2 : 3;
  question.most_sets = kMostCuts;
  question.probabilities = false;
  return structure_of(topology, static_cast<std::size_t>(of - topology.services.begin()), question);
}

}  // namespace

std::vector<CutSet> small_cut_sets(const Topology& topology, const System& system,
                                   std::size_t service) {
  const std::optional<Structure> structure =
      small_structure(topology, system.services[service], count_fallible(topology));
  if (!structure) return {};
  std::vector<CutSet> cuts;
  for (const ElementSet& elements : structure->cuts.sets) {
    std::set<std::uint32_t> cut;
    for (const std::uint32_t e : elements) {
      cut.insert(
          static_cast<std::uint32_t>(system.components[structure->elements[e].component].id));
    }
    if (cut.contains(static_cast<std::uint32_t>(kNone<ComponentId>))) continue;
    cuts.emplace_back(cut.begin(), cut.end());
  }
  return cuts;
}

void note_seldom_seen(const Topology& topology, const System& system, const Campaign& campaign,
                      const RunsSummary& summary, Estimates& estimates) {
  if (summary.runs == 0 || !topology.faults.empty()) return;
  const auto runs = static_cast<double>(summary.runs);
  const std::size_t fallible = count_fallible(topology);
  if (fallible > kMostElements) return;
  const Expected expected(topology, system, campaign, summary);
  for (std::size_t s = 0; s < estimates.services.size(); ++s) {
    ServiceEstimates& ours = estimates.services[s];
    if (ours.none_seen || ours.runs_with_copies > 0 || ours.explained || !ours.seldom.empty())
      continue;
    const std::optional<Structure> structure =
        small_structure(topology, system.services[s], fallible);
    if (!structure) continue;
    const ServiceSummary& seen = summary.services[s];
    Expected::Held held = expected.held(*structure, seen);
    ours.explained = held.explained;
    const double spread_s2 = spread_of(seen.down, runs);
    if (!(held.missing_s2 > 0)) continue;
    // The interval allows for another outage where most runs have none: it may reach far enough.
    const Estimate& u = ours.unavailability;
    const double reaches_s = (u.high - u.value) * summary.observed_s;
    const double error_s = std::sqrt(spread_s2 + held.missing_s2);
    if (t_quantile_upper(campaign.confidence, runs) * error_s < kMuch * reaches_s) continue;
    std::ranges::stable_sort(
        held.rare, [](const auto& a, const auto& b) { return a.spread_s2 > b.spread_s2; });
    for (std::size_t i = 0; i < std::min(held.rare.size(), kMostTold); ++i) {
      const Coincidence& one = held.rare[i];
      if (one.spread_s2 < 0.1 * (spread_s2 + held.missing_s2)) break;
      ours.seldom.push_back(
          {one.names, summary.observed_s / one.times, one.down_s / (one.down_s + seen.down.x)});
    }
  }
}

double runs_past_doubt(const Topology& topology, const System& system, const Campaign& campaign,
                       const RunsSummary& summary) {
  Estimates estimates = estimate(system, campaign, summary, Detail::means);
  note_seldom_seen(topology, system, campaign, summary, estimates);
  double runs = 0.0;
  for (const ServiceEstimates& s : estimates.services) {
    runs = std::max(runs, runs_past_doubt(s, campaign.horizon_s));
  }
  return runs;
}

}  // namespace nines
