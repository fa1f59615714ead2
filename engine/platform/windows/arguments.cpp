#include "engine/platform/arguments.hpp"

#include <algorithm>

#include "engine/platform/windows/handle.hpp"

namespace nines::platform {

std::vector<std::string> files_of_argument(const std::string& argument) {
  std::string path = argument;
  std::ranges::replace(path, '\\', '/');
  const std::size_t name_start = path.find_last_of("/:") + 1;  // npos wraps around to 0
  if (path.find_first_of("*?", name_start) == std::string::npos) return {path};
  WIN32_FIND_DATAA found{};
  auto* const search = FindFirstFileA(argument.c_str(), &found);
  if (search == INVALID_HANDLE_VALUE) return {path};
  std::vector<std::string> files;
  do {  // as in a POSIX shell, a wildcard does not match ".." or ".git"
    if (found.cFileName[0] != '.') files.push_back(path.substr(0, name_start) + found.cFileName);
  } while (FindNextFileA(search, &found));
  FindClose(search);
  std::ranges::sort(files);
  return files.empty() ? std::vector{path} : files;
}

char line_continuation() { return '`'; }  // of PowerShell

}  // namespace nines::platform
