#include "models/compiled/service_gates.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace nines {
namespace {

/// Whether it matters which of its members is active.
bool has_role_in(const CompiledGroup& group) {
  return std::ranges::any_of(group.members, [](const CompiledGroup::Member& member) {
    return member.active != kNone<CellId> ||
           (member.group != nullptr && has_role_in(*member.group));
  });
}

/// A service that is available while all signals are true.
CompiledService of_all(const ServiceSpec& spec, const std::vector<SignalId>& needed,
                       Support support, ModelBuilder& model) {
  CompiledService service;
  service.name = spec.name;
  service.part_of = spec.part_of;
  service.available = model.gate("service/" + spec.name, static_cast<int>(needed.size()), needed);
  service.could_be = service.available;
  service.waits = waits_of(spec);
  service.support = std::move(support);
  return service;
}

}  // namespace

bool has_roles(const ServiceSpec& spec) {
  return std::ranges::any_of(spec.paths, [](const ServiceSpec::Path& path) {
    return std::ranges::any_of(path.steps, [](const ServiceSpec::Step& step) {
      return std::ranges::any_of(step.groups,
                                 [](const CompiledGroup* group) { return has_role_in(*group); });
    });
  });
}

CompiledService of_gates(const ServiceSpec& spec, ModelBuilder& model) {
  std::vector<SignalId> needed = spec.conditions;
  Components support(spec.depends.begin(), spec.depends.end());
  int number = 0;
  for (const ServiceSpec::Path& path : spec.paths) {
    for (const ServiceSpec::Step& step : path.steps) {
      std::vector<SignalId> stands;
      for (const CompiledGroup* group : step.groups) {
        stands.push_back(group->stands);
        add_support(group, support);
      }
      if (step.kind != Serving::Step::Kind::any) {
        needed.insert(needed.end(), stands.begin(), stands.end());
      } else {
        needed.push_back(
            model.gate(fmt::format("service/{}/any-{}", spec.name, ++number), 1, stands));
      }
    }
  }
  return of_all(spec, needed, Support(parts_of(support)), model);
}

const CompiledGroup* only_group(const ServiceSpec& spec) {
  const bool one = spec.paths.size() == 1 && spec.paths[0].steps.size() == 1 &&
                   spec.paths[0].steps[0].groups.size() == 1;
  if (!one || spec.with_load || spec.from_first || !spec.needs.empty() || has_roles(spec)) {
    return nullptr;
  }
  const CompiledGroup* const group = spec.paths[0].steps[0].groups[0];
  const bool plain = group->needs.empty() && group->pauses.empty() && !group->for_reads &&
                     group->answers == 1 && !group->asks_who_serves && group->mixed.copies == 0 &&
                     std::ranges::all_of(group->members, [](const CompiledGroup::Member& member) {
                       return member.component != nullptr && member.component->needs.empty() &&
                              !member.component->forwards;
                     });
  return plain ? group : nullptr;
}

bool asks_about_few(const ServiceSpec& spec) {
  constexpr std::size_t kFew = 100;
  std::size_t members = 0;
  for (const ServiceSpec::Path& path : spec.paths) {
    for (const ServiceSpec::Step& step : path.steps) {
      for (const CompiledGroup* group : step.groups) members += group->members.size();
    }
  }
  return members <= kFew;
}

CompiledService of_reached(const ServiceSpec& spec, const CompiledGroup& group,
                           const std::vector<SignalId>& reached, const NetworkSupport& network,
                           ModelBuilder& model) {
  std::vector<SignalId> members;
  std::vector<const CompiledComponent*> ends{spec.client};
  for (std::size_t m = 0; m < group.members.size(); ++m) {
    const CompiledGroup::Member& member = group.members[m];
    ends.push_back(member.component);
    std::vector<SignalId> serves{member.usable, reached[m]};
    serves.insert(serves.end(), member.conditions.begin(), member.conditions.end());
    members.push_back(model.gate(fmt::format("service/{}/{}", spec.name, member.name()),
                                 static_cast<int>(serves.size()), serves));
  }
  std::vector<SignalId> all = spec.conditions;
  all.insert(all.end(), group.conditions.begin(), group.conditions.end());
  all.push_back(model.gate(fmt::format("service/{}/enough", spec.name), group.need, members));
  Components support(spec.depends.begin(), spec.depends.end());
  add_support(&group, support);
  return of_all(spec, all, network.with(ends, std::move(support)), model);
}

}  // namespace nines
