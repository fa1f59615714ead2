#include "topologies/layout/key.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "engine/base/lists.hpp"
#include "topologies/language/names.hpp"
#include "topologies/layout/rows.hpp"
#include "topologies/layout/table_layout.hpp"

namespace nines {
namespace {

constexpr double kMinKeyWidth = 540.0;
constexpr double kKeySampleWidth = 56.0;
constexpr double kKeyTextGap = 10.0;
constexpr std::size_t kMaxSampleTextLength = 7;

class KeyBuilder {
 public:
  KeyBuilder(const Topology& topology, const TableLayout& layout, Point corner)
      : topology_(topology),
        layout_(layout),
        corner_(corner),
        width_(std::max(kMinKeyWidth, layout.bounds.right() - corner.x)) {}

  std::vector<KeyEntry> build() {
    for (std::size_t g = 0; g < topology_.groups.size(); ++g) add_copies(g);
    add_stream_labels();
    add_guests();
    if (!layout_.gauges.empty()) {
      add({.topic = KeyEntry::Topic::gauge,
           .chips = {sample_chip(Chip::Kind::gauge, "", std::nullopt)}});
      entries_.back().chips.front().gauge_share = 0.5;
    }
    if (contains(layout_.state.is_absent, true)) {
      add({.topic = KeyEntry::Topic::absent,
           .chips = {sample_chip(Chip::Kind::unplaced_guest, "", std::nullopt)}});
    }
    return std::move(entries_);
  }

 private:
  void add(KeyEntry entry, double sample_width = kKeySampleWidth, double lines = 1) {
    entry.box = {corner_.x, corner_.y, width_, lines * kKeyLineHeight};
    entry.text_box = entry.box;
    entry.text_box.x += sample_width + kKeyTextGap;
    entry.text_box.width -= sample_width + kKeyTextGap;
    corner_.y = entry.box.bottom() + 4;
    entries_.push_back(std::move(entry));
  }

  Chip sample_chip(Chip::Kind kind, std::string text, std::optional<std::size_t> group) const {
    return {
        kind, std::move(text), group, {}, {}, {corner_.x, corner_.y, kKeySampleWidth, kChipHeight}};
  }

  /// Adds two chips of the first shard of group `g`, and an arrow if the group has no others.
  void add_copies(std::size_t g) {
    const TopologyGroup& group = topology_.groups[g];
    const auto replicated =
        std::ranges::find(layout_.replicated_groups, g, &ReplicatedGroup::group);
    const bool has_arrow =
        replicated != layout_.replicated_groups.end() && replicated->shares_members;
    if (group.shard ? group.shard->index > 0 : !has_arrow) return;
    const bool has_primary =
        replicated != layout_.replicated_groups.end() && replicated->has_primary();
    const std::string number = number_in_family(group.name, group.declared_name());
    const double sample_width = has_arrow ? 2 * 24 + kStreamLabelWidth : kKeySampleWidth;
    const double lines = has_arrow ? 3 : 2;
    const double y = corner_.y + lines * kKeyLineHeight / 2 + (has_arrow ? 6 : 0);
    KeyEntry entry{.topic = KeyEntry::Topic::copies, .subject = g};
    entry.chips = {
        sample_chip(has_primary ? Chip::Kind::primary_copy : Chip::Kind::copy, number, g),
        sample_chip(Chip::Kind::copy, number, g)};
    entry.chips[0].box = box_around({corner_.x + 12, y}, 24, kChipHeight);
    entry.chips[1].box = box_around({corner_.x + sample_width - 12, y}, 24, kChipHeight);
    if (has_arrow) {
      entry.stream = list_streams(topology_, *replicated, layout_.state.groups[g].primary).front();
      entry.stream->name = implicit_replication_stream_name(group.declared_name(), "*");
      entry.line = {{entry.chips[0].box.right(), y}, {entry.chips[1].box.x, y}};
    }
    add(std::move(entry), sample_width, lines);
  }

  void add_stream_labels() {
    std::set<DrawnReplication> modes;
    std::map<std::tuple<bool, int, int>, StreamLabel> partial_acknowledgements;
    for (const ReplicatedGroup& group : layout_.replicated_groups) {
      for (const ReplicationStream& stream :
           list_streams(topology_, group, layout_.state.groups[group.group].primary)) {
        const StreamLabel& label = stream.label;
        modes.insert(label.mode);
        if (label.out_of > 0)
          partial_acknowledgements[{label.is_quorum, label.needed, label.out_of}] = label;
      }
    }
    const auto add_arrow = [&](KeyEntry::Topic topic, const StreamLabel& label) {
      const double y = corner_.y + kKeyLineHeight / 2;
      add({.topic = topic,
           .label = label,
           .line = {{corner_.x, y}, {corner_.x + kKeySampleWidth, y}}});
    };
    for (const DrawnReplication mode : modes) add_arrow(KeyEntry::Topic::mode, {mode});
    for (const auto& entry : partial_acknowledgements)
      add({.topic = KeyEntry::Topic::acknowledgements, .label = entry.second});
  }

  void add_guests() {
    const std::map<std::size_t, std::size_t> groups = first_group_by_component(topology_);
    std::set<std::string> families;
    std::map<std::pair<bool, std::optional<std::size_t>>, std::size_t> entry_by_behaviour;
    for (std::size_t c = 0; c < topology_.components.size(); ++c) {
      const TopologyComponent& guest = topology_.components[c];
      if (guest.candidate_hosts.empty() || guest.is_fleet()) continue;
      const std::string family = name_without_numbering(guest.name);
      if (!families.insert(family).second) continue;
      const auto [known, is_new] = entry_by_behaviour.try_emplace(
          {is_pinned_to_host(guest), guest.scheduler_group}, entries_.size());
      if (!is_new) {
        ++entries_[known->second].other_family_count;
        continue;
      }
      const auto group = groups.find(c);
      add({.topic = KeyEntry::Topic::guests,
           .subject = c,
           .chips = {sample_chip(
               Chip::Kind::guest, family.size() <= kMaxSampleTextLength ? family : "",
               group == groups.end() ? std::nullopt : std::optional(group->second))}},
          kKeySampleWidth, 2);
    }
  }

  const Topology& topology_;
  const TableLayout& layout_;
  Point corner_;  ///< of the next entry
  double width_;
  std::vector<KeyEntry> entries_;
};

}  // namespace

std::vector<KeyEntry> make_key(const Topology& topology, const TableLayout& layout, Point corner) {
  return KeyBuilder(topology, layout, corner).build();
}

}  // namespace nines
