// Describes the discrete state of a run up to an exchange of equal members, as counters such as
// "active members among db-1 and db-2" or "members of web on host-3". Every state variable is
// counted, so no mechanism needs to be listed here.
// Members are equal if their settings and their place in the topology are equal.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/run/simulator.hpp"
#include "topologies/compiling/compile.hpp"

namespace nines {

class StateCounters {
 public:
  explicit StateCounters(const System& system);

  /// True if the variables of `model` have the ranges that the counters were made for.
  bool fits(const Model& model) const;

  /// Counters of one kind, such as those of two equal hosts, have the same meaning.
  std::uint32_t kind_of(std::uint32_t counter) const { return kind_by_counter_[counter]; }
  std::size_t kind_count() const { return has_signal_by_kind_.size(); }
  /// True if a signal reads the variable, so that it can decide whether a service is up.
  bool has_signal(std::uint32_t kind) const { return has_signal_by_kind_[kind]; }

  /// Returns the values that are counted: the variables of `state`, then for each reserve whether
  /// it is below each of a few levels. Uses `buffer` if there are reserves.
  const std::vector<std::int32_t>& values_in(const Model& model, const State& state,
                                             std::vector<std::int32_t>& buffer) const;
  /// Calls `visit` with each counter that includes `variable` while it has `value`.
  template <class Visit>
  void for_each_counter(std::size_t variable, int value, const Visit& visit) const {
    for (const std::uint32_t row : rows_by_variable_[variable]) {
      visit(rows_[row].counter_by_value[static_cast<std::size_t>(value - rows_[row].min)]);
    }
  }
  /// Returns the value of each counter.
  std::vector<int> count(const std::vector<std::int32_t>& variables) const;
  /// Returns, by kind, the highest value of its counters.
  std::vector<int> highest_counts(const Model& model, const State& state) const;

 private:
  class Builder;
  /// The counters of variables that are counted together.
  struct Row {
    int min = 0;
    std::vector<std::uint32_t> counter_by_value;
  };
  std::vector<std::size_t> reserves_;  ///< the fluids that start full
  std::vector<Row> rows_;
  std::vector<std::vector<std::uint32_t>> rows_by_variable_;
  std::vector<std::uint32_t> kind_by_counter_;
  std::vector<bool> has_signal_by_kind_;
};

}  // namespace nines
