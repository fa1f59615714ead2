// Which components take a service down at this moment: blame by set.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include <boost/dynamic_bitset.hpp>

#include "engine/run/memo.hpp"
#include "models/compiled/service.hpp"

namespace nines {

/// The components of a minimal cut, by index, in name order; where none is down, what the service
/// waits for, as kWait + the index among its waits, or one of the constants below; empty: the load
/// alone.
using CutSet = std::vector<std::uint32_t>;
inline constexpr std::uint32_t kWait = 0x80000000U;
/// A role is with a member that does not serve here, though another could, and nobody moves it.
inline constexpr std::uint32_t kMisplaced = 0xFFFFFFFFU;
/// One of so many sets that none is worth a name.
inline constexpr std::uint32_t kAnyOfMany = 0xFFFFFFFEU;
/// A component has no host, though one of its hosts is up.
inline constexpr std::uint32_t kNoHost = 0xFFFFFFFDU;
/// No member serves, and scaling has not added one yet.
inline constexpr std::uint32_t kNoMembers = 0xFFFFFFFCU;

/// Thins sets of components that are down. Holds a memory of what it has asked: one for each
/// thread.
class Cuts {
 public:
  enum class Roles : std::uint8_t {
    follow,  ///< at once: only what is down counts
    as_now,  ///< the members that have the roles at this moment must serve
  };
  /// Whether a component that is taken for well has all of its data, too.
  enum class Data : std::uint8_t { as_now, whole };
  Cuts(const Model& model, const std::vector<CompiledService>& services,
       Roles roles = Roles::follow, Data data = Data::as_now);

  /// The components of the service's support that are down, or up with less than their capacity.
  CutSet down(std::size_t service, const Reading& reading);
  void add_down(std::size_t service, const Reading& reading, CutSet& down);
  /// What else decides the cut: roles, data, load, what is waited for.
  std::vector<bool> flags(std::size_t service, const Reading& reading);
  /// What keeps the service down: minimal cuts among the components that are down, which share the
  /// blame evenly, every role following at once; if there is none, what the service waits for. The
  /// down set is thinned until nothing can be left out; where more is down than that needs, again
  /// and again, beginning with another component each time.
  std::vector<CutSet> minimal(std::size_t service, const CutSet& down, const Reading& reading);
  /// The first of them: in the order of `down`, each that it takes no part of is left out.
  CutSet thinned(std::size_t service, const CutSet& down, const Reading& reading);
  /// Whether a component that is down is part of a minimal cut: all others that the service can do
  /// without are left out first.
  bool keeps_down(std::size_t service, const CutSet& down, std::uint32_t component,
                  const Reading& reading);
  /// Whether more requests would be served if a component were well.
  bool fails_requests(std::size_t service, const CutSet& down, std::uint32_t component,
                      const Reading& reading);
  /// The components that may fail, and of which each would take the service down if it did now;
  /// none while it is down already.
  CutSet critical(std::size_t service, const CutSet& down, const Reading& reading);
  /// What decides that beside the down set: data and load, wherever roles are.
  void add_conditions(std::size_t service, const Reading& reading,
                      std::vector<std::uint32_t>& conditions);

 private:
  using Parts = boost::dynamic_bitset<>;  ///< by place in a service's support
  static constexpr std::size_t kMostEnough = 1'000;

  /// A set of numbers below a limit that is emptied at once, for one service after another.
  class Marks {
   public:
    explicit Marks(std::size_t size) : round_of_(size, 0) {}
    void clear() { ++round_; }
    bool has(std::size_t i) const { return round_of_[i] == round_; }
    /// False: it was in it.
    bool set(std::size_t i) { return std::exchange(round_of_[i], round_) != round_; }

