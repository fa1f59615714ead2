// nines spof: single points of failure, cut sets and importance, straight from the topology.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "engine/base/interrupted.hpp"
#include "engine/base/json.hpp"
#include "engine/base/lists.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/cli/progress.hpp"
#include "studies/estimate/rows.hpp"
#include "studies/report/output.hpp"
#include "studies/report/report.hpp"
#include "studies/report/summary/findings.hpp"
#include "topologies/language/quantity.hpp"
#include "topologies/structure/draw.hpp"
#include "topologies/structure/structure.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kMostRows = 15;

struct SpofOptions {
  std::string file;
  WhatIf what_if;
  std::string service;
  std::size_t order = 3;
  bool paths = false;
  std::string at;
  bool check = false;
  bool dot = false;
  std::string svg;
  Look look;
};

struct Findings {
  const Topology& topology;
  const SpofOptions& options;
  std::vector<Structure> services;
  std::vector<std::string> not_reached;                  ///< services, when it was stopped
  std::map<std::string, SingleFailures> simulated = {};  ///< by service

  bool stopped() const {
    return !not_reached.empty() || (!services.empty() && services.back().stopped);
  }
};

const std::string& name_of(const Structure& s, std::uint32_t element) {
  return s.elements[element].name;
}

Json names_json(const Structure& s, const ElementSet& set) {
  Json names = Json::array();
  for (const std::uint32_t e : set) names.push_back(name_of(s, e));
  return names;
}

Json service_json(const Structure& s) {
  Json json;
  json["single_points"] = Json::array();
  for (const SinglePoint& point : s.single_points) {
    json["single_points"].push_back({{"component", name_of(s, point.element)}, {"why", point.why}});
  }
  if (!s.during_work.empty()) json["during_work"] = Json::array();
  for (const WorkWindow& window : s.during_work) {
    json["during_work"].push_back({{"work", window.work},
                                   {"away", window.away},
                                   {"stands", window.stands},
                                   {"single_points", window.single_points}});
  }
  const bool probable = s.no_probability.empty();
  Json& cuts = json["minimal_cuts"] = Json::array();
  for (std::size_t i = 0; i < s.cuts.sets.size(); ++i) {
    Json cut = {{"set", names_json(s, s.cuts.sets[i])}};
    if (probable) cut["probability"] = s.cut_probability[i];
    cuts.push_back(cut);
  }
  json["minimal_cuts_complete"] = s.cuts.complete;
  if (s.cuts.stopped) json["searched_order"] = s.cuts.searched;
  if (s.paths) {
    Json& paths = json["minimal_paths"] = Json::array();
    for (const ElementSet& path : s.paths->sets) paths.push_back(names_json(s, path));
    json["minimal_paths_complete"] = s.paths->complete;
  }
  json["not_seen"] = s.not_seen;
  json["no_probability_because"] = s.no_probability;
  if (!probable) return json;
  if (s.exact()) {
    json["unavailability"] = {{"value", s.unavailability_low}};
  } else {
    json["unavailability"] = {
        {"value", nullptr}, {"low", s.unavailability_low}, {"high", s.unavailability_high}};
  }
  json["outages_per_year"] =
      s.outages_per_s ? Json{{"value", *s.outages_per_s * kYear_s}} : Json(nullptr);
  json["sum_of_cuts"] = s.sum_of_cuts;
  json["cut_upper_bound"] = s.cut_upper_bound;
  json["importance"] = Json::array();
  for (std::uint32_t i = 0; i < s.importance.size(); ++i) {
    json["importance"].push_back(
        Row().add("component", name_of(s, i)).add(importance_of(s, i)).json());
  }
  return json;
}

std::string to_json(const Findings& found) {
  Json json = json_head("spof", found.topology);
  json["order"] = found.options.order;
  if (found.stopped()) {
    json["stopped_by"] = interrupted_by();
    json["not_reached"] = found.not_reached;
  }
  json["services"] = Json::object();
  for (const Structure& s : found.services) {
    json["services"][s.service] = service_json(s);
    add_pauses(json["services"][s.service], found.simulated.at(s.service));
  }
  return json.dump(2) + "\n";
}

