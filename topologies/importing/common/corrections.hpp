// Corrections: what users write in their own files to correct an import. The keys are the same in
// the annotations of Kubernetes and in the tags of Terraform.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/message.hpp"
#include "topologies/importing/common/data_stores.hpp"

namespace nines {

enum class DataUse : unsigned char { none, cache, database };

struct Corrections {
  bool is_entry = false;
  bool is_optional = false;  ///< no caller needs this object
  std::vector<std::string> dependencies = {};
  std::vector<std::string> optional_dependencies = {};
  std::optional<DataUse> data_use = {};
  const DataStore* store = nullptr;
  std::vector<std::string> accepted_findings = {};

  /// Takes one annotation or tag of the object `name`, and ignores those of other tools. Returns
  /// what is wrong with it, or an empty message.
  Message read(const std::string& key, const std::string& value, const std::string& name);
};

}  // namespace nines
