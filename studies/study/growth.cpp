#include "studies/study/growth.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "engine/run/blocks.hpp"
#include "studies/study/continuity.hpp"

namespace nines {
namespace {

void add_text_of(const Node& node, std::string& text) {
  text += static_cast<char>('0' + static_cast<int>(node.kind)) + node.text + "\n";
  for (const Node& item : node.items) add_text_of(item, text);
  for (const MapEntry& entry : node.entries) {
    add_text_of(entry.key, text);
    add_text_of(entry.value, text);
  }
  text += "\n";
}

/// All that a design changes in the topology: equal texts, equal designs.
std::string changes_of(const Study& study, std::size_t design) {
  std::vector<std::string> changes;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const auto& level = study.designs[design].levels[f];
    if (!level) continue;
    for (const Change& change : study.factors[f].levels[*level].changes) {
      std::string text;
      for (const std::string& key : change.path) text += key + "\n";
      text += change.renamed + "\n";
      add_text_of(change.value, text);
      changes.push_back(std::move(text));
    }
  }
  std::ranges::sort(changes);
  std::string all;
  for (const std::string& change : changes) all += change;
  return all;
}

/// Whether blocks of one are blocks of the other, where their designs are the same.
bool simulate_alike(const LoadedStudy& a, const LoadedStudy& b) {
  const Campaign& one = a.study->campaign;
  const Campaign& other = b.study->campaign;
  return have_same_inputs(a.texts, b.texts) && one.seed == other.seed &&
         one.horizon_s == other.horizon_s && one.steady_state == other.steady_state &&
         a.study->trim == b.study->trim;
}

/// Returns the numbers of a study's designs by `changes_of`.
std::multimap<std::string, std::uint32_t> designs_by_changes(const Study& study) {
  std::multimap<std::string, std::uint32_t> designs;
  for (std::uint32_t d = 0; d < study.designs.size(); ++d) designs.emplace(changes_of(study, d), d);
  return designs;
}

/// Accepts the blocks that a campaign would simulate itself. Its last block may have fewer runs.
BlockFilter blocks_for(const Campaign& campaign) {
  return [runs = campaign.runs, rare = samples_rare_events(campaign.sampling)](const BlockInfo& b) {
    if (b.block >= kFirstOlderBranchBlock) return rare && b.block >= kFirstBranchBlock;
    const std::uint64_t first = std::uint64_t{b.block} * kRunsPerBlock;
    return first < runs && b.runs == std::min<std::uint64_t>(kRunsPerBlock, runs - first);
  };
}

bool stop_alike(const Campaign& a, const Campaign& b) {
  return a.runs == b.runs && a.precision == b.precision && a.precision_of == b.precision_of &&
         a.sampling == b.sampling && a.confidence == b.confidence;
}

/// Stored results of a design of the new study.
struct ReusableResults {
  StoredResults results;
  std::size_t blocks = 0;       ///< that the new study can use
  bool stays_finished = false;  ///< nothing will be added, and this build wrote it
  bool is_usable = false;
};

std::vector<ReusableResults> find_candidates(const Store& store, const LoadedStudy& study) {
  const Campaign& campaign = study.study->campaign;
  const auto wanted = designs_by_changes(*study.study);
  const BlockFilter filter = blocks_for(campaign);
  std::vector<Store> sources{store};
  for (const std::uint32_t number : store.archives()) sources.push_back(store.archive(number));
  std::vector<ReusableResults> candidates;
  for (const Store& source : sources) {
    const LoadedStudy was = study_of(source);
    if (!simulate_alike(was, study)) continue;
    for (const StoredDesign& design : source.designs()) {
      const auto blocks = static_cast<std::size_t>(
          std::ranges::count_if(source.list_blocks(design.number), filter));
      if (blocks == 0) continue;
      const bool stays_finished = design.stopped_by && stop_alike(was.study->campaign, campaign) &&
                                  is_of_this_build(source, design, study);
      const auto [first, last] = wanted.equal_range(changes_of(*was.study, design.number));
      for (auto at = first; at != last; ++at) {
        candidates.push_back(
            {{source, design.number, at->second, filter}, blocks, stays_finished, stays_finished});
      }
    }
  }
  return candidates;
}

void find_usable(std::vector<ReusableResults>& candidates, const LoadedStudy& study,
                 const ReplayOptions& options) {
  std::vector<StoredResults> unchecked;
  for (const ReusableResults& candidate : candidates) {
    if (!candidate.stays_finished) unchecked.push_back(candidate.results);
  }
  CompiledDesigns designs(study);
  const std::vector<bool> reproduced = replay(designs, unchecked, options);
  std::size_t next = 0;
  for (ReusableResults& candidate : candidates) {
    if (!candidate.stays_finished) candidate.is_usable = reproduced[next++];
  }
}

/// Returns whether the current study has every block of the archived results.
bool is_duplicate(const StoredResults& archived, const Store& store) {
  bool has_all = true;
  archived.store.blocks_of(archived.number, [&](const StoredBlock& block) {
    const auto current = has_all ? store.block(archived.design, block.block) : std::nullopt;
    has_all = current && current->runs == block.runs && current->summary == block.summary;
  });
  return has_all;
}

/// Moves all results of the current study to a new archive.
std::optional<Store> archive_everything(Store& store) {
  std::vector<std::uint32_t> with_blocks;
  for (const StoredDesign& design : store.designs()) {
    if (!design.simulator.empty()) {
      with_blocks.push_back(design.number);
    } else if (design.stopped_by) {
      store.clear_design(design.number);
    }
  }
  return move_to_archive(store, with_blocks);
}

}  // namespace

