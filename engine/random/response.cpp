#include "engine/random/response.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numbers>
#include <stdexcept>

#include <boost/math/special_functions/gamma.hpp>

namespace nines {
namespace {

bool is_same_queue(const MmcQueue& a, const MmcQueue& b) {
  return a.arrivals_per_s == b.arrivals_per_s && a.capacity_per_s == b.capacity_per_s &&
         a.servers == b.servers;
}

}  // namespace

MmcQueue::MmcQueue(double arrivals, double capacity, int server_count)
    : arrivals_per_s(arrivals),
      capacity_per_s(capacity),
      servers(server_count),
      wait_probability(1.0) {
  const double load = arrivals_per_s * servers / capacity_per_s;  // offered load in erlangs
  if (is_saturated()) return;
  // Compute Erlang B = a^c e^-a / c! / Q(c + 1, a), and from it Erlang C (Kleinrock 1975, 3.5).
  const double shape = servers + 1.0;
  const double blocking_probability =
      boost::math::gamma_p_derivative(shape, load) / boost::math::gamma_q(shape, load);
  wait_probability = blocking_probability / (1.0 - utilisation() * (1.0 - blocking_probability));
}

double MmcQueue::mean_response_s() const {
  if (is_saturated()) return std::numeric_limits<double>::infinity();
  return wait_probability / (capacity_per_s - arrivals_per_s) + servers / capacity_per_s;
}

std::complex<double> MmcQueue::laplace_transform(std::complex<double> s) const {
  const double rate = capacity_per_s / servers;
  const double drain = capacity_per_s - arrivals_per_s;
  return (1.0 - wait_probability + wait_probability * drain / (drain + s)) * (rate / (rate + s));
}

bool ResponseTimeDistribution::is_saturated() const {
  return std::any_of(stages.begin(), stages.end(), [](const QueueStage& stage) {
    return std::any_of(stage.members.begin(), stage.members.end(),
                       [](const QueueStage::WeightedQueue& m) {
                         return m.has_queue && m.weight > 0 && m.queue.is_saturated();
                       });
  });
}

double ResponseTimeDistribution::mean_s() const {
  double mean = network_latency_s;
  for (const RetryDelay& retry : retry_delays) mean += retry.probability * retry.delay_s;
  for (const QueueStage& stage : stages) {
    for (const QueueStage::WeightedQueue& member : stage.members) {
      if (member.has_queue && member.weight > 0) {
        mean += member.weight * member.queue.mean_response_s();
      }
    }
  }
  return mean;
}

double ResponseTimeDistribution::survival(double t_s) const {
  if (retry_delays.empty()) return queueing_survival(t_s - network_latency_s);
  double sum = 0.0;
  for (const RetryDelay& retry : retry_delays)
    sum += retry.probability * queueing_survival(t_s - network_latency_s - retry.delay_s);
  return std::min(sum, 1.0);
}

double ResponseTimeDistribution::queueing_survival(double t) const {
  if (t < 0) return 1.0;
  const bool any_queue = std::any_of(stages.begin(), stages.end(), [](const QueueStage& stage) {
    return std::any_of(stage.members.begin(), stage.members.end(),
                       [](const QueueStage::WeightedQueue& m) { return m.has_queue; });
  });
  if (!any_queue) return 0.0;
  // The inversion needs t > 0. No request has finished at t = 0, so a tiny t is equivalent.
  const double positive_t = std::max(t, 1e-12);
  const auto survival_transform = [this](std::complex<double> s) {
    std::complex<double> product = 1.0;
    for (const QueueStage& stage : stages) {
      std::complex<double> sum = 0.0;
      const MmcQueue* transformed = nullptr;  // most members of a stage are equal
      std::complex<double> transform;
      for (const QueueStage::WeightedQueue& m : stage.members) {
        if (m.has_queue && (transformed == nullptr || !is_same_queue(*transformed, m.queue))) {
          transformed = &m.queue;
          transform = m.queue.laplace_transform(s);
        }
        sum += m.weight * (m.has_queue ? transform : 1.0);
      }
      product *= sum;
    }
    return (1.0 - product) / s;
  };
  constexpr double kDamping = 18.4;  // A in the paper: discretisation error < e^-A = 1e-8
  constexpr int kTerms = 15;
  constexpr std::array kBinomial{1.0,   11.0,  55.0,  165.0, 330.0, 462.0,
                                 462.0, 330.0, 165.0, 55.0,  11.0,  1.0};
  const double scale = std::exp(kDamping / 2.0) / positive_t;
  double sum = 0.5 * scale * survival_transform(kDamping / (2.0 * positive_t)).real();
  double euler = 0.0;
  for (int k = 1; k <= kTerms + static_cast<int>(kBinomial.size()) - 1; ++k) {
    const std::complex<double> s(kDamping / (2.0 * positive_t), k * std::numbers::pi / positive_t);
    sum += (k % 2 == 0 ? 1.0 : -1.0) * scale * survival_transform(s).real();
    if (k >= kTerms) euler += kBinomial[static_cast<std::size_t>(k - kTerms)] * 0x1p-11 * sum;
  }
  return std::clamp(euler, 0.0, 1.0);
}

std::vector<double> ResponseTimeDistribution::to_vector() const {
  SerialisedResponseTimes out;
  out.start(network_latency_s);
  for (const QueueStage& stage : stages) {
    out.add_stage(stage.members.size());
    for (const QueueStage::WeightedQueue& m : stage.members) {
      if (m.has_queue) {
        out.add_queue(m.weight, m.queue.arrivals_per_s, m.queue.capacity_per_s, m.queue.servers);
      } else {
        out.add_instant_member(m.weight);
      }
    }
  }
  for (const RetryDelay& retry : retry_delays) out.add_retry_delay(retry);
  return out.values();
}

ResponseTimeDistribution ResponseTimeDistribution::from_vector(const std::vector<double>& values) {
  std::size_t position = 0;
  const auto next = [&] {
    if (position == values.size())
      throw std::runtime_error("a saved response time distribution is corrupt");
    return values[position++];
  };
  ResponseTimeDistribution distribution;
  distribution.network_latency_s = next();
  while (position < values.size()) {
    if (values[position] == SerialisedResponseTimes::kRetryDelayMarker) {
      ++position;
      RetryDelay& retry = distribution.retry_delays.emplace_back();
      retry.probability = next();
      retry.delay_s = next();
      continue;
    }
    QueueStage& stage = distribution.stages.emplace_back();
    for (double left = next(); left >= 1.0; left -= 1.0) {
      QueueStage::WeightedQueue& member = stage.members.emplace_back();
      member.weight = next();
      member.has_queue = next() != 0.0;
      const double arrivals_per_s = next();
      const double capacity_per_s = next();
      const int servers = static_cast<int>(next());
      if (member.has_queue) member.queue = MmcQueue(arrivals_per_s, capacity_per_s, servers);
    }
  }
  return distribution;
}

}  // namespace nines
