// What `Localiser` needs for Korean: the catalogue of translations, and the choice of particles.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace nines::report {

/// Maps a context ("" for most entries) and an English pattern to the Korean pattern.
using Catalogue = std::map<std::pair<std::string_view, std::string_view>, std::string_view>;
/// Returns the entries of korean.po, which is compiled into the library.
const Catalogue& korean_catalogue();

/// Picks the form of each particle from the preceding sound: "db-1은(는)" becomes "db-1은".
std::string resolve_korean_particles(std::string korean);

}  // namespace nines::report
