// Tracks the impaired parts of a run: the components that have failed, are missing data or are
// under maintenance, and the load surges in progress.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "studies/rare_events/sources.hpp"

namespace nines {

/// Identifies the branches that count a harm (downtime, failed requests, lost data) by the time, in
/// seconds, at which they were split off.
using HarmOwner = double;
/// Owner that stands for the trunk: the unbiased run from which branches are split off.
inline constexpr HarmOwner kTrunk = -std::numeric_limits<double>::infinity();
/// Owner of the parts that were already impaired when the run began. No branch has this id.
inline constexpr HarmOwner kBeforeTheRun = -1.0;

class ImpairedParts {
 public:
  struct Part {
    std::uint32_t id = 0;     ///< index of the component or surge; see `RandomSourceList`
    std::uint32_t onset = 0;  ///< how it became impaired: failure mode, maintenance or surge
    HarmOwner owner = 0.0;    ///< time of the onset, or an earlier time if the part was adopted
    bool is_up = false;       ///< true if it is only missing data or under maintenance
    bool is_adopted = false;  ///< an older owner took over its harm; see episodes.hpp
    bool operator==(const Part&) const = default;
  };

  ImpairedParts(const System& system, const RandomSourceList& sources);
  void begin_run(const StateView& state_view);
  void copy_from(const ImpairedParts& other);
  /// Appends the parts that became impaired in this instant, and returns the index of the first.
  std::size_t add_newly_impaired(const Snapshot& snapshot);
  void set_adopted(std::size_t i, HarmOwner owner);
  void remove_recovered(const StateView& state_view);

  /// Returns the impaired parts in the order in which they became impaired.
  const std::vector<Part>& all() const { return parts_; }
  /// Returns the part's owner, or nullopt if the part is not impaired.
  std::optional<HarmOwner> owner_of(std::uint32_t part) const {
    const HarmOwner owner = owner_by_part_[part];
    return owner == kNotImpaired ? std::nullopt : std::optional(owner);
  }
  bool is_surge(std::uint32_t part) const { return part >= sources_.component_count(); }
  bool has_data(std::uint32_t component, const StateView& state_view) const;
  /// Returns the impaired component whose in-service signal is `signal`, or nullopt.
  std::optional<std::uint32_t> component_in_maintenance(SignalId signal) const;

 private:
  static constexpr HarmOwner kNotImpaired = -2.0;
  std::optional<std::uint32_t> failed_mode(std::uint32_t component,
                                           const StateView& state_view) const;
  bool is_up(std::uint32_t part, const StateView& state_view) const;
  bool has_data_and_is_in_service(std::uint32_t part, const StateView& state_view) const;
  void add(const Part& part);
  void clear();

  const Model& model_;
  const RandomSourceList& sources_;
  std::vector<std::vector<SignalId>> has_data_signals_;  ///< by part; false while data is missing
  std::vector<SignalId> in_service_signals_;             ///< by part; kNone: no maintenance
  std::vector<std::uint32_t> maintained_components_;
  std::vector<Part> parts_;
  std::vector<HarmOwner> owner_by_part_;
};

}  // namespace nines
