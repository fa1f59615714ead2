// Mentions: where a document names its things. They follow what gets another name, and go with what
// is taken away.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "gui/editing/edit.hpp"

namespace nines {

/// The keys that may mention something: of a domain that shares its name with something else only
/// what cannot mean that; and the other way round.
std::set<std::string> keys_for(const Node& root, bool domain, const std::string& plain);
/// Those that may mention others than domains.
std::set<std::string> keys_of_others();

/// Whether a value, or an item of a list, is that word.
bool mentions_word(const Node& node, const std::string& word);
/// Takes a name out of lists; what cannot be without it goes whole.
void remove_mentions(DocumentEdit& edit, const std::string& word,
                     const std::set<std::string>& keys);
/// Takes out of what is to be pasted into another document all that neither of them has.
void remove_unknown(DocumentEdit& edit, const Node& there);
/// Where groups have a number for each of their members, such as `weights`.
std::vector<KeyPath> numbers_of_members(const DocumentEdit& edit);
/// All that mentions a thing of that section calls it otherwise.
bool rename_mentions(DocumentEdit& edit, const std::string& section, const std::string& plain,
                     const std::string& by, const std::set<std::string>& keys);

}  // namespace nines
