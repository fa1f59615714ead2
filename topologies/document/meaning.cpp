#include "topologies/document/meaning.hpp"

#include <bit>
#include <cstdint>
#include <type_traits>
#include <variant>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/base/lists.hpp"

namespace nines {
namespace {

/// The bits of a number: how libraries write one changes from version to version.
std::string text_of(double value) {
  return fmt::format("{:x}", std::bit_cast<std::uint64_t>(value));
}

/// Text that two settings share exactly if they mean the same.
class Meaning {
 public:
  explicit Meaning(const std::vector<Doubt>& doubts) {
    for (const Doubt& doubt : doubts) {
      doubts_.emplace(doubt.place.begin, fmt::format("~{},{},{}", text_of(doubt.low),
                                                     text_of(doubt.high), doubts_.size()));
    }
  }

  explicit Meaning(const std::vector<std::string>& left_out) : left_out_(&left_out) {}

  std::string of(const ResolvedMap& map) {
    std::string out = map.name.name + "{";
    for (const auto& [key, setting] : map.derived) append(out, key, setting);
    if (last_ !=
        map.settings.get()) {  // components of a range share theirs, and differ in derived keys
      last_ = map.settings.get();
      text_.clear();
      for (const auto& [key, setting] : map.settings->values) {
        if (!is_merged(key) && map.derived.count(key) == 0) append(text_, key, setting);
      }
    }
    return out + text_ + "}";
  }

  std::string of(const Settings& settings) const {
    std::string out = "{";
    for (const auto& [key, setting] : settings.values) append(out, key, setting);
    return out + "}";
  }

 private:
  void append(std::string& out, const std::string& key, const Setting& setting) const {
    const auto* table = std::get_if<std::vector<Entry>>(&setting.value);
    if (table != nullptr && table->empty()) return;
    if (left_out_ != nullptr && (is_merged(key) || contains(*left_out_, key))) return;
    // A default may mean more than its value: `serves_at_least`, `interval` of heartbeats.
    out += key + (setting.is_default && left_out_ == nullptr ? "?" : "=");
    if (!setting.crew.name.empty()) out += "by(" + setting.crew.name + " ";
    std::visit([&](const auto& value) { append_value(out, value); }, setting.value);
    if (!setting.crew.name.empty()) out += ")";
    const auto doubt = doubts_.find(setting.place.begin);
    if (doubt != doubts_.end() && !setting.is_default) out += doubt->second;
    out += ";";
  }

  template <class T>
  void append_value(std::string& out, const T& value) const {
    if constexpr (std::is_same_v<T, double>) {
      out += text_of(value);
    } else if constexpr (std::is_same_v<T, bool>) {
      out += value ? "true" : "false";
    } else if constexpr (std::is_same_v<T, LawPtr>) {
      out += value->text();
    } else if constexpr (std::is_same_v<T, std::string>) {
      out += value;
    } else if constexpr (std::is_same_v<T, NamedAt>) {
      out += value.name;
    } else if constexpr (std::is_same_v<T, Bundle>) {
      out += value.word + "(";
      append_value(out, value.names);
      out += ")";
    } else if constexpr (std::is_same_v<T, Settings>) {
      out += of(value);
    } else if constexpr (std::is_same_v<T, Entry>) {
      out += value.name.name + of(value.settings);
    } else {
      for (const auto& each : value) {
        append_value(out, each);
        out += ",";
      }
    }
  }

  std::map<std::uint32_t, std::string> doubts_;         ///< by place
  const std::vector<std::string>* left_out_ = nullptr;  ///< null: for the hash
  const Settings* last_ = nullptr;
  std::string text_;  ///< of its keys that are not derived
};

}  // namespace

std::string meaning_of(const Settings& settings, const std::vector<std::string>& left_out) {
  return Meaning(left_out).of(settings);
}

std::string meaning_hash(const std::vector<ResolvedSection>& sections,
                         const std::vector<Doubt>& doubts, const std::string& currency) {
  Meaning meaning(doubts);
  std::string text;
  for (const ResolvedSection& section : sections) {
    text += section.declared->key + ":";
    for (const ResolvedMap& map : section.maps) text += meaning.of(map);
  }
  text += currency;  // numbers are without it
  return fmt::format("{:016x}", stable_hash(text));
}

}  // namespace nines
