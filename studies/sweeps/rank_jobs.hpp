// What rank 0 and a worker rank tell each other, and how the worker answers.
#pragma once

#include <atomic>
#include <string>
#include <vector>

#include "studies/simulation/run/block_simulator.hpp"

namespace nines {

struct RankJob {
  std::string description;  ///< of the design; empty: that of this rank's last job
  /// If not 0, the design's `fingerprint_of` on rank 0, which this rank must reproduce.
  std::uint64_t fingerprint = 0;
  bool are_builds_equal = true;
  std::uint32_t first_block = 0;
  std::uint32_t block_count = 0;
};

struct RankReply {
  std::vector<BlockResult> blocks;  ///< fewer than were asked for if the rank was interrupted
  std::string error;
};

std::string serialize_job(RankJob job);
RankReply deserialize_reply(const std::string& bytes);

/// Returns a hash of a design's first block or, unless `are_builds_equal`, of several blocks: a
/// changed rate of a rare failure leaves many blocks unchanged. Returns 0 if interrupted.
std::uint64_t fingerprint_of(const DesignPtr& design, bool are_builds_equal,
                             const std::atomic<bool>& interrupted);

class RankWorker {
 public:
  /// Takes the output of `serialize_job`, and returns the input of `deserialize_reply`.
  std::string answer(const std::string& job, const std::atomic<bool>& interrupted);

 private:
  std::vector<BlockResult> simulate(const RankJob& job, const std::atomic<bool>& interrupted);

  DesignPtr design_;  ///< of the last job
  /// The latest first. They are kept for their plans of rare-event sampling.
  std::list<std::pair<std::string, DesignPtr>> design_by_description_;
  LocalSimulator simulator_;
};

}  // namespace nines
