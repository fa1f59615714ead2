#include "models/mechanisms/replication/pool_rebuilder.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/base/lists.hpp"
#include "models/mechanisms/failures/stops.hpp"
#include "models/mechanisms/growth.hpp"
#include "models/mechanisms/replication/array_backups.hpp"
#include "models/mechanisms/replication/stale_pieces.hpp"
#include "models/mechanisms/replication/storage_pool.hpp"

namespace nines {
namespace {

using DiskList = PoolLayout::DiskList;

/// Returns a probability above that of most read errors, which rare-event sampling then forces.
double declared_read_error_probability(const PoolLayout& layout, double errors_per_bit) {
  constexpr double kMargin = 4.0;
  constexpr double kLargestForcedProbability = 0.04;
  double bytes = layout.usable_bytes();  // of the placement groups that a few given disks share
  for (int i = 0; i < layout.scheme().parity_pieces; ++i)
    bytes *= (layout.scheme().width() - i) / (static_cast<double>(layout.disks().size()) - i);
  return std::min(kLargestForcedProbability,
                  read_error_probability(errors_per_bit, kMargin * bytes));
}

class PoolRebuilder final : public Reaction {
 public:
  struct Config {
    std::shared_ptr<const StoragePool> pool;
    std::vector<const CompiledComponent*> components = {};  ///< by disk
    /// True if a disk can lose its data without becoming unusable.
    bool can_lose_data_while_up = false;
    DistributionId eviction_delay{};
    DistributionId rebuild_time{};
    double read_errors_per_bit = 0.0;
    ArrayBackups backups = {};
    StalePieces stale = {};
  };

  explicit PoolRebuilder(Config config)
      : config_(std::move(config)),
        pool_(*config_.pool),
        fill_per_byte_(pool_.layout->imbalance() / pool_.layout->usable_bytes()),
        declared_read_error_probability_(
            declared_read_error_probability(*pool_.layout, config_.read_errors_per_bit)) {}

  void wake(ReactionContext& context, WakeReason why) const override {
    const ArrayBackups& backups = config_.backups;
    if (backups.is_due(why)) return backups.take_backup(context, why, is_readable(context));
    if (backups.begin_wake(context, why)) start_again(context);
    config_.stale.finish_catch_up(context, why);
    const DiskList troubled = troubled_disks(context);
    const bool has_new_loss = apply_disk_losses(context, troubled);
    if (!backups.is_data_lost(context) && (has_new_loss || !context.value(pool_.is_readable)))
      check_for_data_loss(context, troubled);
    for (const std::uint32_t d : troubled) {
      if (why.is(pool_.disks[d].rebuild_timer)) finish_rebuild(context, d, troubled);
    }
    if (backups.is_data_lost(context)) {
      backups.update_restore(context, usable_bytes_of_reachable_disks(context, troubled) > 0);
    } else {
      catch_up(context, troubled);
      for (const std::uint32_t d : troubled) update_stage(context, d);
      evict_disks(context, troubled);
      update_rebuilds(context, troubled);
    }
    update_fill(context, troubled);
    for (const std::uint32_t d : troubled) {
      if (!context.value(pool_.disks[d].is_reachable) && has_data(context, d))
        config_.stale.miss_writes(context, why, d, true);
    }
    backups.end_wake(context, is_readable(context));
  }

  void declare_randomness(DeclaredRandomness& sources) const override {
    sources.add_duration("eviction", config_.eviction_delay);
    sources.add_duration("rebuild", config_.rebuild_time);
    config_.backups.declare_randomness(sources);
    config_.stale.declare_randomness(sources);
    sources.add_adverse_outcome({"unrecoverable read error", declared_read_error_probability_});
  }

 private:
  using enum StoragePool::Stage;
  using Disk = StoragePool::Disk;

  bool is_readable(const StateView& state) const {
    return state.value(pool_.is_readable) && !config_.backups.is_data_lost(state);
  }

  bool has_data(const StateView& state, std::uint32_t d) const {
    return state.variable(pool_.disks[d].has_data) != 0;
  }
  bool is_moved(const StateView& state, std::uint32_t d) const {
    return state.variable(pool_.disks[d].stage) == kMoved;
  }

