#include "topologies/document/library.hpp"

#include <algorithm>
#include <cstdlib>
#include <stdexcept>
#include <system_error>

#include <fmt/format.h>

#include "topologies/language/diagnostic.hpp"

namespace nines {
namespace {

std::filesystem::path bundled_topologies_folder() {
  return find_data_folder("NINES_LIBRARY", "topologies/library");
}

}  // namespace

std::filesystem::path find_data_folder(const char* env_variable, const char* folder) {
  namespace fs = std::filesystem;
  if (const char* override_path = std::getenv(env_variable)) return override_path;
  std::error_code error;
  const fs::path program = fs::read_symlink("/proc/self/exe", error);
  // Search order: relative to the executable (a relocated installation), the source tree (a
  // development build), then the configured prefix (another program that links to nines).
  for (const fs::path& root : {program.parent_path().parent_path() / NINES_DATA_FOLDER,
                               fs::path(NINES_SOURCE_DIRECTORY), fs::path(NINES_DATA_DIRECTORY)}) {
    if (fs::is_directory(root / folder, error)) return root / folder;
  }
  return fs::path(NINES_DATA_DIRECTORY) / folder;
}

std::vector<std::string> list_yaml_file_stems(const std::filesystem::path& folder) {
  std::vector<std::string> names;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    if (entry.path().extension() == ".yaml") names.push_back(entry.path().stem().string());
  }
  std::ranges::sort(names);
  return names;
}

std::string find_yaml_file(const std::filesystem::path& folder, const std::string& name) {
  const std::filesystem::path path = folder / (name + ".yaml");
  std::error_code error;
  return std::filesystem::exists(path, error) ? path.string() : std::string();
}

std::vector<std::string> library_topology_names() {
  return list_yaml_file_stems(bundled_topologies_folder());
}

std::string library_topology_path(const std::string& name) {
  return find_yaml_file(bundled_topologies_folder(), name);
}

std::string resolve_topology_path(const std::string& path_or_name) {
  std::error_code error;
  const bool is_bare_name = path_or_name != "-" && path_or_name.find('/') == std::string::npos &&
                            !path_or_name.ends_with(".yaml") && !path_or_name.ends_with(".json");
  if (!is_bare_name || std::filesystem::exists(path_or_name, error)) return path_or_name;
  std::string path = library_topology_path(path_or_name);
  if (!path.empty()) return path;
  throw std::runtime_error(
      fmt::format("no file and no topology of the library is called '{}'\nhint: {}", path_or_name,
                  suggestion_for(path_or_name, library_topology_names())));
}

}  // namespace nines
