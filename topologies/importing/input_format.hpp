// Recognises the format of a file from its text, without parsing it. A damaged manifest or plan is
// thus kept from the topology reader, whose errors quote lines that may hold secrets.
#pragma once

#include <string>
#include <string_view>

#include "topologies/importing/common/import_result.hpp"

namespace nines {

enum class InputFormat : unsigned char {
  unknown,
  empty,     ///< only white space, comments and document separators
  topology,  ///< or another file of nines, such as a lesson; valid or not
  // Formats that can be imported.
  haproxy,
  keepalived,
  kubernetes,
  terraform,
  // Formats that another tool must convert first.
  helm_chart,
  helm_values,
  kustomization,
  terraform_source,
  // Formats that are not supported.
  ansible,
  compose,
  mysql,
  nginx,
  nomad,
  patroni,
};

InputFormat detect_format(std::string_view text);

/// True if the format is unknown and the text lacks even the `components` of a topology.
bool is_unrelated_text(std::string_view text);

/// True for the format of another product, whether or not it can be imported.
bool is_configuration(InputFormat format);
bool is_importable(InputFormat format);

/// Returns a noun phrase for messages: "a Docker Compose file".
Message format_name(InputFormat format);

/// Returns the error for a file that cannot be imported, with what to do instead.
ImportDiagnostic refusal_of(InputFormat format, const std::string& path);

}  // namespace nines
