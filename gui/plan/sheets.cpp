#include "gui/plan/sheets.hpp"

#include <QRegularExpression>
#include <algorithm>
#include <utility>

#include "engine/base/lists.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/editing/operations/prices.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/editing/text/yaml_writing.hpp"
#include "topologies/loading/open_ranges.hpp"

namespace nines::gui {
namespace {

KeyPath joined_path(KeyPath path, const KeyPath& keys) {
  append(path, keys);
  return path;
}

/// Returns the `source` that applies to the value at `path`, or "".
std::string citation_at(const YamlValue& root, KeyPath path) {
  while (!path.empty()) {
    const std::string key = std::exchange(path.back(), kCitationKey);
    const YamlValue* source = find_node(root, path);
    if (source != nullptr && source->kind == YamlValue::Kind::map) source = source->find(key);
    if (source != nullptr) return source->text;
    path.pop_back();
  }
  return {};
}

std::string first_currency(const YamlValue& value) {
  static const QRegularExpression kPrice("^[0-9][0-9.,_]*k? +([A-Z]{3})(/.*)?$");
  if (const auto match = kPrice.match(to_qstring(value.text)); match.hasMatch())
    return to_utf8(match.captured(1));
  for (const MapEntry& entry : value.entries) {
    if (std::string currency = first_currency(entry.value); !currency.empty()) return currency;
  }
  return {};
}

class SheetReader {
 public:
  SheetReader(const YamlValue& root, std::vector<std::string> amounts)
      : root_(root), amounts_(std::move(amounts)), ranges_(find_open_ranges(root)) {
    for (const char* const section : {"types", "components"}) {
      for (const auto& [key, entry] : entries_of(root, section)) {
        for (const MapEntry& amount : entries_of(entry, "uses"))
          add_unique(amounts_, amount.key.text);
      }
    }
    std::erase(amounts_, kCitationKey);
  }

  Sheet demand() const {
    Sheet sheet{{{"cpu", Planning::tr("vCPUs")},
                 {"memory", Planning::tr("Memory")},
                 {"storage", Planning::tr("Storage")},
                 {"count", Planning::tr("Count")},
                 {"reads", Planning::tr("Reads")},
                 {"writes", Planning::tr("Writes")},
                 {"growth", Planning::tr("Growth"), false}}};
    for (const char* const section : {"components", "groups", "services"}) {
      for (const auto& [key, entry] : entries_of(root_, section)) {
        SheetRow row{to_qstring(key.text), {section, key.text}};
        const bool is_guest = has(row.entry, {"count"}) ||
                              (!is_disk(row.entry) && (has(row.entry, {"runs_on", "cpu"}) ||
                                                       has(row.entry, {"runs_on", "memory"})));
        if (section == std::string("services")) {
          // A service that carries no requests of its own would only repeat its guests.
          if (!has(row.entry, {"workload"}) && !sheet.rows.empty()) continue;
          add_cell(row, "reads", {"workload", "reads"}, CellFormat::rate);
          add_cell(row, "writes", {"workload", "writes"}, CellFormat::rate);
        } else if (is_guest) {
          add_cell(row, "cpu", {"runs_on", "cpu"}, CellFormat::number);
          add_cell(row, "memory", {"runs_on", "memory"}, CellFormat::gigabytes);
          add_cell(row, "storage", {"data"}, CellFormat::gigabytes);
          add_cell(row, "count", {"count"}, CellFormat::number);
        } else if (has(row.entry, {"data"})) {
          add_cell(row, "storage", {"data"}, CellFormat::terabytes);
        }
        if (row.cells.empty()) continue;
        add_cell(row, "growth", {"growth"}, CellFormat::growth);
        sheet.rows.push_back(std::move(row));
      }
    }
    return sheet;
  }