  /// Of some disks, those that still hold pieces and match a test, and those that have moved.
  struct Selection {  // NOLINT(bugprone-exception-escape): moving a small_vector may allocate
    DiskList matching = {};
    DiskList moved = {};
  };
  template <class Predicate>
  Selection select(const StateView& state, const DiskList& disks, const Predicate& matches) const {
    Selection selection;
    for (const std::uint32_t d : disks) {
      if (is_moved(state, d)) {
        selection.moved.push_back(d);
      } else if (matches(d)) {
        selection.matching.push_back(d);
      }
    }
    return selection;
  }
  Selection empty_disks(const StateView& state, const DiskList& troubled) const {
    return select(state, troubled, [&](std::uint32_t d) { return !has_data(state, d); });
  }
  bool leaves_too_few_pieces(const Selection& missing) const {
    return pool_.layout->any_group_lacks_more_than(pool_.layout->scheme().parity_pieces,
                                                   missing.matching, missing.moved);
  }

  /// Returns the only disks for which there may be something to do.
  DiskList troubled_disks(const StateView& state) const {
    if (!config_.can_lose_data_while_up) return pool_.troubled_disks(state);
    DiskList troubled;
    for (std::uint32_t d = 0; d < pool_.disks.size(); ++d) {
      if (pool_.is_troubled(state, d) || is_being_destroyed(state, *config_.components[d]))
        troubled.push_back(d);
    }
    return troubled;
  }

  /// Returns true if a disk has just lost its data.
  bool apply_disk_losses(ReactionContext& context, const DiskList& troubled) const {
    bool has_new_loss = false;
    for (const std::uint32_t d : troubled) {
      if (!has_data(context, d) || !is_being_destroyed(context, *config_.components[d])) continue;
      context.set(pool_.disks[d].has_data, 0);
      config_.stale.make_current(context, d);
      has_new_loss = true;
    }
    return has_new_loss;
  }

  void check_for_data_loss(ReactionContext& context, const DiskList& troubled) const {
    const Selection empty = empty_disks(context, troubled);
    if (leaves_too_few_pieces(empty)) return mark_data_lost(context, empty.matching, {});
    const Selection lacking = select(context, troubled, [&](std::uint32_t d) {
      return !has_data(context, d) || pool_.disks[d].is_stale(context);
    });
    if (lacking.matching.size() > empty.matching.size() && leaves_too_few_pieces(lacking))
      mark_data_lost(context, lacking.matching, writes_lost_to_stale_disks(context, lacking));
  }

  LostData writes_lost_to_stale_disks(ReactionContext& context, const Selection& lacking) const {
    const PoolLayout& layout = *pool_.layout;
    const auto is_stale = [&](std::uint32_t d) { return pool_.disks[d].is_stale(context); };
    DiskList stale;
    double groups = 0.0;
    for (const std::uint32_t d : lacking.matching) {
      if (!is_stale(d)) continue;
      const auto add_group = [&](const PoolLayout::Pieces& pieces) {
        groups += 1.0 / static_cast<double>(std::ranges::count_if(pieces, is_stale));
        if (!contains(stale, d)) stale.push_back(d);
        return false;
      };
      layout.any_group_lacking(layout.scheme().parity_pieces + 1, {d}, lacking.matching,
                               lacking.moved, add_group);
    }
    return {groups / static_cast<double>(layout.group_count()),
            config_.stale.writes_missed_by_all(context, {stale.data(), stale.size()},
                                               config_.backups.unsaved_writes(context))};
  }

  void note_disks_in_loss(ReactionContext& context, const DiskList& lacking) const {
    for (std::uint32_t d = 0; d < pool_.disks.size(); ++d)
      context.set(pool_.disks[d].was_in_loss, std::ranges::binary_search(lacking, d) ? 1 : 0);
  }

  void mark_data_lost(ReactionContext& context, const DiskList& lacking,
                      const LostData& lost) const {
    for (const Disk& disk : pool_.disks) {
      context.cancel(disk.eviction_timer);
      context.cancel(disk.rebuild_timer);
    }
    note_disks_in_loss(context, lacking);
    config_.backups.mark_data_lost(context, lost);
  }

