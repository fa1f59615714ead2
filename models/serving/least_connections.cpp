#include "models/serving/least_connections.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <map>
#include <numeric>

namespace nines {
namespace {

constexpr double kNegligible = 1e-14;

/// Returns the fraction of members that are free when their round-robin turn comes, if the fraction
/// `busy` is busy at a random moment. Busy times are exponential. A round lasts t mean busy times
/// and is gamma-distributed with `phases` phases, so free = 1 - (1 + t / phases)^-phases and busy =
/// free / t. Newton's method solves for t.
double free_fraction_at_round_robin_turn(double busy, double phases) {
  if (busy < kNegligible) return 1.0;
  if (busy > 1.0 - kNegligible) return 0.0;
  constexpr int kSteps = 20;
  double t = 1.0 / busy - 1.0;  // exact for one phase
  double free = 0.0;
  for (int i = 0; i < kSteps; ++i) {
    const double still_busy = std::exp(-phases * std::log1p(t / phases));
    free = 1.0 - still_busy;
    const double step = (free - busy * t) / (still_busy / (1.0 + t / phases) - busy);
    t -= step;
    if (std::fabs(step) < 1e-9 * t) break;
  }
  return free;
}

/// A pool of identical members, and the birth-death chain of one member's connection count.
struct PoolConnectionChain {
  IdenticalMemberPool pool;
  std::vector<double> arrivals_per_s_by_count;     ///< rate at one member, by its connection count
  std::vector<double> connection_count_pmf = {};   ///< P(connection count == index)
  std::vector<double> connection_count_tail = {};  ///< P(connection count > index)

