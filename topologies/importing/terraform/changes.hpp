// The edits of a plan that `nines review` measures, and the weak points that have no simple edit.
#pragma once

#include <vector>

#include "topologies/importing/common/config_edits.hpp"
#include "topologies/importing/terraform/infrastructure.hpp"

namespace nines::terraform {

std::vector<ConfigEdit<Infrastructure>> terraform_edits(const Infrastructure& infrastructure);

std::vector<Message> remaining_risks(const Infrastructure& infrastructure);

}  // namespace nines::terraform
