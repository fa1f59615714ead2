// Turns the resource of a database operator into the pods and Services that the operator creates.
#pragma once

#include <deque>
#include <vector>

#include "topologies/importing/kubernetes/manifests/objects.hpp"

namespace nines::kubernetes::manifests {

/// True for the resources that `expand_operator_resources` reads.
bool is_operator_kind(const std::string& kind, const std::string& group);

/// The objects point into `documents`, and have the origin of their resource.
std::vector<Object> expand_operator_resources(const std::vector<const Object*>& resources,
                                              std::deque<YamlValue>& documents, Messages& messages);

/// Returns the Service whose address an operator writes into the Secret `secret`, or "".
std::string service_of_operator_secret(const std::string& secret);

}  // namespace nines::kubernetes::manifests
