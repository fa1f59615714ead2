// Failure trial: injects one failure into an otherwise healthy system, and never repairs it.
#pragma once

#include <string>
#include <vector>

#include "engine/run/simulator.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

struct TrialOutcome {
  bool stays_down = false;
  double downtime_s = 0.0;
  std::string wait_reason = {};  ///< first wait after detection, such as "takeover"
  bool is_overloaded = false;    ///< the service stays down but serves some requests
  bool lacks_host = false;       ///< the service stays down and an evicted component has no host
};

/// Returns time 0 (the start of a week) and the time of peak load of each service with a profile.
std::vector<double> trial_start_times(const System& system);

/// Makes a run deterministic: delays take their means, and choices their most likely outcome.
/// Maintenance, scripted faults and surges never start.
class TypicalDraws final : public DrawHook {
 public:
  explicit TypicalDraws(const Model& model);
  void set_suppressed(SlotId slot, bool is_suppressed) {
    is_suppressed_[index(slot)] = is_suppressed;
  }
  /// If `is_random`, delays keep their drawn values instead of taking their means.
  void set_random_delays(bool is_random) { has_random_delays_ = is_random; }
  SlotId last_event() const { return last_event_; }

  void on_event_begin(double, SlotId slot) override { last_event_ = slot; }
  double override_duration_s(const DrawSite& site, DistributionId distribution,
                             double drawn_s) override;
  std::size_t override_choice(const DrawSite&, ReactionId, std::span<const double> weights,
                              std::size_t) override;

 private:
  const Model& model_;
  std::vector<bool> is_suppressed_;  ///< by slot: the event never fires
  bool has_random_delays_ = false;
  SlotId last_event_ = kNone<SlotId>;
};

class FailureTrial {
 public:
  /// Runs the healthy system until `start_s`, then holds the load constant.
  FailureTrial(const System& system, double start_s);

  /// Fails `modes` together. Returns one outcome per top-level service, valid until the next call.
  /// Attempt 0 uses the mean of each delay; other attempts draw the delays at random.
  const std::vector<TrialOutcome>& fail_permanently(const std::vector<ModeId>& modes,
                                                    std::uint64_t attempt = 0);
  /// True if any reaction responded to the last injected failure.
  bool has_reacted() const { return has_reacted_; }

 private:
  /// Advances until only background timers, such as those of backups and shifts, are pending.
  template <class BeforeStep>
  void run_until_settled(Simulator& run, const BeforeStep& before_step);
  bool has_work_pending(const Simulator& run) const;
  void add_downtime(double until_s);
  void classify_outcome(const CompiledService& service, TrialOutcome& outcome) const;

  const Model& model_;
  std::vector<const CompiledService*> services_;
  TypicalDraws draws_;
  Simulator healthy_run_;
  Simulator failed_run_;
  bool has_reacted_ = false;
  bool must_reset_ = true;           ///< `failed_run_` differs from `healthy_run_`
  std::vector<bool> is_background_;  ///< by slot: the timer is pending even without a failure
  std::vector<TrialOutcome> outcomes_;
};

}  // namespace nines
