#include "studies/plan/plan_store.hpp"

#include <filesystem>

#include <fmt/format.h>

#include "studies/study/study_change.hpp"

namespace nines {

ResumablePlan::ResumablePlan(PlanScheduler& plan, DesignCache& designs, Store& store)
    : plan_(plan), store_(store) {
  for (std::uint32_t d = 0; d < designs.size(); ++d) {
    store.for_each_distribution(d, [&](const std::string& encoded) {
      decode_responses(encoded, designs.get(d)->system->services);
    });
    store.for_each_block(d, [&](const StoredBlock& block) {
      stored_blocks_[{d, block.index}] = block;
    });
  }
}

std::optional<Assignment> ResumablePlan::next_assignment(std::uint32_t max_blocks) {
  while (!stored_blocks_.empty()) {
    const std::optional<Assignment> next = plan_.next_assignment(1);
    if (!next) return next;
    auto stored = stored_blocks_.extract({next->design, next->first_block});
    if (!stored) return next;
    plan_.add_blocks({std::move(stored.mapped())});
  }
  return plan_.next_assignment(max_blocks);
}

void ResumablePlan::add_blocks(std::vector<StoredBlock> blocks) {
  if (!blocks.empty()) store_.add_blocks(blocks);
  plan_.add_blocks(std::move(blocks));
}

Store open_plan_store(const std::string& path, const LoadedStudy& loaded) {
  if (!std::filesystem::exists(path)) return Store::create(path, loaded, {});
  const auto refuse = [&](const char* reason) {
    throw StoreError(
        fmt::format("{}: exists already; {}\nhint: --store names another file", path, reason));
  };
  {
    const Store existing = Store::open(path, Store::Access::read);
    const StudyTexts stored_texts = existing.texts();
    const StudyTexts& current_texts = loaded.texts;
    if (!stored_texts.plan_seed) refuse("it is the store of a study");
    if (stored_texts.text != current_texts.text || !have_same_inputs(stored_texts, current_texts)) {
      refuse("it is the store of another plan");
    }
    if (stored_texts.plan_seed != current_texts.plan_seed) refuse("its plan has another seed");
    if (stored_texts.plain_runs_only != current_texts.plain_runs_only)
      refuse("its plan differs in --plain");
  }
  return Store::open(path, Store::Access::write);
}

}  // namespace nines
