#include "studies/report/purchase/design_notes.hpp"

#include <map>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "studies/report/purchase/names.hpp"
#include "studies/report/purchase/order_list.hpp"
#include "studies/report/summary/fill_output.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/report/summary/rule_output.hpp"
#include "studies/report/summary/verdict_output.hpp"
#include "studies/simulation/estimate/permanent_loss.hpp"
#include "topologies/editing/changes/differences.hpp"
#include "topologies/editing/changes/sizing.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxNamesInDesignNote = 8;

/// Returns "dc-1: 2 × web, 1 × db; dc-2: …".
std::string placement_text(const Localiser& i18n, const Topology& topology) {
  std::map<std::string, std::vector<std::string>> contents;
  for (const Tier& tier : find_tiers(topology)) {
    std::map<std::string, int> counts;
    for (const TopologyComponent* const member : tier.members)
      ++counts[home_domain(topology, *member)];
    counts.erase("");
    for (const auto& [domain, count] : counts)
      contents[domain].push_back(fmt::format("{}\u00a0×\u00a0{}", count, tier.name));
  }
  std::vector<std::string> texts;
  for (const auto& [domain, tiers] : contents)
    texts.push_back(fmt::format("{}: {}", domain, join(tiers, ", ")));
  const std::string text = join(first_n(texts, kMaxNamesInDesignNote), "; ");
  return texts.size() > kMaxNamesInDesignNote
             ? text + i18n("; and {} more", texts.size() - kMaxNamesInDesignNote)
             : text;
}

std::string redundant_design_text(const Localiser& i18n, const PurchaseAnalysis& purchase) {
  const std::optional<std::size_t> index = purchase.cheapest_without_spof();
  if (!index) return i18n("no such design was found that meets the objectives");
  const CandidateDesign& design = purchase.designs[*index];
  return i18n("the cheapest costs {} a year. From today's design: {}",
              purchase::with_currency(i18n, format_money(design.assessment.cost_per_year),
                                      purchase.currency),
              i18n(join_steps(purchase.search->steps_by_design[*index])));
}

void add_bad_day_notes(const Localiser& i18n, const Assessment& estimates, SummaryLines& lines) {
  constexpr std::size_t kMaxIncidents = 4;
  constexpr double kMinFrequency_per_year = 1e-5;  // rarer losses have a line of their own
  for (const NotableIncident& worst : notable_incidents(i18n, estimates, kMaxIncidents)) {
    if (worst.incident->per_year.value < kMinFrequency_per_year) continue;
    const auto& [event, frequency, outage, loss] = worst.cells;
    lines.push_back(
        {i18n("Worst day"),
         worst.incident->outage_s.bad > 0
             ? i18n("{0}, {1}: down for {2}; data lost: {3}", event, frequency, outage, loss)
             : i18n("{0}, {1}; data lost: {2}", event, frequency, loss)});
    break;
  }
  const ServiceEstimates* const service = least_durable_service(estimates);
  if (service != nullptr && service->permanent_losses_per_year->value > 0)
    lines.push_back({i18n("Data lost"), i18n("for good {}", permanent_loss_text(i18n, *service))});
}

}  // namespace

SummaryLines size_notes(const Localiser& i18n, const PurchaseAnalysis& purchase) {
  SummaryLines lines;
  for (const TopologyGroup& group :
       purchase.designs[*purchase.chosen_or_closest_design_index].compiled->topology->groups) {
    if (purchase.search && group.policy->is_disk_array)
      lines.push_back({i18n("Scheme"), group.name + ": " + i18n(describe_scheme(group))});
  }
  append(lines, fill_lines(i18n, purchase.checked_assessment().fill));
  append(lines, rule_lines(i18n, purchase.checked_assessment().rules));
  if (!purchase.search || !purchase.chosen_index) return lines;
  for (const Message& reason :
       purchase.search->smaller_sizes_by_design[*purchase.chosen_index].reasons)
    lines.push_back({i18n("Decided by"), i18n(reason)});
  lines.push_back({i18n("Not checked"), i18n("the speed of disks and network, and power draw")});
  return lines;
}

SummaryLines chosen_design_notes(const Localiser& i18n, const PurchaseAnalysis& purchase) {
  SummaryLines lines;
  if (!purchase.chosen_index) return lines;
  if (purchase.search) {
    lines.push_back({i18n("Steps"),
                     i18n(join_steps(purchase.search->steps_by_design[*purchase.chosen_index]))});
  }
  const std::string placement =
      placement_text(i18n, *purchase.designs[*purchase.chosen_index].compiled->topology);
  if (!placement.empty()) lines.push_back({i18n("Placement"), placement});
  append(lines, size_notes(i18n, purchase));
  if (purchase.search) {
    add_bad_day_notes(i18n, purchase.checked_assessment(), lines);
    append(lines, neighbour_notes(i18n, purchase));
  }
  const std::vector<std::string>& spofs = purchase.spofs;
  lines.push_back({"SPOF",
                   spofs.empty() ? i18n("no single point of failure")
                                 : i18n(spofs.size() == 1 ? "{} is a single point of failure"
                                                          : "{} are single points of failure",
                                        i18n.join_names(spofs, kMaxNamesInDesignNote)),
                   spofs.empty() ? Tone{} : Tone::warning});
  if (purchase.search && !spofs.empty())
    lines.push_back({i18n("Without SPOF"), redundant_design_text(i18n, purchase)});
  return lines;
}

SummaryLines unmet_notes(const Localiser& i18n, const PurchaseAnalysis& purchase) {
  if (!purchase.chosen_or_closest_design_index) return {};
  return unmet_lines(i18n, purchase.checked_assessment());
}

SummaryLines search_notes(const Localiser& i18n, const PurchaseAnalysis& purchase) {
  if (!purchase.search) return {};
  const SearchSummary& search = *purchase.search;
  const auto names = [&](const std::vector<std::string>& all) {
    return i18n.join_names(all, kMaxNamesInDesignNote);
  };
  std::string text = i18n("{} designs, not all that are possible; the choice is among these",
                          search.simulated_design_count);
  if (!search.resized_tiers.empty()) text += i18n(". Varied: {}", names(search.resized_tiers));
  if (!search.domain_orders.empty())
    text += i18n(". Brackets count the members in {}", names(search.domain_orders));
  SummaryLines lines{{i18n("Searched"), text}};
  const auto warn = [&](const std::string& warning) {
    lines.push_back({i18n("Warning"), warning, Tone::warning});
  };
  if (!search.is_complete) warn(i18n("the search ended early; plan again from the chosen design"));
  if (const auto closest = purchase.chosen_or_closest_design_index;
      closest && !purchase.chosen_index) {
    lines.push_back({i18n("Closest"), i18n(join_steps(search.steps_by_design[*closest]))});
    append(lines, size_notes(i18n, purchase));
  }
  if (!search.unpriced.empty())
    warn(i18n("not tried, because they have no `cost`: {}", names(search.unpriced)));
  for (const Message& change : search.not_tried) lines.push_back({i18n("Not tried"), i18n(change)});
  if (search.invalid_design_count > 0) {
    const std::size_t count = search.invalid_design_count;
    lines.push_back({i18n("Not tried"),
                     i18n(Message({count == 1, "{} invalid design ({})", "{} invalid designs ({})"},
                                  count, join_steps(search.invalid_changes)))});
  }
  if (!search.tiers_without_capacity.empty()) {
    warn(i18n("one member of {} is taken to carry any load; set `capacity` or `min_healthy`",
              names(search.tiers_without_capacity)));
  }
  return lines;
}

}  // namespace nines::report
