#include "gui/review/imported_files.hpp"

#include <algorithm>
#include <exception>
#include <vector>

#include "engine/platform/files.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/importing/import.hpp"

namespace nines::gui {

ImportedFiles import_requested_files(const ImportRequest& request) {
  ImportedFiles files{.request = request};
  std::vector<std::string> paths;
  for (const QString& path : request.paths) paths.push_back(to_utf8(path));
  try {
    files.result = import_files(paths, request.options);
  } catch (const std::exception& error) {
    files.read_error = message_of(error);
  }
  if (!files.result.sources.empty())
    files.format = detect_format(files.result.sources.front().text());
  return files;
}

QString imported_document_name(const ImportRequest& request) {
  return to_qstring(imported_topology_name(to_utf8(request.paths.front()))) +
         (request.options.plan_side == PlanSide::before ? "-before.yaml" : ".yaml");
}

QString short_import_path(const ImportRequest& request, const QString& path) {
  if (platform::is_pipe_path(to_utf8(path))) return "stdin";
  QString folder = request.paths.front();
  const auto holds = [&](const QString& other) { return other.startsWith(folder + "/"); };
  while (!folder.isEmpty() && !std::ranges::all_of(request.paths, holds))
    folder = folder.section('/', 0, -2);
  return !folder.isEmpty() && holds(path) ? path.mid(folder.size() + 1) : path;
}

QString with_short_import_paths(const ImportedFiles& files, QString text) {
  for (const SourceText& source : files.result.sources) {
    if (!text.contains('/')) break;
    const QString path = to_qstring(source.path());
    if (text.contains(path)) text.replace(path, short_import_path(files.request, path));
  }
  return text;
}

}  // namespace nines::gui