std::string to_csv(const Findings& found) {
  const auto named = [](const std::string& service, const std::string& component, bool single) {
    return Row{
        {{"service", service}, {"component", component}, {"single_point", single ? "yes" : "no"}}};
  };
  std::vector<Row> rows{named("", "", false).add(importance_of({}, 0))};
  for (const Structure& s : found.services) {
    for (std::uint32_t i = 0; i < s.elements.size(); ++i) {
      const bool single = std::ranges::count(s.single_points, i, &SinglePoint::element) > 0;
      rows.push_back(named(s.service, name_of(s, i), single).add(importance_of(s, i)));
      for (auto& [column, cell] : rows.back().cells) {
        if (cell.is_number() && std::isinf(cell.number())) cell = "inf";
      }
    }
  }
  return csv_of(rows);
}

// ---- Text ------------------------------------------------------------------------------------

std::string share(double x) {
  return x > 0 && x < 0.0005 ? "  <0.1 %" : fmt::format("{:>6.1f} %", 100.0 * x);
}

std::string gained(double nines) {
  if (std::isinf(nines)) return "all";
  return std::abs(nines) < 0.001   ? "<0.001"
         : std::abs(nines) < 0.095 ? fmt::format("{:+.1g}", nines)
                                   : fmt::format("{:+.2f}", nines);
}

/// With nine digits: equals do not come in the order of rounding errors.
double rounded(double x) { return std::stod(fmt::format("{:.8e}", x)); }

std::string set_text(const Structure& s, const ElementSet& set) {
  return joined(set, " + ", [&](std::uint32_t e) { return without_domain(name_of(s, e)); });
}

std::string cuts_text(const Findings& found, const Structure& s, const Paint& paint) {
  const bool probable = s.no_probability.empty();
  std::vector<std::size_t> order(s.cuts.sets.size());
  for (std::size_t i = 0; i < order.size(); ++i) order[i] = i;
  if (probable) {
    std::ranges::stable_sort(order, [&](std::size_t a, std::size_t b) {
      return s.cut_probability[a] > s.cut_probability[b];
    });
  }
  std::string out = paint.heading(
      fmt::format("minimal cut sets of at most {}", found.options.order),
      s.cuts.stopped ? fmt::format("  stopped: those of at most {} are all there", s.cuts.searched)
      : !s.not_seen.empty()             ? "  of the parts that were looked at"
      : s.elements.size() > s.with_laws ? "  of the components with failure modes"
      : s.cuts.complete                 ? "  these are all"
                                        : "  larger ones were not searched");
  for (const std::size_t i : first_of(order, kMostRows)) {
    out += "  " +
           (probable ? fmt::format("{:>13}  ", number(s.cut_probability[i])) : std::string("  ")) +
           set_text(s, s.cuts.sets[i]) + "\n";
  }
  out += paint.more(order.size(), kMostRows, "; --json has them all");
  if (order.empty()) out += "  none\n";
  return out;
}

std::string importance_text(const Structure& s, const Paint& paint) {
  std::vector<std::uint32_t> order;
  for (std::uint32_t i = 0; i < s.importance.size(); ++i) {
    if (s.importance[i].birnbaum > 0) order.push_back(i);
  }
  std::ranges::stable_sort(order, [&](std::uint32_t a, std::uint32_t b) {
    return rounded(s.importance[a].criticality) > rounded(s.importance[b].criticality);
  });
  constexpr std::size_t kWidest = 24;  // all of it in 80 columns
  std::size_t width = 10;
  const std::size_t shown = std::min(order.size(), kMostRows);
  for (std::size_t k = 0; k < shown; ++k) {
    width = std::clamp(columns(without_domain(name_of(s, order[k]))), width, kWidest);
  }
  std::string out = "\n  " + paint.bold(padded("importance", width)) +
                    paint.bold("  criticality  Birnbaum      begins    nines gained if") + "\n  " +
                    padded("", width) +
                    paint.bold("                          outages    doubled  repaired in half") +
                    "\n";
  for (std::size_t k = 0; k < shown; ++k) {
    const Importance& m = s.importance[order[k]];
    std::string name = without_domain(name_of(s, order[k]));
    if (columns(name) > width) name = shortened(name, width);
    out += fmt::format(
        "  {}  {}  {:>13}  {}  {:>9}  {:>9}\n", padded(name, width), share(m.criticality),
        number(m.birnbaum), m.barlow_proschan ? share(*m.barlow_proschan) : "       -",
        gained(m.nines_gained_if_doubled), gained(m.nines_gained_if_repaired_twice_as_fast));
  }
  return out + paint.more(order.size(), shown, "; --json has all, and more measures");
}

