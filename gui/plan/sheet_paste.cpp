#include "gui/plan/sheet_paste.hpp"

#include <QRegularExpression>
#include <algorithm>

#include "engine/base/lists.hpp"
#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

constexpr qsizetype kMaxPastedRows = 200;
/// Stands for a column that is not pasted.
constexpr const char* kUnusedColumn = "?";

bool has_pattern(const QString& text, const char* pattern) {
  return text.contains(QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption));
}

/// Returns the column that a header means: "" for the name, or `kUnusedColumn`.
std::string column_of_header(const Sheet& sheet, const QString& header) {
  for (const SheetColumn& column : sheet.columns) {
    if (header.section('(', 0, 0).trimmed().compare(column.title, Qt::CaseInsensitive) == 0)
      return column.id;
  }
  // The first match counts: "Price a year" is a running cost, and "Memory size" is no storage.
  constexpr std::array<std::pair<const char*, const char*>, 12> kHeaders{{
      {"growth", "growth|증가"},
      {"run", "year|annual|month|/y|running|연간|월간"},
      {"price", "price|cost|^(EUR|USD|GBP|KRW|CHF)$|가격|단가"},
      {"memory", "memory|\\bRAM\\b|메모리"},
      {"cpu", "vcpu|^cpus?$|threads"},
      {"storage",
       "storage|bays?\\b|disks?\\b|size|data|^(capacity *\\(?)?[TG]i?B|디스크|용량|베이"},
      {"reads", "reads"},
      {"writes", "writes"},
      {"capacity", "requests|req/s|rps|capacity"},
      {"count", "count|quantity|qty|number|^VMs$|수량"},
      {"per", "^per$|for each"},
      {"", "^$|name|model|quote|item|type|product|workload|이름|모델|품목"},
  }};
  for (const auto& [id, pattern] : kHeaders) {
    if (has_pattern(header, pattern) &&
        (*id == '\0' || std::ranges::contains(sheet.columns, id, &SheetColumn::id)))
      return id;
  }
  return kUnusedColumn;
}

/// Returns the unit that a header such as "Memory (GiB)" gives to bare numbers, or "".
std::string unit_of_header(const QString& header) {
  if (has_pattern(header, "month|월간")) return "month";
  return to_utf8(QRegularExpression("\\b[MGTP]i?B\\b").match(header).captured());
}

struct PastedCell {
  std::string column;
  QString typed;
  std::string unit;
};

/// A row with a size in bytes as its storage, and nothing else of a server, is a disk.
bool is_pasted_disk(const std::vector<PastedCell>& cells) {
  const auto has = [&](const char* column) {
    return std::ranges::contains(cells, column, &PastedCell::column);
  };
  return !has("cpu") && !has("memory") && std::ranges::any_of(cells, [](const PastedCell& cell) {
    return cell.column == "storage" &&
           (!cell.unit.empty() || has_pattern(cell.typed, "[GT]i?B$|\\."));
  });
}

/// Returns the row called `name`, which is added if there is none.
std::optional<std::size_t> row_for(SheetEditor& editor, SheetKind kind, const QString& name,
                                   bool is_disk) {
  const std::vector<SheetRow>& rows = editor.sheets()[kind].rows;
  const auto known = std::ranges::find_if(rows, [&](const SheetRow& row) {
    return row.name == name || to_utf8(row.name) == as_element_name(name);
  });
  if (known != rows.end()) return known - rows.begin();
  const std::vector<SheetEditor::RowModel> models = editor.row_models(kind);
  const auto model = std::ranges::find(models, is_disk && kind != SheetKind::demand,
                                       &SheetEditor::RowModel::is_disk);
  return model != models.end() ? editor.add_row(kind, *model, name) : std::nullopt;
}

}  // namespace

PasteResult paste_rows(SheetEditor& editor, SheetKind kind, const QString& text,
                       std::vector<std::string> columns, std::size_t first_row) {
  QStringList lines = text.split(QRegularExpression("[\r\n]+")).filter(QRegularExpression("\\S"));
  if (lines.isEmpty() || lines.size() > kMaxPastedRows) {
    return {.error =
                Planning::tr("Copy 1 to %1 rows from a spreadsheet first.").arg(kMaxPastedRows)};
  }
  PasteResult result;
  std::vector<std::string> units(columns.size());
  if (lines.size() > 1 && !has_pattern(lines.front(), "(^|\t)[^\\p{L}\t]*\\d")) {
    columns.clear();
    units.clear();
    for (const QString& header : lines.takeFirst().split('\t')) {
      std::string column = column_of_header(editor.sheets()[kind], header.trimmed());
      // Bays and the size of a disk share a column, but two prices must not.
      if (column != "storage" && contains(columns, column)) column = kUnusedColumn;
      if (column == kUnusedColumn) result.unused_headers << header.trimmed();
      columns.push_back(column);
      units.push_back(unit_of_header(header));
    }
    if (!contains(columns, std::string()) && columns.front() == kUnusedColumn) {
      columns.front().clear();
      result.unused_headers.removeFirst();
    }
  }
  for (const QString& line : lines) {
    std::vector<PastedCell> cells;
    QString name;
    const QStringList texts = line.split('\t');
    for (const auto& [column, typed, unit] : std::views::zip(columns, texts, units)) {
      if (column.empty()) name = typed.trimmed();
      if (!column.empty() && column != kUnusedColumn && !has_pattern(typed, "^\\s*[-–]?\\s*$"))
        cells.push_back({column, typed, unit});
    }
    const std::optional<std::size_t> row =
        name.isEmpty() ? first_row++ : row_for(editor, kind, name, is_pasted_disk(cells));
    if (!row || *row >= editor.sheets()[kind].rows.size()) {
      return {.error =
                  Planning::tr("This table has no row for “%1”, and none that it could be like.")
                      .arg(line.simplified())};
    }
    for (const auto& [column, typed, unit] : cells) {
      const QString error = editor.set(kind, *row, column, typed, unit);
      if (!error.isEmpty())
        result.rejected.push_back({editor.sheets()[kind].rows[*row].entry, column, typed, error});
    }
  }
  return result;
}

}  // namespace nines::gui
