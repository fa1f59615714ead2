// The files that the user imports, and what came of it. Nothing here touches a widget, so the
// import can run on a worker thread.
#pragma once

#include <string>

#include <QStringList>

#include "topologies/importing/common/import_result.hpp"
#include "topologies/importing/input_format.hpp"

namespace nines::gui {

struct ImportRequest {
  QStringList paths = {};  ///< absolute paths of files and folders
  ImportOptions options = {};
};

struct ImportedFiles {
  ImportRequest request = {};
  ImportResult result = {};
  Message read_error = {};  ///< why a file could not be read; `result` is then empty
  InputFormat format = InputFormat::unknown;

  bool succeeded() const { return !result.topology_yaml.empty(); }
};

ImportedFiles import_requested_files(const ImportRequest& request);

/// Returns the name of the unsaved document: "plan.yaml" for plan.json.
QString imported_document_name(const ImportRequest& request);
/// Shortens the path of an imported file to the part below the folder that holds all requested
/// paths.
QString short_import_path(const ImportRequest& request, const QString& path);
/// Applies `short_import_path` to each imported file that `text` names.
QString with_short_import_paths(const ImportedFiles& files, QString text);

}  // namespace nines::gui
