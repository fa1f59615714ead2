// Writes what is typed or pasted into the tables of a purchase into the design.
#pragma once

#include <QStringList>
#include <optional>

#include "gui/plan/sheets.hpp"
#include "gui/style/typed_values.hpp"

namespace nines::gui {

/// Returns the value in the notation of the file; an empty one removes the key. A bare number gets
/// `unit`, or else the usual unit of the format.
TypedValue read_typed_cell(const QString& typed, CellFormat format, const std::string& currency,
                           const std::string& unit = {});

/// Makes one or more edits, which `finish` checks together. A function that returns a `QString`
/// returns why it failed, or "".
class SheetEditor {
 public:
  SheetEditor(const LoadResult& design, std::vector<std::string> extra_amounts);

  const Sheets& sheets() const { return sheets_; }

  /// Changes no other cell, although types inherit from each other.
  QString set(SheetKind kind, std::size_t row, const std::string& column, const QString& typed,
              const std::string& unit = {});
  /// Characters that a name cannot have become hyphens.
  QString rename(SheetKind kind, std::size_t row, const QString& typed);
  QString remove_row(SheetKind kind, std::size_t row);

  /// What a new row can be modelled on.
  struct RowModel {
    QString label;
    KeyPath entry = {};
    bool is_disk = false;
  };
  std::vector<RowModel> row_models(SheetKind kind) const;
  /// An empty `name` is chosen. Returns the new row, or nullopt.
  std::optional<std::size_t> add_row(SheetKind kind, const RowModel& model,
                                     const QString& name = {});

  /// Returns the edited text, unless it has errors that the design did not have. Too little room is
  /// no error: the plan is there to buy more.
  TypedValue finish() const;

 private:
  void read_sheets() { sheets_ = Sheets(edit_.root(), extra_amounts_); }
  bool write(const SheetCell& cell, const KeyPath& path, const std::string& value);
  bool is_only_reader(const SheetCell& cell, const SheetRow& row) const;
  bool set_owned_count(const std::string& key, std::size_t count);
  KeyPath add_demand(const KeyPath& model, const std::string& name);
  KeyPath add_owned(const std::string& key);
  KeyPath add_quote(const SheetRow& model, const std::string& name);

  const LoadResult& design_;
  std::vector<std::string> extra_amounts_;
  EditableDocument edit_;
  Sheets sheets_;
};

/// Returns "Dell-R660" for "Dell R660".
std::string as_element_name(const QString& typed);

}  // namespace nines::gui
