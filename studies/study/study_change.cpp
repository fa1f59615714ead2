#include "studies/study/study_change.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "engine/run/blocks.hpp"
#include "studies/study/resume.hpp"

namespace nines {
namespace {

void append_canonical_text(const YamlValue& node, std::string& text) {
  text += static_cast<char>('0' + static_cast<int>(node.kind)) + node.text + "\n";
  for (const YamlValue& item : node.items) append_canonical_text(item, text);
  for (const MapEntry& entry : node.entries) {
    append_canonical_text(entry.key, text);
    append_canonical_text(entry.value, text);
  }
  text += "\n";
}

/// Returns a canonical text of the design's changes to the topology. Equal keys mean equal designs.
std::string design_key(const Study& study, std::size_t design) {
  std::vector<std::string> changes;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const auto& level = study.designs[design].levels[f];
    if (!level) continue;
    for (const DocumentChange& change : study.factors[f].levels[*level].changes) {
      std::string text;
      for (const std::string& segment : change.path) text += segment + "\n";
      text += change.new_key + "\n";
      append_canonical_text(change.value, text);
      changes.push_back(std::move(text));
    }
  }
  std::ranges::sort(changes);
  std::string key;
  for (const std::string& change : changes) key += change;
  return key;
}

/// True if equal designs of the two studies produce identical blocks.
bool have_compatible_blocks(const LoadedStudy& a, const LoadedStudy& b) {
  const Campaign& campaign_a = a.study->campaign;
  const Campaign& campaign_b = b.study->campaign;
  return have_same_inputs(a.texts, b.texts) && campaign_a.seed == campaign_b.seed &&
         campaign_a.horizon_s == campaign_b.horizon_s &&
         campaign_a.steady_state == campaign_b.steady_state && a.study->trim == b.study->trim;
}

/// Returns the indices of a study's designs, keyed by `design_key`.
std::multimap<std::string, std::uint32_t> designs_by_key(const Study& study) {
  std::multimap<std::string, std::uint32_t> designs;
  for (std::uint32_t d = 0; d < study.designs.size(); ++d) designs.emplace(design_key(study, d), d);
  return designs;
}

/// Returns a filter for the blocks that `campaign` would simulate. The last may have fewer runs.
BlockFilter make_block_filter(const Campaign& campaign) {
  return [runs = campaign.runs,
          samples_rare = samples_rare_events(campaign.sampling)](const BlockInfo& b) {
    if (b.index >= kFirstLegacyBranchBlock) return samples_rare && b.index >= kFirstBranchBlock;
    const std::uint64_t first = std::uint64_t{b.index} * kRunsPerBlock;
    return first < runs && b.runs == std::min<std::uint64_t>(kRunsPerBlock, runs - first);
  };
}

bool have_same_stopping_rule(const Campaign& a, const Campaign& b) {
  return a.runs == b.runs && a.precision == b.precision &&
         a.precision_measure == b.precision_measure && a.sampling == b.sampling &&
         a.confidence == b.confidence;
}

/// Stored results that a design of the new study might reuse.
struct ReusableResults {
  StoredResults results;
  std::size_t usable_blocks = 0;
  bool stays_finished = false;  ///< finished by this build, under the same stopping rule
  bool is_usable = false;
};

std::vector<ReusableResults> find_reusable_results(const Store& store, const LoadedStudy& study) {
  const Campaign& campaign = study.study->campaign;
  const auto new_designs = designs_by_key(*study.study);
  const BlockFilter filter = make_block_filter(campaign);
  std::vector<Store> sources{store};
  for (const std::uint32_t number : store.archive_numbers())
    sources.push_back(store.archive(number));
  std::vector<ReusableResults> candidates;
  for (const Store& source : sources) {
    const LoadedStudy original = load_stored_study(source);
    if (!have_compatible_blocks(original, study)) continue;
    for (const StoredDesign& design : source.designs()) {
      const auto blocks =
          static_cast<std::size_t>(std::ranges::count_if(source.list_blocks(design.index), filter));
      if (blocks == 0) continue;
      const bool stays_finished = design.stop_reason &&
                                  have_same_stopping_rule(original.study->campaign, campaign) &&
                                  is_from_this_build(source, design, study);
      const auto [first, last] = new_designs.equal_range(design_key(*original.study, design.index));
      for (auto it = first; it != last; ++it) {
        candidates.push_back(
            {{source, design.index, it->second, filter}, blocks, stays_finished, stays_finished});
      }
    }
  }
  return candidates;
}

void mark_reproducible(std::vector<ReusableResults>& candidates, const LoadedStudy& study,
                       const ReplayOptions& options) {
  std::vector<StoredResults> unchecked;
  for (const ReusableResults& candidate : candidates) {
    if (!candidate.stays_finished) unchecked.push_back(candidate.results);
  }
  DesignCache designs(study);
  const std::vector<bool> reproduced = replay_blocks(designs, unchecked, options);
  std::size_t next = 0;
  for (ReusableResults& candidate : candidates) {
    if (!candidate.stays_finished) candidate.is_usable = reproduced[next++];
  }
}

/// Returns whether the current study has every block of the archived results.
bool is_duplicate(const StoredResults& archived, const Store& store) {
  bool has_all = true;
  archived.store.for_each_block(archived.stored_index, [&](const StoredBlock& block) {
    const auto current =
        has_all ? store.find_block(archived.current_index, block.index) : std::nullopt;
    has_all = current && current->runs == block.runs && current->summary == block.summary;
  });
  return has_all;
}

/// Moves all results of the current study to a new archive.
std::optional<Store> archive_everything(Store& store) {
  std::vector<std::uint32_t> with_blocks;
  for (const StoredDesign& design : store.designs()) {
    if (!design.releases.empty()) {
      with_blocks.push_back(design.index);
    } else if (design.stop_reason) {
      store.clear_design(design.index);
    }
  }
  return move_to_archive(store, with_blocks);
}

}  // namespace

