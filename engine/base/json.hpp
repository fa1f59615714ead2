// A JSON value for reading and writing. Object members keep their insertion order.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace nines {

/// A JSON value. A braced list of pairs that start with a string, {{"value", 0.5}, {"low", 0}}, is
/// an object; any other list, such as {1, 2}, is an array. Wraps nlohmann::json, whose header takes
/// seconds to compile and is therefore included only in json.cpp.
class Json {
 public:
  using Array = std::vector<Json>;
  using Object = std::vector<std::pair<std::string, Json>>;

  Json() = default;
  Json(std::nullptr_t) {}
  Json(bool value) : value_(value) {}
  Json(int value) : value_(std::int64_t{value}) {}
  Json(long value) : value_(std::int64_t{value}) {}
  Json(unsigned value) : value_(std::uint64_t{value}) {}
  Json(unsigned long value) : value_(std::uint64_t{value}) {}
  Json(double value) : value_(value) {}
  Json(const char* text) : value_(std::string(text)) {}
  Json(std::string_view text) : value_(std::string(text)) {}
  Json(std::string text) : value_(std::move(text)) {}
  Json(const std::vector<std::string>& strings);
  Json(std::initializer_list<Json> elements);

  static Json array(std::initializer_list<Json> elements = {});
  static Json object();
  /// Returns `value`, or null if it is infinite or NaN, which JSON cannot represent.
  static Json finite_or_null(double value);
  /// Throws std::runtime_error if `text` is not valid JSON.
  static Json parse(const std::string& text);

  bool is_null() const { return std::holds_alternative<std::monostate>(value_); }
  bool is_string() const { return std::holds_alternative<std::string>(value_); }
  bool is_number() const { return value_.index() >= 2 && value_.index() <= 4; }
  bool is_array() const { return std::holds_alternative<Array>(value_); }
  bool is_object() const { return std::holds_alternative<Object>(value_); }
  /// True for null, an empty array or an empty object.
  bool empty() const;

  /// Returns the member `name`, appending a null one if it is missing. Turns null into an object.
  Json& operator[](std::string_view name);
  /// Returns the member `name`, which must exist.
  const Json& at(std::string_view name) const;
  bool contains(std::string_view name) const { return find(name) != nullptr; }
  void erase(std::string_view name);
  const Object& members() const;
  Object& members();

  /// Appends to an array. Turns null into an array.
  void push_back(Json element);
  const Array& elements() const;
  Array& elements() { return std::get<Array>(value_); }

  double as_number() const;
  const std::string& as_string() const;

  /// Serialises with `indent` spaces per level, or on one line if `indent` is negative.
  std::string dump(int indent = -1) const;

 private:
  const Json* find(std::string_view name) const;
  void write(std::string& out, int indent, std::size_t depth) const;

  std::variant<std::monostate, bool, std::int64_t, std::uint64_t, double, std::string, Array,
               Object>
      value_;
};

}  // namespace nines
