#include "gui/plan/objective_section.hpp"

#include <algorithm>
#include <utility>

#include <QCheckBox>

#include "engine/base/lists.hpp"
#include "gui/plan/planning_text.hpp"
#include "gui/plan/price_section.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/features/replication/fill.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::gui {
namespace {

TypedValue read_duration_objective(const QString& typed) { return read_typed_duration(typed); }

TypedValue read_yearly_count_limit(const QString& typed) {
  std::string number = to_utf8(QString(typed).remove(','));
  if (parse_number(number).value.value_or(0.0) > 0) return {.text = std::move(number)};
  return {.error = Planning::tr("“%1” is not a number above 0.").arg(typed)};
}

}  // namespace

void ObjectiveSection::reset() {
  search_limits_.clear();
  PlanSection::reset();
}

bool ObjectiveSection::has_request_rate() const {
  return std::ranges::any_of(topology().services, &TopologyService::has_workload);
}

std::vector<KeyPath> ObjectiveSection::objective_paths(const std::string& key) const {
  std::vector<KeyPath> paths;
  for (const TopologyService& service : topology().services) {
    const KeyPath path{"services", service.name, "objectives", key};
    if (!design_value(path).isEmpty()) paths.push_back(path);
  }
  if (paths.size() < topology().services.size()) paths.insert(paths.begin(), {"objectives", key});
  return paths;
}

QStringList ObjectiveSection::row_keys() {
  if (!has_request_rate()) search_limits_.erase("response_time_s");
  if (!may_lose_writes(topology())) search_limits_.erase("lost_writes_per_year");
  QStringList keys{QString::number(is_short_),
                   QString::number(compute_fill(topology()).empty()),
                   QString::number(topology().rules.forbids_spofs),
                   QString::number(may_lose_writes(topology())),
                   QString::number(has_request_rate()),
                   QString::number(design_value({"objectives", "rpo_time"}).isEmpty())};
  for (const char* key : {"availability", "rto"}) {
    for (const KeyPath& path : objective_paths(key)) keys << to_qstring(join(path, "."));
  }
  return keys;
}

void ObjectiveSection::add_rows() {
  grid().setColumnStretch(0, 3);
  grid().setColumnStretch(1, 2);
  add_heading(Planning::tr("3. Objectives"),
              Planning::tr("What a design must meet. Saved with the design."));
  add_objective_rows("availability", Planning::tr("Minimum availability"), "99.99 %",
                     read_typed_availability);
  add_objective_rows("rto", Planning::tr("Longest outage (RTO)"), "15min", read_duration_objective);
  if (may_lose_writes(topology())) {
    add_objective_rows("rpo", Planning::tr("Writes lost at once (RPO)"), Planning::tr("0 or 5min"),
                       [this](const QString& typed) {
                         TypedValue rpo = read_typed_rpo(typed);
                         const bool counts_writes =
                             parse_quantity(rpo.text, Dimension::writes).value.has_value();
                         if (counts_writes && !has_write_rate(topology()))
                           rpo.error = Planning::tr("Enter the writes per second first.");
                         return rpo;
                       });
  }
  if (!design_value({"objectives", "rpo_time"}).isEmpty()) {
    add_objective_rows("rpo_time", Planning::tr("Data loss window (RPO)"), "5min",
                       read_duration_objective);
  }
  add_rule_rows();
  if (is_short_) return;
  add_heading(Planning::tr("Further limits"), Planning::tr("Optional, and for this search only."));
  add_search_limit_row("outages_per_year", Planning::tr("Max outages per year"), "2");
  if (may_lose_writes(topology()))
    add_search_limit_row("lost_writes_per_year", Planning::tr("Max lost writes per year"), "100");
  if (has_request_rate())
    add_search_limit_row("response_time_s", Planning::tr("Max response time"), "200ms");
}

void ObjectiveSection::add_rule_rows() {
  const auto with_unit = [](const char* unit) {
    return [unit](const QString& typed) {
      return TypedValue{to_utf8(typed) + (typed.back().isDigit() ? unit : "")};
    };
  };
  add_objective_rows("spare_hosts", Planning::tr("Spare hosts (1 for N+1)"), "1", with_unit(""));
  if (!compute_fill(topology()).empty())
    add_objective_rows("utilisation", Planning::tr("Fill limit"), "80 %", with_unit(" %"));
  const KeyPath budget{"objectives", "budget"};
  const QString label = Planning::tr("Budget (%1)").arg(to_qstring(currency_));
  add_labelled_field(make_price_spec(
      "budget", label, "", [this, budget] { return to_utf8(design_value(budget)); },
      [this, label, budget](const std::string& price) {
        return set_design_value(label, budget, price);
      }));
  auto* no_spof = new QCheckBox(Planning::tr("No single point of failure"));
  no_spof->setObjectName("no_spof");
  no_spof->setChecked(topology().rules.forbids_spofs);
  grid().addWidget(no_spof, next_row(), 0, 1, -1);
  register_control(no_spof);
  connect(no_spof, &QCheckBox::clicked, this, [this, no_spof](bool is_checked) {
    set_design_value(no_spof->text(), {"objectives", "no_spof"}, is_checked ? "true" : "");
  });
}

void ObjectiveSection::add_objective_rows(const std::string& key, const QString& label,
                                          const QString& example,
                                          const std::function<TypedValue(const QString&)>& parse) {
  const std::vector<KeyPath> paths = objective_paths(key);
  for (const KeyPath& path : paths) {
    const bool names_service = path.front() == "services" && topology().services.size() > 1;
    const QString service = names_service ? to_qstring(path[1]) : QString();
    const QString row_label = names_service ? service + ": " + label : label;
    add_labelled_field({(to_qstring(key) + " " + service).trimmed(), row_label,
                        Planning::tr("e.g. %1").arg(example),
                        [this, path] { return design_value(path).remove(" writes"); },
                        [this, path, row_label, parse](const QString& typed) {
                          const TypedValue value = typed.isEmpty() ? TypedValue{} : parse(typed);
                          return value.error.isEmpty()
                                     ? set_design_value(row_label, path, value.text)
                                     : value.error;
                        }});
  }
}

void ObjectiveSection::add_search_limit_row(const std::string& key, const QString& label,
                                            const QString& example) {
  const auto parse = key == "response_time_s" ? read_duration_objective : read_yearly_count_limit;
  add_labelled_field({to_qstring(key), label, Planning::tr("e.g. %1").arg(example),
                      [this, key] {
                        return search_limits_.contains(key) ? to_qstring(search_limits_.at(key))
                                                            : QString();
                      },
                      [this, key, parse](const QString& typed) {
                        search_limits_.erase(key);
                        if (typed.isEmpty()) return QString();
                        if (key == "lost_writes_per_year" && !has_write_rate(topology()))
                          return Planning::tr("Enter the writes per second first.");
                        TypedValue value = parse(typed);
                        if (value.error.isEmpty()) search_limits_[key] = value.text;
                        return value.error;
                      }});
}

}  // namespace nines::gui
