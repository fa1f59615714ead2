// A second simulator of a storage pool, which shares no code with the product. It keeps the disks
// of every placement group, and checks them all after each event.
#pragma once

#include <algorithm>
#include <cmath>
#include <limits>
#include <random>
#include <set>
#include <vector>

namespace nines::test {

/// Disk d is in host d % hosts, and the first hosts run the monitors. All times are in hours;
/// failures and repairs are exponential.
struct PoolCase {
  int hosts = 0, disks = 0, width = 0, data_pieces = 0, min_healthy = 0, monitors = 0;
  double catch_up = 0;
  double disk_mttf = 0, disk_mttr = 0, host_mttf = 0, host_mttr = 0, evicted_after = 0, rebuild = 0;
  std::vector<std::vector<int>> placement_groups = {};
};

class ReferencePool {
 public:
  ReferencePool(const PoolCase& pool, std::mt19937_64& random)
      : pool_(pool),
        random_(random),
        disks_(static_cast<std::size_t>(pool.disks)),
        hosts_(static_cast<std::size_t>(pool.hosts)),
        holders_(pool.placement_groups) {
    for (Disk& disk : disks_) disk.next = draw(pool.disk_mttf);
    for (Part& host : hosts_) host.next = draw(pool.host_mttf);
    for (std::vector<int>& order : orders_) {
      for (int d = 0; d < pool.disks; ++d) order.push_back(d);
      std::shuffle(order.begin() + pool.width, order.end(), random);
    }
  }

  void run(double horizon) {
    while (now_ < horizon) {
      const bool is_readable = has_pieces(pool_.data_pieces);
      const bool can_move = hosts_with([&](int d) { return !at(d).is_out; }) >= pool_.width;
      const auto is_rebuilding = [&](int d) {
        return !is_lost_ && is_readable && at(d).is_out && !at(d).has_moved &&
               (can_move || is_usable(d));
      };
      const auto is_catching_up = [&](int d) {
        return is_readable && at(d).is_stale && is_usable(d);
      };
      double next = horizon;
      for (const Part& host : hosts_) next = std::min(next, host.next);
      for (int d = 0; d < pool_.disks; ++d) {
        next = std::min(next, at(d).next);
        if (at(d).evicted_at > now_) next = std::min(next, at(d).evicted_at);
        if (is_rebuilding(d)) next = std::min(next, now_ + at(d).rebuild_left);
        if (is_catching_up(d)) next = std::min(next, now_ + at(d).catch_up_left);
      }
      const bool takes_writes = has_pieces(pool_.min_healthy);
      if (!takes_writes) downtime += next - now_;
      for (int d = 0; d < pool_.disks; ++d) {
        if (is_catching_up(d) && (at(d).catch_up_left -= next - now_) < 1e-9)
          at(d).is_stale = false;
        if (!is_usable(d)) {
          at(d).is_stale = has_data(d) && (at(d).is_stale || (takes_writes && next > now_));
          at(d).catch_up_left = pool_.catch_up;
        }
        if (is_rebuilding(d) && (at(d).rebuild_left -= next - now_) < 1e-9) at(d).has_moved = true;
      }
      now_ = next;
      fail_and_repair();
      recover();
    }
  }

  double downtime = 0.0;
  double losses = 0.0;
  double losses_of_recent_writes = 0.0;

 private:
  static constexpr double kNotDue = std::numeric_limits<double>::infinity();
  struct Part {
    bool is_up = true;
    double next = 0.0;
  };
  struct Disk : Part {
    bool has_data = true, is_out = false, has_moved = false, is_stale = false;
    double evicted_at = kNotDue, rebuild_left = 0.0, catch_up_left = 0.0;
  };

  Disk& at(int d) { return disks_[static_cast<std::size_t>(d)]; }
  double draw(double mean) { return now_ + std::exponential_distribution(1.0 / mean)(random_); }
  bool is_usable(int d) {
    return at(d).is_up && hosts_[static_cast<std::size_t>(d % pool_.hosts)].is_up;
  }
  bool has_data(int d) { return at(d).has_data; }
  bool is_current(int d) { return has_data(d) && !at(d).is_stale; }
  bool serves(int d) { return is_usable(d) && is_current(d); }
  bool has_pieces(int count) {
    const auto votes = std::count_if(hosts_.begin(), hosts_.begin() + pool_.monitors,
                                     [](const Part& host) { return host.is_up; });
    return !is_lost_ && (pool_.monitors == 0 || 2 * votes > pool_.monitors) &&
           fewest_pieces(&ReferencePool::serves) >= count;
  }

