#include "topologies/language/old_keys.hpp"

#include <algorithm>
#include <array>

#include "engine/base/lists.hpp"

namespace nines {
namespace {

struct OldKey {
  std::string_view old;
  std::string_view current;
  std::string_view map_name = {};  ///< empty: in any map that has the current key
};

constexpr std::array kOldKeys{
    OldKey{"need", "min_healthy"},
    OldKey{"needs", "depends_on"},
    OldKey{"needs_any", "depends_on_any"},
    OldKey{"copies", "replicas"},
    OldKey{"least", "min"},
    OldKey{"most", "max"},
    OldKey{"takeover", "failover"},
    OldKey{"otherwise", "manual_failover"},
    OldKey{"undone", "rollback"},
    OldKey{"untouched", "failures_only"},
    OldKey{"work", "maintenance", "topology"},
    OldKey{"component", "of", "scripted fault"},
    OldKey{"day", "days", "when"},
};
constexpr std::array<std::string_view, 3> kTimesOfFault{"at", "phase", "every"};

/// Leaves a fault that has `when` as it is, so that a time beside it is reported.
bool nest_times_of_fault(YamlValue& fault) {
  const auto is_time = [](const MapEntry& e) { return contains(kTimesOfFault, e.key.text); };
  const auto first = std::ranges::find_if(fault.entries, is_time);
  if (first == fault.entries.end() || fault.find("when") != nullptr) return false;
  MapEntry when{{.kind = YamlValue::Kind::scalar, .text = "when", .span = first->key.span},
                {.kind = YamlValue::Kind::map, .span = first->key.span}};
  std::ranges::copy_if(fault.entries, std::back_inserter(when.value.entries), is_time);
  for (MapEntry& time : when.value.entries) {
    if (time.key.text == "at" && fault.find("every") != nullptr) time.key.text = "first";
  }
  *first = std::move(when);
  std::erase_if(fault.entries, is_time);
  return true;
}

}  // namespace

std::string_view current_key(std::string_view key, std::string_view map_name) {
  const auto found = std::ranges::find(kOldKeys, key, &OldKey::old);
  const bool applies =
      found != kOldKeys.end() && (found->map_name.empty() || found->map_name == map_name);
  return applies ? found->current : key;
}

std::string_view current_keyword(std::string_view key, std::string_view keyword) {
  return key == "promotion" ? current_key(keyword) : keyword;
}

std::string value_for_current_key(std::string_view old_key, const std::string& value) {
  // `component: domain:east` meant the domain itself, whereas `of: domain:east` means its members.
  constexpr std::string_view kPrefix = "domain:";
  return old_key == "component" && value.starts_with(kPrefix) ? value.substr(kPrefix.size())
                                                              : value;
}

bool nest_times_of_faults(YamlValue& topology) {
  bool is_changed = false;
  for (auto& [key, section] : topology.entries) {
    if (key.text != "faults") continue;
    for (YamlValue& fault : section.items) is_changed = nest_times_of_fault(fault) || is_changed;
  }
  return is_changed;
}

}  // namespace nines