bool have_same_inputs(const StudyTexts& a, const StudyTexts& b) {
  // A file that only one of them has belongs to designs that the other has not.
  const auto is_same = [&](const auto& file) {
    const auto other = b.files.contents.find(file.first);
    return other == b.files.contents.end() || *other->second == *file.second;
  };
  return a.topology_text == b.topology_text && a.catalogue_text == b.catalogue_text &&
         std::ranges::all_of(a.files.contents, is_same);
}

bool is_version_of(const LoadedStudy& now, const LoadedStudy& was) {
  if (!simulate_alike(was, now)) return false;
  if (std::ranges::equal(now.study->factors, was.study->factors, {}, &Factor::name,
                         &Factor::name)) {
    return true;
  }
  const auto known = designs_by_changes(*was.study);
  return std::ranges::any_of(designs_by_changes(*now.study),
                             [&](const auto& design) { return known.contains(design.first); });
}

StudyChange change_study(Store& store, const LoadedStudy& study, const ReplayOptions& options) {
  std::vector<ReusableResults> candidates = find_candidates(store, study);
  find_usable(candidates, study, options);
  std::map<std::uint32_t, const ReusableResults*> best;  // by design
  std::set<std::uint32_t> differing;
  for (const ReusableResults& candidate : candidates) {
    if (candidate.is_usable) {
      const ReusableResults*& so_far = best[candidate.results.design];
      if (so_far == nullptr || candidate.blocks > so_far->blocks) so_far = &candidate;
    } else if (candidate.results.store.archive_number() == 0) {
      differing.insert(candidate.results.design);
    }
  }
  StudyChange change;
  for (const std::uint32_t design : differing) {
    if (!best.contains(design)) change.restarted.push_back(design);
  }
  store.transact([&] {
    change.archive = archive_everything(store);
    for (ReusableResults& candidate : candidates) {
      Store& source = candidate.results.store;
      if (source.archive_number() == 0) source = change.archive.value();
    }
    store.set_study(study, {});
    for (const auto& [design, candidate] : best) {
      const StoredResults& results = candidate->results;
      store.copy_design(results.store, results.number, design, results.filter);
      if (!candidate->stays_finished) store.reopen(design);
      change.blocks_reused += candidate->blocks;
    }
    for (ReusableResults& candidate : candidates) {
      StoredResults& results = candidate.results;
      if (is_duplicate(results, store)) results.store.clear_design(results.number);
    }
  });
  if (change.archive && change.archive->designs().empty()) change.archive.reset();
  return change;
}

}  // namespace nines
