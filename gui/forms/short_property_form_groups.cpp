// The short form of a group and of a replication stream: replication, detection and failover.
#include <algorithm>
#include <map>

#include <QScopedValueRollback>

#include "engine/base/lists.hpp"
#include "gui/diagram/diagram.hpp"
#include "gui/document/problem_text.hpp"
#include "gui/forms/short_property_form.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/style.hpp"
#include "models/mechanisms/failover/detection.hpp"
#include "topologies/document/inputs.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/default_settings.hpp"

namespace nines::gui {
namespace {

ShortPropertyForm::Choices replication_mode_choices() {
  return {{ShortPropertyForm::tr("Asynchronous"), "asynchronous"},
          {ShortPropertyForm::tr("Synchronous"), "synchronous"},
          {ShortPropertyForm::tr("Semi-synchronous"), "semi_synchronous"},
          {ShortPropertyForm::tr("In-sync set"), "in_sync_set"},
          {ShortPropertyForm::tr("Snapshots"), "periodic"}};
}

bool waits_for_replica(const ReplicaFeed& feed) {
  return feed.mode() == "synchronous" || feed.mode() == "semi_synchronous" ||
         feed.mode() == "in_sync_set";
}

/// Returns the key that says how far the replica is behind; "" if it never is.
std::string lag_key_of(const ReplicaFeed& feed) {
  return waits_for_replica(feed) ? "" : feed.mode() == "periodic" ? "every" : "lag";
}

QString consequence_of_mode(const ReplicaFeed& feed) {
  if (feed.mode() == "periodic")
    return ShortPropertyForm::tr("A failover loses the writes since the last snapshot.");
  if (!waits_for_replica(feed))
    return ShortPropertyForm::tr("A failover loses the writes within the lag.");
  if (feed.mode() == "in_sync_set") {
    return ShortPropertyForm::tr(
        "Writes wait for a lost replica until it is dropped from the in-sync set.");
  }
  const bool stops_waiting = feed.mode() == "semi_synchronous" ||
                             feed.group->source->map("replication").has("degrade_after");
  return stops_waiting
             ? ShortPropertyForm::tr(
                   "Writes wait for the replica. After the wait limit they go on without it, "
                   "and can then be lost.")
             : ShortPropertyForm::tr(
                   "No write is lost in a failover, but writes stop while a replica that "
                   "they need is down.");
}

/// Returns a text such as "far-1: asynchronous, 200 ms".
QString summary_of_feed(const ReplicaFeed& feed) {
  const ShortPropertyForm::Choices modes = replication_mode_choices();
  QString text =
      to_qstring(feed.replica->name) + ": " +
      std::ranges::find(modes, feed.mode(), &ShortPropertyForm::Choice::value)->label.toLower();
  const std::string key = lag_key_of(feed);
  if (!key.empty() && feed.settings_defining(key).is_explicit(key))
    text += ", " + format_duration(feed.settings_defining(key).distribution(key)->mean());
  return text;
}

/// Returns the methods of detection that the group's policy accepts.
ShortPropertyForm::Choices detection_choices(const TopologyGroup& group,
                                             const std::string& current) {
  ShortPropertyForm::Choices choices{{ShortPropertyForm::tr("Instant"), "perfect"},
                                     {ShortPropertyForm::tr("Timeout"), "delay"},
                                     {ShortPropertyForm::tr("Health checks"), "health_check"},
                                     {ShortPropertyForm::tr("Heartbeats"), "heartbeat"},
                                     {QStringLiteral("VRRP"), "vrrp"},
                                     {ShortPropertyForm::tr("Failed requests"), "passive"},
                                     {QStringLiteral("DNS"), "dns"}};
  const bool has_roles = group.policy->has_active_standby_roles;
  std::erase_if(choices, [&](const ShortPropertyForm::Choice& choice) {
    if (choice.value == current) return false;
    if (choice.value == "vrrp") return !has_roles || group.policy->uses_replication_streams;
    if (choice.value == "heartbeat") return !has_roles;
    return (choice.value == "passive" || choice.value == "dns") &&
           find_parameter(group.policy->schema, "balance") == nullptr;
  });
  if (std::ranges::count(choices, current, &ShortPropertyForm::Choice::value) == 0)
    choices.push_back({to_qstring(current), current});  // a misspelt method
  return choices;
}

/// Returns the method that an invalid `detection` names, such as one with a mistyped timer.
std::string detection_method_as_written(const YamlValue* detection) {
  if (detection == nullptr) return {};
  const auto method = std::ranges::find_if(
      detection->entries, [](const MapEntry& entry) { return entry.key.text != kCitationKey; });
  return method == detection->entries.end() ? detection->text : method->key.text;
}

/// Returns the feed's value of `key` as written, also if it is invalid; "" if it is not set.
std::string feed_value_as_written(const YamlValue& root, const ReplicaFeed& feed,
                                  const std::string& key) {
  const bool is_own = feed.stream != nullptr && feed.stream->source->has_or_invalid(key);
  const Settings& settings = is_own ? *feed.stream->source : feed.settings_defining(key);
  if (settings.is_explicit(key)) return settings.at(key).source_text;
  const auto entry = locate_entry(root, is_own ? feed.stream->name : feed.group->declared_name());
  if (!entry || !settings.is_invalid(key)) return {};
  const YamlValue* const node =
      find_node(root, is_own ? KeyPath{entry->section, entry->key, key}
                             : KeyPath{entry->section, entry->key, "replication", key});
  return node == nullptr ? std::string() : node->text;
}

/// Returns the keys that decide how long a method of detection takes.
std::vector<std::string> main_timer_keys(const std::string& method) {
  static const std::map<std::string, std::vector<std::string>> kKeys{
      {"delay", {"down"}},
      {"health_check", {"interval", "fall"}},
      {"heartbeat", {"interval", "misses"}},
      {"vrrp", {"advertisement"}},
      {"passive", {"errors"}},
      {"dns", {"ttl"}}};
  return kKeys.contains(method) ? kKeys.at(method) : std::vector<std::string>{};
}

/// Sets the timer at `path`: groups, group, "detection", method, key.
bool set_detection_timer(EditableDocument& edit, const KeyPath& path, const std::string& value) {
  const KeyPath detection(path.begin(), path.begin() + 3);
  const std::string& method = path[3];
  if (value.empty()) {
    return erase_value_and_citation(edit, path) &&
           (edit.find(detection) != nullptr || edit.set(detection, method));
  }
  // A method without timers is written as one word, which leaves no place for a key.
  const YamlValue* const node = edit.find(detection);
  const bool is_map = node != nullptr && node->kind == YamlValue::Kind::map;
  return (is_map || edit.set(detection, "{" + method + ": {}}")) &&
         set_uncited_value(edit, path, yaml_scalar(value, true));
}

}  // namespace

void ShortPropertyForm::add_group_rows(const TopologyGroup& group, const KeyPath& path) {
  add_title(to_qstring(group.declared_name()), describe_redundancy(group));
  if (group.policy == nullptr) return;
  if (find_parameter(group.policy->schema, "min_healthy") != nullptr)
    add_value_row({path[0], path[1], "min_healthy"}, group.source.get(), "1");
  for (const char* key : {"write_quorum", "read_quorum"}) {
    const bool is_refused =
        key == std::string("write_quorum") && group.source->has("dynamic_quorum");
    if (find_parameter(group.policy->schema, key) != nullptr && !is_refused)
      add_value_row({path[0], path[1], key}, group.source.get(), tr("majority"));
  }
  add_group_capacity_row(group);
  if (can_choose_primary(group)) {
    const Topology& topology = document_.displayed_topology();
    std::vector<ComponentOrGroupRef> members = group.members;
    std::ranges::sort(members);  // keeps the list in one order, whichever member is the primary
    Choices choices;
    for (const ComponentOrGroupRef member : members)
      choices.push_back({to_qstring(topology.name_of(member)), topology.name_of(member)});
    add_choice_row(group.policy->uses_replication_streams ? tr("Primary") : tr("Active"), "primary",
                   choices, topology.name_of(group.members.front()),
                   [name = group.name](EditableDocument& edit, const std::string& member) {
                     return make_primary(edit, name, member);
                   });
  }
  if (has_replica_feeds(group)) add_replication_rows(group, path);
  if (group.source->has_or_invalid("detection")) add_failover_rows(group, path);
  add_group_failure_rows(group);
}

/// Sets the capacity of all members, since one without a capacity would be unlimited.
void ShortPropertyForm::add_group_capacity_row(const TopologyGroup& group) {
  const Topology& topology = document_.displayed_topology();
  std::vector<std::string> names;
  std::set<std::string> capacities;
  for (const ComponentOrGroupRef ref : group.members_across_shards()) {
    if (ref.is_group || !topology.components[ref.index].has_network_role(NetworkRole::end_point))
      return;
    names.push_back(topology.name_of(ref));
    capacities.insert(topology.components[ref.index].spec->capacity_per_s.text);
  }
  if (names.size() < 2) return;
  const QString label = tr("Capacity of each");
  QLineEdit* const field =
      make_line_edit({"groups", group.declared_name(), "capacity"}, label,
                     capacities.size() == 1 ? to_qstring(*capacities.begin()) : QString());
  field->setPlaceholderText(capacities.size() == 1 ? tr("e.g. 250/s") : tr("Mixed"));
  add_labelled_row(label, field);
}

void ShortPropertyForm::add_replication_rows(const TopologyGroup& group, const KeyPath& path) {
  const std::vector<ReplicaFeed> feeds = replica_feeds(document_.displayed_topology(), group);
  if (feeds.empty()) return;
  add_section_title(tr("Replication"));
  const bool is_mixed = std::ranges::any_of(
      feeds, [&](const ReplicaFeed& feed) { return feed.mode() != feeds.front().mode(); });
  Choices modes = replication_mode_choices();
  if (is_mixed) modes.insert(modes.begin(), {tr("Mixed"), ""});
  add_choice_row(tr("Mode"), "replication-mode", modes, is_mixed ? "" : feeds.front().mode(),
                 [name = group.declared_name()](EditableDocument& edit, const std::string& mode) {
                   return mode.empty() || set_replication_mode(edit, name, mode);
                 });
  const std::string key = lag_key_of(feeds.front());
  const bool shares_lag = std::ranges::none_of(feeds, [&](const ReplicaFeed& feed) {
    return feed.stream != nullptr && feed.stream->source->has_or_invalid(key);
  });
  if (!is_mixed && !key.empty() && shares_lag) {
    const KeyPath lag_path{path[0], path[1], "replication", key};
    add_lag_row(feeds.front(), [lag_path, mode = feeds.front().mode()](EditableDocument& edit,
                                                                       const std::string& value) {
      // Write the mode too, because `replication` must not become empty.
      return edit.set({lag_path[0], lag_path[1], "replication", "mode"}, mode) &&
             write_typed_value(edit, lag_path, value);
    });
  }
  const auto waiting = std::ranges::find_if(feeds, waits_for_replica);
  if (waiting != feeds.end()) {
    add_value_row({path[0], path[1], "replication", "degrade_after"},
                  &group.source->map("replication"),
                  waiting->mode() == "synchronous"   ? tr("no limit")
                  : waiting->mode() == "in_sync_set" ? tr("detection time")
                                                     : "10s");
  }
  add_write_rate_row(group);
  if (!is_mixed) add_note(consequence_of_mode(feeds.front()));
  if (group.shard || (feeds.size() == 1 && feeds.front().stream == nullptr)) return;
  for (const ReplicaFeed& feed : feeds)
    add_selection_link(summary_of_feed(feed), to_qstring(feed.arrow_name()));
}

void ShortPropertyForm::add_lag_row(const ReplicaFeed& feed, const ValueWriter& write) {
  const std::string key = lag_key_of(feed);
  const QString label = key == "lag" ? field_label(key) : tr("Snapshot every");
  QLineEdit* const field = make_line_edit(
      {"groups", feed.group->declared_name(), "replication", key}, label,
      to_qstring(feed_value_as_written(document_.load_result().root, feed, key)), {}, write);
  field->setPlaceholderText(key == "lag" ? "0s" : "");
  add_labelled_row(label, field);
}

/// Lost writes can be counted only if a service sends writes, so their rate is shown here too.
void ShortPropertyForm::add_write_rate_row(const TopologyGroup& group) {
  const Topology& topology = document_.displayed_topology();
  const auto index = static_cast<std::size_t>(&group - topology.groups.data());
  const auto service = std::ranges::find_if(
      topology.services, [&](const TopologyService& s) { return contains(s.groups(), index); });
  if (service != topology.services.end()) add_workload_row(*service, "writes", tr("e.g. 20/s"));
}

void ShortPropertyForm::add_failover_rows(const TopologyGroup& group, const KeyPath& path) {
  add_section_title(tr("When a member fails"));
  const bool is_valid = group.source->has("detection");
  const std::string method =
      is_valid ? group.source->chosen_alternative("detection")
               : detection_method_as_written(
                     find_node(document_.load_result().root, {path[0], path[1], "detection"}));
  add_choice_row(field_label("detection"), "detection", detection_choices(group, method), method,
                 [name = group.declared_name()](EditableDocument& edit, const std::string& chosen) {
                   return set_detection_method(edit, name, chosen);
                 });
  for (const std::string& key : main_timer_keys(method)) {
    const KeyPath timer_path{path[0], path[1], "detection", method, key};
    const Settings* const timers = is_valid ? &group.source->map("detection").map(method) : nullptr;
    add_value_row(timer_path, timers,
                  is_valid && timers->has(key) ? to_qstring(timers->at(key).source_text) : "", {},
                  [timer_path](EditableDocument& edit, const std::string& value) {
                    return set_detection_timer(edit, timer_path, value);
                  });
  }
  if (!group.source->has_or_invalid("failover")) return;
  const KeyPath failover_path{path[0], path[1], "failover"};
  add_value_row(failover_path, group.source.get(), "0s", {},
                [failover_path](EditableDocument& edit, const std::string& value) {
                  // `failover` requires an explicit `detection`, so store the displayed method.
                  const KeyPath detection{failover_path[0], failover_path[1], "detection"};
                  return (value.empty() || edit.find(detection) != nullptr ||
                          edit.set(detection, "perfect")) &&
                         write_typed_value(edit, failover_path, value);
                });
  if (group.members.size() < 2) return;
  const DistributionPtr delay =
      document_.validated_topology() && !detects_by_failed_requests(group.spec)
          ? detection_of(group.spec, group.members.size())
                .detection_delay(1, ObservedSymptom::silent)
          : nullptr;
  const double total_s =
      delay ? delay->mean() + group.source->distribution("failover")->mean() : 0.0;
  add_note(!delay ? QString()
           : total_s > 0
               ? tr("If a host goes down, another member takes over after %1 on average.")
                     .arg(format_duration(total_s))
               : tr("Another member takes over in no time, so the results are too optimistic."));
}

void ShortPropertyForm::add_stream_rows(const ReplicaFeed& feed) {
  const Topology& topology = document_.displayed_topology();
  const std::string replica = feed.replica->name;
  const std::string& sender = feed.stream != nullptr && feed.stream->replication_source
                                  ? topology.components[*feed.stream->replication_source].name
                                  : topology.name_of(feed.group->members.front());
  add_title(to_qstring(sender == replica ? "→ " + replica : sender + " → " + replica),
            tr("replication stream"));
  add_choice_row(tr("Mode"), "replication-mode", replication_mode_choices(), feed.mode(),
                 [replica](EditableDocument& edit, const std::string& mode) {
                   return set_replica_mode(edit, replica, mode);
                 });
  if (const std::string key = lag_key_of(feed); !key.empty()) {
    add_lag_row(feed, [replica, key](EditableDocument& edit, const std::string& value) {
      return set_replica_value(edit, replica, key, value.empty() ? "" : yaml_scalar(value, true));
    });
  }
  add_note(consequence_of_mode(feed));
  const std::string& group = feed.group->declared_name();
  // In a group with synchronous replicas, `stale_promotion` controls asynchronous promotion.
  if (!waits_for_replica(feed) && feed.group->source->has("stale_promotion") &&
      std::ranges::any_of(replica_feeds(topology, *feed.group), waits_for_replica)) {
    Choices choices{{tr("Never"), "never"}, {tr("At once"), "at_once"}};
    const std::string current = feed.group->spec.counts_lag_as_stale()
                                    ? feed.group->source->chosen_alternative("stale_promotion")
                                    : "never";
    if (current == "after" || current == "within") {
      const QString time =
          to_qstring(feed.group->source->map("stale_promotion").at(current).source_text);
      choices.push_back(
          {(current == "after" ? tr("After %1") : tr("Up to %1 behind")).arg(time), current});
    }
    add_choice_row(tr("Promote"), "stale-promotion", choices, current,
                   [group](EditableDocument& edit, const std::string& chosen) {
                     return split_from_name_range(edit, group) &&
                            write_typed_value(edit, {"groups", group, "stale_promotion"},
                                              chosen == "never" ? "" : chosen);
                   });
    add_note(tr("When a lagging replica may become the primary, if no synchronous one is left."));
  }
  add_selection_link(tr("Settings of group %1").arg(to_qstring(group)), to_qstring(group));
  if (feed.stream != nullptr) {
    if (const auto location = locate_entry(document_.load_result().root, feed.stream->name))
      add_failure_rows(*feed.stream, {location->section, location->key});
  }
}

/// Applies an edit from the form. If the form shows a replication stream, it keeps showing it,
/// although the arrow is renamed when the replica gets or loses an entry under `streams`.
void ShortPropertyForm::apply_form_edit(const QString& description,
                                        const std::function<bool(EditableDocument&)>& edit) {
  const std::optional<ReplicaFeed> feed = selected_feed();
  if (!feed) return void(document_.apply_edit(description, edit));
  {
    const QScopedValueRollback pin(pinned_replica_, feed->replica->name);
    document_.apply_edit(description, edit);
    if (const auto edited = selected_feed()) selected_names_ = {to_qstring(edited->arrow_name())};
  }
  Q_EMIT selection_requested(QString(selected_names_.front()));
}

std::optional<ReplicaFeed> ShortPropertyForm::selected_feed() const {
  const Topology& topology = document_.displayed_topology();
  if (!pinned_replica_.empty()) return find_replica_feed(topology, pinned_replica_);
  if (selected_names_.size() != 1) return std::nullopt;
  const std::string name = to_utf8(selected_names_.front());
  std::optional<ReplicaFeed> feed = find_replica_feed(topology, name);
  return feed && feed->arrow_name() == name ? feed : std::nullopt;
}

}  // namespace nines::gui
