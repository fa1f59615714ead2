#include "gui/live/design_changes.hpp"

#include <algorithm>

#include "gui/style/formatting.hpp"
#include "studies/report/format/key_labels.hpp"
#include "topologies/editing/design_diff.hpp"
#include "topologies/editing/operations/alternatives.hpp"

namespace nines::gui {
namespace {

/// Converts a `DesignChange::setting_key` to words: "failures.disk.mttf" becomes "disk time to
/// failure".
QString changed_setting_label(const std::string& setting_key) {
  QStringList path = to_qstring(setting_key).split('.');
  const std::string key = to_utf8(path.takeLast());
  // The label of a key, or the name of a failure mode, already says what these would.
  static const QStringList kImpliedOwners{"cost", "workload", "replication", "failures"};
  if (!path.isEmpty() && kImpliedOwners.contains(path.front())) path.removeFirst();
  path << to_qstring(report::key_label(ui_localiser(), key));
  return path.join(' ').replace('_', ' ');
}

QString replication_modes_label(const std::vector<std::string>& modes) {
  QStringList labels;
  for (const std::string& mode : modes) {
    labels << (mode == "synchronous"        ? Comparing::tr("synchronous")
               : mode == "asynchronous"     ? Comparing::tr("asynchronous")
               : mode == "semi_synchronous" ? Comparing::tr("semi-synchronous")
               : mode == "in_sync_set"      ? Comparing::tr("in-sync set")
                                            : Comparing::tr("snapshot"));
  }
  return labels.join('/');
}

QStringList describe_replication_mode_changes(const Topology& baseline, const Topology& other) {
  QStringList lines;
  for (const TopologyGroup& group : other.groups) {
    const auto before = std::ranges::find(baseline.groups, group.name, &TopologyGroup::name);
    if (before == baseline.groups.end()) continue;
    const QString old_modes = replication_modes_label(replication_modes(baseline, *before));
    const QString new_modes = replication_modes_label(replication_modes(other, group));
    if (old_modes == new_modes || old_modes.isEmpty() || new_modes.isEmpty()) continue;
    lines << Comparing::tr("%1: %2 replication instead of %3.")
                 .arg(to_qstring(group.declared_name()), new_modes, old_modes);
  }
  lines.removeDuplicates();  // each shard is a group
  return lines;
}

/// True for the replication mode, and for a setting that was dropped with the old mode.
bool follows_from_replication_mode(const DesignChange& change) {
  const std::string& key = change.setting_key;
  return key == "mode" || key == "replication.mode" ||
         (change.new_value.empty() &&
          (key.starts_with("replication.") || key == "lag" || key == "delay"));
}

QString describe_one_change(const DesignChange& change) {
  const QString names = format_element_names(change.element_names);
  if (change.kind == DesignChange::Kind::removed) return Comparing::tr("Removed: %1.").arg(names);
  if (change.kind == DesignChange::Kind::added) return Comparing::tr("Added: %1.").arg(names);
  const QString setting = changed_setting_label(change.setting_key);
  const QString new_value = to_qstring(change.new_value);
  if (new_value.isEmpty()) return Comparing::tr("%1: %2 is not set.").arg(names, setting);
  if (change.old_value.empty()) return QStringLiteral("%1: %2 %3.").arg(names, setting, new_value);
  return Comparing::tr("%1: %2 %3 instead of %4.")
      .arg(names, setting, new_value, to_qstring(change.old_value));
}

}  // namespace

QString summarise_changes(const std::vector<DesignChange>& changes) {
  // A component stands for the links and streams that come and go with it.
  const auto name_in = [](const DesignChange& change) {
    const std::size_t others = change.element_names.size() - 1;
    return display_name(change.element_names.front()) +
           (others > 0 ? QStringLiteral(" +%1").arg(others) : "");
  };
  const auto added = std::ranges::find(changes, DesignChange::Kind::added, &DesignChange::kind);
  const auto removed = std::ranges::find(changes, DesignChange::Kind::removed, &DesignChange::kind);
  const auto is_of_component = [&](auto change) {
    return change != changes.end() && !change->element_names.front().contains("--");
  };
  if (is_of_component(added) && is_of_component(removed))
    return display_name(removed->element_names.front()) + " → " + name_in(*added);
  if (added != changes.end() && !is_of_component(removed))
    return Comparing::tr("Added %1").arg(name_in(*added));
  if (removed != changes.end()) return Comparing::tr("Removed %1").arg(name_in(*removed));
  const auto set = std::ranges::find_if_not(changes, &std::string::empty, &DesignChange::new_value);
  const DesignChange& change = set != changes.end() ? *set : changes.front();
  const QString name = name_in(change);
  const auto mode = std::ranges::find(changes, "replication.mode", &DesignChange::setting_key);
  if (mode != changes.end() && !mode->new_value.empty())
    return name + ": " + replication_modes_label({mode->new_value});
  return QStringLiteral("%1: %2 %3")
      .arg(name, changed_setting_label(change.setting_key), to_qstring(change.new_value))
      .trimmed();
}

QString format_element_names(std::vector<std::string> names) {
  for (std::string& name : names) name = to_utf8(display_name(name));
  return to_qstring(report::Localiser(ui_language()).join_names(names));
}

QStringList describe_setting_changes(const Topology& baseline, const Topology& other,
                                     std::size_t max_changes) {
  QStringList lines = describe_replication_mode_changes(baseline, other);
  std::vector<DesignChange> changes = diff_designs(baseline, other);
  if (!lines.isEmpty()) std::erase_if(changes, follows_from_replication_mode);
  // The settings of a group come and go with its members, and say less than those do.
  if (!changes.empty() && changes.front().kind != DesignChange::Kind::changed) {
    std::erase_if(changes, [](const DesignChange& change) {
      return change.section == "groups" && (change.old_value.empty() || change.new_value.empty());
    });
  }
  for (const DesignChange& change : changes) lines << describe_one_change(change);
  if (lines.isEmpty()) {
    return {baseline.input_hash == other.input_hash
                ? Comparing::tr("The designs are identical.")
                : Comparing::tr("The components have the same settings, but are connected or "
                                "used differently.")};
  }
  const qsizetype others = lines.size() - static_cast<qsizetype>(max_changes);
  if (others <= 0) return lines;
  lines.resize(static_cast<qsizetype>(max_changes));
  return lines << Comparing::tr("Other changed values: %1.").arg(others);
}

}  // namespace nines::gui
