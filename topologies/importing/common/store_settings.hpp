// StoreSettings: the replication settings of a data store, found in any syntax that products use.
#pragma once

#include <algorithm>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace nines {

/// The write rate that an import gives each entry.
inline constexpr int kImportedWritesPerS = 10;

/// Returns the time between snapshots under Redis' rule "save SECONDS CHANGES", at that rate.
constexpr int redis_snapshot_interval_s(int seconds, int changes) {
  return std::max({1, seconds, changes / kImportedWritesPerS});
}

/// A value is a number, "true", "false", a known keyword or "set", so it is never a password.
class StoreSettings {
 public:
  /// Finds `names` in configuration files, command lines or lines of variables. A name such as
  /// "min_insync_replicas" also matches `min.insync.replicas` and KAFKA_CFG_MIN_INSYNC_REPLICAS.
  /// A later value replaces an earlier one. Redis' "save" becomes seconds between snapshots.
  void read(std::string_view text, const std::vector<std::string>& names);

  std::string value(std::string_view name) const;
  /// True if the setting is there, and is neither false nor 0.
  bool is_on(std::string_view name) const;
  bool is_off(std::string_view name) const { return values_.contains(name) && !is_on(name); }
  int number(std::string_view name, int fallback) const;
  const auto& all() const { return values_; }

 private:
  void read_save_rules(std::span<const std::string> words);

  std::map<std::string, std::string, std::less<>> values_;
};

/// Splits a list at blanks and commas.
std::vector<std::string> split_list(std::string_view text);

}  // namespace nines
