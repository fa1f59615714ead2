// nines solve: the same topology as a Markov chain, solved exactly.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "engine/base/json.hpp"
#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/solve/combine.hpp"
#include "engine/solve/explore.hpp"
#include "studies/cli/interruption.hpp"
#include "studies/cli/options.hpp"
#include "studies/cli/progress.hpp"
#include "studies/cli/refusal.hpp"
#include "studies/estimate/campaign.hpp"
#include "studies/estimate/measures.hpp"
#include "studies/estimate/objectives.hpp"
#include "studies/estimate/rows.hpp"
#include "studies/exact/exact.hpp"
#include "studies/report/output.hpp"
#include "studies/report/report.hpp"
#include "topologies/compiling/symmetry.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::cli {
namespace {

constexpr std::size_t kMostShares = 8;

struct SolveOptions {
  std::string file;
  WhatIf what_if;
  bool memoryless = false;
  int phases = 0;
  std::string horizon;
  std::vector<std::string> at;
  std::size_t most_states = 5'000'000;
  std::string lump = "auto";
  bool check = false;
  Look look;
};

/// An answer, and where it comes from.
struct Solved {
  const Topology& topology;
  const SolveOptions& options;
  const ExactQuestion& question;
  const Exact& exact;
  /// With laws made of phases: the same with twice as many, which tells the error; none if that
  /// takes too many states.
  const Exact* finer = nullptr;
};

/// The availability objective of the topology, or of a service, and what the long run makes of it.
struct Judged {
  std::string service;  ///< empty: all of them, each with its own target if it has one
  double target = 0.0;
  bool met = true;
};

std::vector<Judged> verdicts_of(const Solved& solved) {
  const Questions asked = campaign_for(solved.topology).questions;
  std::vector<Judged> all;
  if (asked.hours) return all;  // the long run knows no hours
  bool all_meet = true;
  for (const ExactService& s : solved.exact.services) {
    const std::optional<double> target = asked.of(s.name).availability;
    if (s.part_of || !target) continue;
    const auto& services = solved.topology.services;
    const bool counts_requests = s.load && s.load->degraded > 0 &&
                                 !std::ranges::find(services, s.name, &TopologyService::name)
                                      ->settings.given("serves_at_least");
    const bool met =
        s.unavailability <= 1.0 - *target &&
        !(counts_requests && do_requests_miss(*target, s.unavailability, s.load->unserved));
    all_meet = all_meet && met;
    if (asked.own.contains(s.name)) all.push_back({s.name, *target, met});
  }
  if (asked.availability_objective)
    all.insert(all.begin(), {"", *asked.availability_objective, all_meet});
  return all;
}

/// What could not be had, and why.
std::vector<std::string> left_out(const Solved& solved) {
  std::vector<std::string> all = solved.exact.left_out;
  for (const ExactGroup& g : solved.exact.groups) {
    if (!g.endless) continue;
    all.push_back(fmt::format(
        "lost writes of {}: without a backup a loss of all data takes all that was ever written",
        g.name));
  }
  if (solved.exact.phases > 0 && solved.finer == nullptr) {
    all.push_back(
        interrupted_exit_code() != 0
            ? "the error of the phases: the solution was stopped"
            : fmt::format(
                  "the error of the phases: twice as many take more than {} states (--most-states)",
                  grouped(solved.options.most_states)));
  }
  ServiceObjectives any = ServiceObjectives::in(solved.topology.objectives.settings);
  for (const TopologyService& service : solved.topology.services)
    any = any.or_else(service.objectives());
  if (any.requests) all.emplace_back("the objective requests: only `nines run` judges it");
  if (any.rto_s) all.emplace_back("the objective rto: only `nines run` follows single outages");
  if (solved.topology.objectives.rpo_writes || solved.topology.objectives.rpo_s) {
    all.push_back("the objective rpo: only `nines run` follows single losses of writes");
  }
  return all;
}

// ---- JSON ------------------------------------------------------------------------------------

Json value(double x) { return {{"value", Json::finite(x)}}; }

template <class Of, class Exact>
void add(Json& json, const Of& measure, const Exact& exact) {
  if (measure.exactly == nullptr) return;
  if (const Exactly x = measure.exactly(exact)) json[measure.key] = *x ? value(**x) : Json();
}

void add_exactly(Json& json, const std::vector<FigureEstimate>& figures) {
  for (const FigureEstimate& figure : figures) {
    Json& out = json[figure.measure->key] = value(figure.estimate.value);
    if (!figure.parts.empty()) out["by"] = Json::array();
    for (const auto& [component, e] : figure.parts) {
      out["by"].push_back({{"component", component}, {"value", e.value}});
    }
  }
}

Json horizon_json(const ExactService::Horizon& ahead) {
  Json horizon = {{"unavailability", value(ahead.unavailability)},
                  {"availability", value(1.0 - ahead.unavailability)},
                  {"outages", value(ahead.outages)},
                  {"no_outage_probability", value(ahead.no_outage)},
                  {"some_outage_probability", value(ahead.some_outage)}};
  if (!ahead.outages_law.empty()) {
    Json& law = horizon["number_of_outages"] = Json::array();
    for (std::size_t n = 0; n < ahead.outages_law.size(); ++n) {
      law.push_back({{"outages", n}, {"probability", value(ahead.outages_law[n])}});
    }
  }
  if (ahead.objective_met) horizon["objective_met_probability"] = value(*ahead.objective_met);
  return horizon;
}

Json service_json(const ExactService& s, const ExactQuestion& question) {
  Json json;
  for (const ServiceMeasure& measure : service_measures()) {
    add(json, measure, s);
    if (measure.key != "time_to_first_outage_s") continue;
    for (std::size_t k = 0; k < s.unavailable_at.size(); ++k) {
      json["point_availability"].push_back({{"at_s", question.at_s[k]},
                                            {"available", value(1.0 - s.unavailable_at[k])},
                                            {"unavailable", value(s.unavailable_at[k])}});
    }
    if (s.horizon) json["horizon"] = horizon_json(*s.horizon);
  }
  add_exactly(json, s.figures);
  Json& sets = json["blame_by_set"] = Json::array();
  for (const ExactService::Share& share : s.by_set) {
    sets.push_back({{"set", share.names}, {"downtime_share", value(share.of_downtime)}});
  }
  return json;
}

Json group_json(const ExactGroup& g) {
  Json json;
  for (const GroupMeasure& measure : group_measures()) add(json, measure, g);
  add_exactly(json, g.figures);
  return json;
}

std::string solved_json(const Solved& solved) {
  const Exact& exact = solved.exact;
  Json json = json_head("solve", solved.topology);
  if (interrupted_exit_code() != 0) json["stopped_by"] = interrupted_by();
  if (solved.options.memoryless) json["memoryless"] = true;
  if (exact.phases > 0) json["phases"] = exact.phases;
  if (solved.question.horizon_s) json["horizon_s"] = *solved.question.horizon_s;
  json["chain"] = {{"states", exact.states},
                   {"transitions", exact.transitions},
                   {"independent_parts", exact.modules},
                   {"solved_as_one", exact.whole},
                   {"lumped", exact.lumped},
                   {"method", exact.method},
                   {"residual", exact.residual}};
  json["services"] = Json::object();
  for (const ExactService& s : exact.services) {
    Json service = service_json(s, solved.question);
    if (solved.finer != nullptr) {
      const auto number = static_cast<std::size_t>(&s - exact.services.data());
      service["with_twice_the_phases"] =
          service_json(solved.finer->services[number], solved.question);
    }
    if (!s.part_of) {
      json["services"][s.name] = std::move(service);
      continue;
    }
    const std::string& whole = exact.services[*s.part_of].name;
    json["services"][whole]["classes"][s.name.substr(whole.size() + 1)] = std::move(service);
  }
  json["objectives"] = Json::array();
  for (const auto& [service, target, met] : verdicts_of(solved)) {
    Json one = {{"measure", "availability"}, {"target", target}, {"met_in_the_long_run", met}};
    if (!service.empty()) one["service"] = service;
    json["objectives"].push_back(std::move(one));
  }
  json["groups"] = Json::object();
  for (const ExactGroup& g : exact.groups) json["groups"][g.name] = group_json(g);
  json["left_out"] = left_out(solved);
  return json.dump(2) + "\n";
}

/// Each number of a service's or group's JSON, by the name that tables give it.
void flatten(const Json& json, const std::string& of, const std::string& prefix,
             std::vector<Figure>& figures) {
  const auto add = [&](const std::string& measure, const Json& one) {
    if (!one.is_object() || !one.contains("value") || one.at("value").is_null()) return;
    const double value = one.at("value").number();
    figures.push_back({of, prefix + measure, {value, value, value}});
  };
  for (const auto& [key, v] : json.members()) {
    add(key, v);
    if (key == "horizon") flatten(v, of, prefix + "horizon_", figures);
    const Json& list = v.is_object() && v.contains("by") ? v.at("by") : v;
    for (const Json& e : list.is_array() ? list.elements() : Json::Array()) {
      if (e.contains("component")) {
        add(key + ":" + e.at("component").text(), e);
      } else if (e.contains("at_s")) {
        add(fmt::format("unavailable_at_{}_s", e.at("at_s").number()), e.at("unavailable"));
      } else if (e.contains("outages")) {
        add(fmt::format("probability_of_{}_outages", e.at("outages").number()),
            e.at("probability"));
      } else {
        const std::string set = joined(e.at("set").elements(), " + ", &Json::text);
        add("downtime_share of " + set, e.at("downtime_share"));
      }
    }
  }
}

std::string solved_csv(const Solved& solved, bool table) {
  std::vector<Figure> figures{{}};
  for (std::size_t s = 0; s < solved.exact.services.size(); ++s) {
    const std::string& name = solved.exact.services[s].name;
    flatten(service_json(solved.exact.services[s], solved.question), name, "", figures);
    if (solved.finer == nullptr) continue;
    flatten(service_json(solved.finer->services[s], solved.question), name,
            "with_twice_the_phases_", figures);
  }
  for (const ExactGroup& g : solved.exact.groups) flatten(group_json(g), g.name, "", figures);
  for (const Judged& judged : verdicts_of(solved)) {
    const double one = judged.met ? 1.0 : 0.0;
    figures.push_back(
        {judged.service, "availability_objective_met_in_the_long_run", {one, one, one}});
  }
  std::vector<Row> rows;
  for (const Figure& figure : figures) {
    rows.push_back(csv_row(figure, table, "of"));
    if (!table) rows.back().cells.resize(3);  // without bounds
  }
  return csv_of(rows);
}

// ---- Text ------------------------------------------------------------------------------------

/// With so many digits that the unavailability has four.
std::string percent_of(double unavailability) {
  return percent(1.0 - unavailability, 5e-4 * unavailability);
}

std::string horizon_text(const ExactService::Horizon& h, double horizon_s) {
  const std::string within = "within " + span(horizon_s);
  std::string out =
      row(within, fmt::format("available {} % of the time", percent_of(h.unavailability)));
  out += row("", fmt::format("{} outages", number(h.outages)));
  out += row("",
             h.some_outage < 1e-12 || h.no_outage < 1e-6
                 ? fmt::format("none with probability {}, some with {}",
                               without_exponent(h.no_outage, 4), without_exponent(h.some_outage, 4))
                 : fmt::format("none with {} %", percent_of(h.some_outage)));
  if (h.objective_met) {
    out += row("", fmt::format("the availability objective is met with {} %",
                               percent_of(1.0 - *h.objective_met)));
  }
  return out;
}

/// Nothing of what never happens.
std::string yearly_row(const char* label, double per_s, std::string (*format)(double) = number) {
  return per_s > 0 ? row(label, format(per_s * kYear_s) + " a year") : "";
}

std::string load_text(const ExactService::Load& l) {
  const bool waits = l.response_s && *l.response_s > 0;
  return row("requests", percent_of(l.unserved) + " % served") +
         yearly_row("failed", l.failed_per_s) + yearly_row("stale reads", l.stale_per_s) +
         yearly_row("degraded", l.degraded, duration) +
         (waits ? row("response", duration(*l.response_s) + " on average") : "") +
         yearly_row("overload", l.saturated, duration);
}

std::string sets_text(const std::vector<ExactService::Share>& sets, const Paint& paint) {
  if (sets.empty()) return {};
  std::vector<std::string> names;
  std::size_t width = kLabel - 2;
  for (const ExactService::Share& share : sets) {
    names.push_back(without_domain(joined(share.names, " + ")));
    if (names.size() <= kMostShares) width = std::max(width, columns(names.back()));
  }
  std::string out = paint.heading("what keeps it down");
  for (std::size_t i = 0; i < std::min(names.size(), kMostShares); ++i) {
    out += fmt::format("  {}  {:>6.2f} %\n", padded(names[i], width), 100.0 * sets[i].of_downtime);
  }
  if (names.size() > kMostShares) {
    out += "  " + paint.faint(fmt::format("and {} more", names.size() - kMostShares)) + "\n";
  }
  return out;
}

std::string service_text(const Solved& solved, std::size_t number_of_service, const Paint& paint,
                         bool named) {
  const ExactService& s = solved.exact.services[number_of_service];
  std::string out;
  if (named) out += "\n" + paint.bold(s.name) + "\n";
  if (s.unavailability == 0.0) {
    out += row("availability", "never down: no failure takes the service down");
  } else {
    out += row("availability",
               paint.bold(percent_of(s.unavailability) + " %") + "   " +
                   paint.bold(nines_text(-std::log10(s.unavailability), 4) + " nines"));
    out += row("unavailability", without_exponent(s.unavailability, 10));
    if (is_negligible(s.unavailability)) out += row("", kNegligibleWords);
  }
  if (s.unavailability > 0 && solved.finer != nullptr) {
    const double other = solved.finer->services[number_of_service].unavailability;
    const double apart = std::abs(other / s.unavailability - 1.0);
    if (apart < 1e-9) {
      out += row("", "twice as many phases make no difference");
    } else {
      out += row("", fmt::format("{} with twice as many phases, {} % apart;",
                                 without_exponent(other, 10), without_exponent(100.0 * apart, 2)));
      out += row("", "an indication, not a bound: the exact value may be further away");
    }
  }
  out +=
      yearly_row("downtime", s.unavailability, duration) + yearly_row("outages", s.outages_per_s);
  if (s.outages_per_s > 0) {
    out += row("", duration(s.mean_outage_s()) + " long on average");
    out += row("", duration(s.mean_up_s()) + " between two");
  }
  if (s.first_outage_s && s.unavailability > 0) {
    out += row("first outage", std::isfinite(*s.first_outage_s)
                                   ? "after " + duration(*s.first_outage_s) + " on average"
                                   : "there may be none");
  }
  for (std::size_t k = 0; k < s.unavailable_at.size(); ++k) {
    out += row("at " + span(solved.question.at_s[k]),
               fmt::format("available with {} %", percent_of(s.unavailable_at[k])));
  }
  if (s.horizon) out += horizon_text(*s.horizon, *solved.question.horizon_s);
  if (s.load) out += load_text(*s.load);
  if (s.lost_sessions_per_s) {
    out += row("lost sessions", number(*s.lost_sessions_per_s * kYear_s) + " a year");
  }
  out += figures_text(s.figures, "a year", paint);
  return out + sets_text(s.by_set, paint);
}

std::string group_text(const ExactGroup& g, const Paint& paint) {
  const bool fails_over = g.takes_over || g.unfounded_per_s > 0;
  if (!fails_over && !g.data_losses_per_s && g.figures.empty()) return {};
  const char* const what = g.takes_over         ? "failovers"
                           : !g.figures.empty() ? "members"
                           : fails_over         ? "checks"
                                                : "data";
  std::string out = paint.heading(fmt::format("{} of {}", what, g.name));
  out += yearly_row("tried", g.begun_per_s) + yearly_row("failed", g.failed_per_s);
  out += yearly_row(g.takes_over ? "unfounded" : "false alarms", g.unfounded_per_s);
  out += yearly_row("failbacks", g.returned_per_s) + figures_text(g.figures, "a year", paint);
  out += yearly_row("split brain", g.split, duration);
  if (g.lost_writes_per_s) {
    out += row("lost writes", number(*g.lost_writes_per_s * kYear_s) + " a year");
  }
  if (g.data_losses_per_s && *g.data_losses_per_s > 0) {
    out += row("data losses",
               fmt::format("{} a year, one in {}", number(*g.data_losses_per_s * kYear_s),
                           duration(1.0 / *g.data_losses_per_s)));
  }
  return out;
}

std::string solved_text(const Solved& solved, const Paint& paint, double seconds) {
  const Exact& exact = solved.exact;
  std::string out = fmt::format(
      "{}   exact: {}{}   {}\n", paint.bold(solved.topology.name),
      exact.states == 0 ? "nothing fails"
                        : fmt::format("{} {}state{}", grouped(exact.states),
                                      exact.lumped ? "lumped " : "", exact.states == 1 ? "" : "s"),
      exact.modules > 1 && !exact.whole ? fmt::format(" in {} independent parts", exact.modules)
                                        : "",
      paint.faint(fmt::format("{:.1f} s", seconds)));
  if (!solved.topology.title.empty()) out += paint.faint(solved.topology.title) + "\n";
  if (interrupted_exit_code() != 0) out += paint.bad("interrupted: partial result") + "\n";
  if (solved.options.memoryless) {
    out += paint.warm("all times exponential, with the same means\n");
  }
  if (exact.phases > 0) {
    out += paint.warm(
        fmt::format("distributions with a memory made of up to {} phases\n", exact.phases));
  }
  out += exact.services.size() == 1 ? "\n" : "";
  for (std::size_t s = 0; s < exact.services.size(); ++s) {
    out += service_text(solved, s, paint, exact.services.size() > 1);
  }
  for (const ExactGroup& g : exact.groups) out += group_text(g, paint);
  const std::vector<Judged> verdicts = verdicts_of(solved);
  if (!verdicts.empty()) out += "\n";
  for (const auto& [service, target, met] : verdicts) {
    out += row("objective",
               fmt::format("availability {:.10g} %{}: ", target * 100.0,
                           service.empty() ? "" : " of " + service) +
                   (met ? paint.good("met in the long run") : paint.bad("missed in the long run")));
  }
  out += "\n" + paint.faint("long-run means, without simulation");
  out += paint.faint(exact.residual > 0     ? fmt::format("; {}, residual of down states {:.1g}\n",
                                                          exact.method, exact.residual)
                     : exact.method.empty() ? "\n"
                                            : fmt::format("; by {}\n", exact.method));
  constexpr std::size_t kWidth = 78;
  for (const std::string& what : left_out(solved)) {
    out += paint.faint(wrapped("left out: " + what, kWidth, "  ")) + "\n";
  }
  const bool odds = std::ranges::any_of(
      exact.services, [](const auto& s) { return s.horizon && s.horizon->objective_met; });
  const bool asked = solved.question.horizon_s && (solved.topology.objectives.availability ||
                                                   solved.question.availability_objective);
  out += paint.faint(wrapped(
             fmt::format(
                 "`nines run` also gives quantiles, largest losses, {}delays of single failovers",
                 odds || asked ? "" : "odds of objectives, "),
             kWidth, "  ")) +
         "\n";
  return out;
}

// ---- The command -----------------------------------------------------------------------------

ExactQuestion question_of(const SolveOptions& options, const Topology& topology) {
  ExactQuestion question;
  question.most_states = options.most_states;
  question.phases = options.phases;
  question.interrupted = &interrupted();
  question.long_run_known = take_time_to_stop;
  if (!options.horizon.empty()) {
    question.horizon_s = duration_option("--horizon", options.horizon);
  }
  for (const std::string& at : options.at) {
    const Parsed<double> parsed = parse_quantity(at, Dimension::duration);
    if (!parsed.value || *parsed.value < 0) {
      throw UsageError(fmt::format("--at is \"{}\"; expected a duration", at));
    }
    question.at_s.push_back(*parsed.value);
  }
  if (!ServiceHours::of(topology.objectives.settings)) {
    // The odds are found for a single service only.
    question.availability_objective =
        campaign_for(topology).questions.of(topology.services.front().name).availability;
  }
  return question;
}

/// What hangs on the time since the start, or on the hour, has no part in the long run.
void refuse_clocks(const Topology& topology, const System& system) {
  if (system.scripted) {
    throw std::invalid_argument(
        fmt::format("solve: not applicable: {} once, and this solution is for the long run. Use: "
                    "nines run",
                    topology.faults.empty() ? "growth, and what has a stated time, come"
                                            : "scripted faults happen"));
  }
  for (const LawPtr& law : system.model->laws) {
    if (!law->goes_by_the_clock()) continue;
    if (!topology.alerts.empty()) {
      throw std::invalid_argument(
          fmt::format("solve: not applicable: alert '{}' looks at its samples at fixed moments. "
                      "Use: nines run, or --memoryless",
                      topology.alerts.front().name));
    }
    throw std::invalid_argument(
        fmt::format("solve: not applicable: {} goes by the hours of the week. Use: nines run, or "
                    "--memoryless",
                    law->text()));
  }
}

int solve_file(const SolveOptions& options) {
  const Loaded loaded = load_and_say(options.file, options.what_if);
  if (!loaded.topology) return kBadInput;
  const Prepared& topology = *loaded.topology;
  const System& system = topology.system(laws_of(options.memoryless));
  refuse_clocks(topology, system);
  ExactQuestion question = question_of(options, topology);
  try {
    StatusLine status(options.look);
    question.progress = status.teller();
    if (options.lump != "never") question.interchangeable = interchangeable(topology, system);
    question.apart_if_small = options.lump == "auto";
    const Exact exact = solve(system, question);
    take_time_to_stop();  // there is something to write
    std::optional<Exact> finer;
    if (options.phases > 0) {
      ExactQuestion twice = question;
      twice.phases = 2 * options.phases;
      try {
        finer = solve(system, twice);
      } catch (const TooManyStates&) {  // the answer stands; its error is not known
      } catch (const Interrupted&) {
      }
    }
    const double spent_s = status.spent_s();
    status.clear();
    const Solved solved{topology, options, question, exact, finer ? &*finer : nullptr};
    const std::string out = options.look.json ? solved_json(solved)
                            : options.look.csv || options.look.table
                                ? solved_csv(solved, options.look.table)
                                : solved_text(solved, Paint(options.look), spent_s);
    write_output("-", out);
    if (interrupted_exit_code() != 0) return interrupted_exit_code();
    return options.check && !std::ranges::all_of(verdicts_of(solved), &Judged::met) ? kAnswerIsNo
                                                                                    : kDone;
  } catch (const NotMarkovian& error) {
    return refuse_laws(error, loaded);
  } catch (const TooManyStates& error) {
    throw std::runtime_error(
        fmt::format("solve: {}, which is the limit (--most-states). Use: nines run {}",
                    error.what(), shell_path(options.file)));
  } catch (const TooManyCombinations& error) {
    throw std::runtime_error(
        fmt::format("solve: {}. Use: nines run {}", error.what(), shell_path(options.file)));
  } catch (const Interrupted&) {
    say("interrupted: nothing is known yet\n");
    return interrupted_exit_code();
  }
}

}  // namespace

