#include "models/mechanisms/failing.hpp"

#include "models/mechanisms/hosts.hpp"
#include "models/mechanisms/repair_start.hpp"
#include "models/mechanisms/replacement.hpp"

#include <cmath>

namespace nines {
namespace {

std::shared_ptr<const Record> repair_record() {
  return std::make_shared<Record>(
      Record{"repair",
             "Who repairs, and in which order.",
             {who("crew", "Name of the crew, one of `crews`."),
              count("priority", 1000, "1", "all alike",
                    "Rank of the repair with crews of discipline `priority` or `preemptive`: "
                    "1 comes first.")}});
}

std::shared_ptr<const Record> strike_record() {
  return std::make_shared<Record>(Record{
      "strike",
      "Makes members of the domain fail.",
      {parameter(
           "mode", Type::text,
           "Name of the failure mode in which the members fail. Members without this mode are "
           "spared.")
           .needed(),
       quantity(
           "probability", Dimension::fraction,
           "Probability that the shock hits a member that is up, independently for each member.")
           .by_default("100 %", "a shock that spares nobody, as in the Marshall-Olkin model")
           .above_zero()}});
}

std::shared_ptr<const Record> cost_record() {
  return std::make_shared<Record>(
      Record{"cost",
             "Prices of one component.",
             {quantity("buy", Dimension::money,
                       "Purchase price, paid once in the `lifetime` under `costs`."),
              quantity("run", Dimension::money_rate, "Running cost: power, space, licences, rent."),
              quantity("repair", Dimension::money,
                       "Price of each failure: visit, parts, work. A failure mode may have a "
                       "`repair_cost` of its own."),
              count("owned", 1e6, "", "",
                    "Number of components of this entry, from the first, that are bought already. "
                    "Their `buy` is not paid again.")}});
}

Parameter mean_time(std::string key, std::string help) {
  return parameter(std::move(key), Type::mean, std::move(help)).above_zero();
}

}  // namespace

LawPtr life_of(const Settings& mode) {
  if (mode.has("time_to_failure")) return mode.law("time_to_failure");
  if (mode.has("mttf")) return mode.law("mttf");
  // AFR is the probability to fail within a year of operation: 1 - exp(-1 y / MTTF) (Seagate,
  // "Hard disk drive reliability and MTBF / AFR").
  if (mode.has("afr")) return exponential(-kYear_s / std::log1p(-mode.number("afr")));
  // FIT counts failures in 1e9 hours (JEDEC JESD85A).
  if (mode.has("fit")) return exponential(1e9 * 3600.0 / mode.number("fit"));
  const double available = mode.number("availability");
  const double repair_s =
      (mode.has("mttr") ? mode.law("mttr") : mode.law("time_to_repair"))->mean();
  return exponential(repair_s * available / (1.0 - available));
}

LawPtr repair_of(const Settings& mode) {
  // A strike is over at once; those whom it strikes are repaired, each for itself.
  return mode.has("strike") ? deterministic(0.0)
         : mode.has("mttr") ? mode.law("mttr")
                            : mode.law("time_to_repair");
}

bool takes_down(const Settings& mode) {
  return !mode.has("degraded") && !mode.has("strike") && mode.text("effect") != "mute";
}

namespace {

Parameter degraded_key() {
  Parameter degraded = quantity(
      "degraded", Dimension::fraction,
      "Fraction of its capacity that the component keeps while the failure lasts; it stays up. The "
      "clocks of its other modes run on, and fractions of several modes multiply.");
  degraded.low_open = degraded.high_open = true;
  return degraded;
}

std::shared_ptr<const Record> make_failure_mode_record() {
  Parameter afr = quantity("afr", Dimension::fraction,
                           "Annual failure rate: probability that the component fails in this mode "
                           "within a year of operation. The time to failure is exponential.");
  afr.low_open = afr.high_open = true;
  const Parameter fit =
      parameter("fit", Type::number,
                "Number of failures in 1e9 hours of operation. The time to failure is exponential.")
          .above_zero();
  Parameter availability = quantity(
      "availability", Dimension::fraction,
      "Share of the time for which the component would be up if it had this mode alone. "
      "With the time to repair it gives the mean of an exponential time to failure. "
      "Without a time to repair, `mttr` is 1h: that sets the number and length of outages.");
  availability.low_open = availability.high_open = true;

  auto record = std::make_shared<Record>();
  record->name = "failure mode";
  record->help = "One way in which a component fails.";
  record->parameters = {
      law_of_time("time_to_failure",
                  "Operating time from new, or from the end of the last repair, until the "
                  "component fails in this mode."),
      mean_time("mttf", "Mean time to failure. The time is exponential."),
      afr,
      fit,
      availability,
      law_of_time("time_to_repair",
                  "Time from the start of the repair until the component is as good as new.")
          .for_crews(),
      mean_time("mttr", "Mean time to repair. The time is exponential."),
      word("effect", {"crash", "hang", "silent", "errors", "mute"},
           "Effect of the failure. crash: the process is gone, and the host refuses connections. "
           "hang: the component accepts connections and never answers. silent: the host, or the "
           "path to it, is gone. errors: the component answers with errors, and no client tries "
           "again. These four take the component down; detection sees each differently. mute: the "
           "component serves on, but its heartbeats or VRRP advertisements stop.")
          .by_default("crash", "the commonest failure of software"),
      degraded_key(),
      parameter("counts_as", Type::text,
                "What its downtime is told as in the table of where it comes from, such as "
                "hardware. Default: the name of the failure mode."),
      truth(
          "renews",
          "Whether a repair makes the part as good as new; `false`: it leaves it as old as it was, "
          "so that a part that wears out fails ever more often.")
          .by_default("true", "a part is replaced"),
      replaced_key(),
      record_of("repair", repair_record(),
                "Crew that does the repair. Default: each repair starts at once."),
      truth("destroys_data",
            "Whether the failure destroys the data of the component. Its group must then copy or "
            "rebuild them."),
      record_of("strike", strike_record(),
                "Common-cause failure: the members of the domain fail, and each has a repair of "
                "its own. Without `strike` the members are only unusable until the domain is "
                "repaired. It replaces the time to repair."),
      quantity(
          "repair_cost", Dimension::money,
          "Price of each failure in this mode. It replaces the component's `cost: {repair: …}`."),
      repair_starts_key(),
  };
  record->exactly_one_of = {{"time_to_failure", "mttf", "afr", "fit", "availability"},
                            {"time_to_repair", "mttr", "strike"}};
  return record;
}

}  // namespace

const std::shared_ptr<const Record>& failure_mode_record() {
  static const std::shared_ptr<const Record> record = make_failure_mode_record();
  return record;
}

const std::string& crew_of(const Settings& mode) {
  const bool named = mode.has("repair") && mode.record("repair").has("crew");
  return named ? mode.record("repair").name("crew").name : mode.crew("time_to_repair");
}

Settings mode_brought_about(const std::string& counts_as, const Setting& repair) {
  Settings mode;
  const auto set = [&](const char* key, auto value) {
    Setting setting;
    setting.value = std::move(value);
    mode.values[key] = std::move(setting);
  };
  set("time_to_failure", never());
  mode.values["time_to_repair"] = repair;
  set("effect", std::string("crash"));
  set("counts_as", counts_as);
  set(kIsCause, true);
  set(kBroughtAbout, true);
  return mode;
}

std::vector<Parameter> failing_parameters() {
  return {table("failures", failure_mode_record(), "Failure modes of the component, by name."),
          quantity("age", Dimension::duration, "Age of the component when a run starts.")
              .by_default("0s", "a run starts with all components new"),
          law_of_time("restart",
                      "Time from the end of a repair until the component is up again. "
                      "The clocks of its failure modes stand still meanwhile."),
          bundles("domain", "domain", {"spread"},
                  "Failure domains that contain the component, all of a list. With {spread: […]} "
                  "the components of a range are distributed over the domains in turn."),
          names("needs", "component, group or domain",
                "Components, groups or domains that must be available to the component. In a "
                "topology with links, an end point must also reach the components and groups."),
          names("needs_any", "component, group or domain",
                "Components, groups or domains of which at least one must be available, such as "
                "two power feeds."),
          record_of("cost", cost_record(), "Prices of one component.")};
}

std::vector<Parameter> serving_parameters() {
  std::vector<Parameter> parameters = failing_parameters();
  parameters.push_back(quantity("capacity", Dimension::rate,
                                "Highest rate of requests that the component can serve. Default: "
                                "no limit, and no time per request.")
                           .above_zero());
  parameters.push_back(count(
      "maxconn", 1e5, "1", "one queue, one server: M/M/1",
      "Number of requests that the component works on at once, each at the rate capacity/maxconn. "
      "Further requests wait in its queue (HAProxy Configuration Manual, `maxconn`)."));
  parameters.push_back(truth(
      "forwards",
      "Whether the component forwards traffic that is not addressed to it, as a bridge does."));
  parameters.push_back(runs_on_key());
  parameters.push_back(room_key());
  return parameters;
}

Parameter latency_key() {
  return quantity("latency", Dimension::duration,
                  "Latency in one direction. The request and the response each take this time.")
      .by_default("0s", "negligible beside what is served");
}

namespace {

/// What services, crews and domains need to know of a mode.
CompiledMode compiled_mode(const Entry& entry, ModeId id, const Settings& component) {
  const Settings& mode = entry.settings;
  CompiledMode compiled;
  compiled.name = entry.name.name;
  compiled.like = mode.has(kImitates) ? mode.text(kImitates) : compiled.name;
  compiled.id = id;
  compiled.capacity_factor = mode.number_or("degraded", 1.0);
  const double usual_cost =
      component.has("cost") ? component.record("cost").number_or("repair", 0.0) : 0.0;
  compiled.repair_cost = mode.number_or("repair_cost", usual_cost);
  compiled.repair_s = repair_of(mode)->mean();
  compiled.destroys_data = mode.truth("destroys_data");
  compiled.brought_about = mode.has(kBroughtAbout);
  using Shows = CompiledMode::Shows;
  const std::string& effect = mode.text("effect");
  compiled.shows = effect == "hang"     ? Shows::hangs
                   : effect == "silent" ? Shows::silent
                   : effect == "errors" ? Shows::errors
                   : effect == "mute"   ? Shows::mute
                                        : Shows::refused;
  if (mode.has("strike")) {
    compiled.strikes = mode.record("strike").text("mode");
    compiled.strike_probability = mode.record("strike").number("probability");
  }
  return compiled;
}

/// A scripted fault that imitates the mode has no part of its own.
bool is_replaced(const Settings& mode) { return mode.has("replaced") && !mode.has(kImitates); }

void compile_replacements(CompiledComponent& component, const Settings& settings,
                          ModelBuilder& model) {
  const std::vector<Entry>& failures = settings.table("failures");
  for (std::size_t i = 0; i < failures.size(); ++i) {
    if (!is_replaced(failures[i].settings)) continue;
    const Settings& replaced = failures[i].settings.record("replaced");
    CompiledMode away;
    away.name = away.like = failures[i].name.name + " replaced";
    away.id = model.mode(component.id, component.modes.size());
    away.repair_cost = replaced.number_or("cost", 0.0);
    component.modes.push_back(std::move(away));
    compile_replacement(component, component.modes[i].id, component.modes.back().id,
                        failures[i].settings.truth("renews"), model);
  }
}

}  // namespace

double purchase_price(const Settings& component) {
  if (!component.has("cost") || component.record("cost").has("owned")) return 0.0;
  return component.record("cost").number_or("buy", 0.0);
}

CompiledComponent compile_failing(const std::string& name, const Settings& settings,
                                  ModelBuilder& model, std::vector<CrewJob>& jobs) {
  CompiledComponent component;
  component.name = name;
  if (settings.has("capacity")) component.capacity_per_s = settings.number("capacity");
  component.concurrency = static_cast<int>(settings.number_or("maxconn", 1.0));
  component.latency_s = settings.number_or("latency", 0.0);
  component.restarts = settings.has("restart");
  if (settings.has("cost")) component.rent_per_s = settings.record("cost").number_or("run", 0.0);
  component.price = purchase_price(settings);

  std::vector<ModeSpec> specs;
  const std::vector<Entry>& failures = settings.table("failures");
  for (const Entry& entry : failures) {
    const Settings& mode = entry.settings;
    ModeSpec spec;
    spec.name = entry.name.name;
    if (mode.has("counts_as")) {
      spec.origin = mode.text("counts_as");
    } else if (mode.has(kImitates)) {
      spec.origin = mode.text(kImitates);
    }
    spec.life = life_of(mode);
    spec.repair = repair_of(mode);
    spec.effect = takes_down(mode) ? Effect::down : Effect::part;
    spec.repair_start = mode.has("repair_starts") || !crew_of(mode).empty()
                            ? RepairStart::by_reaction
                            : RepairStart::at_once;
    spec.age_s = settings.number("age");
    spec.is_cause = mode.has(kIsCause);
    spec.keeps_age = mode.has("renews") && !mode.truth("renews");
    specs.push_back(std::move(spec));
  }
  for (const Entry& entry : failures) {
    if (!is_replaced(entry.settings)) continue;
    specs.push_back(
        replacement_of(entry.name.name, entry.settings.record("replaced"), settings.number("age")));
  }
  component.id = model.component(name, std::move(specs),
                                 settings.has("restart") ? settings.law("restart") : nullptr);
  component.up = model.up(component.id);
  for (std::size_t i = 0; i < failures.size(); ++i) {
    const Settings& mode = failures[i].settings;
    const ModeId id = model.mode(component.id, i);
    CompiledMode compiled = compiled_mode(failures[i], id, settings);
    if (!crew_of(mode).empty()) {
      const double priority = mode.has("repair") ? mode.record("repair").number("priority") : 1.0;
      jobs.push_back({name + "/" + compiled.name, crew_of(mode), id, static_cast<int>(priority)});
    }
    component.modes.push_back(std::move(compiled));
  }
  compile_replacements(component, settings, model);
  return component;
}

}  // namespace nines