  /// The rebuild has read all that is left of the placement groups without redundancy.
  bool hits_read_error(ReactionContext& context, std::uint32_t d, const Selection& empty) const {
    if (config_.read_errors_per_bit == 0 || has_data(context, d)) return false;
    const PoolLayout& layout = *pool_.layout;
    const double data_bytes = pool_.data_bytes(context);
    const double probability =
        read_error_probability(config_.read_errors_per_bit,
                               (data_bytes > 0 ? data_bytes : layout.usable_bytes()) *
                                   layout.share_of_groups_lacking(layout.scheme().parity_pieces, d,
                                                                  empty.matching, empty.moved));
    const auto happens = [&](double p) { return context.choose(std::array{p, 1.0 - p}) == 0; };
    const double declared = declared_read_error_probability_;
    if (probability >= declared) return happens(probability);
    return probability > 0 && happens(declared) && happens(probability / declared);
  }

  void finish_rebuild(ReactionContext& context, std::uint32_t d, const DiskList& troubled) const {
    if (const Selection empty = empty_disks(context, troubled);
        hits_read_error(context, d, empty)) {
      if (!config_.backups.can_lose_one_object())
        return mark_data_lost(context, empty.matching, {});
      note_disks_in_loss(context, empty.matching);
      config_.backups.count_lost_object(context);
    }
    context.set(pool_.disks[d].stage, kMoved);
  }

  /// Does not read `is_readable`, which counts a stale disk from its return until this call.
  void catch_up(ReactionContext& context, const DiskList& troubled) const {
    const auto is_back = [&](std::uint32_t d) {
      return pool_.disks[d].is_stale(context) && context.value(pool_.disks[d].is_reachable);
    };
    if (std::ranges::none_of(troubled, is_back)) return;
    const auto is_missing = [&](std::uint32_t d) {
      return !context.value(pool_.disks[d].serves) || pool_.disks[d].is_stale(context);
    };
    const SignalId majority = pool_.has_monitor_majority;
    const bool has_source = (majority == kNone<SignalId> || context.value(majority)) &&
                            !leaves_too_few_pieces(select(context, troubled, is_missing));
    for (const std::uint32_t d : troubled) {
      if (is_back(d)) config_.stale.catch_up(context, d, has_source);
    }
  }

  double usable_bytes_of_reachable_disks(const StateView& state, const DiskList& troubled) const {
    DiskList unreachable;
    for (const std::uint32_t d : troubled) {
      if (!state.value(pool_.disks[d].is_reachable)) unreachable.push_back(d);
    }
    return pool_.layout->usable_bytes(unreachable);
  }

  /// A restore writes only to the disks that it reaches.
  void start_again(ReactionContext& context) const {
    for (std::uint32_t d = 0; d < pool_.disks.size(); ++d) {
      if (!context.value(pool_.disks[d].is_reachable)) continue;
      config_.stale.make_current(context, d);
      take_in(context, pool_.disks[d]);
    }
    for (const Disk& disk : pool_.disks) {
      if (!context.value(disk.is_reachable)) context.set(disk.stage, kMoved);
    }
  }

  static void take_in(ReactionContext& context, const Disk& disk) {
    context.cancel(disk.eviction_timer);
    context.cancel(disk.rebuild_timer);
    context.set(disk.has_data, 1);
    context.set(disk.was_in_loss, 0);
    context.set(disk.stage, kIn);
  }

  void update_stage(ReactionContext& context, std::uint32_t d) const {
    const Disk& disk = pool_.disks[d];
    const int stage = context.variable(disk.stage);
    if (!context.value(disk.is_reachable)) {
      if (stage != kIn) return;
      context.set(disk.stage, kDown);
      context.start(disk.eviction_timer, config_.eviction_delay);
    } else if (stage == kMoved) {
      if (!context.value(pool_.is_readable)) return;
      config_.stale.make_current(context, d);
      take_in(context, disk);
    } else if (has_data(context, d)) {
      take_in(context, disk);
    } else if (stage != kOut) {  // an empty replacement has nothing to wait for
      begin_rebuild(context, disk);
    }
  }

