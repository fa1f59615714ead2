#include "studies/planning/plan/plan_store.hpp"

#include <filesystem>

#include <fmt/format.h>

#include "engine/base/text.hpp"
#include "studies/sweeps/study_identity.hpp"

namespace nines {

ResumablePlanScheduler::ResumablePlanScheduler(PlanScheduler& plan, DesignCache& designs,
                                               Store& store)
    : inner_scheduler_(plan), store_(store) {
  for (std::uint32_t d = 0; d < designs.size(); ++d) {
    store.for_each_response_time_distribution(d, [&](const std::string& encoded) {
      decode_response_distributions(encoded, designs.get(d)->system->services);
    });
    store.for_each_block(d, [&](const BlockResult& block) {
      stored_blocks_[{d, block.block_index}] = block;
    });
  }
}

std::optional<BlockAssignment> ResumablePlanScheduler::next_assignment(std::uint32_t max_blocks) {
  while (!stored_blocks_.empty()) {
    const std::optional<BlockAssignment> next = inner_scheduler_.next_assignment(1);
    if (!next) return next;
    auto stored = stored_blocks_.extract({next->design_index, next->first_block});
    if (!stored) return next;
    inner_scheduler_.accept_simulated_blocks({std::move(stored.mapped())});
  }
  return inner_scheduler_.next_assignment(max_blocks);
}

void ResumablePlanScheduler::accept_simulated_blocks(std::vector<BlockResult> blocks) {
  store_.add_blocks(blocks);
  inner_scheduler_.accept_simulated_blocks(std::move(blocks));
}

Store open_plan_store(const std::string& path, const LoadedStudy& loaded) {
  if (!std::filesystem::exists(path)) return Store::create(path, loaded, {});
  const auto refuse = [&](const std::string& reason) {
    throw StoreError(fmt::format("{}: already exists; {}\nhint: use --store to choose another file",
                                 path, reason));
  };
  {
    const Store existing = Store::open(path, Store::Access::read);
    const StudySourceTexts stored_texts = existing.study_source_texts();
    const StudySourceTexts& current_texts = loaded.texts;
    if (!stored_texts.plan_seed) refuse("it holds the results of a study, not a plan");
    const StudyChange change = change_since(stored_texts, loaded);
    if (change == StudyChange::topology) {
      refuse(
          fmt::format("it holds the results of a different plan: the topology {} is not the one "
                      "that they were simulated with\n"
                      "hint: to continue, write 'topology: stored.yaml' in the plan, after sqlite3 "
                      "{} \"select value from study where key = 'topology'\" > stored.yaml",
                      loaded.base_topology->topology->name, shell_quote_path(path)));
    }
    if (change == StudyChange::simulation) refuse("it holds the results of a different plan");
    if (stored_texts.plan_seed != current_texts.plan_seed) refuse("its plan used a different seed");
    if (stored_texts.plan_horizon_s != current_texts.plan_horizon_s)
      refuse("its plan used a different --horizon");
    if (stored_texts.rare_event_sampling_disabled != current_texts.rare_event_sampling_disabled)
      refuse("its plan used a different --no-rare-events setting");
    if ((stored_texts.period == StudyPeriod::steady_state) !=
        (current_texts.period == StudyPeriod::steady_state))
      refuse("its plan used a different --steady-state setting");
  }
  return Store::open(path, Store::Access::write);
}

}  // namespace nines
