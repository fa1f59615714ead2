#include "topologies/document/content_hash.hpp"

#include <bit>
#include <cstdint>
#include <type_traits>
#include <variant>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"
#include "models/declarations/calls.hpp"
#include "models/declarations/title.hpp"

namespace nines {
namespace {

/// Formats the bit pattern of `value`, because decimal formatting varies between library versions.
std::string hex_bits(double value) {
  return fmt::format("{:x}", std::bit_cast<std::uint64_t>(value));
}

/// Converts settings to a text that is equal exactly if the settings are equivalent.
class CanonicalSettingsFormatter {
 public:
  explicit CanonicalSettingsFormatter(const std::vector<UncertaintyRange>& uncertainty_ranges) {
    for (const UncertaintyRange& range : uncertainty_ranges) {
      uncertainty_text_by_offset_.emplace(
          range.span.begin, fmt::format("~{},{},{}", hex_bits(range.low), hex_bits(range.high),
                                        uncertainty_text_by_offset_.size()));
    }
  }

  explicit CanonicalSettingsFormatter(const std::vector<std::string>& ignored_keys)
      : ignored_keys_(&ignored_keys) {}

  std::string to_text(const ResolvedEntry& map) {
    std::string out = map.name.name + "{";
    for (const auto& [key, setting] : map.derived_settings) append_setting(out, key, setting);
    if (cached_settings_ !=
        map.settings.get()) {  // components of a name range share their settings
      cached_settings_ = map.settings.get();
      cached_text_.clear();
      for (const auto& [key, setting] : map.settings->values) {
        if (!is_inheritance_key(key) && map.derived_settings.count(key) == 0 &&
            !is_only_drawn(*map.settings, key))
          append_setting(cached_text_, key, setting);
      }
    }
    return out + cached_text_ + "}";
  }

  std::string to_text(const Settings& settings) const {
    std::string out = "{";
    for (const auto& [key, setting] : settings.values) {
      if (!is_only_drawn(settings, key)) append_setting(out, key, setting);
    }
    return out + "}";
  }

 private:
  /// True for the `calls` of a group. That of an alert names a crew, and affects results.
  static bool is_only_drawn(const Settings& owner, const std::string& key) {
    return key == kCallsKey && owner.values.count("policy") > 0;
  }

  void append_setting(std::string& out, const std::string& key, const Setting& setting) const {
    const auto* table = std::get_if<std::vector<TableEntry>>(&setting.value);
    if (key == kTitleKey || (table != nullptr && table->empty())) return;
    if (ignored_keys_ != nullptr && (is_inheritance_key(key) || contains(*ignored_keys_, key)))
      return;
    // "?" marks a default, as writing the same value can change results (`serves_at_least`).
    out += key;
    out += setting.is_default && ignored_keys_ == nullptr ? "?" : "=";
    if (!setting.crew.name.empty()) out += "by(" + setting.crew.name + " ";
    std::visit([&](const auto& value) { append_value(out, value); }, setting.value);
    if (!setting.crew.name.empty()) out += ")";
    const auto range = uncertainty_text_by_offset_.find(setting.value_span.begin);
    if (range != uncertainty_text_by_offset_.end() && !setting.is_default) out += range->second;
    out += ";";
  }

  template <class T>
  void append_value(std::string& out, const T& value) const {
    if constexpr (std::is_same_v<T, double>) {
      out += hex_bits(value);
    } else if constexpr (std::is_same_v<T, bool>) {
      out += value ? "true" : "false";
    } else if constexpr (std::is_same_v<T, DistributionPtr>) {
      out += value->to_string();
    } else if constexpr (std::is_same_v<T, std::string>) {
      out += value;
    } else if constexpr (std::is_same_v<T, LocatedName>) {
      out += value.name;
    } else if constexpr (std::is_same_v<T, TaggedNames>) {
      out += value.tag + "(";
      append_value(out, value.names);
      out += ")";
    } else if constexpr (std::is_same_v<T, Settings>) {
      out += to_text(value);
    } else if constexpr (std::is_same_v<T, TableEntry>) {
      out += value.name.name + to_text(value.settings);
    } else {
      for (const auto& item : value) {
        append_value(out, item);
        out += ",";
      }
    }
  }

  std::map<std::uint32_t, std::string> uncertainty_text_by_offset_;
  const std::vector<std::string>* ignored_keys_ = nullptr;  ///< null when computing the hash
  const Settings* cached_settings_ = nullptr;
  std::string cached_text_;  ///< the non-derived keys of `cached_settings_`
};

}  // namespace

std::string canonical_text(const Settings& settings, const std::vector<std::string>& ignored_keys) {
  return CanonicalSettingsFormatter(ignored_keys).to_text(settings);
}

std::string compute_content_hash(const std::vector<ResolvedSection>& sections,
                                 const std::vector<UncertaintyRange>& uncertainty_ranges,
                                 const std::string& currency) {
  CanonicalSettingsFormatter formatter(uncertainty_ranges);
  std::string text;
  for (const ResolvedSection& section : sections) {
    text.append(section.schema_parameter->key).append(":");
    for (const ResolvedEntry& map : section.entries) text += formatter.to_text(map);
  }
  text += currency;  // hashed separately: prices are stored as plain numbers
  return fmt::format("{:016x}", stable_hash(text));
}

}  // namespace nines
