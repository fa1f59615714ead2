// The public C++ API of nines: load a topology, simulate it and read the estimates. This header
// depends on no other header of nines.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace nines {

/// An estimate with its confidence interval. An unknown limit is infinite.
struct Range {
  double value = 0.0;
  double low = 0.0;
  double high = 0.0;
};

/// The estimates from a simulation.
class [[gnu::visibility("default")]] Results {
 public:
  /// Estimates by service or group name ("" for the whole topology), then by measure. The measures
  /// are those of `nines run --csv`, such as "availability" and "downtime_per_year_s".
  std::map<std::string, std::map<std::string, Range>> figures;
  std::uint64_t runs = 0;
  /// "met", "missed" or "not_shown" by objective and rule, with the keys of `nines run --json`.
  std::map<std::string, std::string> verdicts;
  std::map<std::string, std::string> reasons;  ///< for those that are not met

  /// Returns one estimate. Throws std::out_of_range, listing the valid names, if it does not exist.
  const Range& at(const std::string& subject, const std::string& figure) const;
};

/// A topology that is ready to be simulated. Several threads may run it at the same time.
class [[gnu::visibility("default")]] Simulation {
 public:
  /// Loads a file, or a bundled topology by name. Throws std::runtime_error, with the message that
  /// `nines run` prints, if the topology is unreadable or invalid.
  explicit Simulation(const std::string& path_or_name);
  /// Loads a topology from YAML text. Error messages refer to it as `name`.
  static Simulation from_text(const std::string& text, const std::string& name = "topology");

  struct Options {
    std::uint64_t runs = 0;     ///< of plain Monte Carlo; 0: as many as needed
    double horizon_s = 0.0;     ///< simulated time of each run; 0: as `nines run` chooses
    std::uint64_t seed = 1;     ///< the same seed gives the same results
    double confidence = 0.95;   ///< level of the confidence intervals
    unsigned threads = 0;       ///< 0: all usable cores
    bool steady_state = false;  ///< false: all components start new
  };
  /// Does what `nines run` does. Without `options.runs`, it chooses their number and samples rare
  /// events. Throws std::invalid_argument if an option is invalid.
  Results run(const Options& options) const;
  Results run() const { return run(Options{}); }

  /// Returns the warnings that `nines validate` prints, or an empty string.
  const std::string& warnings() const;

 private:
  struct Loaded;
  explicit Simulation(std::shared_ptr<const Loaded> loaded);
  std::shared_ptr<const Loaded> loaded_;
};

}  // namespace nines
