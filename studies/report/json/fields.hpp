// Declares each field of a JSON output once. The output and its JSON Schema both follow from that:
//
//   void add_pet(JsonFields json, const Pet& pet) {
//     json.add("name", "What it is called", pet.name);
//     json.when(pet.is_bird).add("wingspan_m", "From tip to tip", pet.wingspan_m);
//     json.unless_empty().add("toys", "The favourite first", pet.toys, add_toy);
//   }
//
// `json_text` runs such a function on a result. `json_schema_text` runs it on an empty example, and
// records names, descriptions and C++ types in place of values. Hence two rules:
// - Use `when`, not `if`, for a field that is not always present.
// - Pass a lambda for a value that an empty example lacks, such as `[&] { return list.front(); }`.
//   It is called only if the field is written.
#pragma once

#include <concepts>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "engine/base/message.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/estimate/verdict.hpp"

namespace nines::report {

/// A JSON object whose keys are names from the user's input.
template <class Value>
struct ByName : std::vector<std::pair<std::string, Value>> {
  using mapped_type = Value;
};

/// Returns `name(item)` and `read(item)` for each item. The result may refer to the items.
template <class Items, class Name, class Read = std::identity>
auto by_name(const Items& items, Name name, Read read = {}) {
  ByName<std::invoke_result_t<Read, const typename Items::value_type&>> named;
  for (const auto& item : items)
    named.emplace_back(std::invoke(name, item), std::invoke(read, item));
  return named;
}

template <class V>
concept TextValue = std::convertible_to<V, std::string_view>;
template <class V>
concept OptionalValue = !TextValue<V> && requires(V value) {
  *value;
};
template <class V>
concept MapValue = requires {
  typename V::mapped_type;
};

/// Adds fields to one JSON object, or to its schema. A copy adds to the same object.
class JsonFields {
 public:
  enum class Product : unsigned char { values, schema };

  /// Returns the object with the fields that `add_fields(JsonFields)` adds, or its schema.
  template <class AddFields>
  static Json make(Product product, const AddFields& add_fields) {
    Object object{product};
    add_fields(JsonFields(object));
    return object.finish();
  }

  /// Adds a field, whose JSON type follows from its C++ type; see `json_of`. It is omitted if
  /// `value` is nullopt or null. `nested(JsonFields, item)` adds the fields of a struct, also if
  /// `value` is a list, map or optional of such structs.
  template <class Value, class Nested = std::nullptr_t>
  void add(std::string_view name, std::string_view description, const Value& value,
           const Nested& nested = {}) const {
    if (is_skipped(name)) return;
    if constexpr (std::invocable<Value>) {
      add(name, description, makes_schema() ? decltype(value())() : value(), nested);
    } else if constexpr (OptionalValue<Value>) {
      if (makes_schema()) {
        (is_nullable_ ? *this : when(false))
            .describe(name, description, schema_of<decltype(*value)>(nested));
      } else if (value || is_nullable_) {
        put(name, json_of(value, nested));
      }
    } else if (makes_schema()) {
      describe(name, description, schema_of<Value>(nested));
    } else {
      put(name, json_of(value, nested));
    }
  }
  /// Adds an object with the fields that `add_fields(JsonFields)` adds.
  template <class AddFields>
  void add_object(std::string_view name, std::string_view description,
                  const AddFields& add_fields) const {
    if (is_skipped(name)) return;
    Json made = make(object_->product, add_fields);
    makes_schema() ? describe(name, description, std::move(made)) : put(name, std::move(made));
  }
  /// Adds a field whose `value` is one of `choices`.
  void add_choice(std::string_view name, std::string_view description, Json value,
                  const Json& choices) const;
  /// Adds the fields of `*value` to this object, unless `value` is nullopt or null.
  template <OptionalValue Value, class Nested>
  void add_fields_of(const Value& value, const Nested& nested) const {
    if (makes_schema()) return nested(when(false), std::remove_cvref_t<decltype(*value)>{});
    if (value) nested(*this, *value);
  }

  // Each of these returns a copy, which treats the fields that are added through it differently.

