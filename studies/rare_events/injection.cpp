#include "studies/rare_events/injection.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "studies/estimate/effort.hpp"
#include "studies/rare_events/attribution/attribution.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kInjectionRun = 0xD8000000U;  // runs are numbered from here
constexpr std::size_t kFewestTrials = 16;
constexpr std::size_t kMostTrials = 300;
constexpr double kInjection_us = 1e4;
constexpr double kNoticeable = 0.002;  // of the harm of the known sets

using Peers = std::vector<const FailureMode*>;

/// Groups the modes of equal components that have equally many links. Small groups come first.
std::vector<Peers> peers_of(const System& system, const SourceList& sources,
                            const Topology* topology, const FailureSets& sets) {
  std::vector<std::size_t> links(sources.components());
  for (std::size_t c = 0; topology != nullptr && c < topology->components.size(); ++c) {
    for (const std::size_t end : topology->components[c].between) {
      if (system.components[end].id != kNone<ComponentId>)
        ++links[index(system.components[end].id)];
    }
  }
  std::map<std::pair<std::uint32_t, std::size_t>, Peers> by_kind;
  for (const FailureMode& mode : sets.modes()) {
    if (!sources.is_mode(mode.slot)) continue;
    by_kind[{sources[sources.arrival_of(mode.slot)].peer_group, links[mode.part]}].push_back(&mode);
  }
  std::vector<Peers> all;
  for (auto& [kind, peers] : by_kind) all.push_back(std::move(peers));
  std::ranges::stable_sort(all, {}, &Peers::size);
  return all;
}

class Injector {
 public:
  Injector(const System& system, const SourceList& sources, std::uint64_t seed, FailureSets& sets)
      : sources_(sources),
        sets_(sets),
        ledger_(system, sources, nullptr, questions_),
        harm_(ledger_),
        simulator_(*system.model, {seed}, {&harm_}),
        has_calendar_(
            std::ranges::any_of(system.model->reactions, &Model::NamedReaction::calendar)),
        key_(seed) {
    const auto parts = static_cast<double>(sources.parts());
    failure_us_ =
        4.0 * effort_of_event_us(system) + (system.model->evaluations.empty() ? 0.0 : 0.1 * parts);
    begin_us_ = 2.0 + 0.1 * parts;
    for (std::size_t harm = 0; harm < ledger_.harms.count(); ++harm)
      known_.push_back(sets.likely(harm));
    ledger_.usual_waits = sets.usual_waits();
    ledger_.found = [this](std::size_t harm, const CutSet& found) { add(harm, found); };
    ledger_.is_known = [&sets](std::size_t harm, const CutSet& some) {
      return sets.has_part_of(harm, some);
    };
  }

  bool has_time() const {
    return trials_ < kFewestTrials || (trials_ < kMostTrials && spent_us_ < kInjection_us);
  }
  std::size_t pick(std::size_t count) { return (key_ = mix(key_)) % count; }

  /// Starts the surges, then fails modes of the groups in turn until every service has a cut set.
  void trial(const std::vector<std::uint32_t>& surges, std::vector<Peers> groups) {
    ledger_.clear();
    is_cut_.assign(ledger_.harms.services, false);
    const std::uint64_t events_before = simulator_.events();
    simulator_.begin(kInjectionRun + static_cast<std::uint32_t>(trials_++));
    harm_.open(simulator_, Start::all_new);
    run_until(has_calendar_ ? 3600.0 * static_cast<double>(pick(7 * 24)) + 1.0 : 1.0);
    for (const std::uint32_t surge : surges) {
      const SlotId slot = sources_[sources_.source_of_trigger(surge)].slot;
      if (!simulator_.now().slots[index(slot)].pending()) continue;
      simulator_.end_after(slot, 0.0);
      run_until(simulator_.now().now_s + 1e-3);
    }
    for (std::size_t i = 0; i < FailureSets::kMostParts && contains(is_cut_, false); ++i) {
      Peers& peers = groups[i % groups.size()];
      if (peers.empty()) continue;
      std::swap(peers[pick(peers.size())], peers.back());
      simulator_.inject(ModeId(peers.back()->onset));
      peers.pop_back();
      harm_.look(simulator_.moment());
      spent_us_ += failure_us_;
    }
    spent_us_ += begin_us_ + effort_of_event_us(ledger_.system) *
                                 static_cast<double>(simulator_.events() - events_before);
  }

 private:
  void run_until(double t_s) {
    while (simulator_.step(t_s)) harm_.look(simulator_.moment());
    simulator_.advance(t_s);
  }

  /// Losses are left to the other searches: their parts are not minimal here.
  void add(std::size_t harm, const CutSet& parts) {
    if (harm >= ledger_.harms.lost_writes(0)) return;
    if (ledger_.harms.is_downtime(harm)) is_cut_[harm] = true;
    const double likely = sets_.likely(FailureSets::Set{parts, {}});
    if (parts.size() > 1 && likely < kNoticeable * known_[harm]) return;
    const std::size_t before = sets_.count(harm);
    sets_.add(harm, parts);
    if (sets_.count(harm) > before) known_[harm] += likely;
  }

  const SourceList& sources_;
  FailureSets& sets_;
  Questions questions_;
  Ledger ledger_;
  HarmAttribution harm_;
  Simulator simulator_;
  bool has_calendar_;
  std::uint64_t key_;
  double failure_us_ = 0.0;
  double begin_us_ = 0.0;
  double spent_us_ = 0.0;
  std::size_t trials_ = 0;
  std::vector<double> known_;  ///< by harm: how likely its sets are together
  std::vector<bool> is_cut_;   ///< by service, in this trial
};

}  // namespace

void inject_failures(const System& system, const SourceList& sources, const Topology* topology,
                     std::uint64_t seed, const std::atomic<bool>& cancelled, FailureSets& sets) {
  const std::vector<Peers> groups = peers_of(system, sources, topology, sets);
  if (groups.empty()) return;
  const std::vector<std::uint32_t>& surges = sources.rare_surges();
  Injector injector(system, sources, seed, sets);
  for (const Peers& peers : groups) {
    if (cancelled || !injector.has_time()) break;
    injector.trial({}, {peers});
    for (const std::uint32_t surge : surges) injector.trial({surge}, {peers});
  }
  while (!cancelled && injector.has_time()) {
    std::vector<std::uint32_t> some_surges;
    for (const std::uint32_t surge : surges) {
      if (injector.pick(3) != 0) some_surges.push_back(surge);
    }
    std::vector<Peers> some_groups;
    for (std::size_t count = 1 + injector.pick(3); count > 0; --count) {
      some_groups.push_back(groups[injector.pick(groups.size())]);
    }
    injector.trial(some_surges, std::move(some_groups));
  }
  sets.weigh();
}

}  // namespace nines
