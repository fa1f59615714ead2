// Releases that are bad: a new version fails on every member that it has reached, until people or a
// check notice it and it is undone.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"

namespace nines {

/// The keys that say how releases go bad.
Parameter bad_releases();

/// What people do about a bad release: they notice it, and then they undo it.
struct Remedy {
  TimerId notice{};
  LawId noticed{};
  TimerId undo{};
  LawId undone{};
  CellId rests = kNone<CellId>;  ///< 0 while it may still reach more; none: nobody asks
};

/// A part of the reaction that does the work: it says when the next version begins and whom it has
/// reached.
class Release {
 public:
  struct Member {
    CellId right{};  ///< 0 while it has a version that fails
    TimerId shows{};
  };
  struct Plan {
    double bad = 0.0;        ///< share of the releases
    bool gets_ready = true;  ///< else the members that it has reached never return
    LawId shows{};           ///< from the return of a member until it fails
    Remedy remedy;
    LawId interval = kNone<LawId>;        ///< of checks; none: there are none
    std::vector<double> check_sees = {};  ///< by how many members fail: that a check is missed, too
    int stops_after = 1;                  ///< failed checks
    CellId failed_checks = kNone<CellId>;  ///< of this release; none: the first one stops it
    CellId check_failed = kNone<CellId>;   ///< not 0: the last one did; none: the same
    CellId stage{};
    TimerId check = kNone<TimerId>;
    MeasureId undone_count{};
    std::vector<Member> members;
  };
  explicit Release(Plan plan) : plan_(std::move(plan)) {}

  const Remedy& remedy() const { return plan_.remedy; }
  /// A new version is released; false: the last one is not undone yet.
  bool begin(Context& context) const;
  /// Whether members that have the new version do not get ready.
  bool is_stuck(const Reading& r) const;
  /// Whether failed checks hold it before they stop it; and whether one does now.
  bool may_be_held() const { return plan_.check_failed != kNone<CellId>; }
  bool is_held(const Reading& r) const;
  void reaches(Context& context, std::size_t member) const;
  /// `moves`: members are on their way to the new version. Else it has come as far as it goes.
  void rests_unless(Context& context, bool moves) const;
  /// What has happened: nothing that concerns the work, it goes no further, or the old version is
  /// back everywhere.
  enum class News : unsigned char { none, stopped, undone };
  /// `goes_on`: the release has not reached all members yet, so that it is checked.
  News wake(Context& context, Wake why, bool goes_on) const;
  void declare(RandomSources& sources) const;

 private:
  enum Stage : int { kGood, kBad, kStopped };
  void look_out(Context& context) const;
  News check(Context& context) const;
  News stop(Context& context) const;
  News undo(Context& context) const;

  Plan plan_;
};

/// What a component needs so that the work called `name` may bring it a bad version; before its
/// `usable` is made, to which this may add.
void prepare_release(CompiledComponent& component, const std::string& name,
                     const Settings& settings, std::vector<SignalId>& usable, ModelBuilder& model);
/// What blame by set calls an outage by a bad version.
void blame_releases(CompiledGroup& group);
/// None: this work releases nothing that may be bad.
std::optional<Release> compile_release(const std::string& name, CompiledGroup& group,
                                       const Settings& settings, double offered_per_s,
                                       ModelBuilder& model);
extern const Measure kReleasesUndone;

}  // namespace nines
