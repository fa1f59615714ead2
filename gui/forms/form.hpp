// Finds the schema and current settings from which the property sheet builds an element's form.
#pragma once

#include <memory>

#include <QStringList>

#include "gui/document/document.hpp"

namespace nines::gui {

struct ElementFormSpec {
  std::shared_ptr<const MapSchema> schema;
  const Settings* settings = nullptr;  ///< null if the element could not be resolved
  QString element_kind_label;          ///< e.g. "node" or "primary_replica"
};

/// Returns the form of `names.front()`, which is in `section`. For components of different kinds,
/// the schema has only the keys that they all share.
ElementFormSpec make_form_spec(const Topology& topology, const std::string& section,
                               const QStringList& names);

/// Returns true if the parameter's value holds nested keys or entries.
bool has_children(const Parameter& parameter);

/// Returns the names that `parameter` may refer to, except those in `selection`.
QStringList autocomplete_names(const Parameter& parameter, const Document& document,
                               const QStringList& selection);

}  // namespace nines::gui
