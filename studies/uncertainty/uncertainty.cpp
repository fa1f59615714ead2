#include "studies/uncertainty/uncertainty.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/hash.hpp"
#include "engine/random/random.hpp"
#include "studies/estimate/estimates.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/uncertainty/other_inputs.hpp"
#include "studies/uncertainty/regression.hpp"
#include "topologies/compiling/compile.hpp"
#include "topologies/language/quantity.hpp"

namespace nines {
namespace {

/// A quantile of the triangular law between a <= top <= b.
double triangular(double a, double top, double b, double u) {
  return u * (b - a) < top - a ? a + std::sqrt(u * (b - a) * (top - a))
                               : b - std::sqrt((1.0 - u) * (b - a) * (b - top));
}

/// What doubt makes of the value, as a factor of it. On the logarithms; of a share on those of its
/// odds, so that 99.9 % within 99 % and 99.99 % is a tenth and ten times of what is left out. A
/// range that reaches 100 % has no logarithm there, and is taken as it is.
double drawn_factor(const Doubt& doubt, double u) {
  const auto odds = [](double x) { return std::log(x) - std::log1p(-x); };
  const bool share = doubt.dimension == Dimension::fraction;
  double drawn = 0.0;
  if (share && doubt.high < 1.0) {
    const double x = triangular(odds(doubt.low), odds(doubt.value), odds(doubt.high), u);
    drawn = 1.0 / (1.0 + std::exp(-x));
  } else if (share && doubt.high == 1.0) {
    drawn = triangular(doubt.low, doubt.value, doubt.high, u);
  } else {
    drawn =
        std::exp(triangular(std::log(doubt.low), std::log(doubt.value), std::log(doubt.high), u));
  }
  return drawn / doubt.value;
}

/// Mean and variance of the mean over runs.
struct Sampled {
  double mean = 0.0;
  double variance = 0.0;
};
Sampled sampled(double sum, double sum_of_squares, double runs) {
  const double mean = sum / runs;
  return {mean, std::max(0.0, sum_of_squares / runs - mean * mean) / (runs - 1.0)};
}

DoubtSpread spread_of(std::vector<Sampled> samples) {
  const auto count = static_cast<double>(samples.size());
  DoubtSpread spread;
  double within = 0.0;
  for (const Sampled& s : samples) {
    spread.mean += s.mean / count;
    within += s.variance / count;
  }
  double between = 0.0;
  for (const Sampled& s : samples) {
    between += (s.mean - spread.mean) * (s.mean - spread.mean) / (count - 1.0);
  }
  const double of_inputs = std::max(0.0, between - within);
  spread.mean_error = std::sqrt(between / count);
  spread.simulation_sd = std::sqrt(within);
  spread.input_sd = std::sqrt(of_inputs);
  const double shrink = between > 0 ? std::sqrt(of_inputs / between) : 0.0;
  std::ranges::sort(samples, {}, &Sampled::mean);
  const auto at = [&](double p) {
    const double rank = std::clamp(p * count - 0.5, 0.0, count - 1.0);  // Hazen's
    const auto below = static_cast<std::size_t>(rank);
    const double value =
        std::lerp(samples[below].mean, samples[std::min(below + 1, samples.size() - 1)].mean,
                  rank - std::floor(rank));
    return std::max(0.0, spread.mean + shrink * (value - spread.mean));
  };
  spread.p05 = at(0.05);
  spread.p50 = at(0.50);
  spread.p95 = at(0.95);
  return spread;
}

/// By doubt and draw, what its value is multiplied by: each of `samples` equally likely stretches
/// of its law is drawn from once.
std::vector<std::vector<double>> drawn_factors(const std::vector<Doubt>& doubts, std::uint64_t seed,
                                               std::size_t samples) {
  std::vector<std::vector<double>> factors;
  for (const Doubt& doubt : doubts) {
    const std::uint64_t stream = stable_hash(fmt::format("input doubt/{}", factors.size()));
    std::vector<double>& drawn = factors.emplace_back();
    for (std::size_t i = 0; i < samples; ++i) {
      const auto [within, order] = draw_units(seed, {stream, static_cast<std::uint32_t>(i), 0});
      drawn.push_back(
          drawn_factor(doubt, (static_cast<double>(i) + within) / static_cast<double>(samples)));
      std::swap(drawn[i],
                drawn[std::min(i, static_cast<std::size_t>(order * static_cast<double>(i + 1)))]);
    }
  }
  return factors;
}

Loaded with_factors(const Loaded& loaded, const std::vector<std::vector<double>>& factors,
                    std::size_t sample) {
  std::map<std::uint32_t, std::string> texts;
  for (std::size_t d = 0; d < factors.size(); ++d) {
    const Doubt& doubt = loaded.topology->doubts[d];
    const std::size_t digits = number_length(doubt.text);
    const double value = parse_number(doubt.text.substr(0, digits)).value.value_or(0.0);
    texts[doubt.place.begin] =
        fmt::format("{}{:.17g}{}{}", doubt.before, value * factors[d][sample],
                    doubt.text.substr(digits), doubt.after);
  }
  return with_inputs(loaded, texts);
}

/// What the draws have said of one service.
struct Draws {
  std::vector<Sampled> down;
  std::vector<Sampled> outages;

