// Failure sets: the parts that do harm together, and about how likely that is. They are the minimal
// cut sets, and their counterparts for failed requests and lost writes.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "studies/rare_events/attribution/account.hpp"

namespace nines {

/// A failure mode or a trigger.
struct FailureMode {
  SlotId slot{};
  std::uint32_t onset = 0;  ///< see SourceList
  std::uint32_t part = 0;   ///< see SourceList
  double per_s = 0.0;       ///< about how often it happens, while its part is up
  bool is_random = true;    ///< false for a scheduled trigger, which cannot be forced
  bool any_time = true;     ///< it can happen at every age
  bool destroys_data = false;
  double of_part = 1.0;  ///< its share of the failures of its part
  double of_any = 0.0;   ///< its probability when any mode at all is forced
};

/// The figures in here steer where failures are forced. Wrong ones cost time, and bias no mean.
class FailureSets {
 public:
  static constexpr std::size_t kMostParts = 8;  ///< of a set that is followed
  FailureSets(const System& system, const SourceList& sources);

  /// Adds components, in their order, that do that harm together; see `Harms`.
  void add(std::size_t harm, const CutSet& parts);
  /// To be called after a change: finds how much each set matters, and so each onset.
  void weigh();
  /// Gives the sets of a harm so many times the attention that they have.
  void attend(std::size_t harm, double times) { attention_[harm] *= times; }
  double attention(std::size_t harm) const { return attention_[harm]; }
  /// About which share of a harm the sets from that one on make.
  double share_from(std::size_t first, std::size_t harm) const;

  struct Set {
    CutSet parts;
    std::vector<std::size_t> harms;
    double matters = 0.0;  ///< what one second of the set counts: more for harm that is rare
    double matters_to_data = 0.0;  ///< the same, if all its failures destroy data
  };
  const std::vector<Set>& all() const { return all_; }
  bool has(const CutSet& parts) const { return place_of_.contains(parts); }
  /// Whether these parts, or some of them, are known to do the harm.
  bool has_part_of(std::size_t harm, const CutSet& parts) const;
  bool does_harm_alone(std::uint32_t part) const;
  /// Whether the part is in a set with an impaired part of that owner.
  bool shares_set_with(std::uint32_t part, const ImpairedParts& impaired, Owner owner) const;
  /// Number of the sets of a harm.
  std::size_t count(std::size_t harm) const { return count_[harm]; }

  enum class Modes : std::uint8_t { all, destroying };
  /// About which share of the time all parts of the set are down.
  double likely(const Set& set, Modes modes = Modes::all) const;
  /// Mean time for which a failure leaves its component impaired.
  double lasts_s(const FailureMode& mode) const {
    return down_s_[mode.onset] + aftermath_s_[mode.onset];
  }
  /// Share of a window that failures of a component fill, on average, which begin in the window.
  double overlap(std::uint32_t component, double window_s, Modes modes = Modes::all) const;
  /// Whether a mode is among those. Of a component that destroys no data all modes are.
  bool is_among(const FailureMode& mode, Modes modes) const {
    return modes == Modes::all || mode.destroys_data || destroys_[mode.part] == 0;
  }
  /// The sets that a component is part of.
  const std::vector<std::uint32_t>& of(std::uint32_t component) const { return of_[component]; }
  const std::vector<FailureMode>& modes() const { return modes_; }
  /// Places in `modes`.
  const std::vector<std::uint32_t>& modes_of(std::uint32_t component) const {
    return modes_of_[component];
  }
  /// About which share of the time the known sets of a harm are down.
  double likely(std::size_t harm) const { return likely_[harm]; }

  /// About how much harm one onset does together with later failures, as it matters.
  double follows(std::uint32_t onset) const { return follows_[onset]; }
  /// Mean time for which a component is up and impaired after an onset: it lacks data, or is away.
  double aftermath_s(std::uint32_t onset) const { return aftermath_s_[onset]; }
  /// Mean time for which it is down before that, with the wait for a crew.
  double down_s(std::uint32_t onset) const { return down_s_[onset]; }
  /// Both means as runs have shown them. No failure is taken to be shorter than its repair.
  void set_times(std::uint32_t onset, double down_s, double aftermath_s);

  const UsualWaits& usual_waits() const { return usual_waits_; }
  void set_usual_waits(UsualWaits waits) { usual_waits_ = std::move(waits); }

 private:
  Modes modes_for(std::size_t harm) const;
  void add_mode(FailureMode mode);
  double follows(std::uint32_t component, double lasts_s, Modes modes) const;

  Harms harms_;
  UsualWaits usual_waits_;
  std::vector<FailureMode> modes_;
  std::vector<std::vector<std::uint32_t>> modes_of_;
  std::vector<std::uint8_t> destroys_;  ///< by component: one of its modes destroys data
  std::uint32_t components_;
  std::uint32_t first_part_onset_;
  std::vector<Set> all_;
  std::map<CutSet, std::uint32_t> place_of_;
  std::set<std::pair<std::size_t, std::uint32_t>> alone_;  ///< harm, and a component that does it
  std::vector<std::vector<std::uint32_t>> of_;
  // By harm.
  std::vector<std::size_t> count_;
  std::vector<double> attention_;
  std::vector<double> likely_;  ///< of all its sets
  // By onset.
  std::vector<double> aftermath_s_;
  std::vector<double> down_s_;
  std::vector<double> follows_;
};

}  // namespace nines
