#include "studies/study/merge.hpp"

#include <map>
#include <set>

#include <fmt/format.h>

#include "studies/study/continuity.hpp"

namespace nines {
namespace {

void check_same_study(const StudyTexts& first, const Store& part) {
  const StudyTexts texts = part.texts();
  const char* const other = texts.text != first.text                       ? "study"
                            : texts.topology_text != first.topology_text   ? "topology"
                            : texts.catalogue_text != first.catalogue_text ? "catalogue"
                            : texts.plan_seed                              ? "kind"
                                                                           : nullptr;
  if (other != nullptr) {
    throw StoreError(
        fmt::format("{}: is of another {} than the first part; only parts of one study merge",
                    part.path(), other));
  }
  for (const auto& [name, content] : first.files.contents) {
    const auto at = texts.files.contents.find(name);
    if (at == texts.files.contents.end() || *at->second == *content) continue;
    throw StoreError(
        fmt::format("{}: was begun with another '{}' than the first part", part.path(), name));
  }
}

/// Returns whether the parts were run without rare-event sampling, or nullopt if all are from
/// before it existed. Throws StoreError if they disagree.
std::optional<bool> were_run_plain(const std::vector<Store>& parts) {
  std::optional<bool> plain;
  for (const Store& part : parts) {
    const StudyTexts texts = part.texts();
    if (texts.ends_in_doubt) continue;
    if (plain && *plain != texts.plain) {
      throw StoreError(fmt::format(
          "{}: of this part and the first, one has rare-event sampling and one has none\n"
          "hint: run all parts with --plain, or none",
          part.path()));
    }
    plain = texts.plain;
  }
  return plain;
}

/// Equal for results that may be joined without a replay.
std::string origin_of(const Store& store, const StoredDesign& design) {
  return design.build + " " + store.input_hash();
}

/// Collects results in the archives of a store: one archive for each study and simulator, so that
/// the shards of a design come together there too.
class Archiver {
 public:
  explicit Archiver(Store& store) : store_(store) {}

  void add(const Store& from, const StoredDesign& design) {
    const StudyTexts texts = from.texts();
    const auto key = fmt::format("{} {} {}", origin_of(from, design), texts.plain, texts.text);
    auto at = archives_.find(key);
    if (at == archives_.end()) at = archives_.emplace(key, store_.new_archive(from)).first;
    at->second.copy_design(from, design.number, design.number);
  }

  void add_archives_of(const Store& part) {
    for (const std::uint32_t number : part.archives()) {
      const Store archive = part.archive(number);
      for (const StoredDesign& design : archive.designs()) add(archive, design);
    }
  }

 private:
  Store& store_;
  std::map<std::string, Store> archives_;
};

/// Returns a part that has blocks if all blocks are of one simulator, or else null.
const Store* part_of_the_one_simulator(const std::vector<Store>& parts) {
  std::set<std::string> origins;
  const Store* found = &parts.front();
  for (const Store& part : parts) {
    for (const StoredDesign& design : part.designs()) {
      if (design.simulator.empty()) continue;
      if (origins.empty()) found = &part;
      origins.insert(origin_of(part, design));
    }
  }
  return origins.size() <= 1 ? found : nullptr;
}

void join_as_they_are(Store& all, const std::vector<Store>& parts) {
  for (const Store& part : parts) {
    for (const StoredDesign& design : part.designs()) {
      if (design.simulator.empty() && !design.stopped_by) continue;
      all.copy_design(part, design.number, design.number);
    }
  }
}

/// Returns the designs of which results were archived.
std::vector<std::uint32_t> join_what_is_reproduced(Store& all, Archiver& archiver,
                                                   const std::vector<Store>& parts,
                                                   CompiledDesigns& designs,
                                                   const ReplayOptions& options) {
  std::vector<StoredResults> results;
  for (const Store& part : parts) {
    for (const StoredDesign& design : part.designs()) {
      if (!design.simulator.empty()) results.push_back({part, design.number, design.number});
    }
  }
  const std::vector<bool> reproduced = replay(designs, results, options);
  std::set<std::uint32_t> differing;
  for (std::size_t i = 0; i < results.size(); ++i) {
    const Store& part = results[i].store;
    const std::uint32_t design = results[i].design;
    if (reproduced[i]) {
      all.copy_design(part, design, design);
      all.reopen(design);
    } else {
      archiver.add(part, part.design(design).value());
      differing.insert(design);
    }
  }
  return {differing.begin(), differing.end()};
}

}  // namespace

MergedStore merge_stores(const std::string& path, const std::vector<Store>& parts,
                         const ReplayOptions& options) {
  const Store* const of_one_simulator = part_of_the_one_simulator(parts);
  LoadedStudy loaded = study_of(of_one_simulator != nullptr ? *of_one_simulator : parts.front());
  const StudyTexts first = parts.front().texts();
  for (const Store& part : parts) check_same_study(first, part);
  const std::optional<bool> plain = were_run_plain(parts);
  if (of_one_simulator == nullptr) {
    StudyTexts texts = with_current_rules(loaded.texts);
    texts.plain = plain.value_or(false);
    loaded = load_study(std::move(texts));
  }
  CompiledDesigns designs(loaded);
  MergedStore merged;
  Store::create(path, loaded, {}, [&](Store& all) {
    Archiver archiver(all);
    for (const Store& part : parts) archiver.add_archives_of(part);
    if (of_one_simulator != nullptr) {
      all.copy_study(*of_one_simulator);
      join_as_they_are(all, parts);
    } else {
      merged.restarted = join_what_is_reproduced(all, archiver, parts, designs, options);
    }
    // The leader marks the designs that now have all their blocks as finished.
    merged.progress = StudyLeader(designs, &all, {}, {}).progress();
  });
  return merged;
}

}  // namespace nines
