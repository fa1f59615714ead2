#include "topologies/importing/terraform/terraform.hpp"

#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "topologies/importing/terraform/changes.hpp"
#include "topologies/importing/terraform/data.hpp"
#include "topologies/importing/terraform/description.hpp"
#include "topologies/importing/terraform/document.hpp"
#include "topologies/importing/terraform/reading.hpp"
#include "topologies/importing/terraform/topology_writer.hpp"

namespace nines {
namespace terraform {
namespace {

void read_resources(Reading& reading) {
  read_tags(reading);
  read_servers(reading, find_target_groups(reading));
  read_balancers(reading);
  read_databases(reading);
}

[[noreturn]] void explain_missing_services(const Reading& reading, const Reading& before) {
  const ResourceList& resources = reading.resources;
  if (&reading == &before) {
    throw PlanError(
        "no server or database exists before this plan, so there is nothing to compare with",
        "compare it with another plan or state, or use 'nines run'");
  }
  if (resources.deletes_resources() && !before.infrastructure.services.empty()) {
    throw PlanError(
        "the plan destroys all servers and databases, so there is nothing to simulate",
        "for what exists now, import the output of 'terraform show -json' without a plan");
  }
  const std::vector<std::string> types = unsupported_types(resources);
  std::vector<std::string> clouds;
  for (const std::string& type : types) {
    if (type.starts_with("google_")) add_unique(clouds, std::string("Google Cloud"));
    if (type.starts_with("azurerm_")) add_unique(clouds, std::string("Azure"));
  }
  if (!clouds.empty()) {
    throw PlanError(
        Message("resources of {} are not supported; nines imports only AWS from Terraform",
                join(clouds, ", ")),
        "write the topology by hand; 'nines list' shows examples");
  }
  throw PlanError(
      "there is nothing to simulate: no running EC2 instance, Auto Scaling group, ECS service, RDS "
      "instance, Aurora cluster or ElastiCache",
      types.empty() ? "import the plan or state of the root module that has the servers"
                    : Message("not supported: {}", join(first_n(types, 5), ", ")));
}

/// Warns of outages that the apply itself causes. The topology describes only the time after it.
void warn_of_replacements(Reading& after) {
  const auto warn = [&](const std::string& address) {
    after.warn(
        "the plan replaces {}, and nothing serves in its place meanwhile; that outage is not in "
        "the results",
        address);
  };
  const auto is_deleted_first = [&](const std::string& address) {
    const Resource* resource = after.resources.find(address);
    return resource != nullptr && resource->replacement == Replacement::delete_first;
  };
  const Infrastructure& in = after.infrastructure;
  for (const Balancer& balancer : in.balancers) {
    if (balancer.is_simulated && !balancer.is_outside && is_deleted_first(balancer.address))
      warn(balancer.address);
  }
  for (const Backend& backend : in.backends) {
    const auto is_replaced = [&](std::size_t set) {
      return in.server_sets[set].is_replaced_at_once;
    };
    if (!backend.is_simulated || !std::ranges::all_of(backend.server_sets, is_replaced)) continue;
    for (const std::size_t set : backend.server_sets) warn(in.server_sets[set].address);
  }
  for (const Database& database : in.databases) {
    if (!database.is_simulated) continue;
    if (is_deleted_first(database.address)) {
      warn(database.address);
    } else if (database.placement.zones.size() == 1 && is_deleted_first(database.last_instance)) {
      warn(database.last_instance);
    }
  }
}

/// Warns of what requests needed before the plan and is gone after it. Its failures are gone too,
/// so the plan may look like an improvement.
void warn_of_deletions(Reading& after, const Infrastructure& before) {
  std::set<std::string> remaining;
  for (const Backend& backend : after.infrastructure.backends) {
    remaining.insert(backend.address);
    for (const std::size_t set : backend.server_sets)
      remaining.insert(after.infrastructure.server_sets[set].address);
  }
  for (const Database& database : after.infrastructure.databases)
    remaining.insert(database.address);
  const auto warn = [&](const std::string& address) {
    after.warn("the plan deletes or stops {}; requests are assumed not to need it any more",
               address, "if they do, they all fail after the apply");
  };
  for (const Database& database : before.databases) {
    if (database.is_simulated && !remaining.contains(database.address)) warn(database.address);
  }
  for (const Backend& backend : before.backends) {
    const auto remains = [&](std::size_t set) {
      return remaining.contains(before.server_sets[set].address);
    };
    if (!backend.is_simulated || remaining.contains(backend.address) ||
        std::ranges::any_of(backend.server_sets, remains))
      continue;
    for (const std::size_t set : backend.server_sets) warn(before.server_sets[set].address);
  }
  for (const Balancer& balancer : before.balancers) {
    if (balancer.is_simulated && !balancer.is_outside &&
        after.resources.find(balancer.address) == nullptr)
      warn(balancer.address);
  }
}

void warn_of_several_regions(Reading& reading) {
  const Infrastructure& in = reading.infrastructure;
  std::set<std::string> regions;
  for (const Backend& backend : in.backends) {
    if (backend.is_simulated) regions.insert(in.region_of(in.zones_of(backend).front()));
  }
  for (const Database& database : in.databases) {
    if (database.is_simulated) regions.insert(in.region_of(database.placement.zones.front()));
  }
  if (regions.size() < 2) return;
  for (const std::string& region : regions)
    reading.warn("failover between the regions {} is not simulated", region);
}

void add_diagnostic(ImportResult& result, const Diagnostic& diagnostic) {
  result.diagnostics.push_back({diagnostic, 0, false, false});
}

void import_document(const Json& document, const ImportOptions& options, ImportResult& result) {
  Reading after(document, PlanSide::after, options);
  Reading before(document, PlanSide::before, options);
  Reading& reading = options.plan_side == PlanSide::after ? after : before;
  read_resources(after);
  read_resources(before);
  assign_names(after.infrastructure, before.infrastructure);
  find_services(after);
  find_services(before);
  if (reading.infrastructure.services.empty()) explain_missing_services(reading, before);

  warn_of_replacements(after);
  warn_of_deletions(after, before.infrastructure);
  warn_of_several_regions(reading);
  Diagnostics warnings;
  if (reading.resources.omits_existing_resources()) {
    warnings.add_warning(
        {}, "the plan leaves out existing resources without deleting them; they are not simulated",
        "make the plan without -target");
  }
  reading.warnings.report_to(warnings);
  for (const Diagnostic& warning : warnings.sorted()) add_diagnostic(result, warning);

  Message format = Message("Terraform state");
  if (is_plan(document) && &reading == &after) format = Message("Terraform plan");
  result.summary = summarise(reading, format);
  result.settings = list_settings(reading);
  list_stored_data(reading, result);
  result.removed_dependencies = reading.removed_dependencies;
  result.has_before_and_after = !before.infrastructure.services.empty();
  const Infrastructure& infrastructure = reading.infrastructure;
  result.remaining_risks = remaining_risks(infrastructure);
  result.topology_yaml = write_topology(infrastructure);
  offer_edits(infrastructure, terraform_edits(infrastructure), &write_topology, result);
}

}  // namespace
}  // namespace terraform

bool is_terraform_config(std::string_view text) {
  return terraform::detect_file_format(text) != terraform::FileFormat::other;
}

ImportResult import_terraform(std::vector<SourceText> files, const ImportOptions& options) {
  ImportResult result{.sources = std::move(files)};
  try {
    if (result.sources.size() != 1) {
      throw terraform::PlanError(
          "a Terraform plan or state cannot be imported together with other files",
          "import one file at a time");
    }
    terraform::import_document(terraform::parse_document(result.sources.front()), options, result);
  } catch (const terraform::PlanError& error) {
    terraform::add_diagnostic(result, {.span = {}, .message = error.message, .hint = error.hint});
  }
  return result;
}

}  // namespace nines
