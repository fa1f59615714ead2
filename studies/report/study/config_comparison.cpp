#include "studies/report/study/config_comparison.hpp"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>
#include <utility>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/terminal.hpp"
#include "studies/report/format/markdown.hpp"
#include "topologies/importing/kubernetes/kubernetes.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxListedChanges = 20;
constexpr std::size_t kMaxChangesOnOneLine = 4;

std::string describe_config_change(const Localiser& i18n, const ConfigChange& change) {
  // By `ConfigChange::Kind`.
  constexpr std::array kPatterns{"{}: {} {} → {}", "{}: no longer simulated", "{}: removed",
                                 "{}: newly simulated", "{}: added"};
  const auto value = [&](const std::string& text) { return text.empty() ? i18n("not set") : text; };
  return i18n(kPatterns.at(std::to_underlying(change.kind)), change.object,
              markdown_code_span(change.key), value(change.before), value(change.after));
}

std::vector<std::string> describe_config_changes(const Localiser& i18n,
                                                 const ConfigDifference& difference,
                                                 bool is_simulated) {
  std::vector<std::string> items;
  if (is_simulated && !difference.options_text.empty())
    items.push_back(markdown_code_span(difference.options_text));
  for (const ConfigChange& change : difference.changes) {
    if (change.is_simulated == is_simulated) items.push_back(describe_config_change(i18n, change));
  }
  return items;
}

std::vector<std::string> shortened_list(const Localiser& i18n, std::vector<std::string> items,
                                        std::size_t max_count) {
  if (items.size() <= max_count + 1) return items;
  const std::size_t more = items.size() - max_count;
  items.resize(max_count);
  items.push_back(i18n("and {} more", more));
  return items;
}

/// Returns "cart" for "Deployment `cart`".
std::string name_of_object(const std::string& object) {
  const std::size_t begin = object.find('`') + 1;
  return object.substr(begin, object.find('`', begin) - begin);
}

/// Returns the groups that requests pass through. The Terraform importer gives the software of a
/// single server NAME a group NAME-process, which is no dependency and is left out.
std::set<std::string> request_path_group_names(const Topology& topology,
                                               const TopologyService& service,
                                               const std::vector<ConfigChange>& changes) {
  std::set<std::string> names;
  for (const std::size_t g : service.groups()) names.insert(topology.groups[g].name);
  for (const std::size_t g : service.groups()) {
    const std::string process = topology.groups[g].name + "-process";
    const auto is_object_of_that_name = [&](const ConfigChange& change) {
      return change.object.ends_with(markdown_code_span(process));
    };
    if (names.contains(process) && std::ranges::none_of(changes, is_object_of_that_name))
      names.erase(process);
  }
  return names;
}

/// Names the groups that requests no longer pass through. If as many are new, they were renamed.
std::vector<CheckFinding> describe_shortened_paths(const Topology& baseline, const Topology& design,
                                                   const std::vector<ConfigChange>& changes) {
  std::vector<CheckFinding> sentences;
  for (const TopologyService& service : baseline.services) {
    const auto other = std::ranges::find(design.services, service.name, &TopologyService::name);
    if (other == design.services.end()) continue;  // `judge_comparison` reports it
    const std::set<std::string> before = request_path_group_names(baseline, service, changes);
    const std::set<std::string> after = request_path_group_names(design, *other, changes);
    if (after.size() >= before.size()) continue;
    for (const std::string& name : before) {
      if (after.contains(name)) continue;
      sentences.push_back(
          {"dropped:" + name, Message("requests to {} no longer pass through {}",
                                      markdown_code_span(service.name), markdown_code_span(name))});
    }
  }
  return sentences;
}

/// Names the objects that still exist but no longer get requests. Those that are scaled to zero, or
/// that an idle object relieves as in a blue-green switch, do not count unless a path is shorter.
std::vector<CheckFinding> describe_unreached_objects(const std::vector<ConfigChange>& changes,
                                                     bool is_a_path_shorter) {
  using enum ConfigChange::Kind;
  std::set<std::string> scaled_to_zero;
  for (const ConfigChange& change : changes) {
    if (change.after == "0") scaled_to_zero.insert(change.object);
  }
  std::vector<CheckFinding> sentences;
  for (const ConfigChange& change : changes) {
    if (change.kind == no_longer_simulated &&
        (is_a_path_shorter || !scaled_to_zero.contains(change.object))) {
      sentences.push_back({"dropped:" + name_of_object(change.object),
                           Message("{} no longer gets requests", change.object)});
    }
  }
  const bool is_switch =
      !is_a_path_shorter &&
      std::ranges::count(changes, newly_simulated, &ConfigChange::kind) >= std::ssize(sentences);
  return is_switch ? std::vector<CheckFinding>() : sentences;
}

}  // namespace

