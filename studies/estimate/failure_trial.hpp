// Failure trial: lets one failure happen in an otherwise healthy system, and never repairs it.
#pragma once

#include <string>
#include <vector>

#include "engine/run/simulate.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

struct TrialOutcome {
  bool stays_down = false;
  double down_s = 0.0;
  std::string waited_for = {};  ///< first, apart from the detection: "takeover"
  bool is_overloaded = false;   ///< it stays down although some requests are served
  bool lacks_host = false;      ///< it stays down while an evicted component has no host
};

/// Returns the start of a week, and the time of the peak load of each service with a load profile.
std::vector<double> times_of_interest(const System& system);

/// Takes chance out of a run: delays take their means, choices their most likely outcome. Planned
/// work, scripted faults and surges never begin.
class TypicalDraws final : public DrawHook {
 public:
  explicit TypicalDraws(const Model& model);
  void set_never(SlotId slot, bool is_never) { is_never_[index(slot)] = is_never; }
  /// Leaves delays as they were drawn.
  void keep_delays(bool keeps) { keeps_delays_ = keeps; }
  SlotId last_event() const { return last_event_; }

  void event_begins(double, SlotId slot) override { last_event_ = slot; }
  double duration_s(const DrawSite& site, LawId law, double drawn_s) override;
  std::size_t choice(const DrawSite&, ReactionId, std::span<const double> weights,
                     std::size_t) override;

 private:
  const Model& model_;
  std::vector<bool> is_never_;  ///< by slot
  bool keeps_delays_ = false;
  SlotId last_event_ = kNone<SlotId>;
};

class FailureTrial {
 public:
  /// Runs the healthy system until `start_s`, and holds the load at its level of that time.
  FailureTrial(const System& system, double start_s);

  /// Fails the modes together. Returns one outcome for each service that is not a part of another,
  /// valid until the next call. Attempt 0 takes the mean of each delay; other attempts draw them.
  const std::vector<TrialOutcome>& fail_for_good(const std::vector<ModeId>& modes,
                                                 std::uint64_t attempt = 0);
  /// Whether anything reacted to the last failure.
  bool has_reacted() const { return has_reacted_; }

 private:
  /// Advances until only timers such as those of backups and shifts are pending.
  template <class BeforeStep>
  void settle(Simulator& run, const BeforeStep& before_step);
  bool has_work_pending(const Simulator& run) const;
  void add_downtime(double until_s);
  void judge(const CompiledService& service, TrialOutcome& outcome) const;

  const Model& model_;
  std::vector<const CompiledService*> services_;
  TypicalDraws draws_;
  Simulator healthy_;
  Simulator failed_;
  bool has_reacted_ = false;
  bool must_reset_ = true;           ///< `failed_` differs from `healthy_`
  std::vector<bool> is_background_;  ///< by slot: pending in the healthy system
  std::vector<TrialOutcome> outcomes_;
};

}  // namespace nines
