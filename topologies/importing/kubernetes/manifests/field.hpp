// Field: typed access to a value of a manifest, which may be missing or of the wrong type.
#pragma once

#include <algorithm>
#include <climits>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "topologies/importing/kubernetes/manifests/messages.hpp"

namespace nines::kubernetes::manifests {

/// A missing or null field reads as empty, so that `pod["spec"]["volumes"].items()` needs no
/// checks. A value of the wrong type reads as empty too, and is reported without being quoted.
class Field {
 public:
  Field() = default;
  Field(const YamlValue& document, std::size_t file, Messages& messages)
      : value_(&document), key_("items"), origin_{file, document.span}, messages_(&messages) {}

  explicit operator bool() const {
    return value_ != nullptr && value_->kind != YamlValue::Kind::null;
  }
  /// The place of the field's key or, if the field is missing, of the nearest field above it.
  const Origin& origin() const { return origin_; }
  bool is(YamlValue::Kind kind) const { return value_ != nullptr && value_->kind == kind; }

  /// The field must not be missing.
  const YamlValue& value() const { return *value_; }

  Field operator[](const char* key) const;
  std::vector<Field> items() const;
  std::vector<std::pair<std::string, Field>> entries() const;

  std::string text(std::string_view fallback = {}) const;
  std::vector<std::string> texts() const;
  /// Returns the name of an object, which is safe to print.
  std::string name() const;
  std::optional<int> integer(int min = 0, int max = INT_MAX) const;
  bool is_true() const;
  Labels labels() const;
  /// Reads a map of labels that must all match, such as the selector of a Service.
  LabelSelector label_map_selector() const;
  /// Reads `matchLabels` and `matchExpressions`.
  LabelSelector selector() const;

  /// Compares the values, whatever the order of their keys.
  bool has_same_value(const Field& other) const;
  /// Reports "'key' is not `expected`".
  void reject(const Message& expected) const;

 private:
  bool expect(YamlValue::Kind kind, const char* expected) const;
  Field child(const YamlValue* value, const char* key, SourceSpan span) const;

  const YamlValue* value_ = nullptr;
  const char* key_ = "";  ///< always a literal of ours, never text from the input
  Origin origin_;
  Messages* messages_ = nullptr;
};

/// Calls `visit(path, text)` for each scalar below `value`, whatever the shape of the document.
template <class Visit>
void for_each_scalar(const YamlValue& value, const std::string& path, const Visit& visit) {
  if (value.kind == YamlValue::Kind::scalar) visit(path, value.text);
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    for_each_scalar(value.items[i], value.items.size() == 1 ? path : fmt::format("{}.{}", path, i),
                    visit);
  }
  for (const auto& [key, child] : value.entries)
    for_each_scalar(child, path.empty() ? key.text : fmt::format("{}.{}", path, key.text), visit);
}

/// True for the characters of Kubernetes names and of placeholders such as ${APP}.
bool is_printable_name(std::string_view name);

inline bool has_text(std::string_view text, std::string_view part) { return text.contains(part); }

inline bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

inline bool has_any_text(std::string_view text, std::initializer_list<std::string_view> parts) {
  return std::ranges::any_of(parts, [&](std::string_view part) { return has_text(text, part); });
}

/// Returns the number that consists of the digits `text`, if it has at most nine.
std::optional<int> parse_digits(std::string_view text);

}  // namespace nines::kubernetes::manifests
