// Finds where requests come in, and which backends and databases they need.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "engine/base/lists.hpp"
#include "topologies/importing/terraform/reading.hpp"
#include "topologies/importing/terraform/security_groups.hpp"
#include "topologies/language/diagnostic.hpp"
#include "topologies/language/text_folding.hpp"

namespace nines::terraform {
namespace {

constexpr std::size_t kMaxDependencies = 200'000;

bool is_named(const NamedObject& object, const std::string& name) {
  return name == object.name || name == object.address;
}

class ServiceFinder {
 public:
  explicit ServiceFinder(Reading& reading)
      : reading_(reading),
        out_(reading.infrastructure),
        rules_(reading.resources, reading.references) {}

  void find_all() {
    for (std::size_t index = 0; index < out_.backends.size(); ++index) {
      if (is_network_helper(out_.backends[index])) continue;
      for (const std::string& group : security_groups_of(out_.backends[index]))
        backends_by_security_group_[group].insert(index);
    }
    for (std::size_t index = 0; index < out_.backends.size(); ++index) connect_callers(index);
    for (Backend& backend : out_.backends) apply_tags(backend);
    for (const std::string& name : reading_.options.entries) add_named_entry(name);
    if (reading_.options.entries.empty()) add_tagged_entries();
    if (reading_.options.entries.empty() && out_.services.empty()) add_default_entries();
    for (std::size_t index = 0; index < out_.databases.size(); ++index) connect_database(index);
    for (Service& service : out_.services) complete(service);
  }

 private:
  /// True for a bastion host or a NAT instance, which runs no application.
  static bool is_network_helper(const Backend& backend) {
    return backend.routes.empty() &&
           (backend.address.contains("bastion") || backend.address.contains("jump") ||
            contains(split_folded_words(backend.address), "nat"));
  }

  bool is_backend_named(const Backend& backend, const std::string& name) const {
    return is_named(backend, name) ||
           std::ranges::any_of(backend.server_sets, [&](std::size_t set) {
             return is_named(out_.server_sets[set], name);
           });
  }

  void apply_tags(Backend& backend) {
    for (const std::size_t set : backend.server_sets) {
      const Corrections& tags = reading_.corrections_of(out_.server_sets[set].address);
      backend.holds_data = backend.holds_data || tags.data_use == DataUse::database;
      if (tags.store != nullptr) backend.store = tags.store;
      for (const std::string& name : tags.dependencies) add_declared_dependency(backend, name);
    }
  }

  void add_declared_dependency(Backend& caller, const std::string& name) {
    for (std::size_t index = 0; index < out_.databases.size(); ++index) {
      if (is_named(out_.databases[index], name)) return add_unique(caller.needed_databases, index);
    }
    for (std::size_t index = 0; index < out_.backends.size(); ++index) {
      if (!is_backend_named(out_.backends[index], name)) continue;
      called_backends_.insert(index);
      return add_unique(caller.needed_backends, index);
    }
    reading_.warn("'nines/depends-on' of {} names no server or database of the plan",
                  caller.address, "the result is too good without it");
  }

  void add_tagged_entries() {
    const auto add_if_tagged = [&](const NamedObject& object) {
      if (reading_.corrections_of(object.address).is_entry) add_named_entry(object.address);
    };
    std::ranges::for_each(out_.balancers, add_if_tagged);
    std::ranges::for_each(out_.server_sets, add_if_tagged);
    std::ranges::for_each(out_.databases, add_if_tagged);
  }

  /// Returns true if a tag or `--without` has a name that `matches`, and records the latter.
  template <class Matches>
  bool is_optional(const Matches& matches) {
    bool is_listed = std::ranges::any_of(reading_.corrections, [&](const auto& it) {
      return (it.second.is_optional && matches(it.first)) ||
             std::ranges::any_of(it.second.optional_dependencies, matches);
    });
    for (const std::string& name : reading_.options.optional_dependencies) {
      if (!matches(name)) continue;
      add_unique(reading_.removed_dependencies, name);
      is_listed = true;
    }
    return is_listed;
  }

  std::vector<std::string> security_groups_of(const Backend& backend) const {
    std::vector<std::string> groups;
    for (const std::size_t set : backend.server_sets)
      append(groups, out_.server_sets[set].security_groups);
    return groups;
  }