void add_solve(Command& program) {
  auto options = std::make_shared<SolveOptions>();
  Command command = program.command("solve", "Solve a topology exactly, as a Markov chain");
  command.footer(
      "Example:\n  nines solve cold-spare --memoryless\n"
      "  nines solve shop.yaml --memoryless --at 10h --horizon 1y --json\n");
  add_topology(command, options->file, options->what_if);
  add_memoryless(command, options->memoryless);
  command
      .option("--phase-type", options->phases,
              "Number of phases for distributions with a memory; twice as many show the error")
      .between(2, 60)
      .excludes("--memoryless");
  command.option(
      "--horizon", options->horizon,
      "Time from the start for which to print availability and outages, too, such as 1y");
  command.option("--at", options->at, "Print the availability at this time; may be repeated");
  command.option("--most-states", options->most_states, "Largest number of states (5000000)")
      .between(std::size_t{1}, std::size_t{100'000'000});
  command
      .option("--lump", options->lump,
              "Whether to join the states of equal components (auto: where there are too many)")
      .one_of({"auto", "always", "never"});
  command.flag("--check", options->check, "Exit with 1 if the availability objective is missed");
  add_look(command, options->look);
  add_table(command, options->look);
  add_time_limit(command);
  command.action([options] { return solve_file(*options); });
}

}  // namespace nines::cli
