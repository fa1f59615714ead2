#include "gui/plan/sheet_editor.hpp"

#include <QRegularExpression>
#include <algorithm>
#include <utility>

#include "engine/base/lists.hpp"
#include "gui/document/problem_text.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/prices.hpp"
#include "topologies/editing/operations/relation_edits.hpp"
#include "topologies/editing/operations/topology_edits.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/editing/text/yaml_writing.hpp"
#include "topologies/loading/open_ranges.hpp"

namespace nines::gui {
namespace {

TypedValue read_typed_price(const QString& typed, const std::string& currency,
                            const std::string& period) {
  // Spreadsheets copy a cell as they show it, with the sign of its currency.
  QString amount = typed;
  for (const auto& [sign, code] :
       {std::pair("€", "EUR"), {"$", "USD"}, {"£", "GBP"}, {"₩", "KRW"}, {"원", "KRW"}}) {
    if (currency == code) amount.remove(sign);
  }
  const std::optional<std::string> price = parse_price(to_utf8(amount.trimmed()), currency, period);
  if (price) return {*price, ambiguity_of(*price)};
  return {.error = Planning::tr("“%1” is not an amount in %2. Enter a number, such as 400.")
                       .arg(typed, to_qstring(currency))};
}

/// Drops the separators of thousands, reads a decimal comma, and gives a bare number its unit.
TypedValue read_typed_amount(QString typed, const std::string& unit) {
  static const QRegularExpression kThousands("(?<=\\d)[, ](?=\\d{3}(\\D|$))");
  static const QRegularExpression kSpaceBeforeSize(" (?=[kKMGTP]i?B$)");
  static const QRegularExpression kBare("^[0-9.]+$");
  if (!typed.contains(QRegularExpression("^[-.]?\\d")))
    return {.error = Planning::tr("“%1” is not a number.").arg(typed)};
  typed.remove(kThousands).remove(kSpaceBeforeSize).replace(',', '.');
  if (typed.contains(kBare)) typed += to_qstring(unit);
  return {to_utf8(typed), ambiguity_of(to_utf8(typed))};
}

YamlValue* map_to_edit(EditableDocument& edit, const KeyPath& path) {
  YamlValue* map = &edit.root_to_edit();
  for (const std::string& key : path) {
    map =
        &std::ranges::find(map->entries, key, [](const MapEntry& e) { return e.key.text; })->value;
  }
  return map;
}

/// Renames the type in each `type` and `like` below `value`.
void rename_uses_of_type(YamlValue& value, const std::string& from, const std::string& to) {
  for (auto& [key, inner] : value.entries) {
    rename_uses_of_type(inner, from, to);
    if (key.text != "type" && key.text != "like") continue;
    if (inner.text == from) inner.text = to;
    for (YamlValue& item : inner.items) item.text = item.text == from ? to : item.text;
  }
}

bool is_type_in_use(const YamlValue& root, const std::string& type) {
  YamlValue renamed = root;
  rename_uses_of_type(renamed, type, type + "?");
  return to_flow_yaml(renamed) != to_flow_yaml(root);
}

/// True if `list` is there, and has only `name`.
bool names_only(const YamlValue* list, const std::string& name) {
  return list != nullptr && (list->items.size() == 1 ? list->items.front() : *list).text == name;
}

/// Returns the name under which services call a guest: that of its own group, if it has one.
std::string name_on_path(const YamlValue& root, const std::string& guest) {
  for (const auto& [name, group] : entries_of(root, "groups")) {
    if (names_only(group.find("members"), guest)) return name.text;
  }
  return guest;
}

/// A drawn design lists db-1 and db-2 apart. With one price only, the other would be free.
std::vector<const SheetCell*> unpriced_twins(const Sheet& sheet, const SheetRow& row,
                                             const std::string& column) {
  std::vector<const SheetCell*> twins;
  if ((column != "price" && column != "run") || row.entry.front() == "types") return twins;
  for (const SheetRow& other : sheet.rows) {
    if (&other != &row && other.entry.front() == row.entry.front() &&
        other.cells.contains(column) && other.cells.at(column).value.empty() &&
        name_without_numbering(other.entry.back()) == name_without_numbering(row.entry.back()))
      twins.push_back(&other.cells.at(column));
  }
  return twins;
}

/// A name such as pve-[1..4], or pve-[5..] without a `last`.
struct NumberedRange {
  QString prefix, suffix;
  int first = 0;
  std::optional<int> last;
  qsizetype digits = 0;

