// Recognises Terraform's file formats, and parses the one that can be imported.
#pragma once

#include <string_view>

#include "topologies/importing/terraform/json.hpp"
#include "topologies/language/yaml_value.hpp"

namespace nines::terraform {

enum class FileFormat : unsigned char {
  other,
  show_json,
  state_file,
  binary_plan,
  json_log,
  plan_text
};

FileFormat detect_file_format(std::string_view text);

/// Parses the output of `terraform show -json`. Throws PlanError for any other file.
Json parse_document(const SourceText& source);

}  // namespace nines::terraform
