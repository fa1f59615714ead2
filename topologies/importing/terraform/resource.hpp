// A resource of a Terraform plan or state, and checked access to its attributes.
//
// An attribute path such as "health_check.interval" passes through lists, because Terraform writes
// every nested block as a list, even where only one is allowed.
#pragma once

#include <cstddef>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/message.hpp"
#include "topologies/importing/terraform/json.hpp"

namespace nines::terraform {

/// Why a file cannot be imported.
using PlanError = Error<std::runtime_error>;

/// Returns a null value that lasts as long as the program.
const Json& null_json();
/// Returns the member `name` of an object, or null if there is none.
const Json& member_of(const Json& object, std::string_view name);
/// Returns the elements of an array, or none if `value` is not an array.
const Json::array_t& elements_of(const Json& value);
const Json::object_t& members_of(const Json& value);
/// Returns the text of a string, or "" if `value` is not a string.
std::string_view text_of(const Json& value);
/// Returns nullopt unless `value` is true or false, with or without quotes.
std::optional<bool> flag_of(const Json& value);
/// Returns the values at an attribute path that are not null, with lists flattened.
std::vector<const Json*> values_at(const Json& root, std::string_view path);

enum class Replacement : unsigned char { none, delete_first, create_first };

struct Resource {
  std::string address = {};  ///< module.app[0].aws_instance.web[1]
  std::string module = {};   ///< module.app[0]; empty for the root module
  std::string block = {};    ///< aws_instance.web, or data.aws_subnet.a for a data source
  std::string key = {};      ///< 1, or "blue" with the quotes; empty without `count` or `for_each`
  std::string type = {};     ///< with aws_alb… spelt aws_lb…
  std::size_t position = 0;  ///< among the instances of its block
  bool is_data = false;
  Replacement replacement = Replacement::none;
  const Json* values = nullptr;
  const Json* unknown = nullptr;  ///< `after_unknown` of its change; may point to null

  const Json* previous = nullptr;  ///< the values before the plan; may point to null

  /// Returns true if the value, or a part of it, is known only after the plan is applied.
  bool is_unknown(std::string_view path) const;
  /// Returns the resource with the values that it has before the plan is applied.
  Resource before() const;
  bool has(std::string_view path) const { return !values_at(*values, path).empty(); }
  /// Returns the strings that are not empty. They may be secrets: compare them, never print them.
  std::vector<std::string> texts(std::string_view path) const;
  std::string text(std::string_view path) const;
  /// These two return nullopt if the value is unset or unknown, and throw PlanError if it is
  /// invalid.
  std::optional<int> number(std::string_view path, int min, int max) const;
  std::optional<bool> flag(std::string_view path) const;
};

}  // namespace nines::terraform
