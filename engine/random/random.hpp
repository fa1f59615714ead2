// Counter-based random numbers: a draw is a pure function of (seed, run, random stream, index).
#pragma once

#include <cstdint>

#include "engine/base/hash.hpp"

namespace nines {

/// Identifies one draw. It forms the Philox counter (index, run, stream), and the seed is the key.
/// `stream` is the hash of a name; in a branch (a forked run), mixed with the branch id.
struct PhiloxDrawCounter {
  std::uint64_t stream = 0;
  std::uint32_t run_index = 0;
  std::uint32_t draw_index = 0;
};

/// Two independent 52-bit uniform numbers in (0, 1) from one Philox block. A failure mode uses the
/// first for a lifetime and the second for the repair that follows.
struct UniformPair {
  double first;
  double second;
};

/// Computes one block of Philox4x32-10 (Salmon et al., SC'11).
UniformPair draw_uniforms(std::uint64_t seed, PhiloxDrawCounter address);

/// Returns the random stream that replaces `stream` in a forked run. Branch 0 is the original run.
constexpr std::uint64_t stream_in_branch(std::uint64_t stream, std::uint64_t branch) {
  return branch == 0 ? stream : hash_mix(stream, branch);
}

}  // namespace nines
