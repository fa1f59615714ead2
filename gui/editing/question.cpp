#include "gui/editing/question.hpp"

#include <algorithm>
#include <charconv>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "gui/editing/alternatives.hpp"
#include "gui/editing/edit.hpp"
#include "topologies/document/names.hpp"
#include "topologies/document/resolved.hpp"

namespace nines {
namespace {

/// Each member that is added one by one costs a reading of the design.
constexpr std::size_t kMostMembersAdded = 32;

std::vector<std::string> values_in(const std::string& text) {
  std::vector<std::string> values(1);
  int depth = 0;
  for (const char c : text) {
    depth += c == '(' ? 1 : c == ')' ? -1 : 0;
    if (c == ',' && depth == 0) {
      values.emplace_back();
    } else if (c != ' ' || !values.back().empty()) {
      values.back() += c;
    }
  }
  for (std::string& value : values) value.erase(value.find_last_not_of(' ') + 1);
  std::erase(values, "");
  return values;
}

/// What a choice says so that `from` becomes `to`, which has all that `from` has.
std::vector<std::string> additions(const Node& from, const Node& to) {
  std::vector<std::string> changes;
  const auto add_if_new = [&](const std::string& path, const Node* before, const Node& after) {
    if (before == nullptr || in_one_line(*before) != in_one_line(after))
      changes.push_back(in_quotes(path) + ": " + in_one_line(after));
  };
  for (const auto& [name, section] : to.entries) {
    const Node* const before = from.find(name.text);
    if (name.text == "layout") continue;
    if (section.kind != Node::Kind::map) add_if_new(name.text, before, section);
    for (const auto& [key, value] : section.entries) {
      add_if_new(name.text + "." + key.text, before == nullptr ? nullptr : before->find(key.text),
                 value);
    }
  }
  return changes;
}

std::vector<std::string> members_of(const Topology& topology, const TopologyGroup& group) {
  std::vector<std::string> names;
  for (const Ref& member : group.members) names.push_back(topology.components[member.index].name);
  return names;
}

/// The range that is written for just these components; empty: there is none.
std::string range_of(const Loaded& design, const std::vector<std::string>& members) {
  const Node* const components = design.root.find("components");
  if (components == nullptr) return {};
  for (const MapEntry& entry : components->entries) {
    std::string problem;
    if (entry.key.text.find("[1..") != std::string::npos &&
        std::ranges::is_permutation(expanded(entry.key.text, problem), members))
      return entry.key.text;
  }
  return {};
}

/// The last members go. New ones are like the members in turn, so that they spread as those do.
std::string choice_of(const Loaded& design, const std::string& group,
                      const std::vector<std::string>& members, const std::string& value) {
  std::size_t count = 0;
  const std::size_t most = members.size() + kMostMembersAdded;
  const char* const end = value.data() + value.size();
  if (std::from_chars(value.data(), end, count).ptr != end || count == 0 || count > most) {
    throw std::invalid_argument(
        fmt::format("the number of members of {} is '{}'; expected a whole number from 1 to {}",
                    group, value, most));
  }
  std::vector<std::string> changes;
  for (std::size_t i = count; i < members.size(); ++i)
    changes.push_back(in_quotes("components." + members[i]) + ": none");
  if (count > members.size()) {
    Loaded more = design;
    for (std::size_t i = members.size(); i < count; ++i)
      more = with_one_more(more, members[i % members.size()]);
    if (!more.topology)
      throw std::invalid_argument(fmt::format("{} cannot have {} members", group, value));
    changes = additions(design.root, more.root);
  }
  return fmt::format("      {}: {{{}}}\n", in_quotes(value), joined(changes, ", "));
}

std::string factor_of(const Loaded& design, const Variable& variable,
                      const std::vector<std::string>& values) {
  const std::string head = "  " + in_quotes(variable.name) + ":";
  if (variable.kind == Variable::Kind::input) {
    return fmt::format("{} {{path: {}, values: {}}}\n", head, in_quotes(variable.path),
                       yaml_list(values));
  }
  const Topology& topology = *design.topology;
  const auto group = std::ranges::find(topology.groups, variable.name, &TopologyGroup::name);
  if (group == topology.groups.end())
    throw std::invalid_argument(fmt::format("no group is called '{}'", variable.name));
  const std::vector<std::string> members = members_of(topology, *group);
  if (const std::string range = range_of(design, members); !range.empty())
    return fmt::format("{} {{count: {}, values: {}}}\n", head, in_quotes(range), yaml_list(values));
  std::string text = head + "\n    choices:\n";
  for (const std::string& value : values) text += choice_of(design, variable.name, members, value);
  return text;
}

}  // namespace

std::vector<Variable> variables_of(const Loaded& design) {
  std::vector<Variable> variables;
  if (!design.topology) return variables;
  for (const TopologyGroup& group : design.topology->groups) {
    const std::size_t count = group.members.size();
    if (count == 0 || group.shard || std::ranges::any_of(group.members, &Ref::group)) continue;
    const std::string fewer = count > 1 ? fmt::format("{}, ", count - 1) : "";
    variables.push_back({Variable::Kind::members, group.name, "",
                         fmt::format("{}{}, {}", fewer, count, count + 1)});
  }
  for (const Input& input : design.topology->resolved->inputs_in_use()) {
    if (!input.path.starts_with("parts"))
      variables.push_back({Variable::Kind::input, input.name(), input.path, input.text});
  }
  return variables;
}

std::string study_text(const Loaded& design, const Question& question,
                       const std::string& topology_path) {
  const Topology& topology = *design.topology;
  std::string text = fmt::format("nines-study: 1\ntitle: {}\ntopology: {}\n",
                                 in_quotes(topology.title.empty() ? topology.name : topology.title),
                                 in_quotes(topology_path));
  std::string factors;
  for (const auto& [variable, values] : question.factors) {
    if (!values_in(values).empty()) factors += factor_of(design, variable, values_in(values));
  }
  if (!factors.empty()) text += "factors:\n" + factors;
  if (!question.objectives.empty()) text += "objectives:\n";
  for (const auto& [key, value] : question.objectives)
    text += fmt::format("  {}: {}\n", key, in_quotes(value));
  return text;
}

}  // namespace nines
