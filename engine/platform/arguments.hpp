// Where the shells of the systems pass a command line differently.
#pragma once

#include <string>
#include <vector>

namespace nines::platform {

/// Returns the files that an argument means, with forward slashes. The shells of Windows leave
/// wildcards in a file name to the program. A pattern without a match stays as it is.
std::vector<std::string> files_of_argument(const std::string& argument);

/// Returns the character that continues a command on the next line.
char line_continuation();

}  // namespace nines::platform
