// Saves a file that the user has named in a file dialog.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "gui/style/formatting.hpp"
#include "studies/report/format/output_file.hpp"

namespace nines::gui {

/// The dialog has asked before replacing a file, so only `inputs` are still protected.
inline report::OutputFile confirmed_output(const QString& path, report::OutputKind kind,
                                           std::vector<std::string> inputs = {}) {
  return {to_utf8(path), kind, report::Overwrite::confirmed, std::move(inputs)};
}

}  // namespace nines::gui
