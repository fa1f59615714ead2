// Close looks: measures of how things are at a moment, by component; their mean over time is told.
// Runs would take too long if each were followed so closely: one in many is.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/statistics/observer.hpp"
#include "models/declarations/measure.hpp"
#include "models/measures/outages.hpp"

namespace nines {

/// Values of this moment by component; `kWhole`: of the service.
using Parts = std::vector<std::pair<std::uint32_t, double>>;
inline constexpr std::uint32_t kWhole = 0xFFFFFFFFU;

/// What a measure finds in one state of a system. It may remember what it has found.
class Look {
 public:
  virtual ~Look() = default;
  /// Whether it ever says anything of a service: others are not asked about.
  virtual bool concerns(const CompiledService& service) const = 0;
  /// Empty where it makes no sense. Valid until the next call.
  virtual const Parts& at(std::size_t service, const Reading& reading) = 0;
};

struct LookedMeasure : Measure {
  enum class Over : unsigned char {
    all,       ///< the mean over all time; where the measure makes no sense it is 0
    its_time,  ///< over the time in which it makes sense
  };
  std::function<std::unique_ptr<Look>(const Model&, const std::vector<CompiledService>&)> look;
  Over over = Over::all;
  /// Under which summaries keep it. Those of earlier releases have the mean over all time.
  std::string kept_as() const {
    return std::string(key) + (over == Over::its_time ? " in its time" : "");
  }
};
/// All of them, each from its own file.
const std::vector<LookedMeasure>& looked_measures();

/// All looks at the services of a system that are no parts of others.
class CloseLooks {
 public:
  CloseLooks(const Model& model, const std::vector<CompiledService>& services);
  /// Calls `found(i, parts)` for what is asked, in the order of services and measures.
  template <class Found>
  void at(const Reading& reading, const Found& found) {
    for (const Asked& asked : asked_) found(asked.i, asked.look->at(asked.service, reading));
  }
  std::size_t count() const { return count_; }

 private:
  struct Asked {
    std::size_t i;  ///< among all services and measures
    std::size_t service;
    Look* look;
  };
  std::vector<std::unique_ptr<Look>> looks_;
  std::vector<Asked> asked_;
  std::size_t count_;
};

/// Which runs are followed.
constexpr bool is_followed(std::uint32_t run) { return run % 256 == 0; }
/// None of a system so large that looking at all of it at each instant would take longer than its
/// other runs together.
bool can_be_followed(const std::vector<CompiledService>& services);

/// Follows a run, and adds the means over its time to a summary.
class CloseObserver final : public Observer {
 public:
  CloseObserver(const Model& model, const std::vector<CompiledService>& services);
  void open(const Moment& moment);
  void close(const Moment& moment, RunsSummary& summary);
  void instant(const Moment& moment) override;

 private:
  /// Of a service and a measure.
  struct Found {
    Parts now;
    double since_s = 0.0;
    double told_s = 0.0;                   ///< in which there was anything to tell
    std::map<std::uint32_t, double> sums;  ///< over time, until then
    void settle(double t_s);
  };
  CloseLooks looks_;
  std::vector<Found> found_;
  double opened_s_ = 0.0;
  bool counting_ = false;
};

}  // namespace nines
