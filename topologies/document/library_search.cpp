#include "topologies/document/library_search.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace nines {
namespace {

/// Changes only ASCII characters, so that UTF-8 text stays intact in any locale.
std::string to_searchable_text(std::string text) {
  for (char& c : text) {
    if (c == '-' || c == '_') c = ' ';
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return text;
}

}  // namespace

bool mentions_all(const LibraryEntry& entry, const std::vector<std::string>& words,
                  const std::string& translations) {
  // The opening comment also has the sources, which name the products that the example models.
  const std::string opening_comment = entry.text.substr(0, entry.text.find("\nnines:"));
  const std::string text =
      to_searchable_text(fmt::format("{} {} {} {} {} {}", entry.name, entry.topic, entry.title,
                                     entry.description, opening_comment, translations));
  return std::ranges::all_of(words, [&](const std::string& word) {
    return text.find(to_searchable_text(word)) != std::string::npos;
  });
}

}  // namespace nines