  int fewest_pieces(bool (ReferencePool::*counts)(int)) {
    std::ptrdiff_t fewest = pool_.width;
    for (const std::vector<int>& disks : holders_) {
      fewest =
          std::min(fewest, std::ranges::count_if(disks, [&](int d) { return (this->*counts)(d); }));
    }
    return static_cast<int>(fewest);
  }
  int hosts_with(const auto& counts) const {
    std::set<int> hosts;
    for (int d = 0; d < pool_.disks; ++d) {
      if (counts(d)) hosts.insert(d % pool_.hosts);
    }
    return static_cast<int>(hosts.size());
  }

  void fail_and_repair() {
    const auto flip = [&](Part& part, double mttf, double mttr) {
      if (part.next != now_) return;
      part.is_up = !part.is_up;
      part.next = draw(part.is_up ? mttf : mttr);
    };
    for (Part& host : hosts_) flip(host, pool_.host_mttf, pool_.host_mttr);
    for (Disk& disk : disks_) {
      flip(disk, pool_.disk_mttf, pool_.disk_mttr);
      disk.has_data = disk.has_data && disk.is_up;
      disk.is_stale = disk.is_stale && disk.has_data;
    }
    if (is_lost_ || fewest_pieces(&ReferencePool::is_current) >= pool_.data_pieces) return;
    if (fewest_pieces(&ReferencePool::has_data) >= pool_.data_pieces)
      losses_of_recent_writes += 1.0;
    is_lost_ = true;
    losses += 1.0;
  }

  void recover() {
    if (is_lost_ && hosts_with([&](int d) { return is_usable(d); }) < pool_.width) return;
    const bool may_move_back = is_lost_ || has_pieces(pool_.data_pieces);
    for (int d = 0; d < pool_.disks; ++d) {
      Disk& disk = at(d);
      if (is_lost_) disk.is_out = disk.has_moved = true;  // the restore takes no time
      if (is_usable(d) && disk.has_moved) {
        if (may_move_back) disk = Disk{{disk.is_up, disk.next}};
      } else if (is_usable(d) && disk.has_data) {
        disk.is_out = false;
        disk.evicted_at = kNotDue;
      }
      if (!is_usable(d) && !disk.is_out && disk.evicted_at == kNotDue)
        disk.evicted_at = now_ + pool_.evicted_after;
    }
    is_lost_ = false;
    for (int d = 0; d < pool_.disks; ++d) {
      const auto in_use = pool_.disks - std::ranges::count_if(disks_, &Disk::is_out);
      const bool is_due = at(d).evicted_at <= now_ && 4 * in_use >= 3L * pool_.disks;
      if (at(d).is_out || !(is_due || (is_usable(d) && !at(d).has_data))) continue;
      at(d).is_out = true;
      at(d).evicted_at = kNotDue;
      at(d).rebuild_left = pool_.rebuild;
    }
    bool has_changed = false;
    for (std::size_t d = 0; d < disks_.size(); ++d) {
      has_changed = has_changed || was_moved_[d] != disks_[d].has_moved;
      was_moved_[d] = disks_[d].has_moved;
    }
    for (std::size_t g = 0; has_changed && g < holders_.size(); ++g) place(orders_[g], holders_[g]);
  }

  /// Like CRUSH, takes the first disks of a fixed order that are in use and in different hosts.
  void place(const std::vector<int>& order, std::vector<int>& holders) {
    holders.clear();
    for (const int d : order) {
      const auto shares_host = [&](int other) { return other % pool_.hosts == d % pool_.hosts; };
      if (std::ssize(holders) == pool_.width) return;
      if (!at(d).has_moved && std::ranges::none_of(holders, shares_host)) holders.push_back(d);
    }
  }

  const PoolCase& pool_;
  std::mt19937_64& random_;
  std::vector<Disk> disks_;
  std::vector<Part> hosts_;
  std::vector<std::vector<int>> holders_;
  std::vector<std::vector<int>> orders_ = holders_;  ///< a group's own disks, then all at random
  std::vector<bool> was_moved_ = std::vector<bool>(disks_.size());  ///< at the last placement
  double now_ = 0.0;
  bool is_lost_ = false;
};

}  // namespace nines::test
