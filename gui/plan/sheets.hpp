// The inputs of a purchase as tables, read from the YAML tree: demand, owned equipment, quotes,
// extras, choices and rules. They need no valid topology, which a file with open ranges may lack.
#pragma once

#include <QCoreApplication>
#include <QString>
#include <array>
#include <map>
#include <string>
#include <vector>

#include "topologies/editing/operations/editable_document.hpp"

namespace nines::gui {

struct Planning {
  Q_DECLARE_TR_FUNCTIONS(Planning)
};

enum class SheetKind : unsigned char { demand, owned, quotes, extras, choices, rules };
inline constexpr std::size_t kSheetCount = 6;

/// Decides how a value is shown and read, and which unit a bare number has.
enum class CellFormat : unsigned char {
  text,
  number,
  bays,
  gigabytes,
  terabytes,
  rate,
  growth,
  percent,
  availability,
  years,
  months,
  minutes,
  rpo,
  price,
  yearly_price,
  hourly_price,
  // These change more than one key.
  owned_count,
  schemes,
  currency,
  yaml,
};

struct SheetCell {
  CellFormat format = CellFormat::text;
  KeyPath own_path = {};     ///< in the entry of its row
  KeyPath stated_path = {};  ///< there, or in a type that it inherits from; empty: no value
  std::string value = {};    ///< as written
  bool is_placeholder = false;
};

struct SheetRow {
  QString name;
  KeyPath entry;                ///< the section and the key
  std::string open_range = {};  ///< the key of the range for which it is a quote, if any
  bool is_disk = false;
  std::map<std::string, SheetCell> cells = {};  ///< by column; none where a column does not apply
};

struct SheetColumn {
  std::string id;
  QString title;
  bool is_optional = true;  ///< hidden while it has no values
};

struct Sheet {
  std::vector<SheetColumn> columns = {};
  std::vector<SheetRow> rows = {};  ///< the rules are one row
};

class Sheets {
 public:
  /// `extra_amounts` are names under `uses` that get a column although no row has them yet.
  explicit Sheets(const YamlValue& root, std::vector<std::string> extra_amounts = {});

  const Sheet& operator[](SheetKind kind) const { return sheets_.at(std::to_underlying(kind)); }
  /// Returns that of the first price, or "EUR".
  const std::string& currency() const { return currency_; }

 private:
  std::array<Sheet, kSheetCount> sheets_;
  std::string currency_;
};

/// Returns the value as the table shows it, and as it can be typed.
QString cell_text(const SheetCell& cell);
/// Returns the entries of a top-level section; none if there is no such section.
const std::vector<MapEntry>& entries_of(const YamlValue& root, const std::string& section);

}  // namespace nines::gui
