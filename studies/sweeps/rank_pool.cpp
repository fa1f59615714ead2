#include "studies/sweeps/rank_pool.hpp"

#include <algorithm>
#include <chrono>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "studies/simulation/version/version.hpp"
#include "studies/sweeps/design_description.hpp"

namespace nines {
namespace {

/// A collective call.
bool have_ranks_same_build(const MpiSession& mpi) {
  if (const std::string of_first = mpi.broadcast(version()); of_first != version()) {
    throw std::runtime_error(fmt::format(
        "version mismatch: this rank runs nines {}, but rank 0 runs {}", version(), of_first));
  }
  const std::vector<std::uint64_t> builds = mpi.all_gather(stable_hash(build_id()));
  return std::ranges::count(builds, builds.front()) == mpi.size();
}

/// Returns no blocks if cancelled; the rank then becomes idle later.
std::vector<BlockResult> wait_for_blocks(std::future<RankReply> future,
                                         const std::atomic<bool>& cancelled) {
  while (future.wait_for(std::chrono::milliseconds(10)) != std::future_status::ready) {
    if (cancelled) return {};
  }
  RankReply reply = future.get();
  if (!reply.error.empty()) throw std::runtime_error(reply.error);
  return std::move(reply.blocks);
}

}  // namespace

class RankPool::RemoteSimulator final : public BlockSimulator {
 public:
  explicit RemoteSimulator(RankPool& pool) : pool_(pool) {}

 private:
  std::vector<BlockResult> simulate_as_written(const BlockAssignment& assignment,
                                               const std::atomic<bool>& cancelled) override {
    const DesignPtr& design = assignment.design;
    RankJob job{describe_design(*design), 0, pool_.are_builds_equal_, assignment.first_block,
                assignment.block_count};
    if (pool_.are_builds_equal_) {
      pool_.verify_ranks(design, cancelled);
    } else {
      const auto compute = [&] {
        const std::uint64_t fingerprint = fingerprint_of(design, false, cancelled);
        return cancelled ? std::nullopt : std::optional(fingerprint);
      };
      job.fingerprint = design->fingerprint.get(compute).value_or(0);
    }
    if (cancelled) return {};
    return wait_for_blocks(pool_.submit({design, std::move(job), std::nullopt}), cancelled);
  }

  RankPool& pool_;
};

RankPool::RankPool(const MpiSession& mpi, std::function<void()> on_interrupt)
    : mpi_(mpi),
      on_interrupt_(std::move(on_interrupt)),
      are_builds_equal_(have_ranks_same_build(mpi)),
      ranks_(static_cast<std::size_t>(mpi.size())) {}

std::unique_ptr<BlockSimulator> RankPool::make_simulator() {
  return std::make_unique<RemoteSimulator>(*this);
}

std::future<RankReply> RankPool::submit(Request request) {
  const std::lock_guard lock(mutex_);
  return waiting_.emplace_back(std::move(request)).reply.get_future();
}

void RankPool::verify_ranks(const DesignPtr& design, const std::atomic<bool>& cancelled) {
  are_ranks_verified_.get([&] {
    const RankJob job{describe_design(*design), fingerprint_of(design, true, cancelled)};
    std::vector<std::future<RankReply>> replies;
    for (int rank = 1; rank < mpi_.size() && !cancelled; ++rank)
      replies.push_back(submit({design, job, rank}));
    for (std::future<RankReply>& reply : replies) wait_for_blocks(std::move(reply), cancelled);
    return cancelled ? std::nullopt : std::optional(true);
  });
}

/// Prefers a rank that has the design already.
void RankPool::send_requests() {
  const std::lock_guard lock(mutex_);
  for (auto request = waiting_.begin(); request != waiting_.end();) {
    std::optional<std::size_t> chosen;
    for (std::size_t r = 1; r < ranks_.size(); ++r) {
      if (ranks_[r].request || (request->rank && *request->rank != static_cast<int>(r))) continue;
      if (!chosen || ranks_[r].design.lock() == request->design) chosen = r;
    }
    if (!chosen && !request->rank) return;
    if (!chosen) {
      ++request;
      continue;
    }
    Rank& rank = ranks_[*chosen];
    if (std::exchange(rank.design, request->design).lock() == request->design)
      request->job.description.clear();
    mpi_.send(static_cast<int>(*chosen), serialize_job(request->job));
    rank.request = std::move(*request);
    request = waiting_.erase(request);
  }
}

void RankPool::accept_reply(const MpiSession::Received& received) {
  Request request =
      std::exchange(ranks_.at(static_cast<std::size_t>(received.rank)).request, {}).value();
  RankReply reply = deserialize_reply(received.bytes);
  if (!reply.error.empty()) {
    reply.error = fmt::format("rank {}: {}", received.rank, reply.error);
  } else if (reply.blocks.size() < request.job.block_count) {
    on_interrupt_();
  }
  // The rank sends each distribution once, even if no thread waits for these blocks any more.
  for (const BlockResult& block : reply.blocks) {
    if (block.new_response_time_distributions.empty()) continue;
    decode_response_distributions(block.new_response_time_distributions,
                                  request.design->system->services);
  }
  request.reply.set_value(std::move(reply));
}

void RankPool::serve(const std::function<bool()>& is_finished) {
  const auto is_busy = [](const Rank& rank) { return rank.request.has_value(); };
  for (bool finished = false; !finished || std::ranges::any_of(ranks_, is_busy);) {
    finished = is_finished();
    if (!finished) send_requests();
    if (const auto received = mpi_.poll()) accept_reply(*received);
  }
  for (int rank = 1; rank < mpi_.size(); ++rank) mpi_.send(rank, {});
}

void work_for_rank_pool(const MpiSession& mpi, const std::atomic<bool>& interrupted) {
  have_ranks_same_build(mpi);
  RankWorker worker;
  while (true) {
    const auto received = mpi.poll();
    if (!received) continue;
    if (received->bytes.empty()) return;
    mpi.send(0, worker.answer(received->bytes, interrupted));
  }
}

}  // namespace nines
