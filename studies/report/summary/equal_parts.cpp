#include "studies/report/summary/equal_parts.hpp"

#include <cctype>

#include "studies/report/text.hpp"

namespace nines::cli {
namespace {

/// Returns "rack-*-host-*" for "rack-2-host-14".
std::string without_numbers(const std::string& name) {
  std::string pattern;
  for (const char c : name) {
    const bool is_digit = std::isdigit(static_cast<unsigned char>(c)) != 0;
    if (!is_digit || !pattern.ends_with('*')) pattern += is_digit ? '*' : c;
  }
  return pattern;
}

}  // namespace

EqualParts::EqualParts(const Topology& topology, const Wording& say) : say_(say) {
  for (const TopologyGroup& group : topology.groups) {
    const std::vector<Ref>& members = group.all_members();
    for (std::size_t m = 0; members.size() > 1 && m < members.size(); ++m) {
      if (!members[m].group)
        kind_of_.try_emplace(topology.name_of(members[m]), Kind{group.whole_name(), true});
    }
  }
  for (const TopologyComponent& component : topology.components)
    kind_of_.try_emplace(component.name, Kind{without_numbers(component.own_name())});
  for (const auto& [name, kind] : kind_of_) ++size_of_[kind];
}

std::string EqualParts::all_like(const std::string& name) const {
  const auto known = kind_of_.find(name);
  if (known == kind_of_.end() || size_of_.at(known->second) < 2) return without_domain(name);
  const Kind& kind = known->second;
  return kind.is_group ? say_("{} members", "{} 구성원", kind.name) : kind.name;
}

std::string EqualParts::some_of(const Kind& kind, std::size_t count,
                                const std::string& example) const {
  const std::size_t size = size_of_.at(kind);
  if (size < 2) return without_domain(example);
  const std::string all = kind.is_group ? say_("{0} in {1}", "{1} 구성원 {0}개", size, kind.name)
                                        : say_("{0} {1}", "{1} {0}개", size, kind.name);
  return count == size ? say_("all {}", "{} 모두", all)
         : count == 1  ? say_("any one of the {}", "{} 중 하나", all)
                       : say_("any {0} of the {1}", "{1} 중 {0}개", count, all);
}

std::string EqualParts::words_of_any(const std::vector<std::string>& names) const {
  std::map<Kind, std::pair<std::size_t, std::string>> counts;  // how many, and one of them
  bool any_has_equal = false;
  for (const std::string& name : names) {
    const std::string part = name.substr(0, name.find(": "));
    const auto known = kind_of_.find(part);
    if (known == kind_of_.end()) return {};
    counts[known->second] = {counts[known->second].first + 1, part};
    any_has_equal = any_has_equal || size_of_.at(known->second) > 1;
  }
  if (!any_has_equal) return {};
  std::vector<std::string> words;
  for (const auto& [kind, found] : counts)
    words.push_back(some_of(kind, found.first, found.second));
  if (names.size() > 1)
    return say_("{} down together", "{} 동시 고장", say_.names(words, words.size()));
  const std::size_t colon = names.front().find(": ");
  if (colon == std::string::npos) return say_("failure of {}", "{}의 고장", words.front());
  return names.front().ends_with(": start")
             ? say_("start of {}", "{}의 시작", words.front())
             : say_("planned work on {}", "{}의 계획된 작업", words.front());
}

}  // namespace nines::cli