  /// They are present only if `condition` holds.
  JsonFields when(bool condition) const;
  /// They are omitted if they are false, 0, "", [] or {}.
  JsonFields unless_empty() const;
  /// They are null if they are nullopt, or a number that is not finite.
  JsonFields or_null() const;
  /// Only the yearly rates are added. Each gets its name per run, and follows its yearly field.
  JsonFields per_run() const;

  /// Declares that a field which was added as optional is always present.
  void require(std::string_view name) const { object_->required.emplace_back(name); }
  bool makes_schema() const { return object_->product == Product::schema; }

 private:
  struct Object {
    Product product;
    std::vector<std::pair<std::string, Json>> members = {};  ///< values or their schemas
    std::vector<std::string> required = {};
    Json finish();
  };
  explicit JsonFields(Object& object) : object_(&object) {}

  bool is_skipped(std::string_view name) const;
  void put(std::string_view name, Json value) const;
  void describe(std::string_view name, std::string_view description, Json schema) const;

  template <class V, class Nested>
  static Json json_of(const V& value, const Nested& nested);
  /// Returns the schema of what `json_of` returns for a `Value`.
  template <class Value, class Nested>
  static Json schema_of(const Nested& nested);

  Object* object_;
  bool is_present_ = true;
  bool is_required_ = true;
  bool omits_empty_ = false;
  bool is_nullable_ = false;
  bool is_per_run_ = false;
};

using AddJsonFields = std::function<void(JsonFields)>;
Json json_object(const AddJsonFields& add_fields);
std::string json_text(const AddJsonFields& add_fields);
std::string json_schema_text(const char* title, const AddJsonFields& add_fields);

/// Adds "value", "low" and "high".
void add_estimate(JsonFields json, const Estimate& estimate);

// The schemas that `schema_of` needs.
Json nullable(Json schema);
Json schema_of_type(std::type_identity<Estimate>);
Json schema_of_type(std::type_identity<Verdict>);
Json schema_of_type(std::type_identity<VerdictReason>);

template <class V, class Nested>
Json JsonFields::json_of(const V& value, const Nested& nested) {
  if constexpr (std::invocable<Nested, JsonFields, V>) {
    return make(Product::values, [&](JsonFields json) { nested(json, value); });
  } else if constexpr (std::is_arithmetic_v<V> || TextValue<V>) {
    return value;
  } else if constexpr (std::is_enum_v<V>) {
    return key_of(value);
  } else if constexpr (std::same_as<V, Message>) {
    return value.english();
  } else if constexpr (std::same_as<V, Estimate>) {
    return json_of(value, add_estimate);
  } else if constexpr (OptionalValue<V>) {
    return value ? json_of(*value, nested) : Json();
  } else if constexpr (MapValue<V>) {
    Object map{Product::values};
    for (const auto& [name, item] : value) map.members.emplace_back(name, json_of(item, nested));
    return map.finish();
  } else {
    Json list = Json::array();
    for (const auto& item : value) list.push_back(json_of(item, nested));
    return list;
  }
}

template <class Value, class Nested>
Json JsonFields::schema_of(const Nested& nested) {
  using V = std::remove_cvref_t<Value>;
  if constexpr (std::invocable<Nested, JsonFields, V>) {
    return make(Product::schema, [&](JsonFields json) { nested(json, V{}); });
  } else if constexpr (std::same_as<V, bool>) {
    return {{"type", "boolean"}};
  } else if constexpr (std::integral<V>) {
    return {{"type", "integer"}, {"minimum", 0}};  // results have no negative integers
  } else if constexpr (std::floating_point<V>) {
    return {{"type", "number"}};
  } else if constexpr (TextValue<V> || std::same_as<V, Message>) {
    return {{"type", "string"}};
  } else if constexpr (std::is_enum_v<V> || std::same_as<V, Estimate>) {
    return schema_of_type(std::type_identity<V>());
  } else if constexpr (OptionalValue<V>) {
    return nullable(schema_of<decltype(*std::declval<V>())>(nested));
  } else if constexpr (MapValue<V>) {
    return {{"type", "object"},
            {"additionalProperties", schema_of<typename V::mapped_type>(nested)}};
  } else {
    return {{"type", "array"}, {"items", schema_of<typename V::value_type>(nested)}};
  }
}

}  // namespace nines::report