  double completions_per_s(std::size_t connections) const {
    return std::min(static_cast<double>(connections) / pool.connection_hold_time_s,
                    pool.capacity_per_s);
  }
  void solve_steady_state() {
    connection_count_pmf.assign(arrivals_per_s_by_count.size() + 1, 1.0);
    for (std::size_t l = 0; l < arrivals_per_s_by_count.size(); ++l) {
      connection_count_pmf[l + 1] =
          connection_count_pmf[l] * arrivals_per_s_by_count[l] / completions_per_s(l + 1);
    }
    const double sum =
        std::accumulate(connection_count_pmf.begin(), connection_count_pmf.end(), 0.0);
    for (double& probability : connection_count_pmf) probability /= sum;
    connection_count_tail.assign(connection_count_pmf.size(), 0.0);
    for (std::size_t l = connection_count_pmf.size() - 1; l > 0; --l)
      connection_count_tail[l - 1] = connection_count_tail[l] + connection_count_pmf[l];
  }
  double throughput_per_s() const {
    double sum = 0.0;
    for (std::size_t l = 1; l < connection_count_pmf.size(); ++l)
      sum += connection_count_pmf[l] * completions_per_s(l);
    return pool.size * sum;
  }
};

/// Performs one damped fixed-point step on the arrival rates, and returns the residual. `phases`
/// holds the gamma shape of a round's duration for each connection count, and is updated too.
double refine_arrival_rates(double requests_per_s, std::vector<PoolConnectionChain>& classes,
                            std::vector<double>& phases) {
  constexpr double kDamping = 0.3;  // on a log scale; 0.5 can oscillate
  for (PoolConnectionChain& each : classes) each.solve_steady_state();
  double residual = 0.0;
  double all_at_least = 1.0;  // probability that every member has at least `l` connections
  std::vector<double> free(classes.size());
  for (std::size_t l = 0; l < phases.size(); ++l) {
    double all_above = 1.0;
    double total_free = 0.0;  // mean number of members that get a request in a round
    double variance = 0.0;    // variance of the number of members that get a request in a round
    for (std::size_t k = 0; k < classes.size(); ++k) {
      const PoolConnectionChain& each = classes[k];
      const double at_least = each.connection_count_pmf[l] + each.connection_count_tail[l];
      all_above *= std::pow(each.connection_count_tail[l], each.pool.size);
      free[k] = at_least > 0
                    ? each.pool.size * free_fraction_at_round_robin_turn(
                                           each.connection_count_tail[l] / at_least, phases[l])
                    : 0.0;
      total_free += free[k];
      variance += free[k] * (1.0 - free[k] / each.pool.size);
    }
    const double arrivals_per_s = requests_per_s * (all_at_least - all_above);
    all_at_least = all_above;
    // Inter-arrival times are exponential, so the gamma shape of a round is mean^2 / variance.
    phases[l] = std::max(1.0, total_free * total_free / std::max(1.0, total_free + variance));
    for (std::size_t k = 0; k < classes.size(); ++k) {
      PoolConnectionChain& each = classes[k];
      double& births = each.arrivals_per_s_by_count[l];
      if (each.connection_count_pmf[l] < kNegligible || !(births > 0) || !(total_free > 0))
        continue;
      const double implied =
          arrivals_per_s * free[k] / total_free / (each.pool.size * each.connection_count_pmf[l]);
      if (!(implied > 0)) continue;
      residual =
          std::max(residual, each.connection_count_pmf[l] * std::fabs(std::log(implied / births)));
      births *= std::pow(implied / births, kDamping);
    }
  }
  return residual;
}

/// Returns the total share of the requests that each pool receives.
std::vector<double> request_share_by_pool(double requests_per_s,
                                          std::vector<PoolConnectionChain> classes) {
  constexpr int kMaxIterations = 1000;
  constexpr double kTolerance = 1e-6;
  double members = 0.0;
  double levels = 1e3;
  for (const PoolConnectionChain& each : classes) {
    members += each.pool.size;
    // End the chain well above a member's connection count if its pool got all requests.
    levels = std::min(levels,
                      16 + 3 * requests_per_s * each.pool.connection_hold_time_s / each.pool.size);
  }
  for (PoolConnectionChain& each : classes) {
    for (int l = 0; l < static_cast<int>(levels); ++l) {
      each.arrivals_per_s_by_count.push_back(requests_per_s / members * std::pow(0.5, l));
    }
  }
  std::vector<double> phases(static_cast<std::size_t>(levels), members);
  for (int i = 0;
       i < kMaxIterations && refine_arrival_rates(requests_per_s, classes, phases) > kTolerance;
       ++i) {
  }
  std::vector<double> shares;
  for (const PoolConnectionChain& each : classes) shares.push_back(each.throughput_per_s());
  const double total = std::accumulate(shares.begin(), shares.end(), 0.0);
  for (double& share : shares) share /= total;
  return shares;
}

/// The iteration takes milliseconds, and states that differ only in other groups repeat it.
std::vector<double> cached_request_share_by_pool(double requests_per_s,
                                                 const std::vector<PoolConnectionChain>& classes) {
  constexpr std::size_t kMaxCachedResults = 4'096;
  thread_local std::map<std::vector<double>, std::vector<double>> shares_by_arguments;
  std::vector<double> arguments{requests_per_s};
  for (const PoolConnectionChain& each : classes) {
    arguments.insert(arguments.end(), {static_cast<double>(each.pool.size),
                                       each.pool.connection_hold_time_s, each.pool.capacity_per_s});
  }
  if (shares_by_arguments.size() == kMaxCachedResults) shares_by_arguments.clear();
  std::vector<double>& shares = shares_by_arguments[arguments];
  if (shares.empty()) shares = request_share_by_pool(requests_per_s, classes);
  return shares;
}

}  // namespace

std::vector<double> failed_member_request_shares(double requests_per_s,
                                                 const IdenticalMemberPool& healthy,
                                                 const std::vector<double>& fails_after_s) {
  constexpr double kIdle_per_s = 1e-12;  // no two requests overlap, so the members take turns
  const double members = healthy.size + static_cast<double>(fails_after_s.size());
  if (requests_per_s < kIdle_per_s) return std::vector<double>(fails_after_s.size(), 1.0 / members);
  std::vector<PoolConnectionChain> classes{{healthy, {}}};
  const auto find_class = [&](double after_s) {
    return std::find_if(classes.begin() + 1, classes.end(), [&](const PoolConnectionChain& each) {
      return each.pool.connection_hold_time_s == after_s;
    });
  };
  double failing_rate = 0.0;  // requests failed per second if each failed member has one connection
  // The part of `failing_rate` due to members that fail no faster than healthy ones respond.
  double slow_failing_rate = 0.0;
  for (const double after_s : fails_after_s) {
    failing_rate += 1.0 / after_s;
    if (after_s >= healthy.connection_hold_time_s) {
      slow_failing_rate += 1.0 / after_s;
    } else if (const auto each = find_class(after_s); each != classes.end()) {
      ++each->pool.size;
    } else {
      classes.push_back({{1, after_s}, {}});
    }
  }
  // Under heavy load, all members have about the same number of connections.
  constexpr double kMany = 8.0;
  const double total_capacity = healthy.size * healthy.capacity_per_s;
  double per_member =
      requests_per_s / (healthy.size / healthy.connection_hold_time_s + failing_rate);
  if (per_member / healthy.connection_hold_time_s > healthy.capacity_per_s)
    per_member = (requests_per_s - total_capacity) / failing_rate;
  std::vector<double> shares;
  if (per_member > kMany) {
    for (const double after_s : fails_after_s)
      shares.push_back(per_member / (after_s * requests_per_s));
    return shares;
  }
  // A slowly failing member holds one connection more than the healthy members.
  const double load = requests_per_s * healthy.connection_hold_time_s / healthy.size;
  const double connections =
      (load + 1.0) / (1.0 + slow_failing_rate * healthy.connection_hold_time_s / healthy.size);
  double remaining = 1.0;
  for (const double after_s : fails_after_s) {
    const double share = connections / (after_s * requests_per_s);
    shares.push_back(after_s >= healthy.connection_hold_time_s ? std::min(1.0 / members, share)
                                                               : 0.0);
    remaining -= shares.back();
  }
  if (classes.size() == 1) return shares;
  const std::vector<double> class_shares =
      cached_request_share_by_pool(remaining * requests_per_s, classes);
  for (std::size_t i = 0; i < shares.size(); ++i) {
    if (fails_after_s[i] >= healthy.connection_hold_time_s) continue;
    const auto each = find_class(fails_after_s[i]);
    shares[i] = remaining * class_shares[static_cast<std::size_t>(each - classes.begin())] /
                each->pool.size;
  }
  return shares;
}

}  // namespace nines