  void add(const ServiceEstimates& told, const ServiceSummary& seen, const RunsSummary& summary) {
    if (told.runs_with_copies > 0) {
      const auto of = [](const Estimate& e) {
        constexpr double kWidth = 2 * 1.96;  // of an interval at 95 %, in standard errors
        return Sampled{e.value, std::pow((e.high - e.low) / kWidth, 2)};
      };
      down.push_back(of(told.unavailability));
      outages.push_back(of(told.outages_per_year));
      return;
    }
    const auto runs = static_cast<double>(summary.runs);
    const double span_s = summary.observed_s / runs;
    const double years = span_s / kYear_s;
    down.push_back(sampled(seen.down.x / span_s, seen.down.xx / (span_s * span_s), runs));
    outages.push_back(sampled(seen.counts.x / years, seen.counts.xx / (years * years), runs));
  }
};

/// Downtime goes with powers of the inputs, so that their logarithms are related linearly.
std::vector<std::size_t> weightiest(std::vector<std::vector<double>> factors,
                                    const std::vector<Sampled>& down, double mean) {
  constexpr std::size_t kMost = 3;
  if (!(mean > 0) || down.size() < factors.front().size()) return {};
  for (std::vector<double>& of_input : factors) {
    for (double& factor : of_input) factor = std::log(factor);
  }
  std::vector<double> logarithms;
  for (const Sampled& one : down)
    logarithms.push_back(std::log(one.mean + 0.01 * mean));  // some draws have no downtime
  return best_predictors(std::move(factors), std::move(logarithms), kMost);
}

}  // namespace

Loaded with_drawn_inputs(const Loaded& loaded, std::uint64_t seed, std::size_t sample,
                         std::size_t samples) {
  return with_factors(loaded, drawn_factors(loaded.topology->doubts, seed, samples), sample);
}

InputDoubt run_with_doubt(const Loaded& loaded, const Campaign& campaign, std::size_t samples,
                          const std::function<void(std::size_t)>& progress, const Trim& trim) {
  if (loaded.topology->doubts.empty()) {
    throw std::invalid_argument(
        "no input has a range of doubt\nhint: write one behind its value: mttf: 90d (60d..150d)");
  }
  InputDoubt result;
  result.samples = samples;
  Campaign each = campaign;
  each.runs = result.runs_each =
      (campaign.runs + samples * kRunsPerBlock - 1) / (samples * kRunsPerBlock) * kRunsPerBlock;
  each.precision.reset();
  each.sampling = Sampling::fixed;
  each.confidence = 0.95;
  const auto factors = drawn_factors(loaded.topology->doubts, campaign.seed, samples);
  std::vector<Draws> draws;
  for (std::size_t i = 0; i < samples; ++i) {
    if (progress) progress(i);
    const Loaded drawn = with_factors(loaded, factors, i);
    if (!drawn.topology) {
      throw std::invalid_argument(fmt::format("draw {} of the inputs makes no valid topology:\n{}",
                                              i + 1, render(drawn.diagnostics, drawn.source)));
    }
    const PreparedPtr topology = trimmed(drawn.topology, trim);
    each.seed = mix(campaign.seed, i + 1);
    const Outcome outcome = run_share(*topology, each);
    if (outcome.stopped_by == StoppedBy::interrupt) break;
    const Estimates told = estimate(topology->system(), each, outcome, Detail::means);
    std::size_t whole = 0;
    for (std::size_t s = 0; s < told.services.size(); ++s) {
      if (told.services[s].part_of) continue;
      if (i == 0) result.services.push_back({told.services[s].name, {}, {}});
      draws.resize(result.services.size());
      draws[whole++].add(told.services[s], outcome.summary.services[s], outcome.summary);
    }
    result.objectives_met.resize(told.objectives.size());
    for (std::size_t o = 0; o < told.objectives.size(); ++o) {
      result.objectives_met[o] += told.objectives[o].met.value / static_cast<double>(samples);
    }
  }
  for (std::size_t s = 0; s < draws.size() && draws[s].down.size() >= 2; ++s) {
    ServiceDoubt& service = result.services[s];
    service.unavailability = spread_of(draws[s].down);
    service.outages_per_year = spread_of(draws[s].outages);
    for (const std::size_t d : weightiest(factors, draws[s].down, service.unavailability.mean)) {
      service.matter_most.push_back(loaded.topology->doubts[d].place.begin);
    }
  }
  return result;
}

std::optional<InputDoubt> doubt_about(const Loaded& loaded, const Campaign& campaign,
                                      const Outcome& outcome,
                                      const std::function<void(double)>& progress,
                                      const Trim& trim) {
  constexpr std::size_t kDraws = 60;
  constexpr double kShare = 1.0 / 20;  // of the runs, for each draw
  constexpr double kLongest_s = 60.0;  // of effort
  constexpr double kLoadingOfComponent_s = 1e-4;
  const Prepared& topology = *loaded.topology;
  if (topology.doubts.empty() || outcome.summary.runs == 0) return std::nullopt;
  Campaign shared = share_of(topology.system(), campaign, outcome, kShare);
  const double of_a_draw_s =
      effort_s(topology.system(), outcome) * static_cast<double>(shared.runs) /
          static_cast<double>(outcome.summary.runs) +
      kLoadingOfComponent_s * static_cast<double>(topology.components.size());
  if (kDraws * of_a_draw_s > kLongest_s) return std::nullopt;
  shared.runs *= kDraws;
  const auto tell = [&](std::size_t i) {
    if (progress) progress(static_cast<double>(i) / kDraws);
  };
  try {
    InputDoubt doubt = run_with_doubt(loaded, shared, kDraws, tell, trim);
    if (campaign.interrupted != nullptr && *campaign.interrupted) return std::nullopt;
    return doubt;
  } catch (const std::invalid_argument&) {  // the result stands; who asks for the draws is told why
    return std::nullopt;
  }
}

}  // namespace nines
