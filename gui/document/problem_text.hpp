// Words the loader's diagnostics for people who use the forms: fields have their labels, and hints
// contain no YAML. The text editor shows the diagnostics as they are.
#pragma once

#include <string>

#include <QString>

#include "topologies/loading/load.hpp"

namespace nines::gui {

/// Returns the label that the short form has for a key, or else the key in words.
QString field_label(const std::string& key);

/// Returns the translated message of `problem`, which belongs to `design`.
QString problem_message(const LoadResult& design, const Diagnostic& problem);
/// Returns the translated hint of `problem`, or "" if it could only be said in YAML.
QString problem_hint(const LoadResult& design, const Diagnostic& problem);

}  // namespace nines::gui
