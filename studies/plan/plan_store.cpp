#include "studies/plan/plan_store.hpp"

#include <filesystem>

#include <fmt/format.h>

#include "studies/study/growth.hpp"

namespace nines {

StoredPlan::StoredPlan(PlanLeader& plan, CompiledDesigns& designs, Store& store)
    : plan_(plan), store_(store) {
  for (std::uint32_t d = 0; d < designs.size(); ++d) {
    store.laws_of(
        d, [&](const std::string& laws) { add_laws(laws, designs.get(d)->system->services); });
    store.blocks_of(d, [&](const StoredBlock& block) { stored_[{d, block.block}] = block; });
  }
}

std::optional<Assignment> StoredPlan::assign(std::uint32_t at_most) {
  while (!stored_.empty()) {
    const std::optional<Assignment> next = plan_.assign(1);
    if (!next) return next;
    auto known = stored_.extract({next->design, next->first_block});
    if (!known) return next;
    plan_.take({std::move(known.mapped())});
  }
  return plan_.assign(at_most);
}

void StoredPlan::take(std::vector<StoredBlock> blocks) {
  if (!blocks.empty()) store_.add(blocks);
  plan_.take(std::move(blocks));
}

Store store_of_plan(const std::string& path, const LoadedStudy& loaded) {
  if (!std::filesystem::exists(path)) return Store::create(path, loaded, {});
  const auto refuse = [&](const char* why) {
    throw StoreError(
        fmt::format("{}: exists already; {}\nhint: --store names another file", path, why));
  };
  {
    const Store there = Store::open(path, Store::Access::read);
    const StudyTexts texts = there.texts();
    const StudyTexts& ours = loaded.texts;
    if (!texts.plan_seed) refuse("it is the store of a study");
    if (texts.text != ours.text || !have_same_inputs(texts, ours)) {
      refuse("it is the store of another plan");
    }
    if (texts.plan_seed != ours.plan_seed) refuse("its plan has another seed");
    if (texts.plain != ours.plain) refuse("its plan differs in --plain");
  }
  return Store::open(path, Store::Access::write);
}

}  // namespace nines
