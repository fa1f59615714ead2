// Enters rows that were copied from a spreadsheet into a table of the purchase.
#pragma once

#include <vector>

#include "gui/plan/sheet_editor.hpp"

namespace nines::gui {

/// What was typed or pasted into a cell and could not be stored.
struct RejectedCell {
  KeyPath entry;       ///< of its row
  std::string column;  ///< empty: the name
  QString typed;
  QString error;
};

struct PasteResult {
  std::vector<RejectedCell> rejected = {};
  QStringList notes = {};            ///< what was left out, assumed or replaced
  std::vector<int> older_rows = {};  ///< of the demand, which new rows may be meant to replace
  QString error = {};                ///< why nothing could be pasted
};

/// With a line of headers, columns are matched by those, and rows by their names; a new name adds a
/// row, and new quotes replace the placeholders that they rival. Without one, the cells go to
/// `columns` from `first_row` on. In `columns`, "" is the name.
PasteResult paste_rows(SheetEditor& editor, SheetKind kind, const QString& text,
                       std::vector<std::string> columns, std::size_t first_row);

}  // namespace nines::gui
