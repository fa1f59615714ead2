// Describes an import for reports: what was read, assumed and not read, and the settings that
// `nines compare` names.
#pragma once

#include <string>
#include <vector>

#include "topologies/importing/common/import_result.hpp"
#include "topologies/importing/terraform/reading.hpp"

namespace nines::terraform {

/// `format` begins the first line, as in "Terraform plan".
ImportSummary summarise(const Reading& reading, const Message& format);

std::vector<ConfigSetting> list_settings(const Reading& reading);

/// Returns the types of the resources that matter for availability but are not simulated.
std::vector<std::string> unsupported_types(const ResourceList& resources);

}  // namespace nines::terraform
