// Owned outages: downtime, outages and their causes, counted by their owner.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "studies/rare_events/attribution/account.hpp"

namespace nines {

/// Where several parts together take a service down, the outage belongs to the oldest of them from
/// then on. Parts whose recovery would not end the outage do not count. Any other outage belongs to
/// the owner that `Episodes::owner_of_single` finds for it.
class OwnedOutages {
 public:
  OwnedOutages(Ledger& ledger, Account& account, const ImpairedParts& impaired,
               const Episodes& episodes);

  void run_begins();
  void signal_changed(const Moment& moment, SignalId signal, bool value, SlotId origin);
  void open(const Moment& moment);
  /// The count begins anew, after a warm-up.
  void reopen(double t_s);
  void copy_from(const OwnedOutages& run, const Moment& moment);
  /// After each instant. `otherwise`: the owner of new outages that need no second part.
  void look(const Moment& moment, Owner otherwise);
  /// Adds the downtime until now, before the weight changes.
  void settle(double t_s);
  /// At the horizon.
  void close(double t_s);

  /// Whether an outage is under way that this account counts.
  bool any_counted() const;
  /// The owner of the outage of a service; null: the service is available.
  const Owner* owner_of(std::size_t service) const;

 private:
  static constexpr std::int32_t kNotOurs = -1;
  static constexpr auto kNoCause = static_cast<std::uint32_t>(kNone<SlotId>);
  struct Outage {
    std::uint32_t service = 0;
    double since_s = 0.0;
    std::uint32_t cause = 0;
    bool begins = false;    ///< false: the outage was under way when the count began
    bool is_first = false;  ///< of its run and service
    Owner owner = kTrunk;
    bool by_several = false;  ///< the owner is final
    std::uint32_t work = 0;   ///< see `awaited_work`
    bool cut_off = false;
    bool unlisted = false;
    bool counted = false;
    double counted_s = 0.0;  ///< time up to which the downtime has been added
    KeptDown kept = {};
  };
  /// Of a service since the count began, by any owner.
  struct Past {
    double down_s = 0.0;  ///< that counts against the objective
    bool had_outage = false;
  };
  CutSet behind_wait(std::size_t service, const CutSet& wait);
  CutSet parts_of(const Outage& outage, const Reading& reading);
  void find_owner(Outage& outage, const Reading& reading);
  void find_single_owner(Outage& outage) const;
  void judge(Outage& outage, const Moment& moment);
  void settle(Outage& outage, double t_s);
  void end(Outage& outage, double t_s);
  double in_hours_s(double from_s, double to_s) const;

  Ledger& ledger_;
  Account& account_;
  const ImpairedParts& impaired_;
  const Episodes& episodes_;
  std::vector<std::int32_t> service_of_signal_;
  std::vector<std::uint32_t> last_cause_;                ///< by service
  std::vector<Past> past_;                               ///< by service
  std::vector<std::pair<std::uint32_t, bool>> changed_;  ///< services, in this instant
  std::vector<Outage> outages_;                          ///< under way
  CutSet down_;
};

}  // namespace nines