  std::set<std::size_t> backends_among(const AllowedClients& clients) const {
    std::set<std::size_t> backends;
    for (const std::string& group : clients.security_groups) {
      if (const auto found = backends_by_security_group_.find(group);
          found != backends_by_security_group_.end())
        backends.insert(found->second.begin(), found->second.end());
    }
    return backends;
  }

  void count_dependencies(std::size_t count) {
    dependency_count_ += count;
    if (dependency_count_ > kMaxDependencies) {
      throw PlanError(Message("there are more than {} dependencies", kMaxDependencies),
                      "choose the entries with --entry");
    }
  }

  bool is_public(const Route& route) const { return !out_.balancers[route.balancer].is_internal; }

  /// Makes a backend a dependency of those that its security groups, or those of its internal load
  /// balancer, allow in. A group that both have says nothing about who calls whom.
  void connect_callers(std::size_t index) {
    const Backend& backend = out_.backends[index];
    if (std::ranges::any_of(backend.routes, [&](const Route& it) { return is_public(it); })) return;
    const std::vector<std::string> own_groups = security_groups_of(backend);
    std::vector<std::string> groups = own_groups;
    for (const Route& route : backend.routes)
      append(groups, out_.balancers[route.balancer].security_groups);
    AllowedClients clients = rules_.clients_of(groups);
    for (const std::string& group : own_groups) clients.security_groups.erase(group);
    const std::set<std::size_t> callers = backends_among(clients);
    if (callers.empty()) return;
    called_backends_.insert(index);
    if (is_optional([&](const std::string& name) { return is_backend_named(backend, name); }))
      return;
    count_dependencies(callers.size());
    for (const std::size_t caller : callers) out_.backends[caller].needed_backends.push_back(index);
  }

  /// Adds a service. `route` is null if requests reach the backend without a load balancer.
  void add_entry(std::size_t backend, const Route* route) {
    Service service{.name = route != nullptr ? route->service_name : out_.backends[backend].name,
                    .backends = {backend}};
    if (route != nullptr) service.balancer = route->balancer;
    if (!entries_.emplace(backend, service.balancer).second) return;
    std::set<std::size_t> seen{backend};
    for (std::size_t i = 0; i < service.backends.size(); ++i) {
      for (const std::size_t needed : out_.backends[service.backends[i]].needed_backends) {
        if (seen.insert(needed).second) service.backends.push_back(needed);
      }
    }
    count_dependencies(seen.size());
    for (const std::size_t index : service.backends) out_.backends[index].is_simulated = true;
    add_service(std::move(service));
  }

  void add_database_entry(std::size_t database) {
    if (database_entries_.insert(database).second)
      add_service({.name = out_.databases[database].name, .databases = {database}});
  }

  void add_service(Service service) {
    while (!service_names_.insert(service.name).second) service.name += '_';
    out_.services.push_back(std::move(service));
  }

  /// Makes entries of the load balancers that no server calls. Without those, it takes the servers
  /// that no server calls, and without servers the databases.
  void add_default_entries() {
    for (std::size_t index = 0; index < out_.backends.size(); ++index) {
      for (const Route& route : out_.backends[index].routes) {
        if (is_public(route)) add_entry(index, &route);
      }
    }
    const bool has_public_entry = !out_.services.empty();
    for (std::size_t index = 0; index < out_.backends.size(); ++index) {
      const Backend& backend = out_.backends[index];
      if (backend.routes.empty() || backend.is_simulated ||
          (has_public_entry && called_backends_.contains(index)))
        continue;
      add_entry(index, &backend.routes.front());
      if (!has_public_entry) continue;
      reading_.warn(
          "no security group says which servers call the internal load balancer {}, so it is an "
          "entry of its own",
          out_.balancers[backend.routes.front().balancer].address,
          "if other entries need it, their results are too good");
    }
    if (out_.services.empty()) add_unbalanced_entries();
    if (!out_.services.empty()) return;
    for (std::size_t index = 0; index < out_.databases.size(); ++index) add_database_entry(index);
    if (!out_.services.empty()) return;
    for (std::size_t index = 0; index < out_.backends.size(); ++index) add_entry(index, nullptr);
  }

  void add_unbalanced_entries() {
    for (const bool takes_called : {false, true}) {  // servers may call each other in a cycle
      if (!out_.services.empty()) return;
      for (std::size_t index = 0; index < out_.backends.size(); ++index) {
        if (!is_network_helper(out_.backends[index]) &&
            called_backends_.contains(index) == takes_called)
          add_entry(index, nullptr);
      }
    }
  }

