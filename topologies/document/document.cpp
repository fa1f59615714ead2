#include "topologies/document/document.hpp"

#include "models/catalogue/catalogue.hpp"
#include "models/measures/service_hours.hpp"
#include "models/mechanisms/alerts.hpp"
#include "models/mechanisms/crew.hpp"
#include "models/mechanisms/experiment.hpp"
#include "models/mechanisms/load.hpp"
#include "models/mechanisms/profile.hpp"
#include "models/mechanisms/script.hpp"
#include "models/mechanisms/work.hpp"

namespace nines {
namespace {

void add_all(Record& into, const Record& from) {
  for (const Parameter& p : from.parameters) {
    if (find_parameter(into, p.key) != nullptr) continue;
    into.parameters.push_back(p);
    into.parameters.back().required = false;  // of some kinds it may be
  }
}

Parameter name_of(std::string key, std::string refers_to, std::string help, bool required) {
  Parameter p = names(std::move(key), std::move(refers_to), std::move(help));
  p.required = required;
  p.single = p.refers_to != "group";
  return p;
}

Parameter type_key() {
  return name_of("type", "type",
                 "Name of a type. The component takes all of its keys, map by map; the value "
                 "`none` removes a key.",
                 false);
}

Parameter part_key() {
  return name_of(
      "part", "part",
      "Name of a part of the catalogue, which `nines sources --parts` lists. The "
      "component takes its failure modes; those of a type and its own are laid over them.",
      false);
}

/// The keys of all kinds of a section, or of all kinds.
Record keys_of_kinds(const char* name, const char* help, bool in_components_only) {
  Record record{name, help, {}};
  for (const Kind& kind : all_kinds()) {
    if (!in_components_only || section_of(kind) == "components") add_all(record, kind.record);
  }
  return record;
}

/// Links, domains and streams: their one kind goes without saying.
Record record_of_section(const Kind& kind) {
  Record record = kind.record;
  record.parameters.push_back(type_key());
  record.parameters.push_back(part_key());
  return record;
}

Record make_component_record() {
  Record record{"component", "Components: anything that can fail, and clients.", {}};
  std::vector<std::string> kinds;
  for (const Kind& kind : all_kinds()) {
    if (section_of(kind) == "components") kinds.push_back(kind.record.name);
  }
  record.parameters = {word("kind", kinds, "Kind of the component.").needed(), type_key(),
                       part_key()};
  add_all(record, keys_of_kinds("", "", true));
  return record;
}

Record make_type_record() {
  Record record = keys_of_kinds("type", "What several components have in common.", false);
  record.parameters.push_back(
      name_of("like", "type", "Name of a type that this one extends.", false));
  record.parameters.push_back(part_key());
  return record;
}

/// The objectives that a service may have by itself. `whom`: "every service".
std::vector<Parameter> service_objectives(const std::string& whom) {
  const auto share = [](const char* key, std::string help) {
    Parameter p = quantity(key, Dimension::fraction, std::move(help));
    p.low_open = p.high_open = true;
    return p;
  };
  return {share("availability",
                "Share of the horizon for which " + whom + " must be available in a run."),
          share("requests", "Share of its requests that " + whom + " must serve in a run."),
          quantity("rto", Dimension::duration,
                   "Recovery time objective: the longest outage that a run may have.")};
}

Record make_service_record() {
  auto workload = std::make_shared<Record>(Record{
      "workload",
      "How many requests come. Without it a service is served wholly or not at all.",
      {quantity("reads", Dimension::rate, "Rate of read requests."),
       quantity("writes", Dimension::rate, "Rate of write requests."),
       count("sessions", 1e12, "", "",
             "Number of open sessions while none is lost. `sessions` of a group "
             "says where they are stored."),
       quantity("session_length", Dimension::duration,
                "Mean length of a session; lengths are exponential. Default: sessions have no "
                "length and are at all times spread evenly over the members that serve.")
           .above_zero(),
       parameter("unit", Type::text,
                 "Name of what the load counts, if not requests: with `machines`, a plan calls "
                 "640/s 640 machines.")}});
  return {"service",
          "An ordered chain of groups that serves a class of requests from a client.",
          {name_of("from", "client", "Name of the client that sends the requests.", true),
           bundles("through", "group", {"all", "any", "shards"},
                   "Groups that a request passes, in order. {all: [a, b]}: it passes both. {any: "
                   "[a, b]}: it passes one of them. {shards: [a, b]}: each has an equal part of "
                   "the keys. Each group is reached from the one before."),
           bundles("reads", "group", {"all", "any", "shards"}, "Path of reads, if it differs."),
           bundles("writes", "group", {"all", "any", "shards"}, "Path of writes, if it differs."),
           record_of("workload", workload, "Requests and sessions that the clients bring."),
           table("profile", profile_record(),
                 "Load profile: how the workload changes over day and week."),
           load_keys()[0], load_keys()[1],
           quantity(
               "serves_at_least", Dimension::fraction,
               "Share of the offered reads, and of the offered writes, that the service must serve "
               "to count as up. Default with shards: all shards are needed.")
               .by_default("0 %", "a slow or overloaded service is degraded, not down"),
           names("needs", "component, group or domain",
                 "Components, groups or domains that must be available to the client, in addition "
                 "to the path."),
           quantity("downtime_cost", Dimension::money_rate, "Cost of downtime of the service."),
           word("downtime_cost_in", {"all_hours", "service_hours"},
                "Hours in which downtime costs `downtime_cost`. service_hours: only in the "
                "`service_hours` of the objectives, and not in their `maintenance` window. "
                "Default: all_hours."),
           quantity("request_cost", Dimension::money,
                    "Cost of each request that is not served: a price of downtime that follows "
                    "the load. It is added to `downtime_cost`."),
           record_of("objectives", service_objectives("the service"),
                     "Objectives of the service. Each replaces that of the topology.")}};
}

Record make_group_record() {
  Record record{"group", "Components that do one job together under one redundancy policy.", {}};
  record.parameters = {*find_parameter(all_policies().front().record, "policy"),
                       *find_parameter(all_policies().front().record, "members")};
  for (const Policy& policy : all_policies()) add_all(record, policy.record);
  return record;
}

Record make_document_record() {
  auto objectives = std::make_shared<Record>(
      Record{"objectives",
             "Objectives of the topology.",
             {quantity("rpo", Dimension::writes,
                       "Recovery point objective: the largest number of acknowledged writes that "
                       "may be lost at one time in a run."),
              quantity("rpo_time", Dimension::duration,
                       "Recovery point objective in time: the longest time from the oldest lost "
                       "write to the last acknowledged one, for each loss in a run.")}});
  const std::vector<Parameter> of_services = service_objectives("every service");
  objectives->parameters.insert(objectives->parameters.begin(), of_services.begin(),
                                of_services.end());
  for (Parameter& key : service_hours_keys()) objectives->parameters.push_back(std::move(key));
  auto costs = std::make_shared<Record>(Record{
      "costs",
      "What all prices share.",
      {quantity("lifetime", Dimension::duration,
                "Time over which purchases are paid, in equal parts.")
           .by_default(
               "5y", "computers are five-year property (Internal Revenue Service, Publication 946)")
           .above_zero(),
       quantity("lost_write", Dimension::money, "Cost of each acknowledged write that is lost.")}});
  const Parameter layout =
      parameter("layout", Type::positions,
                "Positions of the components in the front end. They have no effect on results.");
  const auto share = [](const Record& record) { return std::make_shared<const Record>(record); };
  return {
      "topology",
      "The whole document.",
      {language_version("nines", "Version of the language: 1."),
       parameter("title", Type::text, "Title of the topology, in one line."),
       table("types", share(type_record()), "Reusable component types."),
       table("domains", share(record_of_section(*find_kind("domain"))),
             "Failure domains: racks, power feeds, zones."),
       table("components", share(component_record()),
             "Components: anything that can fail, and clients.")
           .needed(),
       table("links", share(record_of_section(*find_kind("link"))),
             "Network connections. Without any link all components reach one another."),
       table("streams", share(record_of_section(*find_kind("stream"))),
             "Replication streams that differ from the settings of their group."),
       table("groups", share(group_record()), "Groups: components that do one job together.")
           .needed(),
       table("services", share(service_record()), "Services: what the topology is for.").needed(),
       table("crews", crew_record(), "Repair crews that several components share."),
       table("alerts", alert_record(), "Alerts: what monitoring watches, and whom it calls."),
       table("work", work_record(), "Planned work: patches, restarts, releases.").touching(),
       table("experiments", experiment_record(),
             "Chaos experiments: faults on purpose, with a hypothesis.")
           .touching(),
       record_of("objectives", objectives, "Objectives of the topology."),
       record_of("costs", costs,
                 "Settings that all prices share. The prices stand under `cost` of components, "
                 "`repair_cost` of failure modes and `downtime_cost` of services."),
       layout,
       list_of("faults", share(*fault_record()),
               "Faults at stated times, in addition to random ones: for tests, teaching and "
               "chaos experiments.")}};
}

}  // namespace

std::string section_of(const Kind& kind) {
  switch (kind.part) {
    case Part::link:
      return "links";
    case Part::domain:
      return "domains";
    case Part::stream:
      return "streams";
    default:
      return "components";
  }
}

std::string noun_of(const Kind* kind) {
  return kind == nullptr || section_of(*kind) == "components" ? "component" : kind->record.name;
}

const Record& component_record() {
  static const Record record = make_component_record();
  return record;
}

const Record& type_record() {
  static const Record record = make_type_record();
  return record;
}

const Record& service_record() {
  static const Record record = make_service_record();
  return record;
}

const Record& group_record() {
  static const Record record = make_group_record();
  return record;
}

const Record& document_record() {
  static const Record record = make_document_record();
  return record;
}

}  // namespace nines
