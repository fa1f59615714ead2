#include "studies/cli/ranks.hpp"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/bytes.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/report/format/output.hpp"
#include "studies/study/replay.hpp"
#include "studies/version/version.hpp"

namespace nines::cli {
namespace {

std::string serialize_study(const LoadedStudy& loaded) {
  const StudySourceTexts& texts = loaded.texts;
  ByteWriter out;
  out.write_string(version());
  for (const auto& [key, member] : kStudyTextKeys) out.write_string(texts.*member);
  out.write_varint(texts.rare_event_sampling_disabled ? 1 : 0);
  out.write_varint(static_cast<std::uint64_t>(texts.period));
  out.write_string(texts.plan_seed ? std::to_string(*texts.plan_seed) : "");
  out.write_varint(texts.data_files.contents.size());
  for (const auto& [name, content] : texts.data_files.contents) {
    out.write_string(name);
    out.write_string(*content);
  }
  return out.take_bytes();
}

LoadedStudy deserialize_study(const std::string& bytes) {
  ByteReader in(bytes);
  if (const std::string coordinator_version = in.read_string(); coordinator_version != version()) {
    throw std::runtime_error(
        fmt::format("version mismatch: this rank runs nines {}, but rank 0 runs {}", version(),
                    coordinator_version));
  }
  StudySourceTexts texts;
  for (const auto& [key, member] : kStudyTextKeys) texts.*member = in.read_string();
  texts.rare_event_sampling_disabled = in.read_varint() != 0;
  texts.period = static_cast<StudyPeriod>(in.read_varint());
  if (const std::string seed = in.read_string(); !seed.empty()) texts.plan_seed = std::stoull(seed);
  for (std::size_t files_left = in.read_item_count(); files_left > 0; --files_left) {
    const std::string name = in.read_string();
    texts.data_files.contents[name] = std::make_shared<const std::string>(in.read_string());
  }
  in.expect_end();
  LoadedStudy loaded = load_study_as_stored(std::move(texts));
  if (!loaded.study)
    throw std::runtime_error("cannot load the study on this rank:\n" + format_study_errors(loaded));
  loaded.study->campaign.seed = loaded.texts.plan_seed.value_or(loaded.study->campaign.seed);
  return loaded;
}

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

MpiRankConsistencyResult check_rank_results_agree(const MpiSession& mpi, DesignCache& designs) {
  return check_mpi_ranks_agree(
      designs, [&](std::uint64_t value) { return mpi.all_gather(value); }, interrupt_flag());
}

/// Sends the study to all MPI ranks, checks that their results agree, and hands out blocks of runs.
bool run_coordinator_rank(const MpiSession& mpi, RunBlockScheduler& scheduler,
                          const LoadedStudy& study, DesignCache& designs) {
  try {
    mpi.broadcast(serialize_study(study));
    const MpiRankConsistencyResult comparison = check_rank_results_agree(mpi, designs);
    if (!comparison.mismatch_message.empty()) abort_all_ranks(mpi, comparison.mismatch_message);
    const std::atomic<bool> stop_now = true;
    return mpi.run_coordinator(scheduler, comparison.was_interrupted ? stop_now : interrupt_flag());
  } catch (const std::exception& error) {
    abort_all_ranks(mpi, error.what());
  }
}

void run_worker_rank(const MpiSession& mpi) {
  try {
    const std::string bytes = mpi.broadcast({});
    if (bytes.empty()) return;
    const LoadedStudy study = deserialize_study(bytes);
    DesignCache designs(study);
    if (study.texts.plan_seed) designs.configure_for_design_selection();
    check_rank_results_agree(mpi, designs);  // only rank 0 acts on the result
    mpi.run_worker(designs, interrupt_flag());
  } catch (const std::exception& error) {
    abort_all_ranks(mpi, fmt::format("rank {}: {}", mpi.rank(), error.what()));
  }
}

}  // namespace

int run_with_threads_or_mpi(unsigned threads,
                            const std::function<int(const BlockRunner&)>& command) {
  const BlockRunner thread_runner = [&](RunBlockScheduler& scheduler, const LoadedStudy&,
                                        DesignCache& designs) {
    return run_on_threads(scheduler, designs, threads, interrupt_flag());
  };
  if (!is_mpi_job()) return command(thread_runner);
  if (!has_mpi_support()) {
    throw std::runtime_error("started as an MPI job, but nines was built without MPI support");
  }
  const MpiSession mpi;
  if (mpi.size() == 1) return command(thread_runner);
  if (!have_ranks_same_command(mpi)) return kUsageError;
  if (threads != 0)
    throw report::UsageError("--threads cannot be used with MPI: each rank runs one thread");
  disable_forced_exit();
  if (mpi.rank() != 0) {
    run_worker_rank(mpi);
    return kSuccess;
  }
  bool has_sent_study = false;
  const auto dismiss_waiting_ranks = [&] {
    if (!has_sent_study) mpi.broadcast({});
  };
  try {
    const int exit_code =
        command([&](RunBlockScheduler& scheduler, const LoadedStudy& study, DesignCache& designs) {
          has_sent_study = true;
          return run_coordinator_rank(mpi, scheduler, study, designs);
        });
    dismiss_waiting_ranks();
    return exit_code;
  } catch (...) {
    dismiss_waiting_ranks();
    throw;
  }
}

}  // namespace nines::cli
