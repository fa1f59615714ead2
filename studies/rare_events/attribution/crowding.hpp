// Crowding: pods do not move back. After two hosts were impaired at once, a third may carry all
// that a service needs, for months. The outages of that time belong to the older of the two hosts.
#pragma once

#include <optional>
#include <vector>

#include "studies/rare_events/attribution/account.hpp"

namespace nines {

class Crowding {
 public:
  Crowding(Ledger& ledger, const Account& account, const ImpairedParts& impaired);

  void open() { now_ = {}; }
  void copy_from(const Crowding& run) { now_ = run.now_; }
  /// After each instant.
  void look(const Reading& reading);

  /// `kTrunk`: no host is crowded.
  Owner owner() const { return now_.owner; }
  /// The component that is crowded, if there is an owner.
  std::uint32_t host() const { return now_.host; }

 private:
  /// Two hosts that were impaired at once; the older one is still impaired.
  struct Meeting {
    double since_s;
    std::uint32_t older;
    std::uint32_t younger;
  };
  struct Now {
    std::vector<Meeting> meetings;
    Owner owner = kTrunk;
    std::uint32_t host = 0;
    std::size_t carried = 0;  ///< the crowding ends when the host carries fewer components
  };
  std::size_t carried(std::uint32_t host, const Reading& reading) const;
  void note_meetings();
  void look_after(const Meeting& meeting, const Reading& reading);

  Ledger& ledger_;
  const Account& account_;
  const ImpairedParts& impaired_;
  std::vector<std::vector<SignalId>> carries_;  ///< by component
  std::optional<Cuts> cuts_;                    ///< none: the topology has no hosts
  Now now_;
};

}  // namespace nines