  Sheet owned() const {
    Sheet sheet{equipment_columns()};
    sheet.columns.push_back({"count", Planning::tr("Count"), false});
    for (const auto& [key, entry] : entries_of(root_, "components")) {
      if (!has({"components", key.text}, {"cost", "owned"})) continue;
      SheetRow& row = sheet.rows.emplace_back(equipment_row({"components", key.text}));
      add_cell(row, "count", {"cost", "owned"}, CellFormat::owned_count);
    }
    return sheet;
  }

  Sheet quotes() const {
    Sheet sheet{equipment_columns()};
    for (const std::string& amount : amounts_)
      sheet.columns.push_back({"uses." + amount, to_qstring(amount)});
    sheet.columns.push_back({"price", Planning::tr("Price"), false});
    sheet.columns.push_back({"run", Planning::tr("A year")});
    for (const auto& [entry, range] : list_quotes()) {
      if (std::ranges::contains(sheet.rows, entry, &SheetRow::entry)) continue;
      SheetRow& row = sheet.rows.emplace_back(equipment_row(entry));
      row.open_range = range;
      for (const std::string& amount : amounts_)
        add_cell(row, "uses." + amount, {"uses", amount}, CellFormat::number);
      add_cell(row, "price", {"cost", "buy"}, CellFormat::price);
      add_cell(row, "run", {"cost", "run"}, CellFormat::yearly_price);
    }
    return sheet;
  }

  Sheet extras() const {
    Sheet sheet{{{"per", Planning::tr("For each"), false},
                 {"run", Planning::tr("A year"), false},
                 {"price", Planning::tr("Once"), false}}};
    const YamlValue* const costs = root_.find("costs");
    for (const auto& [key, entry] : entries_of(costs != nullptr ? *costs : root_, "extras")) {
      SheetRow& row =
          sheet.rows.emplace_back(SheetRow{to_qstring(key.text), {"costs", "extras", key.text}});
      add_cell(row, "per", {"per"}, CellFormat::text);
      add_cell(row, "run", {"run"}, CellFormat::yearly_price);
      add_cell(row, "price", {"buy"}, CellFormat::price);
    }
    return sheet;
  }

  Sheet choices() const {
    Sheet sheet{{{"changes", Planning::tr("Changes"), false}}};
    for (const auto& [choice, options] : entries_of(root_, "choices")) {
      for (const auto& [option, changes] : options.entries) {
        SheetRow& row = sheet.rows.emplace_back(SheetRow{
            to_qstring(choice.text + ": " + option.text), {"choices", choice.text, option.text}});
        row.cells["changes"] = {CellFormat::yaml, row.entry, row.entry, to_flow_yaml(changes)};
      }
    }
    return sheet;
  }

