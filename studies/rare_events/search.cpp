#include "studies/rare_events/search.hpp"

#include <algorithm>
#include <cmath>

#include "engine/base/hash.hpp"
#include "studies/estimate/effort.hpp"
#include "studies/estimate/undersampled.hpp"
#include "studies/rare_events/attribution/attribution.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kSearchRun = 0xD0000000U;
constexpr double kGlance_us = 1.5e3;  // effort of a round that finds next to nothing
constexpr double kRound_us = 2e4;     // of any round, at most
constexpr std::size_t kNextToNone = 5;
constexpr std::size_t kEnoughFound = 300;  // outages of a service in one round
constexpr std::size_t kEnoughLosses = 30;
constexpr std::size_t kEachSet = 4;  // times that a round finds each set, on average
constexpr double kShorter = 3.0;     // lives of each round than of the last
constexpr std::size_t kMostOrders = 2'000;
constexpr int kMostRounds = 14;
constexpr std::uint64_t kMostSearches = 5;
constexpr double kNextToNothing = 0.01;  // of the downtime of any service, about

class SetSearch {
 public:
  SetSearch(const System& system, const SourceList& sources, const std::atomic<bool>& cancelled,
            FailureSets& sets)
      : system_(system),
        cancelled_(cancelled),
        sets_(sets),
        ledger_(system, sources, nullptr, questions_),
        found_in_all_(ledger_.harms.count()),
        after_s_(sources.onsets()),
        down_s_(after_s_.size()),
        onsets_(after_s_.size()) {
    ledger_.found = [this](std::size_t harm, const CutSet& parts) {
      if (is_done_[harm]) return;
      sets_.add(harm, parts);
      found_[harm] += parts.size() > 1 ? 1 : 0;
    };
    ledger_.is_known = [&sets](std::size_t harm, const CutSet& parts) {
      return sets.has_part_of(harm, parts);
    };
  }

  /// Lives get shorter round by round. Later searches leave out the rounds that found little.
  void search(std::uint64_t seed) {
    is_done_.assign(ledger_.harms.count(), false);
    std::vector<int> fruitful;
    for (const int round : rounds_) {
      const bool was_swamped = run(seed, round) > 0.6;
      bool goes_on = false;
      bool bore_fruit = false;
      for (std::size_t harm = 0; harm < is_done_.size(); ++harm) {
        found_in_all_[harm] += found_[harm];
        is_done_[harm] = is_done_[harm] || found_[harm] >= enough(harm);
        goes_on = goes_on || is_sought(harm);
        bore_fruit =
            bore_fruit || (ledger_.harms.is_downtime(harm) && 3 * found_[harm] >= kEnoughFound);
      }
      if (bore_fruit) fruitful.push_back(round);
      if (!goes_on || was_swamped) break;
    }
    if (!fruitful.empty()) rounds_ = fruitful;
    for (std::uint32_t i = 0; i < after_s_.size(); ++i) {
      const std::vector<Mode>& modes = system_.model->modes;
      const bool waits = i < modes.size() && modes[i].repair_start != RepairStart::at_once;
      const double count = std::max(1.0, onsets_[i]);
      sets_.set_times(i, waits ? down_s_[i] / count : 0.0, after_s_[i] / count);
    }
    sets_.weigh();
  }

  /// In a round of its own: until a wait is known as usual, it would be taken for that of a set.
  void learn_waits(std::uint64_t seed) {
    is_done_.assign(ledger_.harms.count(), true);
    ledger_.learns_waits = true;
    run(seed, 0);
    ledger_.learns_waits = false;
    sets_.set_usual_waits(ledger_.usual_waits);
  }

  /// Destroys the data of the members of a group, in random orders, until all of it is lost. Short
  /// lives hardly show that: the members are down by their other failures first.
  void destroy_data(std::size_t group, std::uint64_t seed) {
    std::vector<const FailureMode*> modes;
    for (const FailureMode& mode : sets_.modes()) {
      if (mode.destroys_data && ledger_.is_member[group][mode.part]) modes.push_back(&mode);
    }
    if (modes.empty() || !system_.groups[group].copies) return;
    const std::size_t loss = ledger_.harms.data_loss(group);
    is_done_.assign(ledger_.harms.count(), true);
    is_done_[loss] = false;
    found_.assign(is_done_.size(), 0);
    HarmAttribution harm(ledger_);
    Simulator simulator(*system_.model, {seed}, {&harm});
    for (std::uint32_t i = 0;
         i < std::min(kMostOrders, kEachSet * (2 + sets_.count(loss))) && !cancelled_; ++i) {
      const auto place = [&](const FailureMode* mode) {
        return mix(mix(seed, i), index(mode->slot));
      };
      std::sort(modes.begin(), modes.end(), [&](auto* a, auto* b) { return place(a) < place(b); });
      ledger_.clear();
      simulator.begin(kSearchRun + i);
      harm.open(simulator, Start::all_new);
      for (const FailureMode* mode : modes) {
        if (ledger_.amounts[loss] > 0 || harm.impaired().all().size() == FailureSets::kMostParts)
          break;
        simulator.inject(ModeId(mode->onset));
        harm.look(simulator.moment());
      }
    }
  }

  std::size_t found(std::size_t harm) const { return found_in_all_[harm]; }

