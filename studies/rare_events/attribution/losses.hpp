// Owned losses: lost writes and losses of all data, counted by their owner.
#pragma once

#include <vector>

#include "models/measures/written.hpp"
#include "studies/rare_events/attribution/account.hpp"

namespace nines {

/// A loss belongs to the oldest of several impaired members of its group. With fewer such members,
/// the parts between the members count, too: streams, links, switches and domains. Writes may be
/// lost long after two failures have met, when the younger one ends: that loss belongs to the older
/// one.
class OwnedLosses {
 public:
  OwnedLosses(Ledger& ledger, Account& account, const ImpairedParts& impaired,
              const Episodes& episodes);

  void run_begins(double t_s);
  void earned(const Moment& moment, MeasureId measure, double amount);
  /// Notes the rates of writes, which give the recovery point of a loss.
  void follow_writes(const Moment& moment);
  void open(const Moment& moment);
  void copy_from(const OwnedLosses& run);
  /// After each instant, while the parts that have just returned are still impaired.
  void look(double t_s);
  /// At the horizon: a split that lasts loses its writes.
  void close(double t_s);
  /// Whether a loss may still come that belongs to an onset of this account which is over.
  bool awaits_any() const;

 private:
  /// A part has become impaired while an older one was.
  struct Meeting {
    ImpairedParts::Part older;
    ImpairedParts::Part younger;
  };
  struct Group {
    std::size_t number = 0;
    const CompiledGroup* compiled = nullptr;
    WrittenOverTime written = {};
    std::vector<Meeting> meetings = {};
    double lost = 0.0;             ///< writes, in this instant
    SlotId cause = kNone<SlotId>;  ///< the root fault of that loss
    double data_losses = 0.0;      ///< in this instant
  };
  bool lasts(const Meeting& meeting) const;
  void note_meetings(Group& group, double t_s) const;
  CutSet parts_of(const Group& group) const;
  void count(Group& group, double t_s);

  Ledger& ledger_;
  Account& account_;
  const ImpairedParts& impaired_;
  const Episodes& episodes_;
  std::vector<Group> groups_;
};

}  // namespace nines