  static std::optional<NumberedRange> parse(const std::string& key) {
    static const QRegularExpression kRange(R"(^([^[]*)\[(\d+)\.\.(\d*)\]([^[]*)$)");
    const QRegularExpressionMatch m = kRange.match(to_qstring(key));
    if (!m.hasMatch()) return std::nullopt;
    return NumberedRange{
        m.captured(1), m.captured(4), m.captured(2).toInt(),
        m.captured(3).isEmpty() ? std::nullopt : std::optional(m.captured(3).toInt()),
        m.captured(2).startsWith('0') ? m.capturedLength(2) : 0};
  }
  std::string key() const {
    const auto number = [&](int n) { return QString::number(n).rightJustified(digits, '0'); };
    return to_utf8(prefix + "[" + number(first) + ".." + (last ? number(*last) : "") + "]" +
                   suffix);
  }
};

/// Renumbers the ranges of the same name that come after the member `number`.
void shift_later_ranges(EditableDocument& edit, const NumberedRange& like, int number, int shift) {
  std::vector<NumberedRange> later;
  for (const MapEntry& entry : entries_of(edit.root(), "components")) {
    const std::optional<NumberedRange> range = NumberedRange::parse(entry.key.text);
    if (range && range->prefix == like.prefix && range->first > number) later.push_back(*range);
  }
  for (NumberedRange range : later) {
    const std::string key = range.key();
    range.first += shift;
    if (range.last) *range.last += shift;
    resize_range(edit.root_to_edit(), key, range.key());
  }
}

}  // namespace

std::string as_element_name(const QString& typed) {
  static const QRegularExpression kOthers("[^\\p{L}\\p{N}_]+");
  return to_utf8(typed.split(kOthers, Qt::SkipEmptyParts).join('-'));
}

TypedValue read_typed_cell(const QString& text, CellFormat format, const std::string& currency,
                           const std::string& unit) {
  QString typed = text.simplified();
  if (typed.isEmpty()) return {};
  const auto amount = [&](const char* usual) {
    return read_typed_amount(typed, unit.empty() ? usual : unit);
  };
  switch (format) {
    case CellFormat::bays:
      typed.remove(QRegularExpression("(?<=\\d) *(bays?|disks?|베이)$"));
      return read_typed_amount(typed, "");
    case CellFormat::number:
    case CellFormat::owned_count:
      return read_typed_amount(typed, "");
    case CellFormat::gigabytes:
      return amount("GB");
    case CellFormat::terabytes:
      return amount("TB");
    case CellFormat::rate:
      return amount("/s");
    case CellFormat::growth:
      if (typed.contains(QRegularExpression("^0[.,]\\d*[1-9]\\d*$"))) {
        return {
            .error =
                Planning::tr("“%1” may be a fraction or a percentage. Type it with %.").arg(typed)};
      }
      typed.remove(QRegularExpression(" *%$"));
      return read_typed_amount(typed, " %/y");
    case CellFormat::percent:
      return amount(" %");
    case CellFormat::availability:
      return read_typed_availability(typed);
    case CellFormat::years:
      return read_typed_duration(typed, "y");
    case CellFormat::months:
      return read_typed_duration(typed, "month");
    case CellFormat::minutes:
      return read_typed_duration(typed, "min");
    case CellFormat::rpo:
      return read_typed_rpo(typed);
    case CellFormat::price:
      return read_typed_price(typed, currency, "");
    case CellFormat::yearly_price:
      return read_typed_price(typed, currency, unit == "month" ? unit : "y");
    case CellFormat::hourly_price:
      return read_typed_price(typed, currency, "h");
    case CellFormat::currency:
      if (typed.contains(QRegularExpression("^[A-Za-z]{3}$"))) return {to_utf8(typed.toUpper())};
      return {.error = Planning::tr("Enter the three letters of a currency, such as USD.")};
    default:
      return {to_utf8(typed)};
  }
}

SheetEditor::SheetEditor(const LoadResult& design, std::vector<std::string> extra_amounts)
    : design_(design),
      extra_amounts_(std::move(extra_amounts)),
      edit_(design.source.text()),
      sheets_(edit_.root(), extra_amounts_) {}

bool SheetEditor::write(const SheetCell& cell, const KeyPath& path, const std::string& value) {
  const KeyPath map(path.begin(), path.end() - 1);
  const auto beside = [&](const KeyPath& keys) {
    KeyPath full = map;
    append(full, keys);
    return full;
  };
  if (cell.format == CellFormat::yaml)
    return edit_.set(path, value.starts_with('{') ? value : "{" + value + "}");
  if (value.empty()) return erase_value_and_citation(edit_, path);
  if (cell.format == CellFormat::schemes) {
    for (const char* const key : {"replicas", "parity", "set_size"})
      erase_value_and_citation(edit_, beside({key}));
    return set_uncited_value(edit_, path, "[" + value + "]");
  }
  const YamlValue* const source = edit_.find(beside({kCitationKey, path.back()}));
  const bool is_quote = cell.is_placeholder || (source != nullptr && source->text == "quote");
  if (!set_uncited_value(edit_, path, yaml_scalar(value, true))) return false;
  // Without a citation of its own, a price would inherit `placeholder` again. This fails if one
  // citation covers the whole `cost`, which then stays.
  if (is_quote) edit_.set(beside({kCitationKey, path.back()}), "quote");
  return true;
}

/// True if no other row has or inherits the key in which `cell` is stated.
bool SheetEditor::is_only_reader(const SheetCell& cell, const SheetRow& row) const {
  for (const SheetKind kind : {SheetKind::demand, SheetKind::owned, SheetKind::quotes}) {
    for (const SheetRow& other : sheets_[kind].rows) {
      if (other.entry != row.entry &&
          std::ranges::contains(other.cells | std::views::values, cell.stated_path,
                                &SheetCell::stated_path))
        return false;
    }
  }
  return true;
}

QString SheetEditor::set(SheetKind kind, std::size_t row_index, const std::string& column,
                         const QString& typed, const std::string& unit) {
  const Sheets before = sheets_;
  const SheetRow& row = before[kind].rows.at(row_index);
  if (!row.cells.contains(column)) {
    return typed.trimmed().isEmpty() ? QString()
                                     : Planning::tr("%1 has no such value.").arg(row.name);
  }
  const SheetCell& cell = row.cells.at(column);
  const auto [value, error] = read_typed_cell(typed, cell.format, before.currency(), unit);
  if (!error.isEmpty() || (value == cell.value && !cell.is_placeholder)) return error;

  bool is_written = false;
  if (cell.format == CellFormat::currency) {
    is_written = value.empty() || set_currency(edit_, value);
  } else if (cell.format == CellFormat::owned_count) {
    const std::size_t count = to_qstring(value).toUShort();
    if (count == 0) return Planning::tr("Enter a whole number from 1, or remove the row.");
    is_written = set_owned_count(row.entry.back(), count);
  } else {
    const bool is_inherited = !cell.stated_path.empty() && !is_only_reader(cell, row) &&
                              cell.stated_path != cell.own_path;
    if (is_inherited && value.empty()) {
      return Planning::tr("This value comes from %1. Type another over it.")
          .arg(to_qstring(cell.stated_path[1]));
    }
    is_written = write(
        cell, is_inherited || cell.stated_path.empty() ? cell.own_path : cell.stated_path, value);
    for (const SheetCell* const twin : unpriced_twins(before[kind], row, column)) {
      if (!value.empty()) write(*twin, twin->own_path, value);
    }
  }
  read_sheets();
  // The rows that inherited the old value keep it.
  for (const SheetKind other : {SheetKind::demand, SheetKind::owned, SheetKind::quotes}) {
    if (cell.format >= CellFormat::owned_count) break;
    for (const SheetRow& old : before[other].rows) {
      const auto kept = old.cells.find(column);
      if (old.entry != row.entry && kept != old.cells.end() &&
          kept->second.stated_path == cell.own_path)
        edit_.set(kept->second.own_path, yaml_scalar(kept->second.value, true));
    }
  }
  read_sheets();
  return is_written ? QString() : Planning::tr("This can be changed only in the YAML tab.");
}

/// A range that is wholly owned grows or shrinks with its count.
bool SheetEditor::set_owned_count(const std::string& key, std::size_t count) {
  const YamlValue* const owned = edit_.find({"components", key, "cost", "owned"});
  std::optional<NumberedRange> range = NumberedRange::parse(key);
  const std::size_t size = members_of(key).size();
  const bool is_all_owned = owned != nullptr && owned->text == std::to_string(size) &&
                            !find_open_ranges(edit_.root()).empty();
  if (!edit_.set({"components", key, "cost", "owned"}, std::to_string(count))) return false;
  if (!range || !range->last || (!is_all_owned && count <= size)) return true;
  const int shift = static_cast<int>(count) - static_cast<int>(size);
  shift_later_ranges(edit_, *range, *range->last, shift);
  *range->last += shift;
  resize_range(edit_.root_to_edit(), key, range->key());
  return true;
}

QString SheetEditor::rename(SheetKind kind, std::size_t row_index, const QString& typed) {
  const SheetRow row = sheets_[kind].rows.at(row_index);
  if (typed.trimmed() == row.name) return {};
  const std::string& old_name = row.entry.back();
  const std::string name =
      as_element_name(kind == SheetKind::choices ? typed.section(':', -1) : typed);
  KeyPath map(row.entry.begin(), row.entry.end() - 1);
  if (old_name.contains('[')) return Planning::tr("This can be changed only in the YAML tab.");
  if (name.empty() || edit_.find(map)->find(name) != nullptr)
    return Planning::tr("Enter a name that no other row has.");
  if (map.front() == "types" || map.size() > 1) {
    std::ranges::find(map_to_edit(edit_, map)->entries, old_name, [](const MapEntry& e) {
      return e.key.text;
    })->key.text = name;
    if (map.front() == "types") rename_uses_of_type(edit_.root_to_edit(), old_name, name);
  } else if (!rename_element(edit_, (map.front() == "domains" ? "domain:" : "") + old_name, name)) {
    return Planning::tr("This can be changed only in the YAML tab.");
  }
  read_sheets();
  return {};
}

QString SheetEditor::remove_row(SheetKind kind, std::size_t row_index) {
  const SheetRow row = sheets_[kind].rows.at(row_index);
  const std::string& name = row.entry.back();
  if (kind == SheetKind::quotes) {
    const bool has_rival =
        !row.open_range.empty() &&
        std::ranges::count(sheets_[kind].rows, row.open_range, &SheetRow::open_range) > 1;
    if (has_rival) edit_.remove_list_item({"components", row.open_range, "type"}, name);
    const bool is_unused = row.entry.front() == "types" && !is_type_in_use(edit_.root(), name);
    if (!has_rival && !is_unused)
      return Planning::tr("The design needs %1, and has no other quote for it.").arg(row.name);
    if (is_unused) edit_.erase(row.entry);
  } else if (kind == SheetKind::owned && find_open_ranges(edit_.root()).empty()) {
    edit_.erase(row.cells.at("count").own_path);
  } else {
    const YamlValue root = edit_.root();
    edit_.erase(row.entry);
    if (const auto range = NumberedRange::parse(name);
        kind == SheetKind::owned && range && range->last)
      shift_later_ranges(edit_, *range, *range->last, range->first - *range->last - 1);
    const bool is_guest = kind == SheetKind::demand && row.entry.front() == "components";
    if (is_guest) edit_.erase({"groups", name_on_path(root, name)});
    for (const auto& [service, keys] : entries_of(root, "services")) {
      if (is_guest && names_only(keys.find("through"), name_on_path(root, name)))
        edit_.erase({"services", service.text});
    }
  }
  read_sheets();
  return {};
}

std::vector<SheetEditor::RowModel> SheetEditor::row_models(SheetKind kind) const {
  std::vector<RowModel> models;
  const std::vector<SheetRow>& rows =
      sheets_[kind == SheetKind::owned ? SheetKind::quotes : kind].rows;
  const bool has_ranges = !find_open_ranges(edit_.root()).empty();
  for (const SheetRow& row : rows) {
    const bool is_first_of_range =
        !row.open_range.empty() &&
        &row == &*std::ranges::find(rows, row.open_range, &SheetRow::open_range);
    if (kind == SheetKind::demand && row.entry.front() != "groups" && !row.name.contains('[')) {
      models.push_back({Planning::tr("A row like %1").arg(row.name), row.entry});
    } else if (kind == SheetKind::owned && is_first_of_range) {
      models.push_back({Planning::tr("Owned equipment like %1").arg(row.name),
                        {"components", row.open_range},
                        row.is_disk});
    } else if (kind == SheetKind::quotes && row.entry.front() == "types" &&
               (is_first_of_range || !has_ranges)) {
      models.push_back({Planning::tr("A quote like %1").arg(row.name), row.entry, row.is_disk});
    } else if (kind == SheetKind::choices &&
               (models.empty() || models.back().entry[1] != row.entry[1])) {
      models.push_back({Planning::tr("An option for %1").arg(to_qstring(row.entry[1])), row.entry});
    }
  }
  for (const auto& [key, entry] : entries_of(edit_.root(), "components")) {
    if (kind == SheetKind::owned && !has_ranges && find_node(entry, {"cost", "owned"}) == nullptr &&
        key.text != "users") {
      models.push_back(
          {Planning::tr("%1 is owned").arg(to_qstring(key.text)), {"components", key.text}});
    }
  }
  if (kind == SheetKind::extras)
    models.push_back({Planning::tr("A cost, such as a licence or power")});
  if (kind == SheetKind::choices) models.push_back({Planning::tr("A choice between alternatives")});
  return models;
}

/// Guests count only if a service runs on them, so they get one of their own.
KeyPath SheetEditor::add_demand(const KeyPath& model, const std::string& name) {
  const YamlValue root = edit_.root();
  edit_.set({model.front(), name}, to_flow_yaml(*find_node(root, model)));
  for (const auto& [key, service] : entries_of(root, "services")) {
    if (!names_only(service.find("through"), name_on_path(root, model.back()))) continue;
    edit_.set({"services", name}, to_flow_yaml(service));
    edit_.set({"services", name, "through"}, yaml_scalar(name, true));
    break;
  }
  return {model.front(), name};
}

KeyPath SheetEditor::add_owned(const std::string& key) {
  std::optional<NumberedRange> range = NumberedRange::parse(key);
  if (!range || range->last) {
    edit_.set({"components", key, "cost", "owned"}, std::to_string(members_of(key).size()));
    return {"components", key};
  }
  const YamlValue open = *edit_.find({"components", key});
  shift_later_ranges(edit_, *range, range->first - 1, 1);
  range->last = range->first;
  edit_.set({"components", range->key()}, to_flow_yaml(open));
  if (const YamlValue* const type = open.find("type"); type != nullptr && !type->items.empty())
    edit_.set({"components", range->key(), "type"}, yaml_scalar(type->items.front().text, true));
  edit_.set({"components", range->key(), "cost", "owned"}, "1");
  return {"components", range->key()};
}

/// Its price is that of the model until the user types one, and so is marked as a placeholder.
KeyPath SheetEditor::add_quote(const SheetRow& model, const std::string& name) {
  edit_.set({"types", name, "like"}, yaml_scalar(model.entry.back(), true));
  for (const auto& [column, key] : {std::pair("price", "buy"), {"run", "run"}}) {
    if (model.cells.at(column).value.empty()) continue;
    edit_.set({"types", name, "cost", key}, yaml_scalar(model.cells.at(column).value, true));
    edit_.set({"types", name, "cost", kCitationKey, key}, "placeholder");
  }
  if (!model.open_range.empty())
    edit_.append({"components", model.open_range, "type"}, yaml_scalar(name, true));
  return {"types", name};
}

std::optional<std::size_t> SheetEditor::add_row(SheetKind kind, const RowModel& model,
                                                const QString& typed) {
  const std::vector<SheetRow> rows = sheets_[kind].rows;
  const auto is_taken = [&](const std::string& name) {
    return edit_.find({"types", name}) != nullptr || locate_entry(edit_.root(), name) ||
           edit_.find({"choices", name}) != nullptr ||
           std::ranges::any_of(rows, [&](const SheetRow& row) { return row.entry.back() == name; });
  };
  const std::string stem = as_element_name(typed).empty() ? "new" : as_element_name(typed);
  std::string name = stem;
  for (int number = 2; is_taken(name); ++number) name = fmt::format("{}-{}", stem, number);

  KeyPath entry;
  if (kind == SheetKind::demand) entry = add_demand(model.entry, name);
  if (kind == SheetKind::owned) entry = add_owned(model.entry.back());
  if (kind == SheetKind::quotes)
    entry = add_quote(*std::ranges::find(rows, model.entry, &SheetRow::entry), name);
  if (kind == SheetKind::extras) {
    edit_.set(entry = {"costs", "extras", name},
              fmt::format("{{run: 0 {}/y}}", sheets_.currency()));
  }
  if (kind == SheetKind::choices) {
    if (model.entry.empty()) edit_.set({"choices", name, "as-is"}, "{}");
    edit_.set(entry = {"choices", model.entry.empty() ? name : model.entry[1], name}, "{}");
  }
  read_sheets();
  const auto added = std::ranges::find(sheets_[kind].rows, entry, &SheetRow::entry);
  if (added == sheets_[kind].rows.end()) return std::nullopt;
  return added - sheets_[kind].rows.begin();
}

TypedValue SheetEditor::finish() const {
  const LoadResult edited = load_edited_design(design_, edit_, ComputeHash::no);
  if (!edited.topology && edited.errors.empty())
    return {.error = Planning::tr("This can be changed only in the YAML tab.")};
  const Diagnostic* const error =
      edited.topology || lacks_only_room(edited) ? nullptr : find_new_error(design_, edited);
  if (error != nullptr) return {.error = problem_message(edited, *error)};
  return {edited.source.text()};
}

}  // namespace nines::gui
