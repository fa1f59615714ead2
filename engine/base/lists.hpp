// Helpers for searching, extending and joining lists.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace nines {

template <class List, class Item>
bool contains(const List& list, const Item& item) {
  return std::find(std::begin(list), std::end(list), item) != std::end(list);
}

template <class Item>
void add_unique(std::vector<Item>& list, const Item& item) {
  if (!contains(list, item)) list.push_back(item);
}

template <class Item, class List>
void append(std::vector<Item>& list, const List& items) {
  list.insert(list.end(), std::begin(items), std::end(items));
}

/// Returns the first `max_count` items, or all of them if the list is shorter.
template <class Item>
std::span<const Item> first_n(const std::vector<Item>& list, std::size_t max_count) {
  return {list.data(), std::min(list.size(), max_count)};
}

/// Concatenates `to_text(item)` for all items, with `separator` between them.
template <class List, class ToText = std::identity>
std::string join(const List& list, std::string_view separator, ToText to_text = {}) {
  std::string out;
  std::string_view prefix;
  for (const auto& item : list) {
    out.append(prefix).append(std::invoke(to_text, item));
    prefix = separator;
  }
  return out;
}

}  // namespace nines