   private:
    std::uint32_t round_ = 1;
    std::vector<std::uint32_t> round_of_;
  };
  /// What a service depends on; found when it is first asked about, since few of many go down.
  struct Inputs {
    bool found = false;
    Support::Parts support;
    /// The same; none where some of it may be up with less than its capacity.
    std::vector<ComponentId> whole_or_down;
    Parts may_fail;               ///< found when one more failure is asked about
    std::vector<SignalId> flags;  ///< what `could_be` reads of cells
    /// What it reads beside those and the components of its support that are down.
    std::vector<SignalId> others;
    std::set<std::size_t> evaluations;  ///< that decide it
  };
  const Inputs& inputs_of(std::size_t service);
  SignalId asked_of(std::size_t service) const {
    const CompiledService& of = services_[service];
    return roles_ == Roles::follow ? of.could_be : of.available;
  }
  void find_what_may_fail(Inputs& inputs) const;
  std::vector<SignalId> leaves_of(SignalId id, std::set<std::size_t>& evaluations);
  // Everything is found once; then only what changes, as in a simulator.
  bool stands(SignalId signal, const Reading& reading);
  bool find_whether_stands(SignalId signal, const Reading& reading);
  void look_again(std::size_t service, const CutSet& down, const Reading& reading);
  bool leaf(SignalId signal, const Reading& reading) const;
  void change(SignalId signal, bool value);
  /// Those of other services wait until these are asked about.
  void settle(std::size_t service);
  /// As if a component were well, or again as it is; `settle` then tells what follows.
  void pretend(std::uint32_t component, bool well, const Reading& reading);
  /// Takes the part for failed, too, until it is restored.
  bool stands_without(std::size_t service, std::size_t part);
  static constexpr std::size_t kMostThinned = 12;  ///< times
  CutSet needed_to_keep_down(std::size_t service, const CutSet& down, const Reading& reading);
  /// Why a member is missing although it has not failed itself.
  enum class Missing : std::uint8_t { without_host, without_host_or_not_started };
  /// Takes such members for running. Returns false if there are none.
  bool pretend_running(std::size_t service, Missing missing, const Reading& reading);
  CutSet cause_of_missing_members(std::size_t service, const CutSet& down, const Reading& reading);
  void add_members_away(std::size_t service, const Reading& reading, CutSet& cut);
  void restore(std::size_t service, std::span<const std::size_t> parts, const Reading& reading);
  Parts thinned_to_enough(std::size_t service, const Parts& up, const Parts& first,
                          const Reading& reading);
  bool is_down(const CompiledComponent& component, const Reading& reading) const;

  const Model& model_;
  const std::vector<CompiledService>& services_;
  Roles roles_;
  std::vector<std::vector<SignalId>> data_of_;  ///< by component, where these return with it
  std::vector<std::uint8_t> is_role_;           ///< by signal: taken to follow at once
  enum class Known : std::uint8_t { nothing, stands, falls };
  std::vector<Known> known_;               ///< by signal, as it was looked at last
  std::vector<std::uint32_t> not_well_;    ///< components that may be known otherwise than they are
  std::vector<std::uint8_t> is_not_well_;  ///< by component: it is among those
  std::vector<std::int32_t> sums_;         ///< by gate, of what is known
  std::vector<std::optional<Memo>> evaluated_;  ///< by evaluation; none: not asked for yet
  /// By evaluation: its outputs when they were last passed on; empty: some were asked for since.
  std::vector<std::vector<std::uint64_t>> passed_on_;
  std::vector<std::uint8_t> is_unsettled_;  ///< by evaluation: an input of it has changed
  std::vector<Inputs> inputs_;              ///< by service
  Marks seen_;                              ///< signals
  Marks support_;                           ///< components
  /// By service and conditions: sets of parts that keep it up, whatever else fails.
  std::map<std::vector<std::uint32_t>, std::vector<Parts>> enough_;
};

/// How people call the parts of a cut: "db-1", "db: takeover", "load".
std::vector<std::string> cut_names(const Model& model, const CompiledService& service,
                                   const CutSet& cut);

}  // namespace nines
