// Partial outages: the share of a service's requests that fail, its causes, and when it is an
// outage.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "models/measures/causes.hpp"

namespace nines {

// A partial outage is an outage for the RTO, the incidents and the SPOFs if over this share of the
// requests fails for longer than this. Health checks with their usual settings are quicker.
inline constexpr double kOutageShare = 0.05;
inline constexpr double kLastingOutage_s = 300.0;

/// Returns the share of the requests that fail now. It is 0 if the service counts time alone.
double failed_share(const CompiledService& service, const StateView& state);
/// True if the service is down, or fails over `kOutageShare` of its requests.
bool is_impaired(const CompiledService& service, const StateView& state);

/// Times the periods in which a service is impaired.
class ImpairmentClock {
 public:
  /// Returns the length of the period that ends now, if it lasted long enough to be an outage.
  std::optional<double> update(double t_s, bool is_impaired);
  const std::optional<double>& since_s() const { return since_s_; }

 private:
  std::optional<double> since_s_;
};

/// Divides the share of requests that fail among its causes. A rise belongs to the event that
/// brings it about, until that event is repaired or the share falls again.
class FailedShare {
 public:
  struct Part {
    std::uint32_t root_fault = 0;
    double share = 0.0;
    double since_s = 0.0;
  };

  /// Makes all of `share` belong to what preceded the run.
  void reset(double share = 0.0);
  /// Call at the end of the instant in which the share has become `share`.
  void update(const ObserverRunView& snapshot, std::size_t service, double share,
              RootCauseFinder& causes);
  double total() const { return total_; }
  const std::vector<Part>& parts() const { return parts_; }  ///< oldest first
  EventSourceId largest_cause() const;

 private:
  void add(std::uint32_t root_fault, double share);
  bool move_simultaneous_parts(const ObserverRunView& snapshot, const Model& model, double change);
  double blame_failures_for_load(const ObserverRunView& snapshot, std::size_t service, double rise,
                                 RootCauseFinder& causes);
  void lower(const ObserverRunView& snapshot, const Model& model, double share);

  double total_ = 0.0;
  double now_s_ = 0.0;
  std::vector<Part> parts_;
};

/// True if `event` is a step of a load profile or of its growth.
bool is_load_change(const Model& model, EventSourceId event);
/// Returns what stands among the cut sets for the partial outages that `root_fault` causes.
CutSet cut_set_of_partial_outage(const Model& model, std::uint32_t root_fault);

}  // namespace nines
