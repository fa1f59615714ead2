// The replicated data stores that the importers know. To add a product, add a row to the table in
// data_stores.cpp, and its hand-written twin to tests/studies/planning/review/data_stores.yaml.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/message.hpp"
#include "topologies/importing/common/group_settings.hpp"
#include "topologies/importing/common/store_settings.hpp"

namespace nines {

/// One installation of a data store.
struct StoreInstallation {
  int members = 1;  ///< without an arbiter
  StoreSettings settings = {};
  bool has_arbiter = false;
  bool is_behind_haproxy = false;
  bool can_lose_data = false;  ///< something erases the data of a member
};

/// The lists are separated by blanks.
struct DataStore {
  const char* key = "";  ///< the value of `nines/store`
  const char* name = "";
  const char* images = "";  ///< the product in the name of an image, as "kafka" in "cp-kafka"
  /// One of these must be a further word of the image or a setting that is on. Empty: any image.
  const char* markers = "";
  const char* resource = "";  ///< the Kubernetes kind and API group, or the Terraform type
  const char* settings = "";  ///< the names that `group` and `markers` use
  GroupSettings (*group)(const StoreInstallation&) = nullptr;
  const char* source = "";
  /// The settings that make it lose no write in a failover, as a user writes them; may be empty.
  const char* synchronous = "";
  const char* caveat = "";               ///< what nines assumes, although the files do not say it
  bool has_fixed_primary = false;        ///< the first pod; the manifests send all writes there
  const char* synchronous_feature = "";  ///< what to advise if `synchronous` alone would not work
};

std::span<const DataStore> all_data_stores();
/// Returns null if no store has this key.
const DataStore* find_data_store(std::string_view key);

/// Returns the names of the settings of all stores that an image of `product` may be.
std::vector<std::string> store_setting_names(std::string_view product);
bool has_row_for(std::string_view product);
/// Returns the first store that fits, or null. `words` are those of the image and its sidecars.
const DataStore* recognise_data_store(std::string_view product,
                                      const std::vector<std::string>& words,
                                      const StoreSettings& settings);

/// Returns the group of a store with several members, or of one member that can lose its data.
/// `store` may be null for one member.
GroupSettings group_of_store(const DataStore* store, const StoreInstallation& installation);

/// A domain that erases all copies. A review measures the worth of a backup against it.
DraftEntry accidental_deletion_domain();
Message guess_about_deletions();

}  // namespace nines
