// Bad releases: a new version fails on every member that it reaches, until an operator or a canary
// check notices and the release is rolled back.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// Declares the `bad` key of an entry of `work`.
Parameter bad_release_key();

/// The two manual steps after a bad release: noticing it, then rolling it back.
struct RollbackTimers {
  TimerId notice_timer{};
  DistributionId notice_delay{};
  TimerId rollback_timer{};
  DistributionId rollback_time{};
  CellId settled = kNone<CellId>;  ///< 0 while more members may still fail; kNone: not tracked
};

/// The state of a release that may be bad. It is part of the `RollingUpdate` reaction, which
/// reports when a new version starts and which members have been updated.
class Release {
 public:
  struct Member {
    CellId version_ok{};  ///< 0 while the member runs a version that is failing
    TimerId failure_timer{};
  };
  struct Plan {
    double bad_probability = 0.0;    ///< per release
    bool becomes_ready = true;       ///< false: members with a bad version never return to service
    DistributionId failure_delay{};  ///< from a member's update until the bad version fails
    RollbackTimers rollback_timers;
    DistributionId check_interval = kNone<DistributionId>;  ///< kNone: no canary checks
    std::vector<double> detection_probability = {};  ///< per check, by number of failing members
    int failure_limit = 1;                     ///< number of failed checks that stop the release
    CellId failed_checks = kNone<CellId>;      ///< kNone if `failure_limit` is 1
    CellId last_check_failed = kNone<CellId>;  ///< kNone if `failure_limit` is 1
    CellId stage{};
    TimerId check_timer = kNone<TimerId>;
    MeasureId rollbacks{};
    std::vector<Member> members;
  };
  explicit Release(Plan plan) : plan_(std::move(plan)) {}

  const RollbackTimers& rollback_timers() const { return plan_.rollback_timers; }
  /// Starts a release and draws whether it is bad. Returns false if a bad one awaits its rollback.
  bool try_begin(Context& context) const;
  /// Returns true if the current version is bad and its members never become ready.
  bool is_stuck(const StateView& state) const;
  /// Returns true if a failed check first only pauses (holds) the rollout: `failure_limit` > 1.
  bool can_be_held() const { return plan_.last_check_failed != kNone<CellId>; }
  bool is_held(const StateView& state) const;
  void on_member_updated(Context& context, std::size_t member) const;
  /// Sets `settled` to 1 unless the rollout is advancing or an updated member has yet to fail.
  void report_progress(Context& context, bool is_advancing) const;
  /// The result of `wake`. `rolled_back` means that all members have the old version again.
  enum class ReleaseEvent : unsigned char { none, stopped, rolled_back };
  /// Handles the release's timers. Canary checks run only while the rollout is `in_progress`.
  ReleaseEvent wake(Context& context, Wake why, bool in_progress) const;
  void declare_randomness(RandomSources& sources) const;

 private:
  enum Stage : int { kGood, kBad, kStopped };
  void start_detection(Context& context) const;
  ReleaseEvent run_check(Context& context) const;
  ReleaseEvent stop(Context& context) const;
  ReleaseEvent roll_back(Context& context) const;

  Plan plan_;
};

/// Lets the `work` entry `name` give `component` a bad version. Call before the component's
/// `usable` is built; a version that crashes adds a signal to `usable_conditions`.
void prepare_release(CompiledComponent& component, const std::string& name,
                     const Settings& settings, std::vector<SignalId>& usable_conditions,
                     ModelBuilder& model);
/// Registers the members' version signals as causes to which the group's outages are attributed.
void attribute_bad_releases(CompiledGroup& group);
/// Returns nullopt if the `work` entry has no `bad` key.
std::optional<Release> compile_release(const std::string& name, CompiledGroup& group,
                                       const Settings& settings, double offered_per_s,
                                       ModelBuilder& model);
extern const Measure kReleasesRolledBack;

}  // namespace nines
