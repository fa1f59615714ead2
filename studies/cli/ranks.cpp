#include "studies/cli/ranks.hpp"

#include <cstdio>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/bytes.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/report/output.hpp"
#include "studies/study/replay.hpp"
#include "studies/version/version.hpp"

namespace nines::cli {
namespace {

std::string serialize_study(const LoadedStudy& loaded) {
  const StudyTexts& texts = loaded.texts;
  ByteWriter out;
  out.write_string(version());
  for (const auto& [key, member] : kStudyTextKeys) out.write_string(texts.*member);
  out.write_varint(texts.uses_legacy_stopping ? 1 : 0);
  out.write_varint(texts.plain_runs_only ? 1 : 0);
  out.write_string(texts.plan_seed ? std::to_string(*texts.plan_seed) : "");
  out.write_varint(texts.files.contents.size());
  for (const auto& [name, content] : texts.files.contents) {
    out.write_string(name);
    out.write_string(*content);
  }
  return out.take_bytes();
}

LoadedStudy deserialize_study(const std::string& bytes) {
  ByteReader in(bytes);
  if (const std::string coordinator_version = in.read_string(); coordinator_version != version()) {
    throw std::runtime_error(fmt::format("nines {} is installed here, and {} on rank 0", version(),
                                         coordinator_version));
  }
  StudyTexts texts;
  for (const auto& [key, member] : kStudyTextKeys) texts.*member = in.read_string();
  texts.uses_legacy_stopping = in.read_varint() != 0;
  texts.plain_runs_only = in.read_varint() != 0;
  if (const std::string seed = in.read_string(); !seed.empty()) texts.plan_seed = std::stoull(seed);
  for (std::size_t files_left = in.read_length(); files_left > 0; --files_left) {
    const std::string name = in.read_string();
    texts.files.contents[name] = std::make_shared<const std::string>(in.read_string());
  }
  in.expect_end();
  LoadedStudy loaded = load_study(std::move(texts));
  if (!loaded.study)
    throw std::runtime_error("the study does not load here:\n" + format_study_errors(loaded));
  loaded.study->campaign.seed = loaded.texts.plan_seed.value_or(loaded.study->campaign.seed);
  return loaded;
}

/// Prints the message and aborts the MPI job. Otherwise the other ranks would block forever.
[[noreturn]] void abort_all_ranks(const MpiSession& mpi, const std::string& message) {
  report::print_stderr("nines: {}\n", message);
  std::fflush(stderr);
  mpi.abort(kCouldNotFinish);
}

RankComparison compare_ranks(const MpiSession& mpi, DesignCache& designs) {
  return compare_ranks(
      designs, [&](std::uint64_t value) { return mpi.all_gather(value); }, interrupt_flag());
}

/// Sends the study to the other ranks, checks that all give identical results, and assigns blocks.
bool run_coordinator_rank(const MpiSession& mpi, BlockScheduler& scheduler,
                          const LoadedStudy& study, DesignCache& designs) {
  try {
    mpi.broadcast(serialize_study(study));
    const RankComparison comparison = compare_ranks(mpi, designs);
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
    if (study.texts.plan_seed) designs.enable_plan_mode();
    compare_ranks(mpi, designs);  // only rank 0 acts on the result
    mpi.run_worker(designs, interrupt_flag());
  } catch (const std::exception& error) {
    abort_all_ranks(mpi, fmt::format("rank {}: {}", mpi.rank(), error.what()));
  }
}

}  // namespace

int with_block_runner(unsigned threads, const std::function<int(const BlockRunner&)>& command) {
  const BlockRunner thread_runner = [&](BlockScheduler& scheduler, const LoadedStudy&,
                                        DesignCache& designs) {
    return run_on_threads(scheduler, designs, threads, interrupt_flag());
  };
  if (!is_mpi_job()) return command(thread_runner);
  if (!has_mpi_support()) {
    throw std::runtime_error(
        "started as one of several ranks, but this nines was built without MPI");
  }
  const MpiSession mpi;
  if (mpi.size() == 1) return command(thread_runner);
  if (threads != 0) throw report::UsageError("--threads: every rank is one thread");
  enable_graceful_stop();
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
        command([&](BlockScheduler& scheduler, const LoadedStudy& study, DesignCache& designs) {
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
