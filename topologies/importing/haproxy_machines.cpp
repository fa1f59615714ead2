#include "topologies/importing/haproxy_machines.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace nines {
namespace {

/// The machine: all addresses of the loopback are that of HAProxy.
std::string machine_of(const HaproxyAddress& address) {
  return address.is_local() ? "" : address.is_any() ? "asked-for" : address.host;
}

/// A process on a machine. 127.0.0.1 and 127.0.0.2 may be two, on one port.
std::string process_of(const HaproxyAddress& address) {
  return fmt::format("{}:{}", address.host, address.port);
}

}  // namespace

bool is_database(const HaproxySection& one) {
  using Product = HaproxyCheck::Product;
  if (one.settings.check.by == HaproxyCheck::By::database) return true;
  const Product product = one.product();
  return one.settings.tcp && product != Product::unknown && product != Product::other;
}

HaproxyMachines::HaproxyMachines(const std::vector<HaproxySection>& sections,
                                 const HaproxyWays& ways, Draft& draft, Remarks& remarks)
    : draft_(draft), remarks_(remarks) {
  for (const HaproxySection& one : sections) {
    std::map<std::string, std::string> seen;  // a process by its machine
    for (const HaproxyServer& server : one.servers) {
      if (ways.behind(server) != nullptr || !server.serves()) continue;
      const std::string machine = machine_of(server.address);
      const auto [at, fresh] = seen.emplace(machine, process_of(server.address));
      if (machine.empty() || (!fresh && at->second != process_of(server.address))) {
        shared_.insert(machine);
      }
    }
  }
  if (shared_.contains("")) {
    own_ = "machine";
    draft_.domains.push_back(own_);
  }
}

std::string HaproxyMachines::key_of(const HaproxyServer& server) const {
  const std::string machine = machine_of(server.address);
  return shared_.contains(machine) ? process_of(server.address) : machine;
}

std::string HaproxyMachines::component_of(const HaproxySection& one, const HaproxyServer& server) {
  const std::string machine = machine_of(server.address);
  const bool is_process = shared_.contains(machine);
  if (server.address.is_any()) {
    remarks_.add(server.name.place,
                 "each client says the address of {} itself: taken for one machine",
                 server.name.text);
  }
  const std::string key = key_of(server);
  if (const auto known = component_.find(key); known != component_.end()) return known->second;
  const std::string domain = is_process ? domain_of(machine) : "";
  std::string name = server.name.text;
  if (draft_.free_name(name) != name) name = fmt::format("{}-{}", one.name.text, name);
  name = draft_.free_name(name);
  const DraftType type = is_process         ? DraftType::process
                         : is_database(one) ? DraftType::database
                                            : DraftType::server;
  draft_.components.push_back({name, type, domain});
  return component_[key] = name;
}

std::string HaproxyMachines::domain_of(const std::string& host) {
  if (host.empty()) return own_;
  const auto known = domain_.find(host);
  if (known != domain_.end()) return known->second;
  const std::string name = draft_.free_name("host-" + host);
  draft_.domains.push_back(name);
  return domain_[host] = name;
}

}  // namespace nines
