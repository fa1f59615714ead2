// Messages between the ranks of an MPI job. A build without MPI has a single rank.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace nines {

/// True if mpirun or srun started this process as one of several ranks.
bool is_mpi_job();
bool has_mpi_support();

/// Initialises MPI on construction and finalises it on destruction. Only its thread may use it.
class MpiSession {
 public:
  MpiSession();
  ~MpiSession();
  MpiSession(const MpiSession&) = delete;
  MpiSession& operator=(const MpiSession&) = delete;
  int rank() const { return rank_; }
  int size() const { return size_; }
  /// Returns the `message` of rank 0 on every rank.
  std::string broadcast(const std::string& message) const;
  /// Returns every rank's `value` on every rank, in rank order.
  std::vector<std::uint64_t> all_gather(std::uint64_t value) const;
  void send(int rank, const std::string& bytes) const;
  struct Received {
    int rank = 0;
    std::string bytes;
  };
  /// Returns a message from any rank, or nullopt after a short wait. A blocking receive would spin,
  /// and there may be more ranks than cores.
  std::optional<Received> poll() const;
  /// Terminates all ranks at once. Report the error before calling it.
  [[noreturn]] void abort(int exit_code) const;

 private:
  int rank_ = 0;
  int size_ = 1;
};

}  // namespace nines
