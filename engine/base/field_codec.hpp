// Serialises numbers, enums, strings, standard containers, and any struct for which there is a
// `visit_fields(codec, value)` in its namespace. That lists the fields once, for both directions.
#pragma once

#include <map>
#include <optional>
#include <type_traits>
#include <vector>

#include "engine/base/bytes.hpp"

namespace nines {

template <class T>
concept WholeNumber = std::is_integral_v<T> || std::is_enum_v<T>;

class FieldWriter : public ByteWriter {
 public:
  template <class... Fields>
  void operator()(Fields&... fields) {
    (encode(fields), ...);
  }

 private:
  void encode(double value) { write_double(value); }
  template <class T>
  void encode(std::vector<T>& items) {
    write_varint(items.size());
    for (T& item : items) encode(item);
  }
  template <class Key, class Value>
  void encode(std::map<Key, Value>& entries) {
    write_varint(entries.size());
    for (auto& [key, value] : entries) (*this)(key, value);
  }
  template <class T>
  void encode(std::optional<T>& item) {
    write_varint(item ? 1 : 0);
    if (item) encode(*item);
  }
  template <class T>
  void encode(T& value) {
    if constexpr (WholeNumber<T>) {
      write_varint(static_cast<std::uint64_t>(value));
    } else if constexpr (std::is_convertible_v<T, std::string_view>) {
      write_string(value);
    } else {
      visit_fields(*this, value);
    }
  }
};

/// Reads into fields that are empty. Throws as `ByteReader` does.
class FieldReader : public ByteReader {
 public:
  using ByteReader::ByteReader;

  template <class... Fields>
  void operator()(Fields&... fields) {
    (decode(fields), ...);
  }

 private:
  void decode(double& value) { value = read_double(); }
  void decode(std::string& text) { text = read_string(); }
  template <class T>
  void decode(std::vector<T>& items) {
    for (std::size_t left = read_item_count(); left > 0; --left) decode(items.emplace_back());
  }
  template <class Key, class Value>
  void decode(std::map<Key, Value>& entries) {
    for (std::size_t left = read_item_count(); left > 0; --left) {
      Key key{};
      decode(key);
      decode(entries[key]);
    }
  }
  template <class T>
  void decode(std::optional<T>& item) {
    if (read_varint() != 0) decode(item.emplace());
  }
  template <class T>
  void decode(T& value) {
    if constexpr (WholeNumber<T>) {
      value = static_cast<T>(read_varint());
    } else {
      visit_fields(*this, value);
    }
  }
};

}  // namespace nines
