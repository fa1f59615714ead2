#include "models/policies/raid_array.hpp"

#include <algorithm>
#include <memory>
#include <ranges>
#include <span>

#include <boost/container/small_vector.hpp>

#include "models/mechanisms/failures/stops.hpp"
#include "models/mechanisms/replication/array_backups.hpp"
#include "models/mechanisms/replication/stale_pieces.hpp"

namespace nines {
namespace {

class RaidArray final : public Reaction {
 public:
  struct Disk {
    std::uint32_t position;
    SignalId usable;
    const CompiledComponent* component;
    VariableId has_data;
    TimerId rebuild_timer;
    bool can_lose_data_while_up;
  };
  struct Config {
    std::vector<Disk> disks;
    RaidLayout layout;
    bool serial_rebuilds = false;
    double read_error_probability = 0.0;  ///< per rebuild that has no redundancy left
    DistributionId rebuild_time{};
    ArrayBackups backups;
    StalePieces stale;
  };

  explicit RaidArray(Config config) : config_(std::move(config)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    const ArrayBackups& backups = config_.backups;
    if (backups.is_due(why))
      return backups.take_backup(context, why, is_readable(context, troubled_disks(context)));
    if (backups.begin_wake(context, why)) {
      for (const Disk& disk : config_.disks) {
        context.set(disk.has_data, 1);
        config_.stale.make_current(context, disk.position);
      }
    }
    config_.stale.finish_catch_up(context, why);
    const Disks troubled = troubled_disks(context);
    for (const Disk* const disk : troubled) {
      if (why.is(disk->rebuild_timer)) finish_rebuild(context, *disk, troubled);
    }
    for (const Disk* const disk : troubled) apply_disk_loss(context, *disk);
    check_for_data_loss(context, troubled);
    if (config_.stale.is_enabled()) update_stale_disks(context, why, troubled);
    backups.is_data_lost(context) ? update_restore(context, troubled)
                                  : update_rebuilds(context, troubled);
    if (backups.takes_backups()) backups.end_wake(context, is_readable(context, troubled));
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.add_duration("rebuild", config_.rebuild_time);
    config_.backups.declare_randomness(sources);
    config_.stale.declare_randomness(sources);
    sources.add_adverse_outcome({"unrecoverable read error",
                                 config_.read_error_probability,
                                 {config_.backups.slowest_restore()}});
  }

 private:
  using Disks = boost::container::small_vector<const Disk*, 32>;  ///< in the order of the array
  using Set = std::span<const Disk* const>;  ///< the troubled disks of a mirror or parity set

  bool is_readable(const StateView& state, const Disk& disk) const {
    return state.variable(disk.has_data) != 0 && state.value(disk.usable) &&
           !config_.stale.is_stale(state, disk.position);
  }

  /// Returns the only disks for which there may be something to do.
  Disks troubled_disks(const StateView& state) const {
    Disks troubled;
    for (const Disk& disk : config_.disks) {
      if (!is_readable(state, disk) ||
          (disk.can_lose_data_while_up && is_being_destroyed(state, *disk.component)))
        troubled.push_back(&disk);
    }
    return troubled;
  }

  auto sets_of(const Disks& troubled) const {
    const auto is_same_set = [size = config_.layout.set_size](const Disk* a, const Disk* b) {
      return a->position / size == b->position / size;
    };
    return Set(troubled.data(), troubled.size()) | std::views::chunk_by(is_same_set);
  }

  static int count_disks_without_data(const StateView& state, Set set) {
    return static_cast<int>(std::ranges::count_if(
        set, [&](const Disk* disk) { return state.variable(disk->has_data) == 0; }));
  }

  int count_readable_disks(const StateView& state, Set set) const {
    const auto is_unreadable = [&](const Disk* disk) { return !is_readable(state, *disk); };
    return static_cast<int>(config_.layout.set_size) -
           static_cast<int>(std::ranges::count_if(set, is_unreadable));
  }