 private:
  static std::vector<int> all_rounds() {
    std::vector<int> rounds;
    for (int round = 0; round < kMostRounds; ++round) rounds.push_back(round);
    return rounds;
  }
  std::size_t enough(std::size_t harm) const {
    const bool is_downtime = ledger_.harms.is_downtime(harm) && !system_.services[harm].part_of;
    return std::max(is_downtime ? kEnoughFound : kEnoughLosses, kEachSet * sets_.count(harm));
  }
  /// Other harm shows on the way to an outage, or by `destroy_data`.
  bool is_sought(std::size_t harm) const {
    const Harms& harms = ledger_.harms;
    if (is_done_[harm] || harm >= harms.data_loss(0)) return false;
    if (harm < harms.lost_writes(0)) return harms.is_downtime(harm);
    const CompiledGroup& group = system_.groups[harm - harms.lost_writes(0)];
    return group.copies && group.copies->counted();
  }
  bool is_worth_more() const {
    for (std::size_t harm = 0; harm < found_.size(); ++harm) {
      if (is_sought(harm) && found_[harm] >= kNextToNone && found_[harm] < enough(harm))
        return true;
    }
    return false;
  }

  /// Returns the mean share of the components that may fail which were impaired.
  double run(std::uint64_t seed, int round) {
    ledger_.clear();
    found_.assign(is_done_.size(), 0);
    HarmAttribution harm(ledger_);
    Simulator simulator(
        *system_.model,
        {seed, Start::all_new, Width::automatic, kYear_s, std::pow(kShorter, round)}, {&harm});
    std::uint32_t number = kSearchRun + static_cast<std::uint32_t>(round);
    const double event_us = effort_of_event_us(system_);
    // The more parts are down, the fewer states the evaluations have seen before.
    const double of_new_state =
        system_.model->evaluations.empty() ? 0.0 : std::max(2.0, 4.0 * event_us);
    double spent_us = 0.0;
    double look_at_us = ledger_.learns_waits ? 4.0 * kGlance_us : kGlance_us;
    double impaired = 0.0;
    int steps = 0;
    for (bool begins = true; !cancelled_.load(std::memory_order_relaxed);) {
      if (begins) {  // also where nothing is repaired, and all has failed
        simulator.begin(number += kMostRounds);
        harm.open(simulator, Start::all_new);
      }
      begins = !step(simulator, harm);
      const auto now = static_cast<double>(harm.impaired().all().size());
      impaired += now;
      ++steps;
      spent_us += event_us * (1.0 + of_new_state * std::max(0.0, now - 1.0));
      if (spent_us < look_at_us) continue;
      if (spent_us >= kRound_us || !is_worth_more()) break;
      look_at_us += kGlance_us;
    }
    double fallible = 0.0;
    for (std::uint32_t c = 0; c < system_.model->components.size(); ++c) {
      fallible += sets_.modes_of(c).empty() ? 0.0 : 1.0;
    }
    return impaired / std::max(1.0, steps * fallible);
  }

  /// Times are taken from the first onsets: later rounds drag them out.
  bool step(Simulator& simulator, HarmAttribution& harm) {
    constexpr double kEnoughOnsets = 30.0;
    const double before_s = simulator.now().now_s;
    if (!simulator.step(kNever)) return false;
    const double now_s = simulator.now().now_s;
    for (const ImpairedParts::Part& part : harm.impaired().all()) {
      if (onsets_[part.onset] >= kEnoughOnsets) continue;
      (part.is_up ? after_s_ : down_s_)[part.onset] += now_s - before_s;
    }
    harm.look(simulator.moment());
    for (const ImpairedParts::Part& part : harm.impaired().all()) {
      if (part.owner == now_s && onsets_[part.onset] < kEnoughOnsets) onsets_[part.onset] += 1.0;
    }
    return true;
  }

  const System& system_;
  const std::atomic<bool>& cancelled_;
  FailureSets& sets_;
  Questions questions_;
  Ledger ledger_;
  std::vector<int> rounds_ = all_rounds();
  // By harm.
  std::vector<bool> is_done_;
  std::vector<std::size_t> found_;  ///< in this round, of several parts
  std::vector<std::size_t> found_in_all_;
  // By onset.
  std::vector<double> after_s_;
  std::vector<double> down_s_;
  std::vector<double> onsets_;
};

}  // namespace

void add_cut_sets(const Topology& topology, const System& system, FailureSets& sets) {
  for (std::size_t s = 0; s < system.services.size(); ++s) {
    for (const CutSet& cut : small_cut_sets(topology, system, s)) sets.add(Harms::downtime(s), cut);
  }
}

std::vector<double> search_for_sets(const System& system, const SourceList& sources,
                                    std::uint64_t seed, const std::atomic<bool>& cancelled,
                                    FailureSets& sets) {
  std::vector<double> missing(system.services.size());
  SetSearch search(system, sources, cancelled, sets);
  if (!system.model->reactions.empty()) search.learn_waits(seed);
  for (std::size_t g = 0; g < system.groups.size(); ++g) search.destroy_data(g, seed);
  for (std::uint64_t i = 0; i < kMostSearches; ++i) {
    const std::size_t known = sets.all().size();
    search.search(seed + i);
    for (std::size_t s = 0; s < missing.size(); ++s) missing[s] = sets.share_from(known, s);
    const auto is_little = [](double share) { return share <= kNextToNothing; };
    if (std::all_of(missing.begin(), missing.end(), is_little)) break;
  }
  // The rule of three: a set with a larger share would have come up, at a confidence of 95 %.
  for (std::size_t s = 0; s < missing.size(); ++s) {
    if (search.found(s) > 0) missing[s] += 3.0 / static_cast<double>(search.found(s));
  }
  return missing;
}

}  // namespace nines
