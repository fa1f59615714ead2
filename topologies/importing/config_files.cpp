#include "topologies/importing/config_files.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <set>
#include <stdexcept>
#include <string_view>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxFolderEntries = 100'000;

bool may_be_configuration(const std::filesystem::path& path) {
  constexpr std::array<std::string_view, 14> kExtensions{
      ".yaml", ".yml", ".json", ".cfg", ".conf",    ".cnf",  ".tf",
      ".hcl",  ".ini", ".j2",   ".tpl", ".jsonnet", ".tmpl", ".nomad"};
  std::string extension = path.extension().string();
  for (char& c : extension) c = static_cast<char>(c >= 'A' && c <= 'Z' ? c | 0x20 : c);
  return contains(kExtensions, extension) || path.filename() == "Kustomization";
}

/// Kustomize finds its file by these names, and needs no `kind` in it.
bool has_kustomization_name(const std::filesystem::path& path) {
  return path.stem() == "kustomization" || path.filename() == "Kustomization";
}

class ConfigFileCollector {
 public:
  ConfigFiles collect(const std::vector<std::string>& paths) {
    for (const std::string& path : paths) {
      std::error_code error;
      if (path != "-" && std::filesystem::is_directory(path, error)) {
        add_folder(path);
      } else {
        add_file(path, false);
      }
    }
    return std::move(result_);
  }

 private:
  bool is_over_limit() const { return !result_.size_error.empty(); }

  /// False for a file or folder that was reached before, by another name or a symbolic link.
  bool is_first_visit(const std::filesystem::path& path) {
    std::error_code error;
    const std::filesystem::path real = std::filesystem::canonical(path, error);
    return visited_.insert(error || path == "-" ? path : real).second;
  }

  void add_file(const std::string& path, bool is_from_folder) {
    if (is_over_limit() || !is_first_visit(path)) return;
    TextFile file = read_text_file(path, kMaxImportBytes - total_bytes_);
    total_bytes_ += file.size_bytes;
    if (total_bytes_ > kMaxImportBytes) {
      result_.oversized_path = path;
      result_.size_error = result_.files.empty() || file.size_bytes > kMaxImportBytes
                               ? too_large_to_import_message(kMaxImportBytes)
                               : Message("the files are too large to import (limit: {} MB in all)",
                                         kMaxImportBytes / 1'000'000);
      return;
    }
    InputFormat format = detect_format(file.text);
    if (format == InputFormat::unknown && has_kustomization_name(path))
      format = InputFormat::kustomization;
    result_.files.push_back({SourceText(path, std::move(file.text)), format, is_from_folder});
  }

  void add_folder(const std::filesystem::path& folder) {
    if (is_over_limit() || !is_first_visit(folder)) return;
    std::error_code error;
    std::vector<std::filesystem::path> entries(std::filesystem::directory_iterator(folder, error),
                                               {});
    if (error) throw std::runtime_error(fmt::format("{}: {}", folder.string(), error.message()));
    entry_count_ += entries.size();
    if (entry_count_ > kMaxFolderEntries) {
      result_.oversized_path = folder.string();
      result_.size_error = Message("too many files to search (limit: {})", kMaxFolderEntries);
      return;
    }
    std::ranges::sort(entries);
    for (const std::filesystem::path& entry : entries) {
      if (entry.filename().string().starts_with('.')) continue;
      const std::filesystem::file_status status = std::filesystem::status(entry, error);
      if (std::filesystem::is_directory(status)) {
        add_folder(entry);
      } else if (!may_be_configuration(entry) || std::filesystem::is_other(status)) {
        continue;  // a pipe or a device could block
      } else if (std::filesystem::exists(status)) {
        add_file(entry.string(), true);
      } else {
        result_.broken_links.push_back(entry.filename().string());
      }
    }
  }

  ConfigFiles result_;
  std::set<std::filesystem::path> visited_;
  std::size_t total_bytes_ = 0;
  std::size_t entry_count_ = 0;
};

}  // namespace

Message too_large_to_import_message(std::size_t limit_bytes) {
  return Message("the file is too large to import (limit: {} MB)", limit_bytes / 1'000'000);
}

ConfigFiles read_config_files(const std::vector<std::string>& paths) {
  return ConfigFileCollector().collect(paths);
}

}  // namespace nines
