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
      {"cpu", "v[ _]?cpu|^cpus?$|threads"},
      {"storage",
       "storage|bays?\\b|disks?\\b|size|data|^(capacity *\\(?)?[TG]i?B|디스크|용량|베이"},
      {"reads", "reads|requests|req/s|rps"},
      {"writes", "writes"},
      {"capacity", "requests|req/s|rps|capacity"},
      {"count", "count|quantity|qty|number|^VMs$|수량"},
      {"per", "^per$|for each"},
      {"", "name|model|quote|item|type|product|workload|이름|모델|품목"},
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

/// A spreadsheet puts quotes around a cell that has a tab, a line break or a quote.
QStringList lines_of_spreadsheet(QString text) {
  static const QRegularExpression kQuoted(R"re((?<![^\t\n])"((?:[^"]|"")*)"(?![^\t\r\n]))re");
  text = text.normalized(QString::NormalizationForm_C);
  for (auto cell = kQuoted.match(text); cell.hasMatch();) {
    const QString content = cell.captured(1).simplified().remove('"');
    text.replace(cell.capturedStart(), cell.capturedLength(), content);
    cell = kQuoted.match(text, cell.capturedStart() + content.size());
  }
  return text.split(QRegularExpression("[\r\n]+")).filter(QRegularExpression("\\S"));
}

/// Returns the line without numbers that names the most columns. Titles may stand above it.
std::optional<qsizetype> find_headers(const Sheet& sheet, const QStringList& lines) {
  std::optional<qsizetype> best;
  qsizetype most = 0;
  for (qsizetype i = 0; i + 1 < lines.size(); ++i) {
    if (has_pattern(lines[i], "(^|\t)[^\\p{L}\t]*\\d")) continue;
    const auto known = std::ranges::count_if(lines[i].split('\t'), [&](const QString& header) {
      return column_of_header(sheet, header.trimmed()) != kUnusedColumn;
    });
    if (known > most || i == 0) std::tie(best, most) = std::pair(i, known);
  }
  return best;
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

class RowPaster {
 public:
  RowPaster(SheetEditor& editor, SheetKind kind, std::vector<std::string> columns)
      : editor_(editor), kind_(kind), columns_(std::move(columns)), units_(columns_.size()) {}

  void read_headers(const QString& line) {
    columns_.clear();
    units_.clear();
    QStringList unused;
    for (const QString& header : line.split('\t')) {
      std::string column = column_of_header(editor_.sheets()[kind_], header.trimmed());
      // Bays and the size of a disk share a column, but two prices must not.
      if (column != "storage" && contains(columns_, column)) column = kUnusedColumn;
      if (column == kUnusedColumn && !header.trimmed().isEmpty()) unused << header.trimmed();
      columns_.push_back(column);
      units_.push_back(unit_of_header(header));
    }
    if (!contains(columns_, std::string()) && columns_.front() == kUnusedColumn) {
      columns_.front().clear();
      unused.removeOne(line.section('\t', 0, 0).trimmed());
    }
    add_note(Planning::tr("Columns that were not used: %1."), unused);
  }

  /// A line without a name goes to `next_row`. Returns false if the table has no row for it.
  bool paste_line(const QString& line, std::size_t& next_row) {
    std::vector<PastedCell> cells;
    QString name;
    const QStringList texts = line.split('\t');
    for (const auto& [column, typed, unit] : std::views::zip(columns_, texts, units_)) {
      if (column.empty()) name = typed.trimmed();
      if (!column.empty() && column != kUnusedColumn && !has_pattern(typed, "^\\s*[-–]?\\s*$"))
        cells.push_back({column, typed, unit});
    }
    const bool has_names = contains(columns_, std::string());
    std::optional<std::size_t> row = has_names ? find_row(name) : next_row++;
    const bool is_new = !row;
    if (is_new && !describes_a_row(name, cells)) {
      left_out_ << (name.isEmpty() ? line.simplified() : name);
      return true;
    }
    if (is_new) row = add_row(name, is_pasted_disk(cells));
    if (!row || *row >= rows().size()) return false;
    pasted_.push_back(rows()[*row].entry);
    has_added_ = has_added_ || is_new;
    if (is_new) complete(rows()[*row], cells);
    for (const auto& [column, typed, unit] : cells) {
      const QString error = editor_.set(kind_, *row, column, typed, unit);
      if (!error.isEmpty()) result_.rejected.push_back({rows()[*row].entry, column, typed, error});
    }
    return true;
  }

  PasteResult finish() {
    add_note(Planning::tr("Left out, as sums or for lack of a name or a size: %1."), left_out_);
    add_note(Planning::tr("Not in your rows, and so assumed: %1. Please check them."), assumed_);
    add_note(Planning::tr("Your quotes replace the placeholders %1."), remove_placeholder_rivals());
    QStringList older;
    for (const auto& [r, row] : std::views::enumerate(rows())) {
      if (kind_ != SheetKind::demand || !has_added_ || contains(pasted_, row.entry)) continue;
      result_.older_rows.push_back(static_cast<int>(r));
      older << row.name;
    }
    add_note(Planning::tr("These rows still count: %1. Press Delete to remove them."), older);
    return result_;
  }

 private:
  const std::vector<SheetRow>& rows() const { return editor_.sheets()[kind_].rows; }
  void add_note(const QString& pattern, QStringList items) {
    items.removeDuplicates();
    if (!items.isEmpty()) result_.notes << pattern.arg(items.join(", "));
  }

  /// A name that comes twice is two rows.
  std::optional<std::size_t> find_row(const QString& name) const {
    const auto known = std::ranges::find_if(rows(), [&](const SheetRow& row) {
      return (row.name == name || to_utf8(row.name) == as_element_name(name)) &&
             !contains(pasted_, row.entry);
    });
    return known != rows().end() ? std::optional(known - rows().begin()) : std::nullopt;
  }

  /// False for a sum, and for a price without the sizes that the other rows have, such as shipping.
  bool describes_a_row(const QString& name, const std::vector<PastedCell>& cells) const {
    const auto is_size = [](const std::string& column) {
      return contains(std::array{"cpu", "memory", "storage", "capacity"}, column);
    };
    return !has_pattern(name, "^((grand|sub)[ -]?)?(total|sum)s?\\b|^(합계|소계|총계)|^$") &&
           (kind_ != SheetKind::quotes || std::ranges::none_of(columns_, is_size) ||
            std::ranges::any_of(cells, is_size, &PastedCell::column));
  }

  std::optional<std::size_t> add_row(const QString& name, bool is_disk) {
    const std::vector<SheetEditor::RowModel> models = editor_.row_models(kind_);
    const auto model = std::ranges::find(models, is_disk && kind_ != SheetKind::demand,
                                         &SheetEditor::RowModel::is_disk);
    return model != models.end() ? editor_.add_row(kind_, *model, name) : std::nullopt;
  }

  /// Notes the values that a new row keeps of its model. Its vCPUs follow its cores.
  void complete(const SheetRow& row, std::vector<PastedCell>& cells) {
    const auto number_in = [&](const char* column) {
      return row.cells.contains(column) ? to_qstring(row.cells.at(column).value).toDouble() : 0.0;
    };
    const auto cores = std::ranges::find(cells, "uses.cores", &PastedCell::column);
    if (cores != cells.end() && !contains(columns_, "cpu") && number_in("uses.cores") > 0) {
      const double per_core = number_in("cpu") / number_in("uses.cores");
      assumed_ << Planning::tr("%1 vCPUs for each core").arg(per_core);
      cells.push_back({"cpu", QString::number(per_core * cores->typed.toDouble()), {}});
    }
    for (const SheetColumn& column : editor_.sheets()[kind_].columns) {
      if (!row.cells.contains(column.id) || row.cells.at(column.id).value.empty() ||
          std::ranges::contains(cells, column.id, &PastedCell::column))
        continue;
      // The growth or running cost of another row says nothing about this one.
      const bool becomes_zero = column.id == "growth" || column.id == "run";
      if (becomes_zero) cells.push_back({column.id, "0", {}});
      assumed_ << column.title + " " + (becomes_zero ? "0" : cell_text(row.cells.at(column.id)));
    }
  }

  /// Returns their names.
  QStringList remove_placeholder_rivals() {
    const auto is_placeholder = [](const SheetRow& row) {
      return row.cells.contains("price") && row.cells.at("price").is_placeholder;
    };
    QStringList names;
    for (std::size_t r = rows().size(); r-- > 0;) {
      const SheetRow row = rows()[r];
      const auto is_pasted_rival = [&](const SheetRow& other) {
        return other.open_range == row.open_range && contains(pasted_, other.entry) &&
               !is_placeholder(other);
      };
      if (!row.open_range.empty() && is_placeholder(row) && !contains(pasted_, row.entry) &&
          std::ranges::any_of(rows(), is_pasted_rival) && editor_.remove_row(kind_, r).isEmpty())
        names.prepend(row.name);
    }
    return names;
  }

  SheetEditor& editor_;
  SheetKind kind_;
  std::vector<std::string> columns_;
  std::vector<std::string> units_;  ///< by column
  std::vector<KeyPath> pasted_;     ///< the entries of the rows
  bool has_added_ = false;
  QStringList left_out_;
  QStringList assumed_;
  PasteResult result_;
};

}  // namespace

PasteResult paste_rows(SheetEditor& editor, SheetKind kind, const QString& text,
                       std::vector<std::string> columns, std::size_t first_row) {
  QStringList lines = lines_of_spreadsheet(text);
  if (lines.isEmpty() || lines.size() > kMaxPastedRows) {
    return {.error =
                Planning::tr("Copy 1 to %1 rows from a spreadsheet first.").arg(kMaxPastedRows)};
  }
  const std::optional<qsizetype> headers = find_headers(editor.sheets()[kind], lines);
  lines.remove(0, headers.value_or(0));
  const qsizetype cell_count = lines.front().count('\t') + 1;
  if (!headers && columns.front().empty() && cell_count != std::ssize(columns)) {
    return {.error = Planning::tr("The rows have %1 cells, and the table has %2 columns. Copy them "
                                  "with their line of headers.")
                         .arg(cell_count)
                         .arg(columns.size())};
  }
  RowPaster paster(editor, kind, std::move(columns));
  if (headers) paster.read_headers(lines.takeFirst());
  for (const QString& line : lines) {
    if (paster.paste_line(line, first_row)) continue;
    return {.error = Planning::tr("This table has no row for “%1”, and none that it could be like.")
                         .arg(line.simplified())};
  }
  return paster.finish();
}

}  // namespace nines::gui