  /// True if the data is not lost, and each set has `count` readable disks.
  bool has_in_each_set(const StateView& state, const Disks& troubled, int count) const {
    const auto has_enough = [&](Set set) { return count_readable_disks(state, set) >= count; };
    return !config_.backups.is_data_lost(state) &&
           std::ranges::all_of(sets_of(troubled), has_enough);
  }
  bool is_readable(const StateView& state, const Disks& troubled) const {
    return has_in_each_set(state, troubled, config_.layout.data_disks());
  }

  void apply_disk_loss(ReactionContext& context, const Disk& disk) const {
    if (!is_being_destroyed(context, *disk.component)) return;
    context.set(disk.has_data, 0);
    context.cancel(disk.rebuild_timer);
    config_.stale.make_current(context, disk.position);
  }

  void finish_rebuild(ReactionContext& context, const Disk& disk, const Disks& troubled) const {
    const bool without_redundancy = std::ranges::any_of(sets_of(troubled), [&](Set set) {
      return std::ranges::contains(set, &disk) &&
             count_disks_without_data(context, set) == config_.layout.tolerated_losses;
    });
    const double probabilities[] = {config_.read_error_probability,
                                    1.0 - config_.read_error_probability};
    if (without_redundancy && probabilities[0] > 0 && context.choose(probabilities) == 0) {
      if (!config_.backups.can_lose_one_object()) return mark_array_data_lost(context, {});
      config_.backups.count_lost_object(context);
    }
    context.set(disk.has_data, 1);
  }

  void check_for_data_loss(ReactionContext& context, const Disks& troubled) const {
    const RaidLayout& layout = config_.layout;
    if (config_.backups.is_data_lost(context)) return;
    boost::container::small_vector<std::uint32_t, 16> stale;  // of the sets that lack recent writes
    double share = 0.0;
    for (const Set set : sets_of(troubled)) {
      const int empty = count_disks_without_data(context, set);
      if (empty > layout.tolerated_losses) return mark_array_data_lost(context, {});
      if (empty == 0) continue;
      const auto is_stale = [&](const Disk* d) {
        return config_.stale.is_stale(context, d->position);
      };
      const auto current =
          static_cast<int>(layout.set_size) - empty - std::ranges::count_if(set, is_stale);
      if (current >= layout.needed_for_recent_writes) continue;
      share += static_cast<double>(layout.set_size) / static_cast<double>(config_.disks.size());
      for (const Disk* const disk : set) {
        if (is_stale(disk)) stale.push_back(disk->position);
      }
    }
    if (stale.empty()) return;
    const FluidId unsaved = config_.backups.unsaved_writes(context);
    mark_array_data_lost(context, {share, config_.stale.writes_missed_by_all(
                                              context, {stale.data(), stale.size()}, unsaved)});
  }

  void mark_array_data_lost(ReactionContext& context, const LostData& lost) const {
    for (const Disk& disk : config_.disks) context.cancel(disk.rebuild_timer);
    config_.backups.mark_data_lost(context, lost);
  }

  void update_stale_disks(ReactionContext& context, WakeReason why, const Disks& troubled) const {
    const RaidLayout& layout = config_.layout;
    for (const Set set : sets_of(troubled)) {
      // A disk that catches up at once raises the count only if it is high enough already.
      const bool has_source = count_readable_disks(context, set) >= layout.needed_for_recent_writes;
      for (const Disk* const disk : set) {
        if (config_.stale.is_stale(context, disk->position) && context.value(disk->usable))
          config_.stale.catch_up(context, disk->position, has_source);
      }
    }
    const bool has_enough_disks = has_in_each_set(context, troubled, layout.needed_to_write);
    for (const Disk* const disk : troubled) {
      if (!context.value(disk->usable) && context.variable(disk->has_data) != 0)
        config_.stale.miss_writes(context, why, disk->position, has_enough_disks);
    }
  }

