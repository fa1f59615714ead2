#include "topologies/importing/haproxy/machines.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace nines {
namespace {

/// Returns a key for the address's machine. All local addresses give "": HAProxy's own machine.
std::string machine_key(const HaproxyAddress& address) {
  return address.is_local() ? "" : address.is_wildcard() ? "asked-for" : address.host;
}

/// Returns "host:port". On one machine, 127.0.0.1:80 and 127.0.0.2:80 may be two processes.
std::string process_key(const HaproxyAddress& address) {
  return fmt::format("{}:{}", address.host, address.port);
}

}  // namespace

bool is_database(const HaproxyProxySection& section) {
  using CheckedSoftware = HaproxyHealthCheck::CheckedSoftware;
  if (section.settings.check.method == HaproxyHealthCheck::Method::database) return true;
  const CheckedSoftware product = section.guess_software();
  return section.settings.is_tcp_mode && product != CheckedSoftware::unknown &&
         product != CheckedSoftware::other;
}

ServerToComponentMapper::ServerToComponentMapper(const std::vector<HaproxyProxySection>& sections,
                                                 const HaproxyRouteFinder& router,
                                                 TopologyDraft& draft, GroupedWarnings& warnings)
    : draft_(draft), warnings_(warnings) {
  for (const HaproxyProxySection& section : sections) {
    if (is_database(section)) database_sections_.insert(&section);
    std::map<std::string, std::string> first_process;  // first `process_key` of each machine
    for (const HaproxyServer& server : section.servers) {
      if (router.section_listening_at(server) != nullptr || !server.receives_traffic()) continue;
      const std::string machine = machine_key(server.address);
      const auto [entry, is_new] = first_process.emplace(machine, process_key(server.address));
      if (machine.empty() || (!is_new && entry->second != process_key(server.address))) {
        multi_process_hosts_.insert(machine);
      }
    }
  }
  if (multi_process_hosts_.contains("")) {
    haproxy_failure_domain_ = "machine";
    draft_.failure_domains.push_back(haproxy_failure_domain_);
  }
}

std::string ServerToComponentMapper::component_key(const HaproxyServer& server) const {
  const std::string machine = machine_key(server.address);
  return multi_process_hosts_.contains(machine) ? process_key(server.address) : machine;
}

std::string ServerToComponentMapper::find_or_add_component(const HaproxyProxySection& section,
                                                           const HaproxyServer& server) {
  const std::string machine = machine_key(server.address);
  const bool is_process = multi_process_hosts_.contains(machine);
  if (server.address.is_wildcard()) {
    warnings_.add(server.name.span,
                  "server {} has a wildcard address, so each client chooses the destination: "
                  "imported as one host",
                  server.name.text);
  }
  const std::string key = component_key(server);
  if (const auto known = component_by_key_.find(key); known != component_by_key_.end())
    return known->second;
  const std::string domain = is_process ? find_or_add_domain(machine) : "";
  std::string name = server.name.text;
  if (draft_.unique_name(name) != name)
    name = draft_.unique_name(fmt::format("{}-{}", section.name.text, name));
  const bool holds_database = database_sections_.contains(&section);
  const DraftComponentType type = is_process       ? DraftComponentType::process
                                  : holds_database ? DraftComponentType::database
                                                   : DraftComponentType::server;
  draft_.components.push_back({name, type, domain});
  return component_by_key_[key] = name;
}

std::string ServerToComponentMapper::find_or_add_domain(const std::string& host) {
  if (host.empty()) return haproxy_failure_domain_;
  const auto known = domain_by_machine_.find(host);
  if (known != domain_by_machine_.end()) return known->second;
  const std::string name = draft_.unique_name("host-" + host);
  draft_.failure_domains.push_back(name);
  return domain_by_machine_[host] = name;
}

}  // namespace nines
