// Which declaration the form of a thing is made from, and what is set of it.
#pragma once

#include <memory>

#include <QStringList>

#include "gui/document/document.hpp"

namespace nines::gui {

struct Form {
  std::shared_ptr<const Record> record;
  const Settings* settings = nullptr;  ///< null: nobody could make it out yet
  QString noun;                        ///< what it is: "node", "primary_replica"
};

/// Of the first of several things that are written in one section; of components of several kinds
/// with what all of them have.
Form form_of(const Topology& topology, const std::string& section, const QStringList& names);

/// Returns whether a key holds other keys or entries.
bool nests(const Parameter& key);

/// What a key may name: of the kinds that it refers to, and not the things themselves.
QStringList names_for(const Parameter& key, const Document& document, const QStringList& things);

}  // namespace nines::gui
