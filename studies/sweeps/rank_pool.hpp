// Simulates blocks on the worker ranks of an MPI job. Rank 0 runs the command: each of its runner's
// threads sends an assignment to an idle rank, and waits for the blocks.
#pragma once

#include <deque>
#include <functional>
#include <future>
#include <mutex>

#include "studies/sweeps/mpi_session.hpp"
#include "studies/sweeps/rank_jobs.hpp"

namespace nines {

/// Before their first blocks, all ranks must reproduce those of one design. If their builds differ,
/// they must do so for every design.
class RankPool final : public BlockSource {
 public:
  /// On rank 0, while the others call `work_for_rank_pool`. `on_interrupt` is called if one of them
  /// is interrupted.
  RankPool(const MpiSession& mpi, std::function<void()> on_interrupt);

  /// Passes messages until `is_finished`, and then dismisses the ranks. Call it on the thread of
  /// the session, and use the pool from others.
  void serve(const std::function<bool()>& is_finished);

  unsigned worker_count() const override { return static_cast<unsigned>(mpi_.size() - 1); }
  std::unique_ptr<BlockSimulator> make_simulator() override;

 private:
  class RemoteSimulator;
  struct Request {
    DesignPtr design;
    RankJob job;
    std::optional<int> rank;  ///< nullopt: any
    std::promise<RankReply> reply = {};
  };
  struct Rank {
    std::weak_ptr<const CompiledDesign> design;  ///< of its last job
    std::optional<Request> request;              ///< nullopt: it is idle
  };

  std::future<RankReply> submit(Request request);
  /// Makes every rank reproduce a block of `design`, unless they have done so for another.
  void verify_ranks(const DesignPtr& design, const std::atomic<bool>& cancelled);
  void send_requests();
  void accept_reply(const MpiSession::Received& received);

  const MpiSession& mpi_;
  std::function<void()> on_interrupt_;
  bool are_builds_equal_;
  Cached<bool> are_ranks_verified_;
  std::vector<Rank> ranks_;  ///< only `serve` uses them; the first is not a worker
  std::mutex mutex_;
  std::deque<Request> waiting_;  ///< guarded by `mutex_`
};

/// On the other ranks: simulates what rank 0 asks for, until it is dismissed. Throws
/// std::runtime_error if rank 0 runs another version.
void work_for_rank_pool(const MpiSession& mpi, const std::atomic<bool>& interrupted);

}  // namespace nines
