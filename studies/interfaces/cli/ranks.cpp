#include "studies/interfaces/cli/ranks.hpp"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <future>
#include <stdexcept>

#include <fmt/format.h>

#include "studies/interfaces/cli/interruption.hpp"
#include "studies/interfaces/cli/options.hpp"
#include "studies/report/format/output.hpp"
#include "studies/sweeps/block_store.hpp"
#include "studies/sweeps/rank_pool.hpp"

namespace nines::cli {
namespace {

/// Prints the message and aborts the MPI job. Otherwise the other ranks would block forever.
[[noreturn]] void abort_all_ranks(const MpiSession& mpi, const std::string& message) {
  report::print_stderr("nines: {}\n", message);
  std::fflush(stderr);
  mpi.abort(kCouldNotFinish);
}

/// Returns whether all ranks were asked for the same work; if not, rank 0 says so. Only its command
/// is carried out, so any other would be dropped.
bool have_ranks_same_command(const MpiSession& mpi) {
  const std::string command = mpi.broadcast(command_line_text());
  std::error_code error;
  const std::string folder = std::filesystem::current_path(error).string();
  // A node may lack the folder of rank 0. But in another folder, a name may mean another file.
  const auto is_file_here = [&](const std::filesystem::path& word) {
    return word.is_relative() && std::filesystem::is_regular_file(word, error);
  };
  const bool has_own_files = mpi.broadcast(folder) != folder &&
                             std::ranges::any_of(command_line_arguments(), is_file_here);
  const std::vector<std::uint64_t> differs =
      mpi.all_gather(command != command_line_text() || has_own_files ? 1 : 0);
  const auto other = std::ranges::find(differs, 1U);
  if (other != differs.end() && mpi.rank() == 0) {
    report::print_stderr(
        "nines: rank {} has other arguments or files than rank 0, but all ranks share one study\n"
        "hint: give each rank the same command and folder; start separate studies without MPI\n",
        other - differs.begin());
  }
  return other == differs.end();
}

int coordinate_ranks(const MpiSession& mpi, const std::function<int(const Workers&)>& command) {
  RankPool ranks(mpi, request_interruption);
  std::future<int> exit_code = std::async(
      std::launch::async, command, Workers{.interrupted = &interrupt_flag(), .source = &ranks});
  try {
    ranks.serve(
        [&] { return exit_code.wait_for(std::chrono::seconds(0)) == std::future_status::ready; });
  } catch (const std::exception& error) {
    abort_all_ranks(mpi, error.what());
  }
  return exit_code.get();
}

}  // namespace

int run_with_workers(unsigned threads, const std::function<int(const Workers&)>& command) {
  if (!is_mpi_job()) return command({threads, &interrupt_flag()});
  if (!has_mpi_support()) {
    throw std::runtime_error("started as an MPI job, but nines was built without MPI support");
  }
  const MpiSession mpi;
  if (mpi.size() == 1) return command({threads, &interrupt_flag()});
  if (!have_ranks_same_command(mpi)) return kUsageError;
  if (threads != 0)
    throw report::UsageError("--threads cannot be used with MPI: each rank runs one thread");
  disable_forced_exit();
  if (mpi.rank() == 0) return coordinate_ranks(mpi, command);
  try {
    work_for_rank_pool(mpi, interrupt_flag());
  } catch (const std::exception& error) {
    abort_all_ranks(mpi, fmt::format("rank {}: {}", mpi.rank(), error.what()));
  }
  return kSuccess;
}

std::unique_ptr<BlockSource> use_block_store(const std::string& path, Workers& workers) {
  if (path.empty()) return nullptr;
  disable_forced_exit();
  auto store = std::make_unique<BlockStore>(path, workers.source);
  workers.source = store.get();
  return store;
}

void print_resume_hint(const std::string& store_path) {
  if (store_path.empty() || interrupted_exit_code() == 0) return;
  report::print_stderr("Progress is saved in {}. To resume, run the same command again.\n",
                       store_path);
}

}  // namespace nines::cli