std::string work_text(const Structure& s, const Paint& paint) {
  std::string out;
  std::string work;
  for (const WorkWindow& window : first_of(s.during_work, kMostRows)) {
    if (window.work != work) {
      work = window.work;
      out += "\n  " + paint.warm("single points of failure during " + work) + "\n";
    }
    const std::string away = joined(window.away, " + ");
    out += window.stands ? fmt::format("    {}  {}\n", joined(window.single_points, ", "),
                                       paint.faint("while " + away + " is away"))
                         : fmt::format("    {}\n", paint.bad("without " + away + " it is down"));
  }
  if (s.during_work.size() > kMostRows) {
    out += paint.faint(
        fmt::format("    and {} more; --json has all\n", s.during_work.size() - kMostRows));
  }
  return out;
}

std::string service_text(const Findings& found, const Structure& s, const Paint& paint) {
  std::string out;
  if (found.services.size() > 1) out += "\n" + paint.bold(s.service) + "\n";
  if (s.single_points.empty()) {
    const std::string none = "no single point of failure";
    out += "  " +
           (s.stopped             ? paint.warm(none + " found before the search was stopped")
            : !s.has_other_causes ? paint.good(none)
                                  : paint.warm(none + " among its parts")) +
           "\n";
  } else {
    out += "  " + paint.bad(counted(s.single_points.size(), "single point") + " of failure") + "\n";
    std::size_t width = 0;
    for (const SinglePoint& p : s.single_points) {
      width = std::max(width, columns(without_domain(name_of(s, p.element))));
    }
    for (const SinglePoint& p : s.single_points) {
      out += fmt::format("  {}  {}\n",
                         paint.bold(padded(without_domain(name_of(s, p.element)), width)),
                         paint.faint("without it " + p.why));
    }
  }
  const Wording english(Language::english);
  const std::vector<Pause>& pauses = found.simulated.at(s.service).pauses;
  if (!pauses.empty()) out += "\n  " + paint.warm("pauses after the failure of one part") + "\n";
  for (const std::string& line : pause_phrases(english, pauses, kMostRows))
    out += "    " + line + "\n";
  out += work_text(s, paint);
  if (!s.not_seen.empty()) {
    out += "\n  " +
           paint.warm(s.has_other_causes ? "not looked at; these may take the service down, too"
                                         : "not looked at for sets of two or more failures") +
           "\n";
    for (const std::string& what : s.not_seen) out += "    " + what + "\n";
  }
  if (!s.no_probability.empty()) {
    out += "\n  " + paint.warm("no probabilities, because") + "\n";
    for (const std::string& why : s.no_probability) out += "    " + why + "\n";
    out += paint.faint("    `nines solve` and `nines run` take time into account\n");
  } else if (s.exact() && s.unavailability_low == 0.0) {
    out += s.single_points.empty() ? "\n  no failure takes the service down\n"
                                   : "\n  the topology does not say how often it fails\n";
  } else if (s.exact()) {
    const double u = s.unavailability_low;
    out += "\n" + row(found.options.at.empty() ? "availability" : "at " + found.options.at,
                      paint.bold(percent(1.0 - u, 5e-4 * u) + " %") + "   " +
                          paint.bold(nines_text(-std::log10(u), 4) + " nines"));
    out += row("unavailability", without_exponent(u, 10));
    if (is_negligible(u)) out += row("", kNegligibleWords);
    if (s.outages_per_s) out += row("outages", number(*s.outages_per_s * kYear_s) + " a year");
  } else {
    out += "\n" + row("unavailability",
                      fmt::format("between {} and {}", without_exponent(s.unavailability_low, 6),
                                  without_exponent(s.unavailability_high, 6)));
    out += row("", paint.faint("bounds: the exact value has too many states"));
  }
  out += cuts_text(found, s, paint);
  if (s.paths) {
    out += paint.heading(fmt::format("minimal path sets: {}", s.paths->sets.size()));
    for (const ElementSet& path : first_of(s.paths->sets, kMostRows))
      out += "  " + set_text(s, path) + "\n";
    out += paint.more(s.paths->sets.size(), kMostRows, "; --json has them all");
  }
  if (!s.importance.empty()) out += importance_text(s, paint);
  return out;
}

