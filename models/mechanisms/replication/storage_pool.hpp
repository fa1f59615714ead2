// A storage pool, as in Ceph: after a delay, the pieces of a disk that is down are rebuilt on the
// other disks. All of them count as missing until that rebuild has finished. A disk that returns
// after it takes its pieces back at once, because the pool keeps its redundancy while they move.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "models/compiled/compiled.hpp"
#include "models/compiled/pool_layout.hpp"
#include "models/specs/group_spec.hpp"

namespace nines {

// Ceph's defaults, from src/common/options/global.yaml.in and mon.yaml.in.
inline constexpr double kPoolNearlyFull = 0.85;        ///< mon_osd_nearfull_ratio
inline constexpr double kPoolTooFullToRebuild = 0.90;  ///< mon_osd_backfillfull_ratio
inline constexpr double kPoolFull = 0.95;              ///< mon_osd_full_ratio
inline constexpr double kMinShareOfDisksInUse = 0.75;  ///< mon_osd_min_in_ratio

/// Returns the scheme of a pool that has `replicas`, or `parity` with `set_size`.
RedundancyScheme scheme_of_pool(const GroupSpec& spec);

/// The state of a pool in the model. The compiler sets the first fields, and the policy the rest.
struct StoragePool {
  /// A disk that is not usable is kDown, then kOut while it is rebuilt, and then kMoved.
  enum Stage : int { kIn, kDown, kOut, kMoved };

  struct Disk {
    /// The disk, and its host and failure domains, unless they span several domains of the pool.
    std::vector<const CompiledComponent*> carriers = {};
    /// False while the domains around its host are down. Ceph rebuilds no whole rack
    /// (mon_osd_down_out_subtree_limit). kNone: there are none.
    SignalId rack_up = kNone<SignalId>;

    SignalId is_reachable{};                ///< usable and connected
    SignalId serves{};                      ///< reachable, with its data, and not catching up
    SignalId is_current = kNone<SignalId>;  ///< has missed no writes; kNone: never does
    VariableId has_data{};
    VariableId stage{};
    /// 1 if it held pieces when data was last lost, and has not returned. A restore may take no
    /// time, and this tells the blame for the loss where the pieces were.
    VariableId was_in_loss{};
    TimerId eviction_timer{};
    TimerId rebuild_timer{};

    bool is_stale(const StateView& state) const {
      return is_current != kNone<SignalId> && !state.value(is_current);
    }
  };

  struct Monitor {
    SignalId is_usable{};
    std::size_t disk_in_same_host = 0;
  };

  std::shared_ptr<const PoolLayout> layout;
  std::vector<Disk> disks = {};
  std::vector<Monitor> monitors = {};
  std::vector<double> data_bytes_by_month = {0.0};  ///< one entry if the data does not grow

  VariableId month = kNone<VariableId>;
  VariableId is_data_lost{};
  VariableId is_full{};
  SignalId has_monitor_majority = kNone<SignalId>;  ///< kNone: there are no monitors
  SignalId is_readable{};          ///< the monitors and every placement group allow a rebuild
  DistributionPtr rebuild_time{};  ///< with a rate: the time to fill the largest disk at that rate
  bool has_rebuild_rate = false;

  double data_bytes(const StateView& state) const;
  /// True if the disk does not serve, has missed writes, or is in another stage than kIn.
  bool is_troubled(const StateView& state, std::uint32_t d) const {
    const Disk& disk = disks[d];
    return !state.value(disk.serves) || state.variable(disk.stage) != kIn || disk.is_stale(state);
  }
  PoolLayout::DiskList troubled_disks(const StateView& state) const;

  /// How fast the disks from the stage `first_out` on would now be rebuilt.
  class RebuildSpeeds {
   public:
    /// `troubled` includes all `troubled_disks`.
    RebuildSpeeds(const StoragePool& pool, const StateView& state,
                  const PoolLayout::DiskList& troubled, Stage first_out);
    /// Returns the speed of the disk's `rebuild_timer`; 0 while it cannot be rebuilt.
    double of(std::uint32_t disk) const;

   private:
    const StoragePool& pool_;
    const StateView& state_;
    bool has_room_ = false;           ///< the other disks can take the pieces
    double fill_ = 0.0;               ///< of the disks that hold pieces
    double disks_per_rebuild_ = 1.0;  ///< the bandwidth of one rebuild, in disks
  };
};

/// Adds the variables and the availability conditions of `group.pool`.
void prepare_storage_pool(CompiledGroup& group, const GroupSpec& spec, ModelBuilder& model);
/// Makes the group unavailable while too many pieces are on hosts that are cut off.
void require_connected_pieces(CompiledGroup& group, ModelBuilder& model);

}  // namespace nines
