// Impaired parts: the components that have failed, lack data or are under maintenance, and the load
// surges that are under way.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "studies/rare_events/sources.hpp"

namespace nines {

/// Names the branches that count a harm, by the time at which they were split off.
using Owner = double;
/// The trunk: the unbiased run from which branches are split off.
inline constexpr Owner kTrunk = -std::numeric_limits<double>::infinity();
/// The owner of what was impaired when the run began. No branch has it.
inline constexpr Owner kBeforeTheRun = -1.0;

class ImpairedParts {
 public:
  struct Part {
    std::uint32_t part = 0;   ///< see SourceList
    std::uint32_t onset = 0;  ///< see SourceList
    Owner owner = 0.0;        ///< the time of the onset, or an earlier time if it was adopted
    bool is_up = false;       ///< no mode has failed: the component lacks data, or is away
    bool is_adopted = false;  ///< see Episodes::adopt
    bool operator==(const Part&) const = default;
  };

  ImpairedParts(const System& system, const SourceList& sources);
  void open(const Reading& reading);
  void copy_from(const ImpairedParts& other);
  /// Appends the parts that this instant has impaired. Returns the index of the first of them.
  std::size_t add_new(const Moment& moment);
  void set_adopted(std::size_t i, Owner owner);
  void drop_recovered(const Reading& reading);

  /// In the order of their onsets.
  const std::vector<Part>& all() const { return all_; }
  /// Returns nullopt if the part is not impaired.
  std::optional<Owner> owner_of(std::uint32_t part) const {
    const Owner owner = owners_[part];
    return owner == kNotImpaired ? std::nullopt : std::optional(owner);
  }
  bool is_surge(std::uint32_t part) const { return part >= sources_.components(); }
  bool has_data(std::uint32_t component, const Reading& reading) const;
  /// Returns the component that is under maintenance while the signal is false, if there is one.
  std::optional<std::uint32_t> away_by(SignalId signal) const;

 private:
  static constexpr Owner kNotImpaired = -2.0;
  std::optional<std::uint32_t> failed_mode(std::uint32_t component, const Reading& reading) const;
  bool is_up(std::uint32_t part, const Reading& reading) const;
  bool is_back(std::uint32_t part, const Reading& reading) const;
  void add(const Part& part);
  void clear();

  const Model& model_;
  const SourceList& sources_;
  std::vector<std::vector<SignalId>> data_;  ///< by part: each is false while data are missing
  std::vector<SignalId> present_;            ///< by part; kNone: it has no maintenance
  std::vector<std::uint32_t> with_work_;     ///< the components that have maintenance
  std::vector<Part> all_;
  std::vector<Owner> owners_;  ///< by part
};

}  // namespace nines
