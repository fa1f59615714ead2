#include "topologies/importing/terraform/security_groups.hpp"

#include <algorithm>

namespace nines::terraform {
namespace {

constexpr const char* kSecurityGroup = "aws_security_group";

/// Returns true if a rule allows only SSH, RDP or ICMP, none of which carries requests.
bool is_for_administration(const Json& rule) {
  for (const char* key : {"protocol", "ip_protocol"}) {
    if (text_of(member_of(rule, key)).starts_with("icmp")) return true;
  }
  const Json& from = member_of(rule, "from_port");
  const Json& to = member_of(rule, "to_port");
  return is_administration_port(from) && to.is_number() && to.get<double>() == from.get<double>();
}

bool allows_address_ranges(const Json& rule) {
  static constexpr const char* kKeys[] = {"cidr_blocks", "ipv6_cidr_blocks", "prefix_list_ids",
                                          "cidr_ipv4",   "cidr_ipv6",        "prefix_list_id"};
  return std::ranges::any_of(kKeys, [&](const char* key) { return !values_at(rule, key).empty(); });
}

void add_clients(const Links& sources, AllowedClients& clients) {
  for (const std::string& source : sources.identities()) clients.security_groups.insert(source);
}

}  // namespace

bool is_administration_port(const Json& port) {
  return port.is_number() && (port.get<double>() == 22 || port.get<double>() == 3389);
}

IngressRules::IngressRules(const ResourceList& resources, References& references) {
  for (const Resource* group : resources.managed(kSecurityGroup))
    read_inline_rules(*group, references);
  for (const Resource* rule : resources.managed("aws_security_group_rule")) {
    if (rule->text("type") == "ingress") read_rule(*rule, "source_security_group_id", references);
  }
  for (const Resource* rule : resources.managed("aws_vpc_security_group_ingress_rule"))
    read_rule(*rule, "referenced_security_group_id", references);
}

void IngressRules::read_inline_rules(const Resource& group, References& references) {
  AllowedClients& clients = by_group_[group.address];
  Json requests;
  requests["ingress"] = Json::array();
  // The references of all inline rules form one list, so they cannot be told apart by port.
  bool has_unknown_source = !group.has("ingress");
  for (const Json* rule : values_at(*group.values, "ingress")) {
    if (is_for_administration(*rule)) continue;
    requests["ingress"].push_back(*rule);
    const Json& sources = member_of(*rule, "security_groups");
    has_unknown_source =
        has_unknown_source || !sources.is_array() || std::ranges::any_of(sources, &Json::is_null);
    clients.includes_others = clients.includes_others || allows_address_ranges(*rule);
    if (flag_of(member_of(*rule, "self")).value_or(false))
      clients.security_groups.insert(group.address);
  }
  Resource without_administration = group;
  without_administration.values = &requests;
  if (!has_unknown_source) without_administration.unknown = &null_json();
  const Links sources =
      references.all(without_administration, "ingress.security_groups", kSecurityGroup);
  add_clients(sources, clients);
  clients.includes_others = clients.includes_others || sources.is_lost;
}

void IngressRules::read_rule(const Resource& rule, const char* source_path,
                             References& references) {
  if (is_for_administration(*rule.values)) return;
  const Links sources = references.all(rule, source_path, kSecurityGroup);
  for (const std::string& group :
       references.one(rule, "security_group_id", kSecurityGroup).identities()) {
    AllowedClients& clients = by_group_[group];
    add_clients(sources, clients);
    if (rule.flag("self").value_or(false)) {
      clients.security_groups.insert(group);
    } else if (sources.identities().empty()) {
      clients.includes_others = true;
    }
  }
}

AllowedClients IngressRules::clients_of(const std::vector<std::string>& security_groups) const {
  AllowedClients all;
  for (const std::string& group : security_groups) {
    const auto found = by_group_.find(group);
    all.includes_others =
        all.includes_others || found == by_group_.end() || found->second.includes_others;
    if (found != by_group_.end()) {
      all.security_groups.insert(found->second.security_groups.begin(),
                                 found->second.security_groups.end());
    }
  }
  return all;
}

}  // namespace nines::terraform
