#include "studies/planning/plan/stored_results.hpp"

#include <algorithm>

#include "studies/planning/plan/plan_store.hpp"
#include "studies/sweeps/resume.hpp"
#include "studies/sweeps/stored_design.hpp"
#include "studies/sweeps/study_estimates.hpp"

namespace nines {
namespace {

void add_stored_figures(std::size_t design, std::vector<NamedEstimate> figures,
                        StoredResults& results) {
  std::optional<double> is_met;
  for (const NamedEstimate& figure : figures) {
    if (figure.measure.starts_with("shown:"))
      is_met = std::min(is_met.value_or(1.0), figure.estimate.value);
  }
  if (is_met) figures.push_back({"", "objectives_met", {*is_met, *is_met, *is_met}});
  for (NamedEstimate& figure : figures) {
    if (figure.measure.contains(':') || figure.service_or_group.contains('/')) continue;
    StoredResults::Column& column =
        results.columns[{std::move(figure.service_or_group), std::move(figure.measure)}];
    column.resize(results.statuses.size());
    column[design] = figure.estimate;
  }
}

/// Renumbers a shard's blocks consecutively, which is valid because blocks are independent.
std::vector<NamedEstimate> figures_so_far(const Store& store, DesignCache& designs,
                                          std::uint32_t design) {
  DesignDriver result(designs.get(design));
  if (store.shard().count == 1) {
    resume_study_design(result, store, design);
  } else {
    store.for_each_response_time_distribution(design, [&](const std::string& encoded) {
      decode_response_distributions(encoded, result.design().system->services);
    });
    start_study_design(result);
    std::uint32_t next = 0;
    store.for_each_block(design, [&](BlockResult block) {
      if (block.runs > 0) block.block_index = next++;
      result.add_block(block);
    });
  }
  result.stop(StopReason::interrupt);
  if (!result.has_figures()) return {};
  return rows_to_store(designs, result);
}

std::string other_release_in(const Store& store) {
  for (const StoredDesignMetadata& design : store.designs()) {
    if (!design.is_of_this_release()) return design.simulator_versions;
  }
  return {};
}

StoredResults read_plan_results(Store& store) {
  LoadedStudy loaded = load_study_as_stored(store.study_source_texts());
  if (!loaded.study) throw StoreError(format_study_errors(loaded));
  loaded.study->campaign.seed = *loaded.texts.plan_seed;
  StoredResults results{
      std::make_shared<const LoadedStudy>(std::move(loaded)), {}, other_release_in(store)};
  DesignCache designs(*results.loaded);
  PlanScheduler plan(designs, nullptr);
  plan.assess_listed_designs();
  ResumablePlanScheduler(plan, designs, store).next_assignment(1);  // replays the stored blocks
  using Status = StoredResults::Status;
  results.statuses.resize(designs.size());
  for (const DesignAssessment& design : plan.result().designs) {
    results.statuses[design.design_index] = !design.invalid_reason.empty() ? Status::invalid
                                            : design.runs == 0             ? Status::waiting
                                            : design.status == DesignStatus::undecided
                                                ? Status::partial
                                                : Status::finished;
    if (design.runs > 0)
      add_stored_figures(design.design_index, flatten_estimates(design.estimates), results);
  }
  return results;
}

}  // namespace

std::size_t StoredResults::done_count() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(statuses, [](Status status) { return status >= Status::finished; }));
}

StoredResults read_stored_results(Store& store, const std::atomic<bool>& cancelled) {
  using Status = StoredResults::Status;
  if (store.study_source_texts().plan_seed) return read_plan_results(store);
  StoredResults results{std::make_shared<const LoadedStudy>(load_stored_study(store)),
                        store.shard(), other_release_in(store)};
  DesignCache designs(*results.loaded);
  results.statuses.resize(designs.size());
  for (const StoredDesignMetadata& design : store.designs()) {
    if (cancelled) break;
    std::vector<NamedEstimate> figures;
    if (design.stop_reason) figures = store.saved_estimates(design.index);
    try {
      if (figures.empty() && (design.stop_reason || !store.list_blocks(design.index).empty()))
        figures = figures_so_far(store, designs, design.index);
      if (!figures.empty())
        results.statuses[design.index] = design.stop_reason ? Status::finished : Status::partial;
    } catch (const InvalidDesignError&) {
      results.statuses[design.index] = Status::invalid;
    }
    add_stored_figures(design.index, std::move(figures), results);
  }
  return results;
}

}  // namespace nines
