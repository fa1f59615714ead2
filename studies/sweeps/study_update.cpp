#include "studies/sweeps/study_update.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "engine/run/blocks.hpp"
#include "studies/sweeps/resume.hpp"
#include "studies/sweeps/study_identity.hpp"

namespace nines {
namespace {

/// Returns the indices of a study's designs, keyed as in `design_keys`.
std::multimap<std::string, std::uint32_t> designs_by_key(const LoadedStudy& study) {
  std::multimap<std::string, std::uint32_t> designs;
  for (std::string& key : design_keys(study))
    designs.emplace(std::move(key), static_cast<std::uint32_t>(designs.size()));
  return designs;
}

/// Returns a filter for the blocks that `campaign` would simulate. The last may have fewer runs.
BlockFilter make_block_filter(const Campaign& stored, const Campaign& campaign) {
  return [runs = campaign.runs, is_standard = stored.effort == Effort::standard,
          stays_standard = campaign.effort == Effort::standard,
          samples_rare =
              samples_rare_events(campaign.effort) &&
              has_brief_rare_event_sampling(stored) == has_brief_rare_event_sampling(campaign),
          has_same_confidence =
              stored.confidence == campaign.confidence](const StoredBlockMetadata& b) {
    if (b.index == kSolutionBlock) return true;
    if (b.index == kEventTrialBlock) return has_same_confidence;  // it holds intervals
    if (b.runs == 0) return samples_rare && is_standard == stays_standard;
    if (is_standard && stays_standard) return true;
    const std::uint64_t first = std::uint64_t{b.index} * kRunsPerBlock;
    return first < runs && b.runs == std::min<std::uint64_t>(kRunsPerBlock, runs - first);
  };
}

/// Stored results that a design of the new study might reuse.
struct ResultReuseCandidate {
  StoredDesignLocation results;
  std::size_t usable_block_count = 0;
  bool needs_no_more_runs = false;  ///< finished by this build, under the same stopping rule
  bool is_usable = false;
};

std::vector<ResultReuseCandidate> find_reusable_results(const Store& store,
                                                        const LoadedStudy& study) {
  const Campaign& campaign = study.study->campaign;
  const auto new_designs = designs_by_key(study);
  std::vector<Store> sources{store};
  for (const std::uint32_t number : store.archive_numbers())
    sources.push_back(store.open_archive(number));
  std::vector<ResultReuseCandidate> candidates;
  for (const Store& source : sources) {
    const LoadedStudy original = load_stored_study(source);
    if (!have_compatible_blocks(original, study)) continue;
    const std::vector<std::string> original_keys = design_keys(original);
    const BlockFilter filter = make_block_filter(original.study->campaign, campaign);
    const auto has_usable_runs = [&](const StoredBlockMetadata& block) {
      return block.index != kEventTrialBlock && filter(block);
    };
    for (const StoredDesignMetadata& design : source.designs()) {
      const auto blocks = static_cast<std::size_t>(
          std::ranges::count_if(source.list_blocks(design.index), has_usable_runs));
      if (blocks == 0) continue;
      const bool stays_finished = design.stop_reason &&
                                  have_same_stopping_rule(original.study->campaign, campaign) &&
                                  is_design_verified_by_this_build(source, design, study);
      const auto [first, last] = new_designs.equal_range(original_keys[design.index]);
      for (auto it = first; it != last; ++it) {
        candidates.push_back(
            {{source, design.index, it->second, filter}, blocks, stays_finished, stays_finished});
      }
    }
  }
  return candidates;
}

void mark_reproducible(std::vector<ResultReuseCandidate>& candidates, const LoadedStudy& study,
                       const ReplayVerificationOptions& options) {
  std::vector<StoredDesignLocation> unchecked;
  for (const ResultReuseCandidate& candidate : candidates) {
    if (!candidate.needs_no_more_runs) unchecked.push_back(candidate.results);
  }
  DesignCache designs(study);
  const std::vector<bool> reproduced = verify_by_replay(designs, unchecked, options);
  std::size_t next = 0;
  for (ResultReuseCandidate& candidate : candidates) {
    if (!candidate.needs_no_more_runs) candidate.is_usable = reproduced[next++];
  }
}

bool are_all_blocks_in_current_study(const StoredDesignLocation& archived, const Store& store) {
  bool has_all = true;
  archived.store.for_each_block(archived.stored_design_index, [&](const BlockResult& block) {
    const auto current =
        has_all ? store.find_block(archived.current_design_index, block.block_index) : std::nullopt;
    has_all = current && current->runs == block.runs &&
              current->serialized_summary == block.serialized_summary;
  });
  return has_all;
}

/// Moves all results of the current study to a new archive.
std::optional<Store> archive_all_results(Store& store) {
  std::vector<std::uint32_t> with_blocks;
  for (const StoredDesignMetadata& design : store.designs()) {
    if (!design.simulator_versions.empty()) {
      with_blocks.push_back(design.index);
    } else if (design.stop_reason) {
      store.delete_design_results(design.index);
    }
  }
  return archive_design_results(store, with_blocks);
}

}  // namespace

bool is_revision_of(const LoadedStudy& revised, const LoadedStudy& original) {
  if (!have_compatible_blocks(original, revised)) return false;
  if (revised.study->sweep == SweepKind::table && original.study->sweep == SweepKind::table)
    return true;
  if (std::ranges::equal(revised.study->factors, original.study->factors, {}, &Factor::name,
                         &Factor::name)) {
    return true;
  }
  const auto original_designs = designs_by_key(original);
  return std::ranges::any_of(designs_by_key(revised), [&](const auto& design) {
    return original_designs.contains(design.first);
  });
}

StudyUpdateResult update_stored_study(Store& store, const LoadedStudy& study,
                                      const ReplayVerificationOptions& options) {
  std::vector<ResultReuseCandidate> candidates = find_reusable_results(store, study);
  mark_reproducible(candidates, study, options);
  std::map<std::uint32_t, const ResultReuseCandidate*> best;  // by design index
  std::set<std::uint32_t> differing;
  for (const ResultReuseCandidate& candidate : candidates) {
    if (candidate.is_usable) {
      const ResultReuseCandidate*& best_so_far = best[candidate.results.current_design_index];
      if (best_so_far == nullptr || candidate.usable_block_count > best_so_far->usable_block_count)
        best_so_far = &candidate;
    } else if (candidate.results.store.archive_number() == 0) {
      differing.insert(candidate.results.current_design_index);
    }
  }
  StudyUpdateResult change;
  for (const std::uint32_t design : differing) {
    if (!best.contains(design)) change.restarted_designs.push_back(design);
  }
  store.in_transaction([&] {
    change.archive_of_old_results = archive_all_results(store);
    for (ResultReuseCandidate& candidate : candidates) {
      Store& source = candidate.results.store;
      if (source.archive_number() == 0) source = change.archive_of_old_results.value();
    }
    store.set_study(study, store.shard());
    for (const auto& [design, candidate] : best) {
      const StoredDesignLocation& results = candidate->results;
      store.copy_design(results.store, results.stored_design_index, design, results.block_filter);
      if (!candidate->needs_no_more_runs) store.mark_design_verified_and_unfinished(design);
      change.blocks_reused += candidate->usable_block_count;
    }
    for (ResultReuseCandidate& candidate : candidates) {
      StoredDesignLocation& results = candidate.results;
      if (are_all_blocks_in_current_study(results, store))
        results.store.delete_design_results(results.stored_design_index);
    }
  });
  if (change.archive_of_old_results && change.archive_of_old_results->designs().empty())
    change.archive_of_old_results.reset();
  return change;
}

}  // namespace nines
