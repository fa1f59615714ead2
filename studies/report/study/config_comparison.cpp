#include "studies/report/study/config_comparison.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/report/format/markdown.hpp"
#include "studies/report/review/import_summary.hpp"
#include "studies/report/summary/summary.hpp"
#include "topologies/importing/kubernetes/kubernetes.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxListedChanges = 20;
constexpr std::size_t kMaxChangesOnOneLine = 4;

std::string describe_config_change(const ConfigChange& change) {
  if (change.kind != ConfigChange::Kind::changed) {
    std::string kind = change_kind_key(change);
    std::ranges::replace(kind, '_', ' ');
    return fmt::format("{}: {}", change.object, kind);
  }
  const auto value = [](const std::string& text) { return text.empty() ? "not set" : text; };
  return fmt::format("{}: {} {} → {}", change.object, markdown_code_span(change.key),
                     value(change.before), value(change.after));
}

std::vector<std::string> describe_config_changes(const ConfigDifference& difference,
                                                 bool is_simulated) {
  std::vector<std::string> items;
  if (is_simulated && !difference.options_text.empty())
    items.push_back(markdown_code_span(difference.options_text));
  for (const ConfigChange& change : difference.changes) {
    if (change.is_simulated == is_simulated) items.push_back(describe_config_change(change));
  }
  return items;
}

std::vector<std::string> shortened_list(std::vector<std::string> items, std::size_t max_count) {
  if (items.size() <= max_count + 1) return items;
  const std::size_t more = items.size() - max_count;
  items.resize(max_count);
  items.push_back(fmt::format("and {} more", more));
  return items;
}

struct LabelledChanges {
  const char* label;
  std::vector<std::string> items;
};

/// Returns the lists that are not empty.
std::vector<LabelledChanges> labelled_changes(const ConfigDifference& difference) {
  std::vector<std::string> causes = describe_config_changes(difference, true);
  if (causes.empty() && !difference.has_same_topology)
    causes.emplace_back("a difference between the topologies; `nines import` writes each of them");
  std::vector<LabelledChanges> lists{
      {difference.has_same_topology ? "No effect" : "Because of", std::move(causes)},
      {"Not simulated", describe_config_changes(difference, false)},
      {"Newly not read", difference.newly_not_read}};
  std::erase_if(lists, [](const LabelledChanges& list) { return list.items.empty(); });
  for (LabelledChanges& list : lists) list.items = shortened_list(list.items, kMaxListedChanges);
  return lists;
}

std::vector<std::string> dropped_sentences(const ConfigDifference& difference) {
  std::vector<std::string> sentences;
  for (const CheckFinding& finding : difference.dropped) sentences.push_back(finding.text);
  return sentences;
}

/// Returns "cart" for "Deployment `cart`".
std::string name_of_object(const std::string& object) {
  const std::size_t begin = object.find('`') + 1;
  return object.substr(begin, object.find('`', begin) - begin);
}

SummaryLines config_difference_lines(const ConfigDifference& difference) {
  SummaryLines lines;
  for (const auto& [label, items] : labelled_changes(difference)) {
    for (const std::string& item : items) lines.push_back({fmt::format("{}:", label), item});
  }
  for (const std::string& sentence :
       shortened_list(dropped_sentences(difference), kMaxListedChanges))
    lines.push_back({"Warning:", sentence, Tone::warning});
  return lines;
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
          {"dropped:" + name,
           fmt::format("requests to {} no longer pass through {}", markdown_code_span(service.name),
                       markdown_code_span(name))});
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
      sentences.push_back(
          {"dropped:" + name_of_object(change.object), change.object + " no longer gets requests"});
    }
  }
  const bool is_switch =
      !is_a_path_shorter &&
      std::ranges::count(changes, newly_simulated, &ConfigChange::kind) >= std::ssize(sentences);
  return is_switch ? std::vector<CheckFinding>() : sentences;
}

