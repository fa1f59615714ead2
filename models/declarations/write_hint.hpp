// The commonest hint of a diagnostic: the text that the user should write instead.
#pragma once

#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "engine/base/message.hpp"

namespace nines {

/// Returns "write `yaml`". The YAML is an argument, so it needs no translation of its own.
inline Message write_hint(std::string_view yaml) { return {"write {}", yaml}; }

template <class First, class... Rest>
Message write_hint(fmt::format_string<First, Rest...> yaml, First&& first, Rest&&... rest) {
  return write_hint(fmt::format(yaml, std::forward<First>(first), std::forward<Rest>(rest)...));
}

}  // namespace nines