  /// Starts the restore from backup once all disks are usable, and cancels it if one fails.
  void update_restore(ReactionContext& context, const Disks& troubled) const {
    const auto is_usable = [&](const Disk* disk) { return context.value(disk->usable); };
    config_.backups.update_restore(context, std::ranges::all_of(troubled, is_usable));
  }

  /// Starts rebuilds of replaced disks. A rebuild pauses while too few disks of its set are
  /// readable. `one_at_a_time` applies to the whole array.
  void update_rebuilds(ReactionContext& context, const Disks& troubled) const {
    bool any_rebuilding = std::ranges::any_of(
        troubled, [&](const Disk* disk) { return context.is_pending(disk->rebuild_timer); });
    for (const Set set : sets_of(troubled)) {
      const bool has_source = count_readable_disks(context, set) >= config_.layout.data_disks();
      for (const Disk* const disk : set) {
        if (context.variable(disk->has_data) != 0) continue;
        const bool is_usable = context.value(disk->usable);
        if (!context.is_pending(disk->rebuild_timer)) {
          if (!is_usable || (config_.serial_rebuilds && any_rebuilding)) continue;
          context.start(disk->rebuild_timer, config_.rebuild_time);
          any_rebuilding = true;
        }
        context.set_speed(disk->rebuild_timer, is_usable && has_source ? 1.0 : 0.0);
      }
    }
  }

  Config config_;
};

/// Returns how much a rebuild reads from each disk, and writes. Of unequal sets, the largest
/// counts.
double rebuilt_bytes(const CompiledGroup& group, const GroupSpec& spec) {
  const std::size_t set_size = raid_layout(spec, group.members.size()).set_size;
  double bytes = 0.0;
  for (std::size_t first = 0; first < group.disk_sizes_bytes.size(); first += set_size) {
    bytes = std::max(bytes,
                     std::ranges::min(std::span(group.disk_sizes_bytes).subspan(first, set_size)));
  }
  return bytes;
}

}  // namespace

DistributionPtr raid_rebuild_time(const CompiledGroup& group, const GroupSpec& spec) {
  return spec.rebuild ? *spec.rebuild
                      : deterministic(rebuilt_bytes(group, spec) / *spec.rebuild_bytes_per_s);
}

void add_raid_reaction(CompiledGroup& group, const PolicyInputs& inputs, const GroupSpec& spec,
                       ModelBuilder& model) {
  RaidArray::Config config;
  config.layout = raid_layout(spec, group.members.size());
  config.serial_rebuilds = *spec.rebuilds == RebuildOrder::one_at_a_time;
  // Unlike a controller, ZFS and MinIO read only what is in use.
  config.read_error_probability = read_error_probability(
      group.read_errors_per_bit, config.layout.data_disks() * rebuilt_bytes(group, spec) *
                                     (spec.level ? 1.0 : group.mean_fill));
  config.rebuild_time = model.add_distribution(raid_rebuild_time(group, spec));
  WatchList watches;
  watches.coalesce_wakes = true;
  config.backups = ArrayBackups(group, inputs, spec, watches, model);
  config.stale = StalePieces(group, inputs, spec, watches, model);
  for (const CompiledGroup::Member& member : group.members) {
    const SignalId usable = member.is_connected == kNone<SignalId>
                                ? member.usable
                                : model.all_of(group.name + "/reachable/" + member.name(),
                                               {member.usable, member.is_connected});
    config.disks.push_back({static_cast<std::uint32_t>(config.disks.size()), usable,
                            member.component, model.variable_tested_by(member.has_data),
                            model.add_timer(group.name + "/rebuild/" + member.name(),
                                            Message("the rebuild of {} finishes", member.name())),
                            can_lose_data_while_up(*member.component)});
    watch_data_loss(watches, *member.component);
    watches.signals.push_back(usable);
  }
  model.add_reaction(group.name + "#raid", std::make_unique<RaidArray>(std::move(config)),
                     std::move(watches));
}

}  // namespace nines
