#include "gui/plan/short_form.hpp"

#include <algorithm>
#include <array>

#include "engine/base/lists.hpp"
#include "gui/plan/planning_text.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/document/inputs.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/topology_edits.hpp"
#include "topologies/editing/range_edits.hpp"
#include "topologies/features/objectives/costs.hpp"
#include "topologies/language/names.hpp"

namespace nines::gui {
namespace {

KeyPath path_below(KeyPath path, const KeyPath& keys) {
  append(path, keys);
  return path;
}

QString path_text(const KeyPath& path) { return to_qstring(join(path, ".")); }

/// Returns "pve" for `pve-[1..4]`.
QString entry_label(const KeyPath& path) {
  const std::vector<std::string> names = members_of(path.back());
  return to_qstring(names.size() > 1 ? name_without_numbering(names.front()) : path.back());
}

}  // namespace

PlanField::Spec ShortFormSection::make_value_spec(const DesignValue& value) {
  return {path_text(value.path), value.label, QString(),
          [this, value] { return design_value(value.path); },
          [this, value](const QString& typed) {
            bool is_number = false;
            typed.toDouble(&is_number);
            return set_design_value(value.label, value.path,
                                    to_utf8(typed) + (is_number ? value.default_unit : ""));
          }};
}

std::vector<DesignValue> DemandSection::list_values() const {
  const YamlValue& root = document_.load_result().root;
  std::vector<DesignValue> values;
  // A value that the file does not state yet goes beside `neighbour`.
  const auto add = [&](const QString& label, const SpecKey& key, const char* unit,
                       const SpecKey* neighbour = nullptr) {
    const SpecKey* const stated = key.is_explicit() ? &key : neighbour;
    if (stated == nullptr || !stated->is_explicit()) return;
    KeyPath path = key_path_at(root, stated->value_span.begin);
    if (path.empty()) return;
    if (stated != &key) path.back() = key.key_name;
    if (std::ranges::count(values, path, &DesignValue::path) == 0)
      values.push_back({label, path, unit});
  };
  for (const TopologyComponent& component : topology().components) {
    const ComponentSpec& s = *component.spec;
    const QString name = to_qstring(name_without_numbering(component.name));
    add(Planning::tr("%1: number of guests").arg(name), s.count, "");
    if (component.is_fleet()) {
      add(Planning::tr("%1: virtual CPUs of each").arg(name), s.runs_on->cpu, "");
      add(Planning::tr("%1: memory of each").arg(name), s.runs_on->memory_bytes, "GB");
      add(Planning::tr("%1: data of each").arg(name), s.data_bytes, "GB");
      add(Planning::tr("%1: growth").arg(name), s.growth, " %/y", &s.count);
    } else {
      add(Planning::tr("%1: data").arg(name), s.data_bytes, "TB");
      add(Planning::tr("%1: growth").arg(name), s.growth, " %/y", &s.data_bytes);
    }
  }
  for (const TopologyGroup& group : topology().groups) {
    const QString name = to_qstring(group.declared_name());
    add(Planning::tr("%1: data").arg(name), group.spec.data_bytes, "TB");
    add(Planning::tr("%1: growth").arg(name), group.spec.growth, " %/y", &group.spec.data_bytes);
  }
  for (const TopologyService& service : topology().services) {
    if (!service.spec.workload) continue;
    const QString name = to_qstring(service.name);
    add(Planning::tr("%1: reads").arg(name), service.spec.workload->reads_per_s, "/s");
    add(Planning::tr("%1: writes").arg(name), service.spec.workload->writes_per_s, "/s");
  }
  values.push_back({Planning::tr("Planning period"), {"costs", "lifetime"}, "y"});
  return values;
}

QStringList DemandSection::row_keys() {
  QStringList keys;
  for (const DesignValue& value : list_values()) keys << path_text(value.path);
  for (const TopologyService& service : topology().services) keys << to_qstring(service.name);
  return keys;
}

void DemandSection::add_rows() {
  grid().setColumnStretch(0, 3);
  grid().setColumnStretch(1, 2);
  add_heading(Planning::tr("1. Demand"), Planning::tr("What the purchase must carry."));
  for (const DesignValue& value : list_values()) add_labelled_field(make_value_spec(value));
  for (const TopologyService& service : topology().services) {
    const KeyPath path{"services", service.name, "downtime_cost"};
    const QString label = Planning::tr("One hour of downtime of %1 (%2)")
                              .arg(to_qstring(service.name), to_qstring(currency_));
    add_labelled_field(make_price_spec(
        path_text(path), label, "h", [this, path] { return to_utf8(design_value(path)); },
        [this, label, path](const std::string& price) {
          return set_design_value(label, path, price);
        }));
  }
}

std::vector<QuoteSection::Quote> QuoteSection::list_quotes() const {
  const YamlValue& root = document_.load_result().root;
  std::vector<Quote> quotes;
  if (const YamlValue* const types = root.find("types")) {
    for (const auto& [name, type] : types->entries) {
      if (type.find("cost") != nullptr) quotes.push_back({{"types", name.text}});
    }
  }
  for (const TopologyComponent& component : topology().components) {
    const std::optional<YamlEntryLocation> entry = locate_entry(root, component.name);
    const bool is_hardware = component.is_network_node() && !component.spec->runs_on &&
                             !component.has_network_role(NetworkRole::client) &&
                             !component.failure_modes().empty();
    if (!entry || component.index_in_name_range > 0 || (!component.spec->cost && !is_hardware))
      continue;
    const KeyPath own{entry->section, entry->key};
    const bool has_own_price = find_node(root, path_below(own, {"cost", "buy"})) != nullptr ||
                               find_node(root, path_below(own, {"cost", "run"})) != nullptr;
    const KeyPath path =
        component.spec->type && !has_own_price ? KeyPath{"types", component.spec->type->name} : own;
    auto quote = std::ranges::find(quotes, path, &Quote::path);
    if (quote == quotes.end()) quote = quotes.insert(quote, {path});
    add_unique(quote->entries, own);
  }
  return quotes;
}

bool QuoteSection::is_placeholder(const Quote& quote) const {
  const YamlValue* const cost =
      find_node(document_.load_result().root, path_below(quote.path, {"cost"}));
  return cost != nullptr && std::ranges::any_of(cost->entries, [&](const MapEntry& price) {
           return is_placeholder_price(topology(), price.value.span);
         });
}

QStringList QuoteSection::row_keys() {
  QStringList keys{QString::number(has_placeholder_prices(topology()))};
  for (const Quote& quote : list_quotes()) {
    keys << path_text(quote.path) << QString::number(is_placeholder(quote));
    for (const KeyPath& entry : quote.entries) keys << path_text(entry);
  }
  return keys;
}

void QuoteSection::add_rows() {
  for (int column = 0; column < 4; ++column) grid().setColumnStretch(column, 1);
  add_heading(Planning::tr("2. Quotes"),
              has_placeholder_prices(topology())
                  ? Planning::tr("Some prices are placeholders. Type your quotes over them.")
                  : Planning::tr("The price of one, and how many you already own."));
  for (const Quote& quote : list_quotes()) {
    const int titles = next_row();
    const int row = titles + 1;
    grid().setRowMinimumHeight(titles, scaled_px(3 * kSpacing));
    if (is_placeholder(quote))
      add_label(Planning::tr("placeholder"), titles, 0, 1, FontSize::caption);
    add_label(Planning::tr("Price (%1)").arg(to_qstring(currency_)), titles, 1, 1,
              FontSize::caption);
    add_label(Planning::tr("Running cost a month"), titles, 2, 1, FontSize::caption);
    if (!quote.entries.empty()) add_label(Planning::tr("Owned"), titles, 3, 1, FontSize::caption);
    add_label(entry_label(quote.path), row, 0, 1, FontSize::large);
    add_price_field(quote, "buy", row, 1);
    add_price_field(quote, "run", row, 2);
    if (!quote.entries.empty()) add_owned_field(quote, row);
    add_size_fields(quote);
  }
}

void QuoteSection::add_price_field(const Quote& quote, const std::string& key, int row,
                                   int column) {
  const KeyPath path = path_below(quote.path, {"cost", key});
  const QString label = (key == "buy" ? Planning::tr("Purchase price of %1")
                                      : Planning::tr("Monthly running cost of %1"))
                            .arg(entry_label(quote.path));
  const auto write = [this, path, label, key, quote](const std::string& price) {
    return edit_design(Planning::tr("Set %1").arg(label), [&](EditableDocument& edit) {
      if (price.empty()) return erase_value_and_citation(edit, path);
      if (!set_uncited_value(edit, path, yaml_scalar(price, true))) return false;
      // Without a citation of its own, the price would inherit `placeholder` again. This fails if
      // one citation covers the whole `cost`, which then stays.
      edit.set(path_below(quote.path, {"cost", kCitationKey, key}), "quote");
      return true;
    });
  };
  add_field(make_price_spec(
                path_text(path), label, key == "buy" ? "" : "month",
                [this, path] { return to_utf8(design_value(path)); }, write),
            row, column);
}

void QuoteSection::add_owned_field(const Quote& quote, int row) {
  const QString label = Planning::tr("Owned %1").arg(entry_label(quote.path));
  const auto read = [this, quote] {
    int owned = 0;
    for (const KeyPath& entry : quote.entries)
      owned += design_value(path_below(entry, {"cost", "owned"})).toInt();
    return owned > 0 ? QString::number(owned) : QString();
  };
  const auto write = [this, quote, label](const QString& typed) {
    bool is_count = false;
    std::size_t left = typed.toUInt(&is_count);
    if (!is_count && !typed.isEmpty())
      return Planning::tr("“%1” is not a whole number.").arg(typed);
    return edit_design(Planning::tr("Set %1").arg(label), [&](EditableDocument& edit) {
      return std::ranges::all_of(quote.entries, [&](const KeyPath& entry) {
        const std::size_t owned = &entry == &quote.entries.back()
                                      ? left
                                      : std::min(left, members_of(entry.back()).size());
        left -= owned;
        const KeyPath path = path_below(entry, {"cost", "owned"});
        return owned > 0 ? edit.set(path, std::to_string(owned))
                         : erase_value_and_citation(edit, path);
      });
    });
  };
  add_field({"owned " + entry_label(quote.path), label, "0", read, write}, row, 3);
}

void QuoteSection::add_size_fields(const Quote& quote) {
  const std::array<DesignValue, 4> sizes{{{Planning::tr("Virtual CPUs"), {"room", "cpu"}},
                                          {Planning::tr("Memory"), {"room", "memory"}, "GB"},
                                          {Planning::tr("Disk bays"), {"room", "disks"}},
                                          {Planning::tr("Disk size"), {"disk_size"}, "TB"}}};
  const int row = next_row();
  int column = 1;
  for (const DesignValue& size : sizes) {
    const KeyPath path = path_below(quote.path, size.path);
    if (design_value(path).isEmpty() || column > 3) continue;
    add_label(size.label, row, column, 1, FontSize::caption);
    add_field(
        make_value_spec({entry_label(quote.path) + ": " + size.label, path, size.default_unit}),
        row + 1, column++);
  }
}

}  // namespace nines::gui
