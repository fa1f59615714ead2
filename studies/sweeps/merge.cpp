#include "studies/sweeps/merge.hpp"

#include <map>
#include <set>

#include <fmt/format.h>

#include "studies/sweeps/resume.hpp"
#include "studies/sweeps/study_identity.hpp"

namespace nines {
namespace {

void check_same_study(const LoadedStudy& first, const Store& shard) {
  const StudySourceTexts texts = shard.study_source_texts();
  const StudyChange change = change_since(texts, first);
  if (change <= StudyChange::presentation && !texts.plan_seed) return;
  for (const auto& [name, content] : first.texts.data_files.contents) {
    const auto it = texts.data_files.contents.find(name);
    if (it == texts.data_files.contents.end() || *it->second == *content) continue;
    throw StoreError(
        fmt::format("{}: was started with a different version of '{}' than the first shard",
                    shard.path(), name));
  }
  const char* mismatch = texts.catalogue_text == first.texts.catalogue_text ? "study" : "catalogue";
  if (texts.table_text != first.texts.table_text) mismatch = "table of designs";
  if (change == StudyChange::topology) mismatch = "topology";
  if (texts.plan_seed) mismatch = "store type (plan)";
  throw StoreError(fmt::format(
      "{}: has a different {} from the first shard; only shards of the same study can be merged",
      shard.path(), mismatch));
}

void check_same_sampling(const LoadedStudy& first, const Store& shard) {
  if (load_stored_study(shard).study->campaign.effort == first.study->campaign.effort) return;
  throw StoreError(
      fmt::format("{}: this shard and the first differ in whether they use rare-event sampling\n"
                  "hint: run either all shards or none with --no-rare-events",
                  shard.path()));
}

/// Returns the build and the input hash. Results with equal keys can be merged without a replay.
std::string build_and_input_hash_key(const Store& store, const StoredDesignMetadata& design) {
  return design.last_build_id + " " + store.topology_hash();
}

/// Collects results in the archives of a store. There is one archive for each study and build, so
/// that the shards of a design are merged there too.
class ResultArchiver {
 public:
  explicit ResultArchiver(Store& store) : target_store_(store) {}

  void archive_design(const Store& source, const StoredDesignMetadata& design) {
    const StudySourceTexts texts = source.study_source_texts();
    const auto key = fmt::format("{} {} {}", build_and_input_hash_key(source, design),
                                 texts.rare_event_sampling_disabled, texts.study_text);
    auto it = archive_by_study_and_build_.find(key);
    if (it == archive_by_study_and_build_.end())
      it = archive_by_study_and_build_.emplace(key, target_store_.create_archive(source)).first;
    it->second.copy_design(source, design.index, design.index);
  }

  void copy_archives_from(const Store& shard) {
    for (const std::uint32_t number : shard.archive_numbers()) {
      const Store archive = shard.open_archive(number);
      for (const StoredDesignMetadata& design : archive.designs()) archive_design(archive, design);
    }
  }

 private:
  Store& target_store_;
  std::map<std::string, Store> archive_by_study_and_build_;
};

/// Returns null if the shards' blocks come from different builds or inputs. Otherwise returns a
/// shard that has blocks, or the first shard if none has any.
const Store* representative_shard_if_builds_match(const std::vector<Store>& shards) {
  std::set<std::string> provenances;
  const Store* found = &shards.front();
  for (const Store& shard : shards) {
    for (const StoredDesignMetadata& design : shard.designs()) {
      if (design.simulator_versions.empty()) continue;
      if (provenances.empty()) found = &shard;
      provenances.insert(build_and_input_hash_key(shard, design));
    }
  }
  return provenances.size() <= 1 ? found : nullptr;
}

void copy_all_results(Store& target, const std::vector<Store>& shards) {
  for (const Store& shard : shards) {
    for (const StoredDesignMetadata& design : shard.designs()) {
      if (design.simulator_versions.empty() && !design.stop_reason) continue;
      target.copy_design(shard, design.index, design.index);
    }
  }
}

/// Copies the results that this build reproduces and archives the rest. Returns archived designs.
std::vector<std::uint32_t> copy_reproduced_results(Store& target, ResultArchiver& collector,
                                                   const std::vector<Store>& shards,
                                                   DesignCache& designs,
                                                   const ReplayVerificationOptions& options) {
  std::vector<StoredDesignLocation> results;
  for (const Store& shard : shards) {
    for (const StoredDesignMetadata& design : shard.designs()) {
      if (!design.simulator_versions.empty())
        results.push_back({shard, design.index, design.index});
    }
  }
  const std::vector<bool> reproduced = verify_by_replay(designs, results, options);
  std::set<std::uint32_t> differing;
  for (std::size_t i = 0; i < results.size(); ++i) {
    const Store& shard = results[i].store;
    const std::uint32_t design = results[i].current_design_index;
    if (reproduced[i]) {
      target.copy_design(shard, design, design);
      target.mark_design_verified_and_unfinished(design);
    } else {
      collector.archive_design(shard, shard.find_design(design).value());
      differing.insert(design);
    }
  }
  return {differing.begin(), differing.end()};
}

}  // namespace

StoreMergeResult merge_stores(const std::string& path, const std::vector<Store>& shards,
                              const ReplayVerificationOptions& options) {
  const Store* const single_build_shard = representative_shard_if_builds_match(shards);
  const LoadedStudy loaded = load_stored_study(shards.front());
  for (const Store& shard : shards) {
    check_same_study(loaded, shard);
    check_same_sampling(loaded, shard);
  }
  DesignCache designs(loaded);
  StoreMergeResult merged;
  Store::create(path, loaded, {}, [&](Store& target) {
    ResultArchiver collector(target);
    for (const Store& shard : shards) collector.copy_archives_from(shard);
    if (single_build_shard != nullptr) {
      target.copy_study_settings(*single_build_shard);
      copy_all_results(target, shards);
    } else {
      merged.restarted_designs =
          copy_reproduced_results(target, collector, shards, designs, options);
    }
    // Constructing the scheduler marks the designs that now have all their blocks as finished.
    merged.progress = StudyScheduler(designs, &target, {}, {}).progress();
  });
  return merged;
}

}  // namespace nines
