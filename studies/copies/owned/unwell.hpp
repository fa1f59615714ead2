// Unwell parts: the components that have failed, lack data or are away for planned work.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/measure/observer.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

/// An onset makes a component unwell. Its number is that of a failure mode or, for planned work,
/// that of the component after all modes.
inline std::uint32_t onset_of_work(const Model& model, std::size_t component) {
  return static_cast<std::uint32_t>(model.modes.size() + component);
}
inline std::size_t onset_count(const Model& model) {
  return model.modes.size() + model.components.size();
}

class UnwellParts {
 public:
  static constexpr double kBefore = -1.0;  ///< as a time: before the count began
  struct Part {
    std::uint32_t component = 0;
    std::uint32_t onset = 0;
    double since_s = 0.0;
    bool is_up = false;  ///< no mode has failed: the component lacks data, or is away
    bool operator==(const Part&) const = default;
  };

  explicit UnwellParts(const System& system);
  void open(const Reading& reading);
  void copy_from(const UnwellParts& other);
  /// After each instant, first the one and then the other.
  void add_new(const Moment& moment);
  void drop_well(const Reading& reading);

  /// The oldest first.
  const std::vector<Part>& all() const { return all_; }
  /// None: the component is well.
  std::optional<double> since_s(std::uint32_t component) const {
    const double since_s = since_s_[component];
    return since_s == kWell ? std::nullopt : std::optional(since_s);
  }
  bool has_data(std::uint32_t component, const Reading& reading) const;
  /// The component that is away while the signal is false; none: the signal tells something else.
  std::optional<std::uint32_t> away_by(SignalId signal) const;

 private:
  static constexpr double kWell = -2.0;
  bool is_up(std::uint32_t component, const Reading& reading) const;
  bool is_back(std::uint32_t component, const Reading& reading) const;
  void add(const Part& part);
  void clear();

  const Model& model_;
  std::vector<std::vector<SignalId>> data_;  ///< by component: each is false while data are missing
  std::vector<SignalId> present_;            ///< by component; kNone: it has no planned work
  std::vector<std::uint32_t> with_work_;     ///< components
  std::vector<Part> all_;
  std::vector<double> since_s_;  ///< by component
};

}  // namespace nines