  void add_named_entry(const std::string& name) {
    bool is_found = false;
    std::vector<std::string> choices;
    for (std::size_t index = 0; index < out_.backends.size(); ++index) {
      const Backend& backend = out_.backends[index];
      const bool is_chosen = is_backend_named(backend, name);
      choices.push_back(backend.name);
      if (is_chosen && backend.routes.empty()) add_entry(index, nullptr);
      is_found = is_found || is_chosen;
      for (const Route& route : backend.routes) {
        if (!is_chosen && name != route.service_name &&
            !is_named(out_.balancers[route.balancer], name))
          continue;
        add_entry(index, &route);
        is_found = true;
      }
    }
    for (std::size_t index = 0; index < out_.databases.size(); ++index) {
      choices.push_back(out_.databases[index].name);
      if (!is_named(out_.databases[index], name)) continue;
      add_database_entry(index);
      is_found = true;
    }
    // An entry that the plan creates must not prevent the comparison of the others.
    if (is_found || choices.empty() || reading_.side == PlanSide::before) return;
    throw PlanError(
        Message("--entry '{}' is not a load balancer, server or database of the plan", name),
        suggestion_for(name, choices).text);
  }

  /// Makes a database a dependency of the backends that its security groups allow in. If those
  /// groups do not settle who uses it, every entry needs it.
  void connect_database(std::size_t index) {
    Database& database = out_.databases[index];
    const AllowedClients clients = rules_.clients_of(database.security_groups);
    const std::set<std::size_t> allowed = backends_among(clients);
    const bool is_settled =
        std::ranges::any_of(allowed,
                            [&](std::size_t it) {
                              return out_.backends[it].is_simulated ||
                                     !out_.backends[it].routes.empty();
                            }) ||
        (!allowed.empty() && !clients.includes_others &&
         std::ranges::all_of(clients.security_groups, [&](const std::string& group) {
           return backends_by_security_group_.contains(group);
         }));
    std::set<std::size_t> users;
    for (const std::size_t backend : allowed) {
      if (out_.backends[backend].is_simulated) users.insert(backend);
    }
    bool is_assumed = false;
    const bool is_declared = std::ranges::any_of(
        out_.backends, [&](const Backend& it) { return contains(it.needed_databases, index); });
    for (const auto& [backend, balancer] : entries_) {
      if (is_declared) break;
      if (is_settled && !security_groups_of(out_.backends[backend]).empty()) continue;
      is_assumed = users.insert(backend).second || is_assumed;
    }
    if (users.empty() ||
        is_optional([&](const std::string& name) { return is_named(database, name); }))
      return;
    database.is_need_assumed = is_assumed;
    count_dependencies(users.size());
    for (const std::size_t backend : users)
      add_unique(out_.backends[backend].needed_databases, index);
  }

  /// Adds the databases to a service, and marks all that it needs as simulated.
  void complete(Service& service) {
    std::set<std::size_t> databases(service.databases.begin(), service.databases.end());
    if (service.balancer) out_.balancers[*service.balancer].is_simulated = true;
    for (const std::size_t index : service.backends) {
      const Backend& backend = out_.backends[index];
      databases.insert(backend.needed_databases.begin(), backend.needed_databases.end());
      for (const std::size_t set : backend.server_sets) out_.server_sets[set].is_simulated = true;
      if (index != service.backends.front() && !backend.routes.empty())
        out_.balancers[backend.routes.front().balancer].is_simulated = true;
      if (backend.routes.empty() && backend.store == nullptr && out_.server_count(backend) > 1) {
        reading_.warn(
            "no load balancer is in front of {}; any one server is assumed to be enough, and "
            "clients to switch at once",
            backend.address, "if clients need longer, or need all servers, the result is too good");
      }
    }
    count_dependencies(databases.size());
    service.databases.assign(databases.begin(), databases.end());
    for (const std::size_t index : databases) out_.databases[index].is_simulated = true;
  }

  Reading& reading_;
  Infrastructure& out_;
  IngressRules rules_;
  std::map<std::string, std::set<std::size_t>> backends_by_security_group_;
  std::set<std::size_t> called_backends_;
  std::set<std::pair<std::size_t, std::optional<std::size_t>>> entries_;  ///< {backend, balancer}
  std::set<std::size_t> database_entries_;
  std::set<std::string> service_names_;
  std::size_t dependency_count_ = 0;
};

}  // namespace

void find_services(Reading& reading) { ServiceFinder(reading).find_all(); }

}  // namespace nines::terraform