  Sheet rules(const std::string& currency) const {
    Sheet sheet{{}, {{}}};
    const auto add = [&](const QString& title, const KeyPath& path, CellFormat format) {
      sheet.columns.push_back({join(path, "."), title, false});
      add_cell(sheet.rows.front(), join(path, "."), path, format);
    };
    const std::string services_key = "services";
    const std::vector<MapEntry>& services = entries_of(root_, services_key);
    // The objective of an only service may stand in its entry.
    const auto objective = [&](const char* key) {
      const bool is_own =
          services.size() == 1 && find_node(services.front().value, {"objectives", key}) != nullptr;
      return is_own ? KeyPath{"services", services.front().key.text, "objectives", key}
                    : KeyPath{"objectives", key};
    };
    add(Planning::tr("Spare hosts"), {"objectives", "spare_hosts"}, CellFormat::number);
    if (root_.find("domains") != nullptr)
      add(Planning::tr("Can lose one of"), {"objectives", "spare_domain"}, CellFormat::text);
    add(Planning::tr("Full at most"), {"objectives", "utilisation"}, CellFormat::percent);
    add(Planning::tr("Availability"), objective("availability"), CellFormat::availability);
    for (const auto& [name, group] : entries_of(root_, "groups")) {
      const YamlValue* const policy = group.find("policy");
      if (policy != nullptr && (policy->text == "pool" || policy->text == "raid")) {
        add(Planning::tr("Schemes of %1").arg(to_qstring(name.text)),
            {"groups", name.text, "schemes"}, CellFormat::schemes);
      }
    }
    add(Planning::tr("Plan for"), {"costs", "lifetime"}, CellFormat::years);
    add(Planning::tr("Delivery in"), {"costs", "lead_time"}, CellFormat::months);
    add(Planning::tr("Budget now"), {"objectives", "budget"}, CellFormat::price);
    add(Planning::tr("Longest outage"), objective("rto"), CellFormat::minutes);
    add(Planning::tr("Data loss (RPO)"), objective("rpo"), CellFormat::rpo);
    for (const MapEntry& service : first_n(services, 4)) {
      add(Planning::tr("An hour without %1").arg(to_qstring(service.key.text)),
          {"services", service.key.text, "downtime_cost"}, CellFormat::hourly_price);
    }
    const auto replicates = [](const MapEntry& group) {
      return group.value.find("replication") != nullptr;
    };
    if (std::ranges::any_of(entries_of(root_, "groups"), replicates)) {
      add(Planning::tr("A lost write"), {"costs", "lost_write"}, CellFormat::price);
      add(Planning::tr("Losing the data"), {"costs", "data_loss"}, CellFormat::price);
    }
    sheet.columns.push_back({"currency", Planning::tr("Currency"), false});
    sheet.rows.front().cells["currency"] = {.format = CellFormat::currency, .value = currency};
    return sheet;
  }

 private:
  /// Returns where `keys` are stated for `entry`: in it, or in a type that it inherits from.
  KeyPath stated_path(KeyPath entry, const KeyPath& keys) const {
    constexpr int kMaxDepth = 32;  // a file that is being typed may have a cycle
    for (int depth = 0; depth < kMaxDepth; ++depth) {
      const YamlValue* const map = find_node(root_, entry);
      if (map == nullptr) break;
      if (find_node(*map, keys) != nullptr) return joined_path(entry, keys);
      const YamlValue* const type =
          map->find(!entry.empty() && entry[0] == "types" ? "like" : "type");
      if (type == nullptr) break;
      entry = {"types", type->items.empty() ? type->text : type->items.front().text};
    }
    return {};
  }
  bool has(const KeyPath& entry, const KeyPath& keys) const {
    return !stated_path(entry, keys).empty();
  }
  bool is_disk(const KeyPath& entry) const { return has(entry, {"disk_size"}); }

  void add_cell(SheetRow& row, const std::string& column, const KeyPath& keys,
                CellFormat format) const {
    SheetCell& cell =
        row.cells[column] = {format, joined_path(row.entry, keys), stated_path(row.entry, keys)};
    if (cell.stated_path.empty()) return;
    const YamlValue& value = *find_node(root_, cell.stated_path);
    cell.value = value.kind == YamlValue::Kind::scalar ? value.text
                 : value.items.empty()                 ? to_flow_yaml(value)
                                                       : join(value.items, ", ", &YamlValue::text);
    cell.is_placeholder = (column == "price" || column == "run") &&
                          citation_at(root_, cell.stated_path).starts_with("placeholder");
  }

  static std::vector<SheetColumn> equipment_columns() {
    return {{"cpu", Planning::tr("vCPUs")},
            {"memory", Planning::tr("Memory")},
            {"storage", Planning::tr("Storage")},
            {"capacity", Planning::tr("Requests")}};
  }

  SheetRow equipment_row(const KeyPath& entry) const {
    SheetRow row{to_qstring(entry.back()), entry, {}, is_disk(entry)};
    if (row.is_disk) {
      add_cell(row, "storage", {"disk_size"}, CellFormat::terabytes);
    } else if (entry.front() == "types" || entry.front() == "components") {
      add_cell(row, "cpu", {"room", "cpu"}, CellFormat::number);
      add_cell(row, "memory", {"room", "memory"}, CellFormat::gigabytes);
      add_cell(row, "storage", {"room", "disks"}, CellFormat::bays);
      add_cell(row, "capacity", {"capacity"}, CellFormat::rate);
    }
    return row;
  }

