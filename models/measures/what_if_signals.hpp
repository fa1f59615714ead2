// WhatIfSignals: re-evaluates gates and signal functions after assumptions about a few leaf signals
// (those of components, failure modes and state variables). It computes only the affected
// signals that the question depends on, so a question about one service or shard of many is cheap.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include "engine/contract/model.hpp"
#include "engine/run/signal_function_cache.hpp"
#include "models/measures/abnormal_signals.hpp"

namespace nines {

class WhatIfSignals {
 public:
  struct Mask {
    std::size_t word;  ///< the indices from 64 * word on
    std::uint64_t bits;
  };
  using SparseSet = std::vector<Mask>;  ///< in ascending order
  /// Everything between some signals and their leaves.
  struct Cone {
    SparseSet gates;
    SparseSet functions;
    /// Set if the cone is that of one output of its last function, and lacks its other inputs.
    std::optional<std::size_t> only_output;
  };
  /// A signal to evaluate, and the result of `find_inputs` for it.
  struct Target {
    SignalId signal = kNone<SignalId>;
    const Cone* cone = nullptr;
  };

  /// `actual` supplies the leaves' values. It must watch all leaves of the targets.
  WhatIfSignals(const Model& model, AbnormalSignalTracker& actual);

  /// Makes a leaf true whatever its actual value, so that it need not be watched. Call this first.
  void fix_as_true(SignalId leaf) { flags_[index(leaf)] |= kIsFixed; }
  bool is_fixed(SignalId leaf) const { return (flags_[index(leaf)] & kIsFixed) != 0; }
  /// Returns a key that is equal for signals whose results of `find_inputs` are equal.
  SignalId representative_of(SignalId signal);
  /// Returns what `signal` depends on, and appends its leaves to `leaves`.
  Cone find_inputs(SignalId signal, std::vector<SignalId>& leaves);

  /// Withdraws all assumptions, takes over the actual values, and returns the value of `target`.
  bool reset(const Target& target);
  void assume(SignalId leaf, bool value);
  void withdraw_assumption(SignalId leaf) {
    if ((flags_[index(leaf)] & kIsLeaf) != 0) set_value(leaf, actual_value(leaf));
  }
  /// Returns the value of the target of the last `reset`, under the current assumptions.
  bool evaluate();
  /// Returns a numeric output of that target's service, as of the last `evaluate`.
  double numeric_output(SignalFunctionId function, std::size_t i);

  std::uint64_t step_count() const { return step_count_; }  ///< a measure of work

 private:
  static constexpr std::uint8_t kIsTrue = 1;
  static constexpr std::uint8_t kIsComputed = 2;  ///< without it, `kIsTrue` has no meaning
  static constexpr std::uint8_t kIsFixed = 4;
  static constexpr std::uint8_t kIsAssumed = 8;   ///< listed in `assumed_leaves_`
  static constexpr std::uint8_t kIsVisited = 16;  ///< only within `find_inputs`
  static constexpr std::uint8_t kIsLeaf = 32;     ///< a leaf of some target
  static constexpr std::uint8_t kIsWide = 64;     ///< has an entry in `live_readers_`
  static constexpr std::uint8_t kIsGuard = 128;   ///< the first input of a computed guarded gate
  struct Function {
    SignalFunctionCache cache;
    bool has_inputs = false;  ///< the cache has their values, and follows them
    /// The outputs that were last propagated. Empty: propagate all again.
    std::vector<std::uint64_t> propagated_bits = {};
  };

  bool actual_value(SignalId leaf) const { return is_fixed(leaf) || actual_.value(leaf); }
  bool is_only_partly_needed(std::size_t function) const {
    return target_.cone->only_output &&
           function == model_.signals[index(target_.signal)].producer_index;
  }
  bool compute_once(SignalId id);
  bool compute(SignalId id);
  void set_value(SignalId id, bool value) {
    if ((flags_[index(id)] & (kIsComputed | kIsTrue)) ==
        (value ? kIsComputed : kIsComputed | kIsTrue))
      flip(id);
  }
  void flip(SignalId id);
  void enter_cone(const Cone& cone);
  std::optional<std::vector<std::uint32_t>> local_inputs_of(SignalId id);
  Function& function_at(std::size_t function);
  SignalFunctionCache::Result look_up(std::size_t function);
  void add_guarded_gate(std::uint32_t gate);
  void follow_guard(std::uint32_t gate, bool is_open);
  void propagate_outputs(std::size_t function);

  const Model& model_;
  AbnormalSignalTracker& actual_;
  std::vector<std::uint8_t> flags_;  ///< by signal
  std::vector<SignalId> assumed_leaves_;
  std::vector<std::int32_t> gate_input_sums_;         ///< by gate: total weight of its true inputs
  std::vector<std::unique_ptr<Function>> functions_;  ///< created on first use
  std::vector<std::uint64_t> stale_functions_;        ///< one bit each: an input has changed
  Target target_;
  std::vector<std::uint64_t> gates_in_cone_;  ///< one bit each
  /// One bit each: its sum has changed while it was outside the cone, and its output may be stale.
  std::vector<std::uint64_t> deferred_gates_;
  /// For a signal that many guarded gates read: its readers, without those whose guard is false.
  std::unordered_map<SignalId, std::vector<Signal::GateLink>> live_readers_;
  std::uint64_t step_count_ = 0;
};

}  // namespace nines
