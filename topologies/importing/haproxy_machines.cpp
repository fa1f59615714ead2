#include "topologies/importing/haproxy_machines.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace nines {
namespace {

/// Returns a key for the address's machine. All local addresses give "": HAProxy's own machine.
std::string machine_key(const HaproxyAddress& address) {
  return address.is_local() ? "" : address.is_wildcard() ? "asked-for" : address.host;
}

/// Returns "host:port". The host is included because 127.0.0.1:80 and 127.0.0.2:80 may differ.
std::string process_key(const HaproxyAddress& address) {
  return fmt::format("{}:{}", address.host, address.port);
}

}  // namespace

bool is_database(const HaproxySection& section) {
  using Product = HaproxyCheck::Product;
  if (section.settings.check.method == HaproxyCheck::Method::database) return true;
  const Product product = section.product();
  return section.settings.is_tcp_mode && product != Product::unknown && product != Product::other;
}

MachineMapper::MachineMapper(const std::vector<HaproxySection>& sections,
                             const HaproxyRouter& router, Draft& draft, GroupedWarnings& warnings)
    : draft_(draft), warnings_(warnings) {
  for (const HaproxySection& section : sections) {
    std::map<std::string, std::string> first_process;  // by machine
    for (const HaproxyServer& server : section.servers) {
      if (router.listener_at(server) != nullptr || !server.receives_traffic()) continue;
      const std::string machine = machine_key(server.address);
      const auto [entry, is_new] = first_process.emplace(machine, process_key(server.address));
      if (machine.empty() || (!is_new && entry->second != process_key(server.address))) {
        shared_machines_.insert(machine);
      }
    }
  }
  if (shared_machines_.contains("")) {
    haproxy_domain_ = "machine";
    draft_.domains.push_back(haproxy_domain_);
  }
}

std::string MachineMapper::component_key(const HaproxyServer& server) const {
  const std::string machine = machine_key(server.address);
  return shared_machines_.contains(machine) ? process_key(server.address) : machine;
}

std::string MachineMapper::find_or_add_component(const HaproxySection& section,
                                                 const HaproxyServer& server) {
  const std::string machine = machine_key(server.address);
  const bool is_process = shared_machines_.contains(machine);
  if (server.address.is_wildcard()) {
    warnings_.add(server.name.span,
                  "each client says the address of {} itself: taken for one machine",
                  server.name.text);
  }
  const std::string key = component_key(server);
  if (const auto known = component_by_key_.find(key); known != component_by_key_.end())
    return known->second;
  const std::string domain = is_process ? find_or_add_domain(machine) : "";
  std::string name = server.name.text;
  if (draft_.unique_name(name) != name) name = fmt::format("{}-{}", section.name.text, name);
  name = draft_.unique_name(name);
  const DraftType type = is_process             ? DraftType::process
                         : is_database(section) ? DraftType::database
                                                : DraftType::server;
  draft_.components.push_back({name, type, domain});
  return component_by_key_[key] = name;
}

std::string MachineMapper::find_or_add_domain(const std::string& host) {
  if (host.empty()) return haproxy_domain_;
  const auto known = domain_by_machine_.find(host);
  if (known != domain_by_machine_.end()) return known->second;
  const std::string name = draft_.unique_name("host-" + host);
  draft_.domains.push_back(name);
  return domain_by_machine_[host] = name;
}

}  // namespace nines
