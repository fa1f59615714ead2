#include "studies/sweeps/resume.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "studies/simulation/version/version.hpp"
#include "studies/sweeps/study_scheduler.hpp"

namespace nines {

LoadedStudy load_stored_study(const Store& store) {
  LoadedStudy loaded = load_study_as_stored(store.study_source_texts());
  if (loaded.texts.plan_seed) {
    throw StoreError(fmt::format(
        "{}: holds the results of a plan, not a study\nhint: nines plan {} --store {}",
        store.path(), shell_quote_path(loaded.texts.study_path), shell_quote_path(store.path())));
  }
  if (!loaded.study) {
    throw StoreError(fmt::format("{}: cannot load the stored study:\n{}", store.path(),
                                 format_study_errors(loaded)));
  }
  const std::vector<StoredDesignMetadata> stored = store.designs();
  const std::size_t count = loaded.study->designs.size();
  if (stored.empty() || stored.back().index >= count ||
      (store.archive_number() == 0 && stored.size() != count)) {
    throw StoreError(fmt::format("{}: is damaged: the stored designs do not match the stored study",
                                 store.path()));
  }
  return loaded;
}

bool is_finished_by_this_build(Store& store, const LoadedStudy& study) {
  const auto is_verified = [&](const StoredDesignMetadata& design) {
    return design.simulator_versions.empty() ||
           is_design_verified_by_this_build(store, design, study);
  };
  if (!std::ranges::all_of(store.designs(), is_verified)) return false;
  DesignCache designs(study);
  if (store.shard() == StoreShard{}) return store.count_finished_designs() == designs.size();
  return StudyScheduler(designs, &store, store.shard(), {}).is_done();
}

bool is_design_verified_by_this_build(const Store& store, const StoredDesignMetadata& design,
                                      const LoadedStudy& study) {
  return design.last_build_id == build_id() &&
         store.topology_hash() == study.base_topology->topology->input_hash;
}

std::optional<Store> archive_design_results(Store& store,
                                            const std::vector<std::uint32_t>& designs) {
  std::optional<Store> archive;
  store.in_transaction([&] {
    for (const std::uint32_t design : designs) {
      if (!archive) archive = store.create_archive(store);
      archive->copy_design(store, design, design);
      store.delete_design_results(design);
    }
  });
  return archive;
}

std::optional<Store> restart_unreproducible_designs(Store& store, const LoadedStudy& study,
                                                    DesignCache& designs,
                                                    const ReplayVerificationOptions& options) {
  std::vector<StoredDesignLocation> results;
  std::vector<std::uint32_t> previously_invalid;  // this version may find these designs valid
  for (const StoredDesignMetadata& design : store.designs()) {
    if (design.simulator_versions.empty()) {
      if (design.stop_reason) previously_invalid.push_back(design.index);
    } else if (!design.stop_reason || !is_design_verified_by_this_build(store, design, study)) {
      results.push_back({store, design.index, design.index});
    }
  }
  const std::vector<bool> reproduced = verify_by_replay(designs, results, options);
  std::optional<Store> archive;
  store.in_transaction([&] {
    std::vector<std::uint32_t> differing;
    for (std::size_t i = 0; i < results.size(); ++i) {
      if (reproduced[i]) {
        store.mark_design_verified_and_unfinished(results[i].stored_design_index);
      } else {
        differing.push_back(results[i].stored_design_index);
      }
    }
    archive = archive_design_results(store, differing);
    for (const std::uint32_t design : previously_invalid) store.delete_design_results(design);
    store.set_study(study, store.shard());
  });
  return archive;
}

}  // namespace nines
