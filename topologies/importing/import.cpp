#include "topologies/importing/import.hpp"

#include <algorithm>
#include <filesystem>
#include <map>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "engine/platform/files.hpp"
#include "topologies/importing/common/wording.hpp"
#include "topologies/importing/config_files.hpp"
#include "topologies/importing/haproxy/haproxy.hpp"
#include "topologies/importing/input_format.hpp"
#include "topologies/importing/keepalived/keepalived.hpp"
#include "topologies/importing/kubernetes/kubernetes.hpp"
#include "topologies/importing/terraform/terraform.hpp"

namespace nines {
namespace {

constexpr std::size_t kMaxHaproxyBytes = 4'000'000;  // a haproxy.cfg of 20,000 servers has 2 MB

ImportResult failed_import(const std::string& path, Message message, Message hint = {}) {
  ImportDiagnostic error;
  error.has_location = false;
  error.message = std::move(message);
  error.hint = std::move(hint);
  return {.sources = {SourceText(path, "")}, .diagnostics = {error}};
}

ImportResult refused_import(const ConfigFile& file) {
  if (file.format == InputFormat::unknown && file.source.text().contains('\0')) {
    return failed_import(file.source.path(), "found a NUL byte: this is not a text file",
                         "save the file as UTF-8");
  }
  return {.sources = {SourceText(file.source.path(), "")},
          .diagnostics = {refusal_of(file.format, file.source.path())}};
}

bool is_balancer_format(InputFormat format) {
  return format == InputFormat::haproxy || format == InputFormat::keepalived;
}

/// True if the other files must not be imported without this one. Manifests beside a chart or a
/// kustomization are not what is deployed, and a file that the user names is meant to be read.
bool prevents_import(const ConfigFile& file) {
  if (file.format == InputFormat::helm_chart || file.format == InputFormat::kustomization)
    return true;
  return !file.is_from_folder && !is_importable(file.format) &&
         file.format != InputFormat::unknown && file.format != InputFormat::empty;
}

/// Returns a "Not read" item for each format that was skipped and may describe part of the system.
/// It names files without their folders, so that two checkouts of a repository give the same items.
std::vector<Message> describe_skipped_files(const std::vector<ConfigFile>& files) {
  std::map<InputFormat, std::vector<std::string>> names_by_format;
  for (const ConfigFile& file : files) {
    if (!is_importable(file.format) && file.format != InputFormat::empty &&
        file.format != InputFormat::topology) {
      names_by_format[file.format].push_back(
          std::filesystem::path(file.source.path()).filename().string());
    }
  }
  std::vector<Message> items;
  items.reserve(names_by_format.size());
  for (const auto& [format, names] : names_by_format) {
    items.push_back(
        Message("{} ({})", short_name_list(names), format_name(format)).in_context("not read"));
  }
  return items;
}

/// A file that a keepalived.conf includes may have only a few settings, so it is not recognised.
void accept_keepalived_fragments(std::vector<ConfigFile>& files) {
  if (std::ranges::count(files, InputFormat::keepalived, &ConfigFile::format) == 0) return;
  for (ConfigFile& file : files) {
    if (file.format == InputFormat::unknown &&
        (!file.is_from_folder || file.source.path().ends_with(".conf")))
      file.format = InputFormat::keepalived;
  }
}

/// Imports files that all have an importable format.
ImportResult import_supported_files(std::vector<ConfigFile> files, const ImportOptions& options) {
  const InputFormat format = files.front().format;
  for (const ConfigFile& file : files) {
    if (file.format != format && !(is_balancer_format(format) && is_balancer_format(file.format))) {
      return failed_import(file.source.path(),
                           Message("{} cannot be imported together with {}",
                                   format_name(file.format), format_name(format)),
                           Message("leave out this file or {}", files.front().source.path()));
    }
    if (is_balancer_format(format) && file.source.text().size() > kMaxHaproxyBytes)
      return failed_import(file.source.path(), too_large_to_import_message(kMaxHaproxyBytes));
  }
  const bool has_keepalived =
      std::ranges::count(files, InputFormat::keepalived, &ConfigFile::format) > 0;
  std::vector<SourceText> sources;
  sources.reserve(files.size());
  for (ConfigFile& file : files) sources.push_back(std::move(file.source));
  if (format == InputFormat::terraform) return import_terraform(std::move(sources), options);
  if (format == InputFormat::kubernetes) return import_kubernetes(std::move(sources), options);
  if (has_keepalived) return import_keepalived(std::move(sources), options);
  if (sources.size() == 1) return import_haproxy(std::move(sources.front()));
  return failed_import(
      sources[1].path(), "several HAProxy files, but no keepalived.conf that joins them",
      "add the keepalived.conf of each host, or concatenate the files of one HAProxy");
}

/// Imports the files that have an importable format. There must be at least one file.
ImportResult import_config_files(std::vector<ConfigFile> files, const ImportOptions& options) {
  if (const auto file = std::ranges::find_if(files, prevents_import); file != files.end())
    return refused_import(*file);
  if (std::ranges::none_of(files, is_importable, &ConfigFile::format)) {
    // Formats that have a name come last in the enumeration, and give the most useful message.
    return refused_import(*std::ranges::max_element(files, {}, &ConfigFile::format));
  }
  accept_keepalived_fragments(files);
  const std::vector<Message> skipped = describe_skipped_files(files);
  std::erase_if(files, [](const ConfigFile& file) { return !is_importable(file.format); });
  ImportResult result = import_supported_files(std::move(files), options);
  append(result.summary.not_read, skipped);
  return result;
}

}  // namespace

bool is_configuration(std::string_view text) { return is_configuration(detect_format(text)); }

ImportResult import_configuration(std::vector<SourceText> files, const ImportOptions& options) {
  std::vector<ConfigFile> detected;
  for (SourceText& file : files) {
    const InputFormat format = detect_format(file.text());
    detected.push_back({std::move(file), format});
    if (detected.back().source.text().size() > kMaxImportBytes) {
      return failed_import(detected.back().source.path(),
                           too_large_to_import_message(kMaxImportBytes));
    }
  }
  return import_config_files(std::move(detected), options);
}

ImportResult import_configuration(std::string path, std::string text) {
  return import_configuration({SourceText(std::move(path), normalize_text(std::move(text)))});
}

ImportResult import_files(const std::vector<std::string>& paths, const ImportOptions& options) {
  ConfigFiles read = read_config_files(paths);
  if (!read.size_error.empty()) return failed_import(read.oversized_path, read.size_error);
  const auto is_candidate = [](const ConfigFile& file) {
    return !file.is_from_folder || is_configuration(file.format);
  };
  if (std::ranges::none_of(read.files, is_candidate)) {
    return failed_import(paths.front(), "the folder has no configuration to import",
                         "to use a topology in it, name the file");
  }
  ImportResult result = import_config_files(std::move(read.files), options);
  if (!read.broken_links.empty()) {
    result.summary.not_read.push_back(
        Message("{} (a broken symbolic link)", short_name_list(read.broken_links)));
  }
  return result;
}

LoadResult load_imported_topology(const ImportResult& imported,
                                  const std::vector<std::string>& change_ids) {
  return load_topology(
      imported_topology_name(imported.sources.front().path()) + ".imported",
      change_ids.empty() ? imported.topology_yaml : imported.topology_yaml_with(change_ids),
      imported.topology_folder.value_or(""));
}

std::string imported_topology_name(const std::string& path) {
  if (platform::is_pipe_path(path)) return "stdin";
  std::error_code error;
  if (!std::filesystem::is_directory(path, error))
    return std::filesystem::path(path).stem().string();
  const std::string name = std::filesystem::canonical(path, error).filename().string();
  return name.empty() ? "root" : name;
}

}  // namespace nines
