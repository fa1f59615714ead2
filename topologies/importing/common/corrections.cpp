#include "topologies/importing/common/corrections.hpp"

#include "engine/base/lists.hpp"

namespace nines {

Message Corrections::read(const std::string& key, const std::string& value,
                          const std::string& name) {
  if (key == "nines/entry") {
    is_entry = value == "true";
    if (!is_entry && value != "false") return "'nines/entry' must be true or false";
  } else if (key == "nines/depends-on") {
    append(dependencies, split_list(value));
  } else if (key == "nines/optional") {
    is_optional = value == "true";
    if (!is_optional && value != "false") append(optional_dependencies, split_list(value));
  } else if (key == "nines/store") {
    store = find_data_store(value);
    data_use = value == "none"    ? DataUse::none
               : value == "cache" ? DataUse::cache
                                  : DataUse::database;
    if (store == nullptr && data_use == DataUse::database && value != "database") {
      return Message("'nines/store' must be database, cache, none or one of {}",
                     join(all_data_stores(), ", ", &DataStore::key));
    }
  } else if (key == "nines/accept") {
    for (std::string finding : split_list(value)) {
      if (!finding.contains(':') && finding != "lost-writes") finding.append(":").append(name);
      accepted_findings.push_back(std::move(finding));
    }
  } else if (key.starts_with("nines/")) {
    return "after 'nines/', expected entry, depends-on, optional, store or accept";
  }
  return {};
}

}  // namespace nines
