#include "gui/live/history.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/lists.hpp"
#include "gui/live/design_changes.hpp"

namespace nines::gui {
namespace {

constexpr qint64 kVersionMergeWindow_ms = 10'000;
constexpr std::size_t kMaxVersions = 40;

std::vector<std::string> names_changed_by(const std::vector<DesignChange>& changes) {
  std::vector<std::string> names;
  for (const DesignChange& change : changes) append(names, change.element_names);
  return names;
}

}  // namespace

QString DesignVersion::name() const {
  if (!given_name.isEmpty()) return given_name;
  if (!changes.empty()) return summarise_changes(changes);
  return first_undo_index == 0 ? History::tr("As opened") : History::tr("First version");
}

History::History(Document& document) : document_(document) {
  connect(&document_, &Document::about_to_open, this, [this] { versions_.clear(); });
  connect(&document_, &Document::opened, this, [this] {
    versions_.clear();
    record();
  });
  connect(&document_.undo_stack(), &QUndoStack::indexChanged, this, &History::record);
}

void History::record() {
  const int index = document_.undo_stack().index();
  std::erase_if(versions_, [&](const DesignVersion& v) { return v.first_undo_index > index; });
  const LazilyCompiledTopologyPtr& topology = document_.validated_topology();
  if (!topology) return Q_EMIT changed();

  DesignVersion version{.id = next_id_++,
                        .topology = topology,
                        .yaml = document_.text(),
                        .first_undo_index = index,
                        .last_undo_index = index,
                        .edited_at_ms = document_.now_ms()};
  const auto is_as_last = [&] {
    return !versions_.empty() && versions_.back().topology->input_hash == topology->input_hash;
  };
  if (!versions_.empty() && !is_as_last()) {
    const DesignVersion& last = versions_.back();
    version.changes = diff_designs(*last.topology, *topology);
    // Either a part of the last version's edits was undone, or they go on.
    if (versions_.size() > 1 &&
        (index <= last.last_undo_index || continues_last_version(version.changes))) {
      version.id = last.id;
      version.given_name = last.given_name;
      version.first_undo_index = last.first_undo_index;
      versions_.pop_back();
      version.changes = diff_designs(*versions_.back().topology, *topology);
    }
  }
  if (is_as_last() || (!versions_.empty() && version.changes.empty())) {
    versions_.back().topology = topology;
    versions_.back().yaml = std::move(version.yaml);
    versions_.back().last_undo_index = index;
  } else {
    versions_.push_back(std::move(version));
  }
  if (versions_.size() > kMaxVersions) {  // the first stays, as what all others are compared with
    versions_[2].first_undo_index = versions_[1].first_undo_index;
    versions_[2].changes = diff_designs(*versions_[0].topology, *versions_[2].topology);
    versions_.erase(versions_.begin() + 1);
  }
  Q_EMIT changed();
}

/// True for further settings of the same elements, and for moves into a domain that is new.
bool History::continues_last_version(const std::vector<DesignChange>& changes) const {
  const DesignVersion& last = versions_.back();
  if (document_.now_ms() - last.edited_at_ms > kVersionMergeWindow_ms) return false;
  const std::vector<std::string> touched = names_changed_by(last.changes);
  const auto was_touched = [&](const std::string& name) { return contains(touched, name); };
  return std::ranges::all_of(changes, [&](const DesignChange& change) {
    return change.kind == DesignChange::Kind::changed &&
           (std::ranges::all_of(change.element_names, was_touched) ||
            (change.setting_key == "domain" && was_touched("domain:" + change.new_value)));
  });
}

void History::rename(int id, const QString& name) {
  const auto version = std::ranges::find(versions_, id, &DesignVersion::id);
  if (version == versions_.end()) return;
  version->given_name = name.trimmed();
  Q_EMIT changed();
}

void History::restore(int id) {
  const auto version = std::ranges::find(versions_, id, &DesignVersion::id);
  if (version == versions_.end()) return;
  versions_.back().edited_at_ms -= kVersionMergeWindow_ms + 1;  // the last version stays
  document_.replace_text(tr("Restore “%1”").arg(version->name()), std::string(version->yaml));
}

}  // namespace nines::gui