  void begin_rebuild(ReactionContext& context, const Disk& disk) const {
    context.cancel(disk.eviction_timer);
    context.set(disk.stage, kOut);
    context.start(disk.rebuild_timer, config_.rebuild_time);
  }

  void evict_disks(ReactionContext& context, const DiskList& troubled) const {
    const auto is_out = [&](std::uint32_t d) {
      return context.variable(pool_.disks[d].stage) >= kOut;
    };
    const auto all = static_cast<double>(pool_.disks.size());
    double in_use = all - static_cast<double>(std::ranges::count_if(troubled, is_out));
    for (const std::uint32_t d : troubled) {
      const Disk& disk = pool_.disks[d];
      if (in_use < kMinShareOfDisksInUse * all && !pool_.layout->blocks()) return;
      if (context.variable(disk.stage) != kDown || context.is_pending(disk.eviction_timer) ||
          (disk.rack_up != kNone<SignalId> && !context.value(disk.rack_up)))
        continue;
      begin_rebuild(context, disk);
      in_use -= 1.0;
    }
  }

  void update_rebuilds(ReactionContext& context, const DiskList& troubled) const {
    const auto is_out = [&](std::uint32_t d) {
      return context.variable(pool_.disks[d].stage) == kOut;
    };
    if (std::ranges::none_of(troubled, is_out)) return;
    const StoragePool::RebuildSpeeds speeds(pool_, context, troubled, kOut);
    for (const std::uint32_t d : troubled) {
      if (is_out(d)) context.set_speed(pool_.disks[d].rebuild_timer, speeds.of(d));
    }
  }

  void update_fill(ReactionContext& context, const DiskList& troubled) const {
    const double data_bytes = pool_.data_bytes(context);
    if (data_bytes == 0) return;
    const DiskList moved = select(context, troubled, [](std::uint32_t) { return false; }).moved;
    const double fill = moved.empty() ? data_bytes * fill_per_byte_
                                      : pool_.layout->fill_of_fullest_disk(data_bytes, moved);
    context.set(pool_.is_full, fill > kPoolFull ? 1 : 0);
  }

  Config config_;
  const StoragePool& pool_;
  double fill_per_byte_;  ///< of the fullest disk, while none has moved
  double declared_read_error_probability_;
};

}  // namespace

void add_pool_reaction(CompiledGroup& group, const PolicyInputs& inputs, const GroupSpec& spec,
                       ModelBuilder& model) {
  StoragePool& pool = *group.pool;
  WatchList watches;
  watches.coalesce_wakes = true;
  if (pool.data_bytes_by_month.size() > 1) {
    pool.month = add_month_counter(group.name, model);
    watches.variables.push_back(pool.month);
  }
  PoolRebuilder::Config config{group.pool};
  config.eviction_delay = model.add_distribution(*spec.evicted_after);
  config.rebuild_time = model.add_distribution(pool.rebuild_time);
  config.read_errors_per_bit = group.read_errors_per_bit;
  config.backups = ArrayBackups(group, inputs, spec, watches, model);
  config.stale = StalePieces(group, inputs, spec, watches, model);
  watches.add_signal(pool.is_readable);
  for (std::size_t d = 0; d < pool.disks.size(); ++d) {
    StoragePool::Disk& disk = pool.disks[d];
    const CompiledComponent& component = *group.members[d].component;
    disk.eviction_timer =
        model.add_timer(group.name + "/eviction/" + component.name,
                        Message("{} has been down long enough to be rebuilt", component.name));
    disk.rebuild_timer = model.add_timer(group.name + "/rebuild/" + component.name,
                                         Message("the rebuild of {} finishes", component.name));
    config.components.push_back(&component);
    config.can_lose_data_while_up |= can_lose_data_while_up(component);
    watch_data_loss(watches, component);
    watches.signals.push_back(disk.is_reachable);
    watches.add_signal(disk.rack_up);
  }
  model.add_reaction(group.name + "#pool", std::make_unique<PoolRebuilder>(std::move(config)),
                     std::move(watches));
}

}  // namespace nines
