#include "studies/sweeps/rank_jobs.hpp"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/field_codec.hpp"
#include "engine/base/hash.hpp"
#include "studies/sweeps/design_description.hpp"

namespace nines {

template <class Codec>
void visit_fields(Codec& codec, RankJob& job) {
  codec(job.description, job.fingerprint, job.are_builds_equal, job.first_block, job.block_count);
}
template <class Codec>
void visit_fields(Codec& codec, BlockResult& block) {
  codec(block.runs, block.serialized_summary, block.new_response_time_distributions);
}

std::string serialize_job(RankJob job) {
  FieldWriter writer;
  writer(job);
  return writer.take_bytes();
}

RankReply deserialize_reply(const std::string& bytes) {
  RankReply reply;
  FieldReader{bytes}(reply.blocks, reply.error);
  return reply;
}

std::uint64_t fingerprint_of(const DesignPtr& design, bool are_builds_equal,
                             const std::atomic<bool>& interrupted) {
  constexpr std::uint32_t kBlocksOfOtherBuild = 8;
  const std::uint32_t planned = design->layout.blocks_before(design->layout.planned_runs);
  LocalSimulator simulator;
  std::string bytes;
  const auto add = [&](std::uint32_t first, std::uint32_t count) {
    for (const BlockResult& block : simulator.simulate({design, 0, first, count}, interrupted))
      bytes += block.serialized_summary;
  };
  add(0, are_builds_equal ? 1 : std::min(planned, kBlocksOfOtherBuild));
  if (!are_builds_equal && samples_rare_events(design->campaign.effort))
    add(kFirstRareEventBlock, 1);
  return interrupted ? 0 : stable_hash(bytes);
}

std::vector<BlockResult> RankWorker::simulate(const RankJob& job,
                                              const std::atomic<bool>& interrupted) {
  constexpr std::size_t kMaxKeptDesigns = 16;
  if (!job.description.empty()) {
    auto& known = design_by_description_;
    const auto same = std::ranges::find_if(
        known, [&](const auto& entry) { return entry.first == job.description; });
    if (same != known.end()) {
      known.splice(known.begin(), known, same);
    } else {
      if (known.size() == kMaxKeptDesigns) known.pop_back();
      known.emplace_front(job.description, design_from_description(job.description));
      const DesignPtr& design = known.front().second;
      if (job.fingerprint != 0 &&
          fingerprint_of(design, job.are_builds_equal, interrupted) != job.fingerprint &&
          !interrupted) {
        throw std::runtime_error(
            fmt::format("it simulates {} differently from rank 0\n"
                        "hint: install the same build of nines on all nodes",
                        design->topology->name));
      }
    }
    design_ = known.front().second;
    // If rank 0 has recompiled the design, it has lost the response times sent earlier.
    simulator_.resend_response_times();
  }
  if (job.block_count == 0) return {};
  std::vector<BlockResult> blocks =
      simulator_.simulate({design_, 0, job.first_block, job.block_count}, interrupted);
  std::erase_if(blocks, [](const BlockResult& block) { return block.is_cut_short; });
  return blocks;
}

std::string RankWorker::answer(const std::string& bytes, const std::atomic<bool>& interrupted) {
  RankReply reply;
  try {
    RankJob job;
    FieldReader{bytes}(job);
    if (!interrupted) reply.blocks = simulate(job, interrupted);
  } catch (const std::exception& error) {
    reply.error = error.what();
  }
  FieldWriter writer;
  writer(reply.blocks, reply.error);
  return writer.take_bytes();
}

}  // namespace nines
