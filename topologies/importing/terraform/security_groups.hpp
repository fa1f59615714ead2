// Reads the ingress rules of security groups. They are the only sign in a plan of which servers use
// a database or another server.
//
// Rules for SSH, RDP and ICMP show no dependency. Nor do servers without a load balancer that have
// "bastion", "jump" or the word "nat" in their address.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "topologies/importing/terraform/references.hpp"

namespace nines::terraform {

/// Returns true for the ports of SSH and RDP, which carry no requests.
bool is_administration_port(const Json& port);

/// Who may connect, on ports other than those of SSH and RDP.
struct AllowedClients {
  std::set<std::string> security_groups = {};  ///< identities, as in `Links`
  bool includes_others = false;  ///< by address range, or by a rule that could not be followed
};

class IngressRules {
 public:
  IngressRules(const ResourceList& resources, References& references);

  /// Returns who may connect to something that has these security groups.
  AllowedClients clients_of(const std::vector<std::string>& security_groups) const;

 private:
  void read_inline_rules(const Resource& group, References& references);
  void read_rule(const Resource& rule, const char* source_path, References& references);

  std::map<std::string, AllowedClients> by_group_;
};

}  // namespace nines::terraform