std::string to_text(const Findings& found, const Paint& paint) {
  std::string out = paint.bold(found.topology.name) + "   structure\n";
  if (!found.topology.title.empty()) out += paint.faint(found.topology.title) + "\n";
  if (found.stopped()) out += paint.bad("interrupted: partial result") + "\n";
  if (!found.not_reached.empty()) {
    out += paint.faint(fmt::format(
               "not looked at: '{}'{}", found.not_reached.front(),
               found.not_reached.size() == 1
                   ? ""
                   : fmt::format(" and {} more services", found.not_reached.size() - 1))) +
           "\n";
  }
  if (found.services.size() == 1) out += "\n";
  for (const Structure& s : found.services) out += service_text(found, s, paint);
  const std::string assumed = assumed_placement(Wording(Language::english), found.topology);
  if (!assumed.empty()) out += "\n" + paint.warm(assumed) + "\n";
  out += "\n" +
         paint.faint(
             "single failures are simulated; cut sets assume that every failover has happened") +
         "\n";
  return out;
}

/// Returns nothing if it is interrupted.
std::map<std::string, SingleFailures> single_failures_by_name(const Prepared& topology,
                                                              StatusLine& status) {
  std::map<std::string, SingleFailures> by_name;
  status.show("failing each part", {});
  try {
    std::vector<SingleFailures> all = simulate_single_failures(topology, &interrupted());
    for (std::size_t s = 0; s < all.size(); ++s)
      by_name[topology.services[s].name] = std::move(all[s]);
  } catch (const Interrupted&) {  // all services are then listed as not reached
  }
  return by_name;
}

int find(const SpofOptions& options) {
  const PreparedPtr topology = load_and_say(options.file, options.what_if).topology;
  if (!topology) return kBadInput;
  StructureQuestion question;
  question.order = options.order;
  question.paths = options.paths;
  if (!options.at.empty()) question.at_s = duration_option("--at", options.at);
  StatusLine status(options.look);
  question.progress = status.teller();
  question.interrupted = &interrupted();
  question.wiring = std::make_shared<const Wiring>(*topology);
  Findings found{*topology, options, {}, {}, single_failures_by_name(*topology, status)};
  std::vector<std::string> names;
  for (std::size_t s = 0; s < topology->services.size(); ++s) {
    names.push_back(topology->services[s].name);
    if (!options.service.empty() && names.back() != options.service) continue;
    if (interrupted().load()) {
      found.not_reached.push_back(names.back());
      continue;
    }
    found.services.push_back(
        structure_of(*topology, s, question, found.simulated.at(names.back())));
    take_time_to_stop();  // there is something to write
  }
  status.clear();
  if (found.services.empty() && found.not_reached.empty()) {
    throw UsageError(fmt::format("--service: no service is called '{}'\nhint: {}", options.service,
                                 suggest(options.service, names)));
  }
  std::vector<std::size_t> marked;
  bool any = false;
  for (const Structure& s : found.services) {
    for (const SinglePoint& point : s.single_points) {
      marked.push_back(s.elements[point.element].component);
    }
    any = any || !marked.empty() || s.has_other_causes;
  }
  if (!options.svg.empty()) {
    check_output(options.svg, {options.file});
    write_output(options.svg, svg_of(dot_of(*topology, marked)));
  }
  write_output("-", options.dot         ? dot_of(*topology, marked)
                    : options.look.json ? to_json(found)
                    : options.look.csv  ? to_csv(found)
                                        : to_text(found, Paint(options.look)));
  if (found.stopped()) return interrupted_exit_code();
  return options.check && any ? kAnswerIsNo : kDone;
}

}  // namespace

void add_spof(Command& program) {
  auto options = std::make_shared<SpofOptions>();
  Command command =
      program.command("spof", "Find single points of failure, cut sets and importance");
  command.footer(
      "Example:\n  nines spof san-hidden-spof\n  nines spof shop.yaml --order 4 --svg shop.svg\n");
  add_topology(command, options->file, options->what_if);
  command.option("--service", options->service, "Name of the only service to look at");
  command.option("--order", options->order, "Largest size of the cut sets to list (3)")
      .between(std::size_t{1}, std::size_t{64});
  command.flag("--paths", options->paths, "Also list minimal path sets");
  command.option("--at", options->at,
                 "Time from new at which to give probabilities (the long run)");
  command.flag(
      "--check", options->check,
      "Exit with 1 if there is a single point of failure, or a single cause that was not examined");
  add_look(command, options->look, "the importance of components");
  command.flag("--dot", options->dot, "Print a drawing for Graphviz, with SPOFs marked")
      .excludes("--json")
      .excludes("--csv");
  command.option("--svg", options->svg, "Write the drawing to this file, as SVG");
  add_time_limit(command);
  command.action([options] { return find(*options); });
}

}  // namespace nines::cli
