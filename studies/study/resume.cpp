#include "studies/study/resume.hpp"

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "studies/study/study_scheduler.hpp"
#include "studies/version/version.hpp"

namespace nines {

LoadedStudy load_stored_study(const Store& store) {
  LoadedStudy loaded = load_study(store.texts());
  if (loaded.texts.plan_seed) {
    throw StoreError(fmt::format("{}: is the store of a plan\nhint: nines plan {} --store {}",
                                 store.path(), shell_quote_path(loaded.texts.path),
                                 shell_quote_path(store.path())));
  }
  if (!loaded.study) {
    throw StoreError(fmt::format("{}: its study no longer loads:\n{}", store.path(),
                                 format_study_errors(loaded)));
  }
  const std::vector<StoredDesign> stored = store.designs();
  const std::size_t count = loaded.study->designs.size();
  if (stored.empty() || stored.back().index >= count ||
      (store.archive_number() == 0 && stored.size() != count)) {
    throw StoreError(
        fmt::format("{}: is damaged: its designs are not those of its study", store.path()));
  }
  return loaded;
}

bool is_store_finished(Store& store, DesignCache& designs) {
  if (store.shard() == StoreShard{}) return store.count_finished_designs() == designs.size();
  return StudyScheduler(designs, &store, store.shard(), {}).is_done();
}

StudyTexts with_current_rules(StudyTexts texts) {
  // Releases with the old stopping rule had no rare-event sampling, so `--plain` was not a choice.
  if (texts.uses_legacy_stopping) texts.plain_runs_only = false;
  texts.uses_legacy_stopping = false;
  texts.warnings_widen_differences = true;
  return texts;
}

bool is_from_this_build(const Store& store, const StoredDesign& design, const LoadedStudy& study) {
  return design.build == build_id() && store.input_hash() == study.base->topology->input_hash;
}

std::optional<Store> move_to_archive(Store& store, const std::vector<std::uint32_t>& designs) {
  std::optional<Store> archive;
  store.in_transaction([&] {
    for (const std::uint32_t design : designs) {
      if (!archive) archive = store.create_archive(store);
      archive->copy_design(store, design, design);
      store.clear_design(design);
    }
  });
  return archive;
}

std::optional<Store> restart_unreproducible_designs(Store& store, const LoadedStudy& study,
                                                    DesignCache& designs,
                                                    const ReplayOptions& options) {
  std::vector<StoredResults> results;
  std::vector<std::uint32_t> previously_invalid;  // this release may accept them
  for (const StoredDesign& design : store.designs()) {
    if (design.releases.empty()) {
      if (design.stop_reason) previously_invalid.push_back(design.index);
    } else if (!design.stop_reason || !is_from_this_build(store, design, study)) {
      results.push_back({store, design.index, design.index});
    }
  }
  const std::vector<bool> reproduced = replay_blocks(designs, results, options);
  std::optional<Store> archive;
  store.in_transaction([&] {
    std::vector<std::uint32_t> differing;
    for (std::size_t i = 0; i < results.size(); ++i) {
      if (reproduced[i]) {
        store.reopen_design(results[i].stored_index);
      } else {
        differing.push_back(results[i].stored_index);
      }
    }
    archive = move_to_archive(store, differing);
    for (const std::uint32_t design : previously_invalid) store.clear_design(design);
    store.set_study(study, store.shard());
  });
  return archive;
}

}  // namespace nines
