#include "models/mechanisms/replication/storage_pool.hpp"

#include <algorithm>
#include <utility>

#include "models/mechanisms/replication/array_backups.hpp"
#include "models/mechanisms/replication/stale_pieces.hpp"

namespace nines {
namespace {

/// Adds the signal that every placement group has `min_healthy` pieces on disks that serve, and
/// that the monitors have a majority. Sets `is_readable`.
SignalId add_piece_count_signals(const std::string& name, CompiledGroup& group,
                                 ModelBuilder& model) {
  StoragePool& pool = *group.pool;
  SignalFunctionSpec function{name, {}, {name, name + " to read"}, {}, {}};
  for (const StoragePool::Disk& disk : pool.disks) {
    function.inputs.push_back(disk.serves);
    function.inputs.push_back(model.equals_signal(disk.stage, StoragePool::kMoved));
  }
  function.compute = [layout = pool.layout](const std::uint64_t* bits, std::uint8_t* outputs,
                                            double*) {
    PoolLayout::DiskList missing;
    PoolLayout::DiskList moved;
    constexpr std::uint64_t kAllServe = 0x5555'5555'5555'5555;  // two bits for each of 32 disks
    const auto count = static_cast<std::uint32_t>(layout->disks().size());
    for (std::uint32_t first = 0; first < count; first += 32) {
      if (bits[first / 32] == kAllServe) continue;
      for (std::uint32_t d = first; d < std::min(count, first + 32); ++d) {
        const std::uint64_t serves_and_is_moved = bits[d / 32] >> (2 * (d % 32)) & 3U;
        if (serves_and_is_moved != 1) (serves_and_is_moved == 0 ? missing : moved).push_back(d);
      }
    }
    const RedundancyScheme& scheme = layout->scheme();
    outputs[0] =
        !layout->any_group_lacks_more_than(scheme.width() - scheme.min_healthy, missing, moved);
    outputs[1] =
        outputs[0] != 0 || !layout->any_group_lacks_more_than(scheme.parity_pieces, missing, moved);
  };
  const std::vector<SignalId> outputs = model.add_signal_function(std::move(function));
  pool.is_readable = outputs[1];
  if (pool.monitors.empty()) return outputs[0];
  std::vector<SignalId> votes;
  for (const StoragePool::Monitor& monitor : pool.monitors) {
    const SignalId is_connected = group.members[monitor.disk_in_same_host].is_connected;
    votes.push_back(is_connected == kNone<SignalId>
                        ? monitor.is_usable
                        : model.all_of(name + "/monitor " + std::to_string(votes.size() + 1),
                                       {monitor.is_usable, is_connected}));
  }
  const SignalId has_majority = pool.has_monitor_majority =
      model.add_gate(name + "/monitors", static_cast<int>(votes.size() / 2 + 1), votes);
  pool.is_readable = model.all_of(name + " and monitors to read", {outputs[1], has_majority});
  return model.all_of(name + " and monitors", {outputs[0], has_majority});
}

SignalId add_serving_signal(const std::string& prefix, const CompiledGroup::Member& member,
                            ModelBuilder& model) {
  std::vector<SignalId> inputs = member.conditions;
  inputs.push_back(member.usable);
  return model.all_of(prefix + member.name(), inputs);
}

}  // namespace

/// The defaults of `min_healthy` are those of Ceph's `min_size`: `osd_pool_default_min_size` for
/// copies, and OSDMonitor::prepare_pool_size for an erasure code. HDFS needs only the data pieces.
RedundancyScheme scheme_of_pool(const GroupSpec& spec) {
  if (spec.copies) {
    const int copies = *spec.copies;
    return {1, copies - 1,
            spec.min_healthy.value_or(spec.block_size_bytes ? 1 : copies - copies / 2)};
  }
  const int parity = *spec.parity;
  const int data = *spec.set_size - parity;
  const int extra = spec.block_size_bytes ? 0 : std::min(1, parity - 1);
  return {data, parity, spec.min_healthy.value_or(data + extra)};
}

double StoragePool::data_bytes(const StateView& state) const {
  return data_bytes_by_month[month == kNone<VariableId>
                                 ? 0
                                 : static_cast<std::size_t>(state.variable(month))];
}

PoolLayout::DiskList StoragePool::troubled_disks(const StateView& state) const {
  PoolLayout::DiskList troubled;
  for (std::uint32_t d = 0; d < disks.size(); ++d) {
    if (is_troubled(state, d)) troubled.push_back(d);
  }
  return troubled;
}

StoragePool::RebuildSpeeds::RebuildSpeeds(const StoragePool& pool, const StateView& state,
                                          const PoolLayout::DiskList& troubled, Stage first_out)
    : pool_(pool), state_(state) {
  const PoolLayout& table = *pool.layout;
  const auto stage_of = [&](std::uint32_t d) { return state.variable(pool.disks[d].stage); };
  PoolLayout::DiskList out;
  for (const std::uint32_t d : troubled) {
    if (stage_of(d) >= first_out) out.push_back(d);
  }
  has_room_ = table.fill_of_fullest_disk(pool.data_bytes(state), out) <= kPoolTooFullToRebuild;
  if (!pool.has_rebuild_rate) return;

  struct Domain {
    std::size_t disks_in_use;
    std::size_t serving_disks = disks_in_use;
    bool is_rebuilt = false;
  };
  boost::container::small_vector<Domain, 128> domains;
  for (std::size_t i = 0; i < table.domain_count(); ++i)
    domains.push_back({table.disk_count_of(i)});
  double raw_bytes = table.raw_bytes();
  double rebuilds = 0.0;
  double pieces = 0.0;
  for (const std::uint32_t d : troubled) {
    Domain& domain = domains[table.disks()[d].domain];
    const bool is_out = stage_of(d) >= first_out;
    if (is_out || !state.value(pool.disks[d].serves)) --domain.serving_disks;
    if (!is_out) continue;
    --domain.disks_in_use;
    if (stage_of(d) == kMoved) {
      raw_bytes -= table.disks()[d].size_bytes;
      continue;
    }
    domain.is_rebuilt = true;
    if (has_room_ || state.value(pool.disks[d].is_reachable)) {
      rebuilds += 1.0;
      pieces += static_cast<double>(table.piece_count(d));
    }
  }
  const RedundancyScheme& scheme = table.scheme();
  fill_ = pool.data_bytes(state) * scheme.width() / scheme.data_pieces / raw_bytes;
  // Without a spare domain, a piece can go only to another disk in its own domain.
  const bool has_spare_domain = std::ranges::count_if(domains, [](const Domain& d) {
                                  return d.disks_in_use > 0;
                                }) > scheme.width();
  double sources = 0.0;
  double targets = has_room_ ? 0.0 : rebuilds;
  for (const Domain& domain : domains) {
    const auto serving = static_cast<double>(domain.serving_disks);
    sources += serving;
    if (has_room_ && (has_spare_domain || domain.is_rebuilt)) targets += serving;
  }
  // Each byte that is written needs one byte of each data piece to be read.
  const double bandwidth = std::min({targets, pieces, sources / scheme.data_pieces});
  disks_per_rebuild_ = std::max(1.0, bandwidth) / std::max(1.0, rebuilds);
}

double StoragePool::RebuildSpeeds::of(std::uint32_t disk) const {
  const bool has_target = has_room_ || state_.value(pool_.disks[disk].is_reachable);
  if (!has_target || !state_.value(pool_.is_readable)) return 0.0;
  if (!pool_.has_rebuild_rate) return 1.0;
  const PoolLayout& layout = *pool_.layout;
  return disks_per_rebuild_ * layout.largest_disk_bytes() /
         (fill_ * layout.disks()[disk].size_bytes);
}

void prepare_storage_pool(CompiledGroup& group, const GroupSpec& spec, ModelBuilder& model) {
  StoragePool& pool = *group.pool;
  pool.has_rebuild_rate = spec.rebuild_bytes_per_s.has_value();
  pool.rebuild_time =
      pool.has_rebuild_rate
          ? deterministic(pool.layout->largest_disk_bytes() / *spec.rebuild_bytes_per_s)
          : *spec.rebuild;
  group.min_healthy = pool.layout->scheme().min_healthy;
  pool.is_data_lost = prepare_array(group, spec, pool.rebuild_time->mean(), model);
  group.longest_mean_recovery_delay_s += spec.evicted_after->mean();
  if (!pool.layout->blocks()) prepare_stale_pieces(group, spec, model);
  for (std::size_t d = 0; d < pool.disks.size(); ++d) {
    StoragePool::Disk& disk = pool.disks[d];
    const CompiledGroup::Member& member = group.members[d];
    disk.has_data = model.variable_tested_by(member.has_data);
    disk.stage = model.add_variable(
        {group.name + "/stage/" + member.name(), StoragePool::kIn, StoragePool::kMoved});
    disk.was_in_loss = model.add_bookkeeping_variable({group.name + "/in loss/" + member.name()});
    disk.is_reachable = member.usable;
    disk.is_current = member.has_caught_up;
    disk.serves = add_serving_signal(group.name + "/serves/", member, model);
  }
  group.availability_conditions.push_back(
      add_piece_count_signals(group.name + "/enough pieces", group, model));
  pool.is_full = model.add_variable({group.name + "/full", 0, 1, 0});
  group.availability_conditions.push_back(model.equals_signal(pool.is_full, 0));
  group.downtime_phases.insert(group.downtime_phases.begin() + 1,
                               {group.availability_conditions.back(), DowntimePhase::no_room});
}

void require_connected_pieces(CompiledGroup& group, ModelBuilder& model) {
  StoragePool& pool = *group.pool;
  for (std::size_t d = 0; d < pool.disks.size(); ++d) {
    StoragePool::Disk& disk = pool.disks[d];
    CompiledGroup::Member& member = group.members[d];
    member.conditions.push_back(member.is_connected);
    disk.is_reachable = model.all_of(group.name + "/reachable/" + member.name(),
                                     {member.usable, member.is_connected});
    disk.serves = add_serving_signal(group.name + "/serves connected/", member, model);
  }
  group.availability_conditions.push_back(
      add_piece_count_signals(group.name + "/enough connected pieces", group, model));
}

}  // namespace nines
