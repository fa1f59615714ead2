// Planned work: members of a group leave in turn, on purpose, and come back.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/declarations/declaration.hpp"
#include "models/mechanisms/release.hpp"

namespace nines {

/// The keys of an entry of `work`.
std::shared_ptr<const Record> work_record();
/// What is counted of it, by group.
const std::vector<const Measure*>& work_measures();

/// How many members the work takes away at one time.
int missing_at_once(const Settings& work, std::size_t members);
int worked_on_each_time(const Settings& work, std::size_t members);
/// How many of so many members have the new version in a step of a release. Argo Rollouts 1.9 takes
/// the number whose share is nearest, the greater of two, but neither none nor all
/// (utils/replicaset/canary.go).
int members_of_step(const HowMany& part, std::size_t members);
extern const Measure kSwitchovers;
extern const Measure kWorkLeftOver;

/// What a component needs so that it can be worked on, before its `usable` is made.
void prepare_work(CompiledComponent& component, double followed_after_s, ModelBuilder& model);

/// The same where the work called `name` changes the capacity of its members.
void prepare_size(CompiledComponent& component, const std::string& name, const Settings& settings,
                  ModelBuilder& model);

/// The same where new members replace the old ones before all who send requests know it: those to
/// the old ones fail.
void prepare_replaced(CompiledComponent& component, const std::string& name,
                      const Settings& settings, ModelBuilder& model);

/// A component, with its places in groups.
struct WorkedOn {
  const CompiledComponent* component = nullptr;
  std::vector<std::pair<const CompiledGroup*, const CompiledGroup::Member*>> places;
};

/// Adds the work called `name`, which is counted in `group`. `all`: by member, the components that
/// leave together, a domain first; they have been prepared. `offered_per_s`: by all services that
/// pass the group. Returns what people do about a bad release, if it may be one.
std::optional<Remedy> compile_work(const std::string& name, CompiledGroup& group,
                                   const std::vector<std::vector<WorkedOn>>& all,
                                   const Settings& settings, double offered_per_s,
                                   ModelBuilder& model);

}  // namespace nines
