// IncrementalEvaluator: updates the outputs of a large `SignalFunction` after a few inputs changed.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "engine/base/index_set.hpp"

namespace nines {

/// The outputs of a signal function, and which of them have changed. All start at 0.
class FunctionOutputs {
 public:
  FunctionOutputs(std::size_t signal_count, std::size_t number_count)
      : bits_(signal_count / 64 + 1),
        numbers_(number_count),
        changed_words_(bits_.size()),
        changed_numbers_(number_count) {}

  void set_signal(std::size_t i, bool value) {
    const std::uint64_t mask = std::uint64_t{1} << (i % 64);
    if (((bits_[i / 64] & mask) != 0) == value) return;
    bits_[i / 64] ^= mask;
    changed_words_.add(i / 64);
  }
  void set_number(std::size_t i, double value) {
    if (numbers_[i] == value) return;
    numbers_[i] = value;
    changed_numbers_.add(i);
  }

  const std::uint64_t* bits() const { return bits_.data(); }
  const double* numbers() const { return numbers_.data(); }
  /// Returns the index of each number that was given a new value since `forget_changes`.
  std::span<const std::uint32_t> changed_numbers() const { return changed_numbers_.indices(); }
  /// The same for the words of `bits`.
  std::span<const std::uint32_t> changed_words() const { return changed_words_.indices(); }
  void forget_changes() {
    changed_words_.clear();
    changed_numbers_.clear();
  }

 private:
  std::vector<std::uint64_t> bits_;
  std::vector<double> numbers_;
  IndexSet changed_words_;
  IndexSet changed_numbers_;
};

/// Keeps intermediate results between calls, so each thread needs its own. The outputs must equal
/// those of `SignalFunction::compute` bit for bit, whatever inputs came before. Otherwise results
/// would depend on which thread simulates a run.
class IncrementalEvaluator {
 public:
  virtual ~IncrementalEvaluator() = default;
  /// `changed_inputs` lists, in ascending order, the inputs that differ from the previous call, and
  /// all inputs in the first call. `outputs` still holds the results of the previous call.
  virtual void update(const std::uint64_t* input_bits,
                      std::span<const std::uint32_t> changed_inputs, FunctionOutputs& outputs) = 0;

  /// Returns the inputs that decide one boolean output and the numbers that belong to it, as for
  /// one shard of many. Returns nullopt if they may be all inputs.
  virtual std::optional<std::vector<std::uint32_t>> inputs_of(std::size_t /*output*/) const {
    return std::nullopt;
  }
  /// Like `update`, for an output that has `inputs_of`. The others may be wrong until `update`.
  virtual void update_one(std::size_t /*output*/, const std::uint64_t* input_bits,
                          std::span<const std::uint32_t> changed_inputs, FunctionOutputs& outputs) {
    update(input_bits, changed_inputs, outputs);
  }
};

}  // namespace nines