ConfigDifference compare_configurations(const ImportResult& baseline,
                                        const Topology& baseline_topology,
                                        const ImportResult& design,
                                        const Topology& design_topology) {
  ConfigDifference difference{baseline_topology.input_hash == design_topology.input_hash,
                              find_config_changes(baseline.settings, design.settings)};
  std::set<std::string> not_read_before;
  for (const Message& item : baseline.summary.not_read) not_read_before.insert(item.english());
  for (const Message& item : design.summary.not_read) {
    if (!not_read_before.contains(item.english())) difference.newly_not_read.push_back(item);
  }
  std::set<std::string> known_warnings;
  for (const Diagnostic& warning : baseline.diagnostics)
    known_warnings.insert(warning.message.english());
  for (const Diagnostic& warning : design.diagnostics) {
    if (known_warnings.insert(warning.message.english()).second)
      difference.new_warnings.push_back(warning.message);
  }
  for (const std::string& name : find_services_that_lost_pods(baseline, design)) {
    difference.dropped.push_back(
        {"outage:" + name, Message("Service {} no longer selects any pod, so requests to it fail",
                                   markdown_code_span(name))});
  }
  if (difference.has_same_topology || !difference.dropped.empty()) return difference;
  const std::vector<CheckFinding> shortened =
      describe_shortened_paths(baseline_topology, design_topology, difference.changes);
  difference.dropped = describe_unreached_objects(difference.changes, !shortened.empty());
  if (difference.dropped.empty()) difference.dropped = shortened;
  for (CheckFinding& finding : difference.dropped) {
    finding.text =
        Message("{}, which makes the figures look better (`--without NAME` leaves it out of both)",
                finding.text);
  }
  return difference;
}

const ImportSummary* latest_import_summary(const DesignOrigins& origins) {
  const ImportSummary* summary = nullptr;
  for (const DesignOrigin& origin : origins) {
    if (origin.summary) summary = &*origin.summary;
  }
  return summary;
}

bool have_same_topology(const DesignOrigins& origins) {
  return std::all_of(origins.begin() + 1, origins.end(), [](const DesignOrigin& origin) {
    return origin.difference && origin.difference->has_same_topology &&
           origin.difference->dropped.empty();
  });
}

std::string same_topology_sentence(const Localiser& i18n, const DesignOrigin& baseline,
                                   const DesignOrigin& design) {
  const ImportSummary summary = design.summary.value_or(ImportSummary{});
  std::vector<std::string> not_read;
  for (const Message& item : summary.not_read) not_read.push_back(i18n(item));
  std::string sentence = i18n("No change to simulate: {} and {} give the same topology.",
                              markdown_code_span(baseline.name), markdown_code_span(design.name));
  if (not_read.empty()) return sentence;
  return sentence + " " + i18n("Not read") + ": " + join(shortened_list(i18n, not_read, 2), "; ");
}

bool was_stopped_early(const Comparison& comparison) {
  return std::ranges::any_of(comparison.designs, [](const ComparedDesign& design) {
    return design.outcome.stop_reason == StopReason::interrupt ||
           design.outcome.stop_reason == StopReason::time_limit;
  });
}

std::string with_way_to_accept(const Localiser& i18n, const CheckFinding& finding) {
  return i18n("{}; if that is intended, add {}", i18n(finding.text),
              markdown_command("--accept " + platform::shell_quote(finding.name)));
}

std::vector<std::string> finding_sentences(const Localiser& i18n, const DesignOrigins& origins,
                                           CheckFinding::Harm harm) {
  std::vector<std::string> sentences;
  for (const DesignOrigin& origin : origins) {
    for (const CheckFinding& finding : origin.findings) {
      if (finding.harm != harm) continue;
      const std::string sentence = with_way_to_accept(i18n, finding);
      sentences.push_back(
          origins.size() > 2
              ? i18n.in_context("design")("in {}, {}", markdown_code_span(origin.name), sentence)
              : sentence);
    }
  }
  return sentences;
}

std::string because_of_sentence(const Localiser& i18n, const ConfigDifference& difference) {
  const std::vector<std::string> causes =
      shortened_list(i18n, describe_config_changes(i18n, difference, true), kMaxChangesOnOneLine);
  return causes.empty() ? "" : i18n("Because of") + ": " + join(causes, "; ");
}

LabelledLines config_difference_lines(const Localiser& i18n, const ConfigDifference& difference) {
  LabelledLines lines;
  const auto add = [&](const std::string& label, const std::vector<std::string>& items, Tone tone) {
    for (const std::string& item : shortened_list(i18n, items, kMaxListedChanges))
      lines.push_back({label, {item, tone}});
  };
  std::vector<std::string> causes = describe_config_changes(i18n, difference, true);
  if (causes.empty() && !difference.has_same_topology)
    causes = {i18n("a difference between the topologies; `nines import` writes each of them")};
  add(difference.has_same_topology ? i18n("No effect") : i18n("Because of"), causes, Tone::plain);
  add(i18n("Not simulated"), describe_config_changes(i18n, difference, false), Tone::plain);
  const auto translated = std::views::transform(i18n) | std::ranges::to<std::vector>();
  add(i18n("Newly not read"), difference.newly_not_read | translated, Tone::plain);
  add(i18n("New warnings"), difference.new_warnings | translated, Tone::warning);
  add(i18n("Warning"), difference.dropped | std::views::transform(&CheckFinding::text) | translated,
      Tone::warning);
  return lines;
}

}  // namespace nines::report
