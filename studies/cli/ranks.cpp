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

std::string packed_study(const LoadedStudy& loaded) {
  const StudyTexts& t = loaded.texts;
  ByteWriter out;
  out.text(version());
  for (const auto& [key, text] : kStudyTexts) out.text(t.*text);
  out.count(t.ends_in_doubt ? 1 : 0);
  out.count(t.plain ? 1 : 0);
  out.text(t.plan_seed ? std::to_string(*t.plan_seed) : "");
  out.count(t.files.contents.size());
  for (const auto& [name, content] : t.files.contents) {
    out.text(name);
    out.text(*content);
  }
  return out.take();
}

LoadedStudy unpacked_study(const std::string& told) {
  ByteReader in(told);
  if (const std::string theirs = in.text(); theirs != version()) {
    throw std::runtime_error(
        fmt::format("nines {} is installed here, and {} on rank 0", version(), theirs));
  }
  StudyTexts texts;
  for (const auto& [key, text] : kStudyTexts) texts.*text = in.text();
  texts.ends_in_doubt = in.count() != 0;
  texts.plain = in.count() != 0;
  if (const std::string seed = in.text(); !seed.empty()) texts.plan_seed = std::stoull(seed);
  for (std::size_t files = in.size(); files > 0; --files) {
    const std::string name = in.text();
    texts.files.contents[name] = std::make_shared<const std::string>(in.text());
  }
  in.end();
  LoadedStudy loaded = load_study(std::move(texts));
  if (!loaded.study) throw std::runtime_error("the study does not load here:\n" + render(loaded));
  loaded.study->campaign.seed = loaded.texts.plan_seed.value_or(loaded.study->campaign.seed);
  return loaded;
}

/// Prints the message and aborts the MPI job. Otherwise the other ranks would block forever.
[[noreturn]] void end_all_ranks(const MpiRanks& ranks, const std::string& message) {
  say("nines: {}\n", message);
  std::fflush(stderr);
  ranks.abort(kCouldNotFinish);
}

RankCheck compare_ranks(const MpiRanks& ranks, CompiledDesigns& designs) {
  return compare_ranks(
      designs, [&](std::uint64_t value) { return ranks.gathered(value); }, interrupted());
}

/// Sends the study to the other ranks, checks that all simulate alike, and assigns blocks.
bool lead_ranks(const MpiRanks& ranks, Leader& leader, const LoadedStudy& study,
                CompiledDesigns& designs) {
  try {
    ranks.shared(packed_study(study));
    const RankCheck check = compare_ranks(ranks, designs);
    if (!check.difference.empty()) end_all_ranks(ranks, check.difference);
    const std::atomic<bool> at_once = true;
    return ranks.lead(leader, check.was_interrupted ? at_once : interrupted());
  } catch (const std::exception& error) {
    end_all_ranks(ranks, error.what());
  }
}

void follow_rank_zero(const MpiRanks& ranks) {
  try {
    const std::string packed = ranks.shared({});
    if (packed.empty()) return;
    const LoadedStudy study = unpacked_study(packed);
    CompiledDesigns designs(study);
    if (study.texts.plan_seed) designs.judge_as_plan();
    compare_ranks(ranks, designs);  // rank 0 acts on the result
    ranks.follow(designs, interrupted());
  } catch (const std::exception& error) {
    end_all_ranks(ranks, fmt::format("rank {}: {}", ranks.rank(), error.what()));
  }
}

}  // namespace

int with_block_runner(unsigned threads, const std::function<int(const BlockRunner&)>& command) {
  const BlockRunner on_threads = [&](Leader& leader, const LoadedStudy&, CompiledDesigns& designs) {
    return run_on_threads(leader, designs, threads, interrupted());
  };
  if (!on_ranks()) return command(on_threads);
  if (!knows_ranks()) {
    throw std::runtime_error(
        "started as one of several ranks, but this nines was built without MPI");
  }
  const MpiRanks ranks;
  if (ranks.size() == 1) return command(on_threads);
  if (threads != 0) throw UsageError("--threads: every rank is one thread");
  take_time_to_stop();
  if (ranks.rank() != 0) {
    follow_rank_zero(ranks);
    return kDone;
  }
  bool has_led = false;
  const auto dismiss_waiting_ranks = [&] {
    if (!has_led) ranks.shared({});
  };
  try {
    const int exit_code =
        command([&](Leader& leader, const LoadedStudy& study, CompiledDesigns& designs) {
          has_led = true;
          return lead_ranks(ranks, leader, study, designs);
        });
    dismiss_waiting_ranks();
    return exit_code;
  } catch (...) {
    dismiss_waiting_ranks();
    throw;
  }
}

}  // namespace nines::cli