  /// True for what a buyer may have to price. With open ranges, the file says what is bought.
  bool may_need_price(const KeyPath& entry) const {
    const KeyPath kind = stated_path(entry, {"kind"});
    return ranges_.empty() && entry.front() != "links" && !has(entry, {"runs_on"}) &&
           (kind.empty() || find_node(root_, kind)->text != "client");
  }

  /// Returns the entries that hold the prices, each with its open range. Those of ranges go first.
  std::vector<std::pair<KeyPath, std::string>> list_quotes() const {
    std::vector<std::pair<KeyPath, std::string>> quotes;
    for (const OpenRange& range : ranges_) {
      for (const std::string& type : range.quotes) {
        quotes.emplace_back(
            type.empty() ? KeyPath{"components", range.key()} : KeyPath{"types", type},
            range.key());
      }
    }
    for (const char* const section : {"components", "domains", "links"}) {
      for (const auto& [key, keys] : entries_of(root_, section)) {
        const KeyPath entry{section, key.text};
        const YamlValue* const owned = find_node(keys, {"cost", "owned"});
        const bool is_priced = has(entry, {"cost", "buy"}) || has(entry, {"cost", "run"});
        if (OpenRange::parse(key.text) || !(is_priced || may_need_price(entry)) ||
            (!ranges_.empty() && owned != nullptr &&
             owned->text == std::to_string(members_of(key.text).size())))
          continue;
        const YamlValue* const type = keys.find("type");
        const bool has_own_price = find_node(keys, {"cost", "buy"}) != nullptr ||
                                   find_node(keys, {"cost", "run"}) != nullptr;
        quotes.emplace_back(
            type != nullptr && !has_own_price ? KeyPath{"types", type->text} : entry, "");
      }
    }
    for (const auto& [name, type] : entries_of(root_, "types")) {
      if (ranges_.empty() && type.find("like") != nullptr && type.find("cost") != nullptr)
        quotes.emplace_back(KeyPath{"types", name.text}, "");
    }
    return quotes;
  }

  const YamlValue& root_;
  std::vector<std::string> amounts_;
  std::vector<OpenRange> ranges_;
};

}  // namespace

const std::vector<MapEntry>& entries_of(const YamlValue& root, const std::string& section) {
  static const std::vector<MapEntry> kNone;
  const YamlValue* const map = root.find(section);
  return map != nullptr ? map->entries : kNone;
}

Sheets::Sheets(const YamlValue& root, std::vector<std::string> extra_amounts)
    : currency_(first_currency(root)) {
  if (currency_.empty()) currency_ = "EUR";
  const SheetReader reader(root, std::move(extra_amounts));
  sheets_ = {reader.demand(), reader.owned(),   reader.quotes(),
             reader.extras(), reader.choices(), reader.rules(currency_)};
}

QString cell_text(const SheetCell& cell) {
  if (cell.value.empty()) return {};
  switch (cell.format) {
    case CellFormat::price:
      return to_qstring(format_price_for_editing(cell.value, ""));
    case CellFormat::yearly_price:
      return to_qstring(format_price_for_editing(cell.value, "y"));
    case CellFormat::hourly_price:
      return to_qstring(format_price_for_editing(cell.value, "h"));
    case CellFormat::bays:
      return Planning::tr("%1 bays").arg(to_qstring(cell.value));
    case CellFormat::gigabytes:
    case CellFormat::terabytes:
      return to_qstring(cell.value).replace(QRegularExpression("(?<=\\d)(?=[kKMGTP]i?B)"), " ");
    default:
      return to_qstring(cell.value);
  }
}

}  // namespace nines::gui
