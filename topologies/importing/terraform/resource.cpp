#include "topologies/importing/terraform/resource.hpp"

#include <algorithm>
#include <cmath>

#include "topologies/importing/terraform/address.hpp"

namespace nines::terraform {
namespace {

/// Calls `visit(value, is_at_end)` for each value at `path`, and for each scalar on the way there.
template <class Visit>
void walk_path(const Json& value, std::string_view path, const Visit& visit) {
  if (value.is_array()) {
    for (const Json& element : value) walk_path(element, path, visit);
  } else if (value.is_object() && !path.empty()) {
    const std::size_t dot = std::min(path.find('.'), path.size());
    walk_path(member_of(value, path.substr(0, dot)), path.substr(std::min(dot + 1, path.size())),
              visit);
  } else if (!value.is_null()) {
    visit(value, path.empty());
  }
}

}  // namespace

const Json& null_json() {
  static const Json null;
  return null;
}

const Json& member_of(const Json& object, std::string_view name) {
  const auto member = object.find(name);
  return member != object.end() ? *member : null_json();
}

const Json::array_t& elements_of(const Json& value) {
  static const Json::array_t none;
  return value.is_array() ? value.get_ref<const Json::array_t&>() : none;
}

const Json::object_t& members_of(const Json& value) {
  static const Json::object_t none;
  return value.is_object() ? value.get_ref<const Json::object_t&>() : none;
}

std::string_view text_of(const Json& value) {
  return value.is_string() ? value.get<std::string_view>() : std::string_view();
}

std::optional<bool> flag_of(const Json& value) {
  if (value.is_array() || value.is_object()) return std::nullopt;
  const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
  if (text != "true" && text != "false") return std::nullopt;
  return text == "true";
}

std::vector<const Json*> values_at(const Json& root, std::string_view path) {
  std::vector<const Json*> found;
  walk_path(root, path, [&](const Json& value, bool is_at_end) {
    if (is_at_end) found.push_back(&value);
  });
  return found;
}

bool Resource::is_unknown(std::string_view path) const {
  bool is_marked = false;
  walk_path(*unknown, path, [&](const Json& value, bool) {
    is_marked = is_marked || flag_of(value).value_or(false);
  });
  return is_marked;
}

Resource Resource::before() const {
  Resource resource = *this;
  resource.values = previous;
  return resource;
}

std::vector<std::string> Resource::texts(std::string_view path) const {
  std::vector<std::string> found;
  for (const Json* value : values_at(*values, path)) {
    if (!text_of(*value).empty()) found.push_back(value->get<std::string>());
  }
  return found;
}

std::string Resource::text(std::string_view path) const {
  const std::vector<std::string> found = texts(path);
  return found.empty() ? std::string() : found.front();
}

std::optional<int> Resource::number(std::string_view path, int min, int max) const {
  const std::vector<const Json*> found = values_at(*values, path);
  if (found.empty()) return std::nullopt;
  const Json& value = *found.front();
  if (value.is_string() && value.get<std::string>().empty()) return std::nullopt;
  const std::optional<std::size_t> quoted = count_index(text_of(value));
  double amount = value.is_number() ? value.get<double>() : std::nan("");
  if (quoted) amount = static_cast<double>(*quoted);
  if (amount >= min && amount <= max && amount == std::floor(amount))
    return static_cast<int>(amount);
  throw PlanError(
      Message("'{}' of '{}' must be a whole number from {} to {}", path, address, min, max));
}

std::optional<bool> Resource::flag(std::string_view path) const {
  const std::vector<const Json*> found = values_at(*values, path);
  if (found.empty()) return std::nullopt;
  if (const std::optional<bool> value = flag_of(*found.front())) return value;
  throw PlanError(Message("'{}' of '{}' must be true or false", path, address));
}

}  // namespace nines::terraform