bool have_same_inputs(const StudyTexts& a, const StudyTexts& b) {
  // Ignore a file that only one study has: it belongs to designs that the other lacks.
  const auto is_same = [&](const auto& file) {
    const auto other = b.files.contents.find(file.first);
    return other == b.files.contents.end() || *other->second == *file.second;
  };
  return a.topology_text == b.topology_text && a.catalogue_text == b.catalogue_text &&
         std::ranges::all_of(a.files.contents, is_same);
}

bool is_version_of(const LoadedStudy& revised, const LoadedStudy& original) {
  if (!have_compatible_blocks(original, revised)) return false;
  if (std::ranges::equal(revised.study->factors, original.study->factors, {}, &Factor::name,
                         &Factor::name)) {
    return true;
  }
  const auto original_designs = designs_by_key(*original.study);
  return std::ranges::any_of(designs_by_key(*revised.study), [&](const auto& design) {
    return original_designs.contains(design.first);
  });
}

StudyChange change_study(Store& store, const LoadedStudy& study, const ReplayOptions& options) {
  std::vector<ReusableResults> candidates = find_reusable_results(store, study);
  mark_reproducible(candidates, study, options);
  std::map<std::uint32_t, const ReusableResults*> best;  // by design index
  std::set<std::uint32_t> differing;
  for (const ReusableResults& candidate : candidates) {
    if (candidate.is_usable) {
      const ReusableResults*& best_so_far = best[candidate.results.current_index];
      if (best_so_far == nullptr || candidate.usable_blocks > best_so_far->usable_blocks)
        best_so_far = &candidate;
    } else if (candidate.results.store.archive_number() == 0) {
      differing.insert(candidate.results.current_index);
    }
  }
  StudyChange change;
  for (const std::uint32_t design : differing) {
    if (!best.contains(design)) change.restarted_designs.push_back(design);
  }
  store.in_transaction([&] {
    change.archive = archive_everything(store);
    for (ReusableResults& candidate : candidates) {
      Store& source = candidate.results.store;
      if (source.archive_number() == 0) source = change.archive.value();
    }
    store.set_study(study, {});
    for (const auto& [design, candidate] : best) {
      const StoredResults& results = candidate->results;
      store.copy_design(results.store, results.stored_index, design, results.filter);
      if (!candidate->stays_finished) store.reopen_design(design);
      change.blocks_reused += candidate->usable_blocks;
    }
    for (ReusableResults& candidate : candidates) {
      StoredResults& results = candidate.results;
      if (is_duplicate(results, store)) results.store.clear_design(results.stored_index);
    }
  });
  if (change.archive && change.archive->designs().empty()) change.archive.reset();
  return change;
}

}  // namespace nines