std::string same_topology_sentence(const DesignOrigin& baseline, const DesignOrigin& design) {
  const ImportSummary summary = design.summary.value_or(ImportSummary{});
  std::vector<std::string> not_read;
  for (const Message& item : summary.not_read) not_read.push_back(item.english());
  return fmt::format(
      "No change to simulate: {} and {} give the same topology.{}",
      markdown_code_span(baseline.name), markdown_code_span(design.name),
      not_read.empty() ? "" : " Not read: " + join(shortened_list(not_read, 2), "; "));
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
    if (!not_read_before.contains(item.english()))
      difference.newly_not_read.push_back(item.english());
  }
  std::set<std::string> known_warnings;
  for (const Diagnostic& warning : baseline.diagnostics)
    known_warnings.insert(warning.message.english());
  for (const Diagnostic& warning : design.diagnostics) {
    if (known_warnings.insert(warning.message.english()).second)
      difference.new_warnings.push_back(warning.message.english());
  }
  for (const std::string& name : find_services_that_lost_pods(baseline, design)) {
    difference.dropped.push_back(
        {"outage:" + name,
         fmt::format("Service {} no longer selects any pod, so requests to it fail",
                     markdown_code_span(name))});
  }
  if (difference.has_same_topology || !difference.dropped.empty()) return difference;
  const std::vector<CheckFinding> shortened =
      describe_shortened_paths(baseline_topology, design_topology, difference.changes);
  difference.dropped = describe_unreached_objects(difference.changes, !shortened.empty());
  if (difference.dropped.empty()) difference.dropped = shortened;
  for (CheckFinding& finding : difference.dropped) {
    finding.text +=
        ", which makes the figures look better (`--without NAME` leaves it out of both)";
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

std::string same_topology_text(const DesignOrigins& origins) {
  std::string out;
  for (const DesignOrigin& origin : origins) {
    if (!origin.difference) continue;
    out += same_topology_sentence(origins.front(), origin) + "\n";
    out += summary_lines_text(config_difference_lines(*origin.difference), AnsiStyle(false));
  }
  return out;
}

std::string same_topology_markdown(const DesignOrigins& origins) {
  std::string out;
  for (const DesignOrigin& origin : origins) {
    if (!origin.difference) continue;
    out += fmt::format("**nines**: {}\n\n{}",
                       escape_markdown(same_topology_sentence(origins.front(), origin)),
                       config_difference_markdown(*origin.difference));
  }
  for (const auto& [harm, label] : {std::pair(CheckFinding::Harm::destroys_data, "Destroys data"),
                                    {CheckFinding::Harm::possible, "Needs a decision"}}) {
    for (const std::string& text :
         shortened_list(finding_sentences(origins, harm), kMaxListedChanges))
      out += fmt::format("**{}**: {}\n\n", label, escape_markdown(text));
  }
  out.pop_back();  // the last blank line
  return out;
}

std::string with_way_to_accept(const CheckFinding& finding) {
  return fmt::format("{}; if that is intended, add {}", finding.text,
                     markdown_command("--accept " + shell_quote(finding.name)));
}

std::vector<std::string> finding_sentences(const DesignOrigins& origins, CheckFinding::Harm harm) {
  std::vector<std::string> sentences;
  for (const DesignOrigin& origin : origins) {
    for (const CheckFinding& finding : origin.findings) {
      if (finding.harm != harm) continue;
      sentences.push_back(
          (origins.size() > 2 ? fmt::format("in {}, ", markdown_code_span(origin.name)) : "") +
          with_way_to_accept(finding));
    }
  }
  return sentences;
}

std::string because_of_sentence(const ConfigDifference& difference) {
  const std::vector<std::string> causes = describe_config_changes(difference, true);
  return causes.empty() ? ""
                        : "Because of: " + join(shortened_list(causes, kMaxChangesOnOneLine), "; ");
}

std::string config_difference_markdown(const ConfigDifference& difference) {
  std::string out;
  std::vector<LabelledChanges> lists = labelled_changes(difference);
  if (!difference.new_warnings.empty())
    lists.push_back({"New warnings", shortened_list(difference.new_warnings, kMaxListedChanges)});
  for (const auto& [label, items] : lists) {
    out += fmt::format("{}:{}{}\n\n", label, items.size() == 1 ? " " : "\n- ",
                       join(items, "\n- ", escape_markdown));
  }
  return out;
}

std::optional<FailedRequestsHeadline> failed_requests_headline(const ComparedDesign& baseline,
                                                               const ComparedDesign& design) {
  const DesignDifference* largest = nullptr;
  // A service that gets worse comes first, so that a gain elsewhere cannot hide it.
  const auto rank = [](const DesignDifference& d) {
    return std::tuple(d.difference.low > 0, d.is_significant(), std::fabs(d.difference.value));
  };
  for (const DesignDifference& d : design.differences) {
    if (d.measure == ComparedMeasure::failed_requests_per_year && d.is_of_whole_service() &&
        (largest == nullptr || rank(d) > rank(*largest)))
      largest = &d;
  }
  if (largest == nullptr) return std::nullopt;
  const auto failed_s = [&](const ComparedDesign& side) {
    return failed_request_time_per_year_s(*std::ranges::find(side.estimates.services,
                                                             largest->service,
                                                             &ServiceEstimates::name))
        .value;
  };
  const auto nines = [&](const ComparedDesign& side) {
    return format_nines(-std::log10(failed_s(side) / kYear_s));
  };
  return FailedRequestsHeadline{
      fmt::format("Failed requests of {}: equal to {} → {} of downtime a year",
                  markdown_code_span(largest->service), format_duration(failed_s(baseline)),
                  format_duration(failed_s(design))),
      fmt::format(" ({} → {} nines){}", nines(baseline), nines(design),
                  largest->is_significant() ? "" : "; no significant difference")};
}

std::string config_comparison_text(const Comparison& comparison, const DesignOrigins& origins,
                                   const AnsiStyle& style) {
  const ImportSummary* const summary = latest_import_summary(origins);
  if (summary == nullptr) return {};
  std::string out = import_summary_text(*summary, style) + "\n";
  for (std::size_t i = 1; i < origins.size(); ++i) {
    const std::optional<ConfigDifference>& difference = origins[i].difference;
    if (!difference) continue;
    if (origins.size() > 2) out += style.bold(origins[i].name) + "\n";
    const auto headline = failed_requests_headline(comparison.designs[0], comparison.designs[i]);
    if (headline)
      out += wrap_text(style.bold(headline->change) + headline->remarks, 100, "  ") + "\n";
    out += summary_lines_text(config_difference_lines(*difference), style) + "\n";
  }
  return out;
}

}  // namespace nines::report
