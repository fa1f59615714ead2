#include "studies/study/merge.hpp"

#include <map>
#include <set>

#include <fmt/format.h>

#include "studies/study/resume.hpp"

namespace nines {
namespace {

void check_same_study(const StudyTexts& first, const Store& shard) {
  const StudyTexts texts = shard.texts();
  const char* const mismatch = texts.text != first.text                       ? "study"
                               : texts.topology_text != first.topology_text   ? "topology"
                               : texts.catalogue_text != first.catalogue_text ? "catalogue"
                               : texts.plan_seed                              ? "kind"
                                                                              : nullptr;
  if (mismatch != nullptr) {
    throw StoreError(
        fmt::format("{}: is of another {} than the first part; only parts of one study merge",
                    shard.path(), mismatch));
  }
  for (const auto& [name, content] : first.files.contents) {
    const auto it = texts.files.contents.find(name);
    if (it == texts.files.contents.end() || *it->second == *content) continue;
    throw StoreError(
        fmt::format("{}: was begun with another '{}' than the first part", shard.path(), name));
  }
}

/// Returns whether the shards were run without rare-event sampling, or nullopt if all predate it.
/// Throws `StoreError` if they disagree.
std::optional<bool> common_plain_runs_setting(const std::vector<Store>& shards) {
  std::optional<bool> plain;
  for (const Store& shard : shards) {
    const StudyTexts texts = shard.texts();
    if (texts.uses_legacy_stopping) continue;
    if (plain && *plain != texts.plain_runs_only) {
      throw StoreError(fmt::format(
          "{}: of this part and the first, one has rare-event sampling and one has none\n"
          "hint: run all parts with --plain, or none",
          shard.path()));
    }
    plain = texts.plain_runs_only;
  }
  return plain;
}

/// Returns the build and the input hash. Results with equal keys can be merged without a replay.
std::string provenance_key(const Store& store, const StoredDesign& design) {
  return design.build + " " + store.input_hash();
}

/// Collects results in the archives of a store. There is one archive for each study and build, so
/// that the shards of a design are merged there too.
class ArchiveCollector {
 public:
  explicit ArchiveCollector(Store& store) : store_(store) {}

  void add_design(const Store& source, const StoredDesign& design) {
    const StudyTexts texts = source.texts();
    const auto key =
        fmt::format("{} {} {}", provenance_key(source, design), texts.plain_runs_only, texts.text);
    auto it = archives_.find(key);
    if (it == archives_.end()) it = archives_.emplace(key, store_.create_archive(source)).first;
    it->second.copy_design(source, design.index, design.index);
  }

  void add_archives_of(const Store& shard) {
    for (const std::uint32_t number : shard.archive_numbers()) {
      const Store archive = shard.archive(number);
      for (const StoredDesign& design : archive.designs()) add_design(archive, design);
    }
  }

 private:
  Store& store_;
  std::map<std::string, Store> archives_;
};

/// Returns a shard, with blocks if any has some, if all blocks share one `provenance_key`; else
/// null.
const Store* find_shard_if_single_build(const std::vector<Store>& shards) {
  std::set<std::string> provenances;
  const Store* found = &shards.front();
  for (const Store& shard : shards) {
    for (const StoredDesign& design : shard.designs()) {
      if (design.releases.empty()) continue;
      if (provenances.empty()) found = &shard;
      provenances.insert(provenance_key(shard, design));
    }
  }
  return provenances.size() <= 1 ? found : nullptr;
}

void copy_all_results(Store& target, const std::vector<Store>& shards) {
  for (const Store& shard : shards) {
    for (const StoredDesign& design : shard.designs()) {
      if (design.releases.empty() && !design.stop_reason) continue;
      target.copy_design(shard, design.index, design.index);
    }
  }
}

/// Copies the results that this build reproduces, archives the rest, and returns their designs.
std::vector<std::uint32_t> copy_reproduced_results(Store& target, ArchiveCollector& collector,
                                                   const std::vector<Store>& shards,
                                                   DesignCache& designs,
                                                   const ReplayOptions& options) {
  std::vector<StoredResults> results;
  for (const Store& shard : shards) {
    for (const StoredDesign& design : shard.designs()) {
      if (!design.releases.empty()) results.push_back({shard, design.index, design.index});
    }
  }
  const std::vector<bool> reproduced = replay_blocks(designs, results, options);
  std::set<std::uint32_t> differing;
  for (std::size_t i = 0; i < results.size(); ++i) {
    const Store& shard = results[i].store;
    const std::uint32_t design = results[i].current_index;
    if (reproduced[i]) {
      target.copy_design(shard, design, design);
      target.reopen_design(design);
    } else {
      collector.add_design(shard, shard.find_design(design).value());
      differing.insert(design);
    }
  }
  return {differing.begin(), differing.end()};
}

}  // namespace

MergedStore merge_stores(const std::string& path, const std::vector<Store>& shards,
                         const ReplayOptions& options) {
  const Store* const single_build_shard = find_shard_if_single_build(shards);
  LoadedStudy loaded =
      load_stored_study(single_build_shard != nullptr ? *single_build_shard : shards.front());
  const StudyTexts first = shards.front().texts();
  for (const Store& shard : shards) check_same_study(first, shard);
  const std::optional<bool> plain = common_plain_runs_setting(shards);
  if (single_build_shard == nullptr) {
    StudyTexts texts = with_current_rules(loaded.texts);
    texts.plain_runs_only = plain.value_or(false);
    loaded = load_study(std::move(texts));
  }
  DesignCache designs(loaded);
  MergedStore merged;
  Store::create(path, loaded, {}, [&](Store& target) {
    ArchiveCollector collector(target);
    for (const Store& shard : shards) collector.add_archives_of(shard);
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
