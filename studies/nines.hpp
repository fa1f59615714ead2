// nines as a library: load a topology, simulate it, read its figures. This header needs no other
// one of nines.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace nines {

/// An estimate with its confidence interval. A side on which nothing is known is infinite.
struct Range {
  double value = 0.0;
  double low = 0.0;
  double high = 0.0;
};

/// The figures of a simulation.
class [[gnu::visibility("default")]] Results {
 public:
  /// The figures of a service or a group by name, as `nines run --csv` calls them: "availability",
  /// "downtime_per_year_s", "outages_per_year". Those of the whole topology stand under "".
  std::map<std::string, std::map<std::string, Range>> figures;
  std::uint64_t runs = 0;  ///< simulated histories

  /// One figure. Throws std::out_of_range, with the names that there are.
  const Range& at(const std::string& subject, const std::string& figure) const;
};

/// A topology that is ready to be simulated. Several threads may run it at a time.
class [[gnu::visibility("default")]] Simulation {
 public:
  /// Reads a file, or a topology that comes with nines, by name. Throws std::runtime_error, with
  /// the message that `nines run` prints, if it cannot be read or is wrong.
  explicit Simulation(const std::string& path_or_name);
  /// Takes the text of a topology, which `name` stands for in messages.
  static Simulation from_text(const std::string& text, const std::string& name = "topology");

  struct Options {
    std::uint64_t runs = 10'000;           ///< histories
    double horizon_s = 365.0 * 24 * 3600;  ///< length of each
    std::uint64_t seed = 1;                ///< equal seeds give equal figures
    double confidence = 0.95;              ///< of the intervals
    unsigned threads = 0;                  ///< 0: as many as there are usable cores
    bool steady_state = false;             ///< starts in the long run, not with all new
  };
  /// Simulates exactly `options.runs` runs, as `nines run --runs N` does. Throws
  /// std::invalid_argument if an option is impossible.
  Results run(const Options& options) const;
  Results run() const { return run(Options{}); }
  /// Simulates as `nines run` does by default: up to `options.runs` plain runs, then rare-event
  /// sampling. Use it for designs whose outages are too rare for plain runs.
  Results run_as_needed(const Options& options) const;
  Results run_as_needed() const { return run_as_needed(Options{}); }

  /// What is right but may not be meant, as `nines validate` prints it; empty: nothing.
  const std::string& warnings() const;

 private:
  struct Loaded;
  explicit Simulation(std::shared_ptr<const Loaded> loaded);
  std::shared_ptr<const Loaded> loaded_;
};

}  // namespace nines
