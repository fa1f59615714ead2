// What a topology means, apart from how it is written: the hash that results carry.
#pragma once

#include <string>

#include "topologies/document/resolved.hpp"

namespace nines {

/// 16 hexadecimal digits: equal for topologies of equal meaning, whatever their comments, spelling,
/// titles, types and `layout`.
std::string meaning_hash(const std::vector<ResolvedSection>& sections,
                         const std::vector<Doubt>& doubts, const std::string& currency);

/// A text that two maps share exactly if they have the same values, given or by default, but for
/// the keys of `left_out` at any depth.
std::string meaning_of(const Settings& settings, const std::vector<std::string>& left_out);

}  // namespace nines
