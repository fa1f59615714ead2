// Blind spots: what takes real services down, and a topology does not have.
#pragma once

#include <string>
#include <vector>

#include "topologies/document/topology.hpp"

namespace nines {

/// What happens in a topology beside failures.
struct Happenings {
  bool releases = false;  ///< that may be bad
  bool work = false;      ///< other planned work
  bool mistakes = false;
  bool surges = false;
  bool growth = false;
  bool experiments = false;
  bool faults = false;  ///< scripted ones
};
Happenings happenings_in(const Topology& topology);

struct BlindSpots {
  /// Domains with members, and power feeds, switches and the like that others need: all without a
  /// failure mode.
  std::vector<std::string> never_fail;
  /// Groups of several members that may fail, and no cause of failure that two of them share.
  std::vector<const TopologyGroup*> independent;
  /// Groups whose replicas are taken to be in different domains, though the file does not say so.
  std::vector<std::string> assumed_rack_aware;
  bool nothing_fails_together = false;  ///< all such groups are so, and no domain or network fails
};
BlindSpots blind_spots_of(const Topology& topology);

}  // namespace nines
