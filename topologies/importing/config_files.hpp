// Collects the files to import from the files, folders and pipes that the user names.
#pragma once

#include <string>
#include <vector>

#include "engine/base/message.hpp"
#include "topologies/importing/common/import_result.hpp"
#include "topologies/importing/input_format.hpp"

namespace nines {

struct ConfigFile {
  SourceText source;
  InputFormat format = InputFormat::unknown;
  bool is_from_folder = false;  ///< found in a folder rather than named by the user
};

struct ConfigFiles {
  std::vector<ConfigFile> files = {};
  /// The file or folder that exceeded a limit, and the error; both are empty if none did.
  std::string oversized_path = {};
  Message size_error = {};
  std::vector<std::string> broken_links = {};  ///< symbolic links in a folder that lead nowhere
};

/// The limit on all files of one import together. `kubectl get -o json` prints about 15 kB per pod.
inline constexpr std::size_t kMaxImportBytes = 32'000'000;

Message too_large_to_import_message(std::size_t limit_bytes);

/// Reads each file once; "-" is standard input. Folders are searched in name order, with their
/// subfolders, except for hidden entries and files whose extension no configuration has. Throws
/// std::runtime_error with the path and the system's message if something cannot be read.
ConfigFiles read_config_files(const std::vector<std::string>& paths);

}  // namespace nines
