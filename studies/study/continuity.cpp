#include "studies/study/continuity.hpp"

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "studies/study/study_leader.hpp"
#include "studies/version/version.hpp"

namespace nines {

LoadedStudy study_of(const Store& store) {
  LoadedStudy loaded = load_study(store.texts());
  if (loaded.texts.plan_seed) {
    throw StoreError(fmt::format("{}: is the store of a plan\nhint: nines plan {} --store {}",
                                 store.path(), shell_path(loaded.texts.path),
                                 shell_path(store.path())));
  }
  if (!loaded.study) {
    throw StoreError(
        fmt::format("{}: its study no longer loads:\n{}", store.path(), render(loaded)));
  }
  const std::vector<StoredDesign> stored = store.designs();
  const std::size_t count = loaded.study->designs.size();
  if (stored.empty() || stored.back().number >= count ||
      (store.archive_number() == 0 && stored.size() != count)) {
    throw StoreError(
        fmt::format("{}: is damaged: its designs are not those of its study", store.path()));
  }
  return loaded;
}

bool is_finished(Store& store, CompiledDesigns& designs) {
  if (store.shard() == Shard{}) return store.designs_done() == designs.size();
  return StudyLeader(designs, &store, store.shard(), {}).over();
}

StudyTexts with_current_rules(StudyTexts texts) {
  // The releases that stopped in doubt had no rare-event sampling; nobody chose --plain.
  if (texts.ends_in_doubt) texts.plain = false;
  texts.ends_in_doubt = false;
  texts.warnings_widen_differences = true;
  return texts;
}

bool is_of_this_build(const Store& store, const StoredDesign& design, const LoadedStudy& study) {
  return design.build == build_id() && store.input_hash() == study.base->topology->input_hash;
}

std::optional<Store> move_to_archive(Store& store, const std::vector<std::uint32_t>& designs) {
  std::optional<Store> archive;
  store.transact([&] {
    for (const std::uint32_t design : designs) {
      if (!archive) archive = store.new_archive(store);
      archive->copy_design(store, design, design);
      store.clear_design(design);
    }
  });
  return archive;
}

std::optional<Store> restart_designs_that_differ(Store& store, const LoadedStudy& study,
                                                 CompiledDesigns& designs,
                                                 const ReplayOptions& options) {
  std::vector<StoredResults> results;
  std::vector<std::uint32_t> did_not_work;  // they may work in this release
  for (const StoredDesign& design : store.designs()) {
    if (design.simulator.empty()) {
      if (design.stopped_by) did_not_work.push_back(design.number);
    } else if (!design.stopped_by || !is_of_this_build(store, design, study)) {
      results.push_back({store, design.number, design.number});
    }
  }
  const std::vector<bool> reproduced = replay(designs, results, options);
  std::optional<Store> archive;
  store.transact([&] {
    std::vector<std::uint32_t> differing;
    for (std::size_t i = 0; i < results.size(); ++i) {
      if (reproduced[i]) {
        store.reopen(results[i].number);
      } else {
        differing.push_back(results[i].number);
      }
    }
    archive = move_to_archive(store, differing);
    for (const std::uint32_t design : did_not_work) store.clear_design(design);
    store.set_study(study, store.shard());
  });
  return archive;
}

}  // namespace nines
