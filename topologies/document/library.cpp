#include "topologies/document/library.hpp"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <stdexcept>
#include <system_error>

#include "engine/platform/process.hpp"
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
  // Search order: relative to the executable (a relocated installation), beside the Python module
  // (pip) or the Windows programs, the source tree (a development build), then the configured
  // prefix (another program that links to nines).
  for (const fs::path& root :
       {platform::path_of_this_program().parent_path().parent_path() / NINES_DATA_FOLDER,
        platform::path_of_this_binary().parent_path() / "nines_data",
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

std::vector<std::string> starter_names() {
  return list_yaml_file_stems(bundled_topologies_folder() / "starters");
}

std::vector<std::string> example_names() {
  std::vector<std::string> names = library_topology_names();
  names.append_range(starter_names());
  std::ranges::sort(names);
  return names;
}

std::string library_topology_path(const std::string& name) {
  const std::string path = find_yaml_file(bundled_topologies_folder(), name);
  return path.empty() ? find_yaml_file(bundled_topologies_folder() / "starters", name) : path;
}

LibraryEntry read_library_entry(const std::string& name) {
  constexpr std::string_view kTopicPrefix = "# Topic: ";
  constexpr std::string_view kTitlePrefix = "title: ";
  LibraryEntry entry{name};
  std::ifstream file(library_topology_path(name));
  bool is_past_description = false;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with(kTopicPrefix)) entry.topic = line.substr(kTopicPrefix.size());
    if (line.starts_with(kTopicPrefix) || line.starts_with("# yaml-language-server") ||
        (entry.text.empty() && line == "#"))
      continue;
    entry.text += line + "\n";
    if (line.starts_with(kTitlePrefix)) entry.title = line.substr(kTitlePrefix.size());
    is_past_description =
        is_past_description || line.starts_with("nines:") || line.starts_with("# Sources");
    if (is_past_description || !line.starts_with('#')) continue;
    const std::size_t begin = line.find_first_not_of("# ");
    entry.description += begin == std::string::npos ? "\n" : line.substr(begin) + " ";
  }
  return entry;
}

std::string resolve_topology_path(const std::string& path_or_name) {
  std::error_code error;
  const bool is_bare_name = path_or_name != "-" && !path_or_name.contains('/') &&
                            !path_or_name.ends_with(".yaml") && !path_or_name.ends_with(".json");
  if (!is_bare_name || std::filesystem::exists(path_or_name, error)) return path_or_name;
  std::string path = library_topology_path(path_or_name);
  if (!path.empty()) return path;
  throw Error<std::runtime_error>(
      Message("no file or bundled topology is named '{}'", path_or_name),
      suggestion_for(path_or_name, example_names()).text);
}

}  // namespace nines
