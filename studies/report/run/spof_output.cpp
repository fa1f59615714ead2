#include "studies/report/run/spof_output.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "models/compiled/pool_layout.hpp"
#include "studies/report/format/localiser.hpp"
#include "studies/report/run/cut_set_rows.hpp"
#include "studies/report/summary/assumed.hpp"
#include "studies/report/summary/findings.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/simulation/rare_events/sources.hpp"

namespace nines::report {
namespace {

constexpr std::size_t kMaxSpofRows = 15;

std::string format_as_percent(double x) {
  return x > 0 && x < 0.0005 ? "  <0.1 %" : fmt::format("{:>6.1f} %", 100.0 * x);
}

std::string format_nines_gained(double nines) {
  if (std::isinf(nines)) return "all";
  return std::abs(nines) < 0.001   ? "<0.001"
         : std::abs(nines) < 0.095 ? fmt::format("{:+.1g}", nines)
                                   : fmt::format("{:+.2f}", nines);
}

/// Rounds to nine digits, so that rounding errors do not decide the order of equal values.
double round_for_sorting(double x) { return std::stod(fmt::format("{:.8e}", x)); }

std::string format_element_set(const StructuralAnalysis& s, const ElementSet& set,
                               const char* separator = " + ") {
  return join(set, separator,
              [&](std::uint32_t e) { return strip_failure_domain_prefix(element_name(s, e)); });
}

std::string cut_set_list_remark(const StructuralAnalysis& s) {
  const MinimalCutOrPathSets& cuts = s.cut_sets;
  if (cuts.was_interrupted || cuts.is_truncated) {
    return fmt::format("  {}; complete up to size {}",
                       cuts.was_interrupted ? "search stopped" : "too many to list",
                       cuts.max_size_fully_searched);
  }
  if (!s.outage_causes_outside_analysis.empty()) return "  among the causes that were analysed";
  if (s.basic_events.size() > s.events_with_failure_data_count)
    return "  among the components that have failure modes";
  return cuts.is_complete ? "  complete list" : "  larger cut sets were not searched for";
}

std::string more_sets_line(const MinimalCutOrPathSets& list, std::size_t shown,
                           const AnsiStyle& style) {
  return style.and_n_more_line(
      list.sets.size(), shown,
      list.is_truncated ? " in --json; the list is truncated" : "; --json lists all");
}

/// States the cut sets of the service's pools, which are too many to list.
std::string format_pool_rules(const Topology& topology, const StructuralAnalysis& s) {
  std::string out;
  for (const TopologyGroup& group : topology.groups) {
    if (!group.pool_layout || group.pool_layout->blocks() ||
        !std::ranges::contains(s.basic_events, group.members.front().index, &BasicEvent::component))
      continue;
    const RedundancyScheme& scheme = group.pool_layout->scheme();
    out += fmt::format("    {}: any {} of the {} disks of a placement group, or their hosts\n",
                       group.name, scheme.width() - scheme.min_healthy + 1, scheme.width());
  }
  return out;
}

std::string format_cut_sets(const SpofResult& result, const StructuralAnalysis& s,
                            const AnsiStyle& style) {
  const bool has_probability = s.why_no_probabilities.empty();
  std::vector<std::string> names;
  for (std::uint32_t e = 0; e < s.basic_events.size(); ++e)
    names.push_back(strip_failure_domain_prefix(element_name(s, e)));
  std::vector<CutSetRow> rows = cut_set_rows(s.cut_sets.sets, names, kMaxSpofRows);
  const auto probability_of = [&](const CutSetRow& row) {
    double sum = 0.0;
    for (const std::size_t i : row.sets) sum += s.cut_probability[i];
    return sum;
  };
  if (has_probability) std::ranges::stable_sort(rows, std::greater<>(), probability_of);
  std::string out = style.heading(
      fmt::format("minimal cut sets up to size {}", result.max_cut_order), cut_set_list_remark(s));
  if (!rows.empty()) {
    out +=
        "  " +
        style.faint(fmt::format("the service is down if all components in any one row are down{}",
                                has_probability ? " (probability on the left)" : "")) +
        "\n";
  }
  if (s.cut_sets.is_truncated) out += format_pool_rules(result.topology, s);
  std::size_t shown = 0;
  for (const CutSetRow& row : first_n(rows, kMaxSpofRows)) {
    out += "  " +
           (has_probability ? fmt::format("{:>13}  ", format_number(probability_of(row)))
                            : std::string("  ")) +
           row.text + "\n";
    shown += row.sets.size();
  }
  out += more_sets_line(s.cut_sets, shown, style);
  if (rows.empty()) out += "  none\n";
  return out;
}

std::string format_importance(const StructuralAnalysis& s, const AnsiStyle& style) {
  std::vector<std::uint32_t> order;
  for (std::uint32_t i = 0; i < s.importance.size(); ++i) {
    if (s.importance[i].birnbaum > 0) order.push_back(i);
  }
  std::vector<double> criticality(s.importance.size());
  for (const std::uint32_t i : order)
    criticality[i] = round_for_sorting(s.importance[i].criticality);
  std::ranges::stable_sort(order, std::greater<>(),
                           [&](std::uint32_t i) { return criticality[i]; });
  constexpr std::size_t kMaxNameWidth = 24;  // keeps the table within 80 columns
  std::size_t width = 10;
  const std::size_t row_count = std::min(order.size(), kMaxSpofRows);
  for (std::size_t k = 0; k < row_count; ++k) {
    width = std::clamp(display_width(strip_failure_domain_prefix(element_name(s, order[k]))), width,
                       kMaxNameWidth);
  }
  std::string out = "\n  " + style.bold(pad_right("importance", width)) +
                    style.bold("  criticality  Birnbaum     outages    nines gained if") + "\n  " +
                    pad_right("", width) +
                    style.bold("                          caused  duplicated  MTTR halved") + "\n";
  for (std::size_t k = 0; k < row_count; ++k) {
    const Importance& m = s.importance[order[k]];
    std::string name = strip_failure_domain_prefix(element_name(s, order[k]));
    if (display_width(name) > width) name = truncate_text(name, width);
    out += fmt::format("  {}  {}  {:>13}  {}  {:>9}  {:>9}\n", pad_right(name, width),
                       format_as_percent(m.criticality), format_number(m.birnbaum),
                       m.barlow_proschan ? format_as_percent(*m.barlow_proschan) : "       -",
                       format_nines_gained(m.nines_gained_if_duplicated),
                       format_nines_gained(m.nines_gained_if_mttr_halved));
  }
  return out +
         style.and_n_more_line(order.size(), row_count, "; --json lists all, with more measures") +
         style.faint(
             "  criticality: share of the downtime avoided if the component never failed\n"
             "  Birnbaum: unavailability with the component down, minus that with it up\n");
}

std::string format_maintenance_risks(const StructuralAnalysis& s, const AnsiStyle& style) {
  std::string out;
  std::string maintenance;
  for (const MaintenanceImpact& window : first_n(s.risky_maintenance_windows, kMaxSpofRows)) {
    if (window.maintenance_name != maintenance) {
      maintenance = window.maintenance_name;
      out += "\n  " +
             style.warning("single points of failure during maintenance '" + maintenance + "'") +
             "\n";
    }
    const std::string out_of_service =
        strip_failure_domain_prefix(join(window.out_of_service, " + "));
    out +=
        window.is_service_available
            ? fmt::format("    {}  {}\n", strip_failure_domain_prefix(join(window.new_spofs, ", ")),
                          style.faint("while " + out_of_service + " is out of service"))
            : fmt::format("    {}\n", style.bad("the service is down while " + out_of_service +
                                                " is out of service"));
  }
  if (s.risky_maintenance_windows.size() > kMaxSpofRows) {
    out += style.faint(fmt::format("    and {} more; --json lists all\n",
                                   s.risky_maintenance_windows.size() - kMaxSpofRows));
  }
  return out;
}

/// Of many reasons that differ only in a number, as those of shards do, shows the first.
std::string format_reasons(const std::vector<std::string>& reasons, const AnsiStyle& style) {
  constexpr std::size_t kMaxSimilarReasons = 3;
  std::map<std::string, std::size_t> counts;
  for (const std::string& reason : reasons) ++counts[without_digits(reason)];
  std::string out;
  for (const std::string& reason : reasons) {
    std::size_t& count = counts[without_digits(reason)];
    if (count > kMaxSimilarReasons) {
      const std::size_t others = std::exchange(count, 0) - 1;
      out += "    " + reason + style.faint(fmt::format("  and {} like it", others)) + "\n";
    } else if (count > 0) {
      out += "    " + reason + "\n";
    }
  }
  return out;
}

std::string format_availability(const SpofResult& result, const StructuralAnalysis& s,
                                const AnsiStyle& style) {
  const std::vector<CompiledService>& services = result.topology.system().services;
  const bool has_partial_outages = std::ranges::any_of(services, [&](const CompiledService& c) {
    return c.name == s.service && c.counts_partial_outages;
  });
  std::string out;
  if (!s.why_no_probabilities.empty()) {
    out += "\n  " +
           style.warning(
               "availability not computed: static analysis cannot account for the following") +
           "\n";
    out += format_reasons(in_english(s.why_no_probabilities), style);
    out += style.faint("    use `nines run` or `nines solve`, which model behaviour over time\n");
  } else if (s.is_exact() && s.unavailability_low == 0.0) {
    out += s.spofs.empty() ? "\n  no failure takes the service down\n"
           : has_partial_outages
               ? "\n  availability not computed; use `nines run`\n"
               : "\n  availability not computed: the components above have no failure rates\n";
  } else if (s.is_exact()) {
    const double u = s.unavailability_low;
    out += "\n" + labelled_line(result.evaluation_time.empty() ? "availability"
                                                               : "at " + result.evaluation_time,
                                style.bold(format_percent_digits(1.0 - u, 5e-4 * u) + " %") +
                                    "   " + style.bold(format_nines(-std::log10(u), 4) + " nines"));
    out += labelled_line("unavailability", format_decimal(u, 10));
    if (is_negligible_unavailability(u)) out += labelled_line("", kNegligibleDowntimeNote);
    if (s.outages_per_s) {
      out += labelled_line("outages", format_number(*s.outages_per_s * kYear_s) + " a year");
    }
  } else {
    out += "\n" +
           labelled_line("unavailability",
                         fmt::format("between {} and {}", format_decimal(s.unavailability_low, 6),
                                     format_decimal(s.unavailability_high, 6)));
    out += labelled_line(
        "", style.faint("bounds only: the model has too many states for an exact value"));
  }
  if (has_partial_outages && s.why_no_probabilities.empty() && s.unavailability_high > 0)
    out += labelled_line("", style.faint("of full outages; `nines run` adds the partial ones"));
  return out;
}

std::string format_assumed(const SpofResult& result, const StructuralAnalysis& s,
                           const AnsiStyle& style) {
  const Localiser english(Language::english);
  const SingleFailureEffects& added = typical_effects_of(result, s.service);
  const AssumptionList behind = assumptions_behind_effects(result, added);
  if (behind.empty()) return {};
  std::string out = "\n  " + style.warning("assumed: " + claims_text(english, behind)) +
                    "\n    with typical values:\n";
  if (!added.spofs.empty()) {
    out += "    further single points of failure: " +
           english.join_names(names_of_spofs(added), kMaxSpofRows) + "\n";
  }
  for (const std::string& line :
       describe_transient_outages(english, added.self_recovering_outages, kMaxSpofRows))
    out += "    " + line + "\n";
  return out;
}

std::string format_service(const SpofResult& result, const StructuralAnalysis& s,
                           const AnsiStyle& style) {
  std::string out;
  if (result.services.size() > 1) out += "\n" + style.bold(s.service) + "\n";
  if (s.spofs.empty()) {
    const std::string no_spof_text = "no single point of failure";
    out +=
        "  " +
        (s.was_interrupted ? style.warning(no_spof_text + " found before the search was stopped")
         : !typical_effects_of(result, s.service).spofs.empty()
             ? style.warning("NOT SHOWN that there is " + no_spof_text)
         : !s.has_spof_outside_analysis ? style.good(no_spof_text)
                                        : style.warning(no_spof_text + " among the components")) +
        "\n";
  } else {
    out += "  " + style.bad(format_count(s.spofs.size(), "single point") + " of failure") + "\n";
    std::size_t width = 0;
    for (const Spof& p : s.spofs) {
      width = std::max(
          width, display_width(strip_failure_domain_prefix(element_name(s, p.basic_event_index))));
    }
    for (const Spof& p : s.spofs) {
      out += fmt::format(
          "  {}  {}\n",
          style.bold(
              pad_right(strip_failure_domain_prefix(element_name(s, p.basic_event_index)), width)),
          style.faint(
              "if it fails, " + p.reason.english() +
              (p.basic_event_index < s.events_with_failure_data_count ||
                       !result.topology.components[s.basic_events[p.basic_event_index].component]
                            .failure_modes()
                            .empty()
                   ? ""
                   : "; it has no failure modes, so it is in no cut set")));
    }
  }
  const Localiser english(Language::english);
  const std::vector<SelfRecoveringOutage>& pauses =
      result.single_failure_results.at(s.service).self_recovering_outages;
  if (!pauses.empty())
    out += "\n  " + style.warning("temporary outages after a single failure") + "\n";
  for (const std::string& line : describe_transient_outages(english, pauses, kMaxSpofRows))
    out += "    " + line + "\n";
  out += format_assumed(result, s, style);
  out += format_maintenance_risks(s, style);
  if (!s.outage_causes_outside_analysis.empty()) {
    out += "\n  " +
           style.warning(s.has_spof_outside_analysis
                             ? "not analysed; each of these may also take the service down"
                             : "not analysed in combinations of two or more failures") +
           "\n";
    out += format_reasons(in_english(s.outage_causes_outside_analysis), style);
  }
  out += format_availability(result, s, style);
  out += format_cut_sets(result, s, style);
  if (s.path_sets) {
    out += style.heading(fmt::format("minimal path sets: {}", s.path_sets->sets.size()),
                         "  the service is up if all components in any one row are up");
    for (const ElementSet& path : first_n(s.path_sets->sets, kMaxSpofRows))
      out += "  " + format_element_set(s, path, ", ") + "\n";
    out += more_sets_line(*s.path_sets, kMaxSpofRows, style);
  }
  if (!s.importance.empty()) out += format_importance(s, style);
  return out;
}

}  // namespace

std::string format_spof_text(const SpofResult& result, const AnsiStyle& style) {
  std::string out = style.bold(result.topology.name) + "   single points of failure and cut sets\n";
  if (!result.topology.title.empty()) out += style.faint(result.topology.title) + "\n";
  if (result.was_interrupted()) out += style.bad("interrupted: partial result") + "\n";
  if (!result.skipped_services.empty()) {
    out += style.faint(
               fmt::format("services not analysed: '{}'{}", result.skipped_services.front(),
                           result.skipped_services.size() == 1
                               ? ""
                               : fmt::format(" and {} more", result.skipped_services.size() - 1))) +
           "\n";
  }
  if (result.services.size() == 1) out += "\n";
  for (const StructuralAnalysis& s : result.services) out += format_service(result, s, style);
  const std::string placement_note =
      assumed_rack_awareness_warning(Localiser(Language::english), result.topology);
  if (!placement_note.empty()) out += "\n" + style.warning(placement_note) + "\n";
  out += "\n" +
         style.faint(
             "Single failures are simulated. Cut sets assume that every failover has completed.\n" +
             lasting_outage_text(Localiser(Language::english)) + ".") +
         "\n";
  return out;
}

}  // namespace nines::report
