// Response times of requests that pass through a series of M/M/c queues.
#pragma once

#include <complex>
#include <cstddef>
#include <initializer_list>
#include <vector>

namespace nines {

/// An M/M/c queue: Poisson arrivals, and `servers` exponential servers that share `capacity_per_s`
/// equally (Kleinrock, "Queueing Systems", volume 1, 1975, section 3.5).
struct MmcQueue {
  MmcQueue() = default;
  MmcQueue(double arrivals, double capacity, int server_count);

  double arrivals_per_s = 0.0;
  double capacity_per_s = 0.0;
  int servers = 1;
  /// The probability that a request must wait (Erlang's C formula); 1 if the queue is saturated.
  double wait_probability = 0.0;

  double utilisation() const { return arrivals_per_s / capacity_per_s; }
  /// True if `utilisation` is at least 1, up to rounding: the queue then grows without bound.
  static bool is_saturating(double utilisation) { return utilisation >= 1.0 - 1e-9; }
  bool is_saturated() const { return is_saturating(utilisation()); }
  /// Returns the mean time waiting plus in service; infinity if the queue is saturated.
  double mean_response_s() const;
  /// Returns the Laplace-Stieltjes transform of the response time. Must not be saturated.
  std::complex<double> laplace_transform(std::complex<double> s) const;
};

/// One stage of a request's path. The request goes to one of the members, chosen by weight.
struct QueueStage {
  struct WeightedQueue {
    double weight = 1.0;     ///< the weights of a stage sum to 1
    bool has_queue = false;  ///< false: serves instantly
    MmcQueue queue;
  };
  std::vector<WeightedQueue> members;
};

/// A time that some requests lose at failed members before a retry succeeds.
struct RetryDelay {
  double probability = 1.0;
  double delay_s = 0.0;
};

/// The response time of a request that passes all stages in turn, in one state of the system.
struct ResponseTimeDistribution {
  std::vector<QueueStage> stages;
  double network_latency_s = 0.0;             ///< network round trip
  std::vector<RetryDelay> retry_delays = {};  ///< the probabilities sum to 1; empty: no delay

  bool is_saturated() const;
  /// Returns infinity if any queue is saturated.
  double mean_s() const;
  /// Returns P(response time > t_s) to about 1e-8, by Euler inversion (Abate and Whitt, "Numerical
  /// inversion of Laplace transforms of probability distributions", ORSA Journal on Computing 7,
  /// 1995). Treats the stages as independent, which is exact for queues in series with Poisson
  /// arrivals (Burke; Reich).
  double survival(double t_s) const;
  /// Serialises the parameters. Two distributions are equal exactly if their vectors are.
  std::vector<double> to_vector() const;
  /// Inverts `to_vector`. Throws std::runtime_error if `values` is truncated.
  static ResponseTimeDistribution from_vector(const std::vector<double>& values);

 private:
  /// Returns P(time in the queues > t).
  double queueing_survival(double t) const;
};

/// Writes the `to_vector()` of a `ResponseTimeDistribution` without solving its queues.
class SerialisedResponseTimes {
 public:
  /// Starts a retry delay, where a stage starts with its member count.
  static constexpr double kRetryDelayMarker = -1.0;

  /// Discards the previous distribution. Add the stages next, then the retry delays.
  void start(double network_latency_s) { values_.assign(1, network_latency_s); }
  /// Starts a stage, whose members must follow.
  void add_stage(std::size_t member_count) { values_.push_back(static_cast<double>(member_count)); }
  void add_instant_member(double weight) { append({weight, 0.0, 0.0, 0.0, 1.0}); }
  void add_queue(double weight, double arrivals_per_s, double capacity_per_s, int servers) {
    append({weight, 1.0, arrivals_per_s, capacity_per_s, static_cast<double>(servers)});
  }
  void add_retry_delay(RetryDelay retry) {
    append({kRetryDelayMarker, retry.probability, retry.delay_s});
  }
  const std::vector<double>& values() const { return values_; }

 private:
  void append(std::initializer_list<double> values) {
    for (const double value : values) values_.push_back(value);
  }

  std::vector<double> values_;
};

}  // namespace nines
