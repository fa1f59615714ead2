#include "studies/run/compare.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "engine/base/check.hpp"
#include "studies/estimate/undersampled.hpp"
#include "studies/rare_events/combine.hpp"
#include "studies/run/run_campaign.hpp"

namespace nines {
namespace {

constexpr std::size_t kFewestBlocks = 20;  // that must differ, for an interval of their own

constexpr std::array<Compared, kComparedMeasures> kMeasures{
    Compared::unavailability, Compared::outages_per_year, Compared::lost_writes_per_year,
    Compared::failed_requests_per_year, Compared::cost_per_year};

/// Said once, of the whole topology.
bool of_all(Compared measure) {
  return measure == Compared::lost_writes_per_year || measure == Compared::cost_per_year;
}

struct Moments {
  double mean = 0.0;
  double variance = 0.0;  ///< of one value
};
Moments moments_of(const std::vector<double>& values) {
  Moments m;
  const auto n = static_cast<double>(values.size());
  for (const double v : values) m.mean += v / n;
  for (const double v : values) m.variance += (v - m.mean) * (v - m.mean) / std::max(1.0, n - 1);
  return m;
}

void find_interval(Difference& d, const std::vector<double>& first,
                   const std::vector<double>& other, double confidence) {
  const std::size_t blocks = std::min(first.size(), other.size());
  std::vector<double> differences;
  std::size_t differ = 0;
  for (std::size_t b = 0; b < blocks; ++b) {
    differences.push_back(other[b] - first[b]);
    differ += differences.back() != 0.0 ? 1 : 0;
  }
  const Moments m = moments_of(differences);
  d.difference.value = m.mean;
  d.from_both = differ < kFewestBlocks;
  if (blocks == 0) return;
  if (d.from_both) {
    d.difference = {d.other.value - d.first.value, d.other.low - d.first.high,
                    d.other.high - d.first.low};
    return;
  }
  const auto n = static_cast<double>(blocks);
  const double half = t_quantile_upper(confidence, n - 1) * std::sqrt(m.variance / n);
  d.difference.low = m.mean - half;
  d.difference.high = m.mean + half;
  d.variance_saved = variance_saved(first, other);
}

/// Of designs with rare-event sampling, whose numbers of runs differ. The variances of both
/// estimates are recovered from their intervals (Zou and Donner, Statistics in Medicine 27, 2008).
/// Blocks that both have give the interval instead where common luck makes it much narrower.
void find_interval_with_branches(Difference& d) {
  const double value = d.other.value - d.first.value;
  const Estimate apart{
      value, value - std::hypot(d.other.value - d.other.low, d.first.high - d.first.value),
      value + std::hypot(d.other.high - d.other.value, d.first.value - d.first.low)};
  const Estimate& paired = d.difference;
  const bool agree = paired.value >= apart.low && paired.value <= apart.high;
  if (!d.from_both && agree && paired.high - paired.low < 0.7 * (apart.high - apart.low)) return;
  d.difference = apart;
  d.variance_saved.reset();
  d.from_both = !std::isfinite(apart.high - apart.low);
}

double priced_downtime_in(const CompiledService& service, const ServiceSummary& sums) {
  if (!service.priced_hours) return sums.down.x;
  const auto priced = sums.figures.find(kPricedDowntime);
  return priced == sums.figures.end() ? 0.0 : priced->second.at(0).x;
}

double lost_writes_in(const System& system, const RunsSummary& block) {
  double lost = 0.0;
  for (std::size_t g = 0; g < system.groups.size(); ++g) {
    const auto& copies = system.groups[g].copies;
    if (copies && copies->counted()) lost += block.groups[g].lost_writes.x;
  }
  return lost;
}

constexpr auto kCost = static_cast<std::size_t>(Compared::cost_per_year);

/// Of all measures before the cost.
void add_means(const System& system, const RunsSummary& block,
               std::vector<std::vector<double>>& series) {
  const double years = block.observed_s / kYear_s;
  const double lost = lost_writes_in(system, block);
  series.resize(block.services.size() * kComparedMeasures);
  for (std::size_t s = 0; s < block.services.size(); ++s) {
    const ServiceSummary& service = block.services[s];
    const std::array<double, kCost> values{service.down.x / block.observed_s,
                                           service.down.y / years, lost / years,
                                           service.unserved.x / years};
    for (std::size_t m = 0; m < kCost; ++m) series[s * kComparedMeasures + m].push_back(values[m]);
  }
}

/// The cost is kept once, with the first service.
std::size_t place_of(std::size_t service, Compared measure) {
  return measure == Compared::cost_per_year
             ? kCost
             : service * kComparedMeasures + static_cast<std::size_t>(measure);
}

/// Whether a figure of a design comes from rare-event sampling.
bool is_from_branches(const DesignView& design, std::size_t service, Compared measure,
                      const Estimate& told) {
  if (!design.blocks.has_branches()) return false;
  const double sure = measure == Compared::cost_per_year ? sure_cost_per_year(design.system) : 0.0;
  const double plain = sure + moments_of(design.blocks.plain(service, measure)).mean;
  return std::fabs(plain - told.value) > 1e-9 * told.value;
}

/// Returns the sum over the services and groups of a design that a measure is made of, in the unit
/// of that measure. The cost takes each with its price.
template <class OfService, class OfLosses>
double sum_for(const DesignView& design, std::size_t service, Compared measure,
               OfService of_service, OfLosses of_losses) {
  const std::vector<ServiceEstimates>& services = design.estimates.services;
  if (!of_all(measure)) return of_service(services[service], measure);
  double lost = 0.0;
  for (const GroupEstimates& group : design.estimates.groups) {
    if (group.losses && group.losses->counted) lost += of_losses(*group.losses);
  }
  if (measure == Compared::lost_writes_per_year) return lost;
  const CompiledCosts& prices = design.system.costs;
  double cost = 0.0;
  const auto add = [&](double price, double amount) { cost += price > 0 ? price * amount : 0.0; };
  add(prices.lost_write, lost);
  for (std::size_t s = 0; s < prices.downtime_per_s.size(); ++s) {
    add(prices.downtime_per_s[s] * kYear_s, of_service(services[s], Compared::unavailability));
    add(prices.failed_request[s], of_service(services[s], Compared::failed_requests_per_year));
  }
  return cost;
}

/// Returns the harm that the plain runs have probably missed.
double unseen_in(const DesignView& design, std::size_t service, Compared measure) {
  const auto of_service = [](const ServiceEstimates& s, Compared which) {
    return which == Compared::unavailability             ? s.unseen_unavailability
           : which == Compared::failed_requests_per_year ? s.unseen_requests_per_year
                                                         : 0.0;
  };
  return sum_for(design, service, measure, of_service,
                 [](const LossEstimates& l) { return l.unseen_writes_per_year; });
}

/// Returns by how much a figure may lie above its estimate because of its warnings.
double doubt_in(const DesignView& design, std::size_t service, Compared measure) {
  const auto of_service = [](const ServiceEstimates& s, Compared which) {
    if (which == Compared::unavailability) return doubt_of(s, s.unavailability);
    const bool is_of_requests =
        which == Compared::failed_requests_per_year && s.failed_requests_per_year;
    return is_of_requests ? doubt_of(s, *s.failed_requests_per_year) : 0.0;
  };
  return sum_for(design, service, measure, of_service,
                 [](const LossEstimates& l) { return doubt_of(l.seldom, l.lost_writes_per_year); });
}

/// Widens the interval of a difference by what its blocks cannot show. Unseen harm that both
/// designs have cancels; the doubt of a warning does not.
void allow_for_unseen(const DesignView& first, std::size_t s, const DesignView& other,
                      std::size_t o, Difference& d) {
  const double shift =
      d.from_both ? 0.0 : unseen_in(other, o, d.measure) - unseen_in(first, s, d.measure);
  d.difference.low += std::min(0.0, shift) - doubt_in(first, s, d.measure);
  d.difference.high += std::max(0.0, shift) + doubt_in(other, o, d.measure);
}

/// The same runs of all designs.
struct Blocks final : Summary {
  std::vector<std::unique_ptr<Summary>> of;  ///< by design
};

class SideBySide final : public BlockWorker {
 public:
  explicit SideBySide(std::vector<std::unique_ptr<BlockWorker>> workers)
      : workers_(std::move(workers)) {}

  /// All designs or none: a block that is broken off tells nothing of their differences.
  SimulatedBlock block(std::uint32_t first_run, std::uint32_t count,
                       const std::atomic<bool>& cancelled) override {
    auto blocks = std::make_unique<Blocks>();
    for (const std::unique_ptr<BlockWorker>& worker : workers_) {
      SimulatedBlock block = worker->block(first_run, count, cancelled);
      if (block.runs < count) return {};
      blocks->of.push_back(std::move(block.summary));
    }
    return {std::move(blocks), count};
  }

 private:
  std::vector<std::unique_ptr<BlockWorker>> workers_;  ///< by design
};

}  // namespace

std::optional<double> variance_saved(const std::vector<double>& first,
                                     const std::vector<double>& other) {
  std::vector<double> a, b, differences;
  for (std::size_t i = 0; i < std::min(first.size(), other.size()); ++i) {
    a.push_back(first[i]);
    b.push_back(other[i]);
    differences.push_back(other[i] - first[i]);
  }
  const double variance = moments_of(differences).variance;
  if (!(variance > 0)) return std::nullopt;
  return (moments_of(a).variance + moments_of(b).variance) / variance;
}

std::vector<std::string> missing_services(const Topology& first, const Topology& other) {
  std::vector<std::string> missing;
  for (const TopologyService& service : first.services) {
    if (std::ranges::count(other.services, service.name, &TopologyService::name) > 0) continue;
    missing.push_back(service.name);
  }
  return missing;
}

std::optional<Estimate> estimate_of(const Estimates& estimates, std::size_t service,
                                    Compared measure) {
  const ServiceEstimates& s = estimates.services[service];
  switch (measure) {
    case Compared::unavailability:
      return s.unavailability;
    case Compared::outages_per_year:
      return s.outages_per_year;
    case Compared::failed_requests_per_year:
      return s.failed_requests_per_year;
    case Compared::cost_per_year:
      return estimates.costs ? std::optional(estimates.costs->all) : std::nullopt;
    case Compared::lost_writes_per_year:
      break;
  }
  return lost_writes_of(estimates);
}

double sure_cost_per_year(const System& system) {
  return (system.costs.capital_per_s + system.costs.running_per_s) * kYear_s;
}

const char* name_of(Compared measure) {
  constexpr std::array kNames{"unavailability", "outages_per_year", "lost_writes_per_year",
                              "failed_requests_per_year", "cost_per_year"};
  return kNames.at(static_cast<std::size_t>(measure));
}

void BlockSeries::add(const System& system, const RunsSummary& block) {
  add_means(system, block, plain_);
  const double years = block.observed_s / kYear_s;
  const CostSummary& costs = block.costs;
  plain_[kCost].push_back(costs.all.x / years);
  upkeep_.push_back((costs.all.x - costs.downtime.x - costs.lost.x) / years);
  add_costs_of_branches();
}

void BlockSeries::add_branches(const System& system, const RunsSummary& block) {
  add_means(system, block, of_branches_);
  double damage = system.costs.lost_write * lost_writes_in(system, block);
  for (std::size_t s = 0; s < system.costs.downtime_per_s.size(); ++s) {
    damage +=
        system.costs.downtime_per_s[s] * priced_downtime_in(system.services[s], block.services[s]);
    damage += system.costs.failed_request[s] * block.services[s].unserved.x;
  }
  damage_.push_back(damage * kYear_s / block.observed_s);
  add_costs_of_branches();
}

void BlockSeries::add_costs_of_branches() {
  if (of_branches_.empty()) return;
  std::vector<double>& costs = of_branches_[kCost];
  for (std::size_t b = costs.size(); b < std::min(upkeep_.size(), damage_.size()); ++b) {
    costs.push_back(upkeep_[b] + damage_[b]);
  }
}

const std::vector<double>& BlockSeries::of(std::size_t service, Compared measure) const {
  return (has_branches() ? of_branches_ : plain_)[place_of(service, measure)];
}

const std::vector<double>& BlockSeries::plain(std::size_t service, Compared measure) const {
  return plain_[place_of(service, measure)];
}

std::vector<Difference> differences(const DesignView& first, const DesignView& other,
                                    double confidence) {
  std::vector<Difference> found;
  for (std::size_t s = 0; s < first.estimates.services.size(); ++s) {
    const std::string& name = first.estimates.services[s].name;
    const auto& others = other.estimates.services;
    const auto at = std::ranges::find(others, name, &ServiceEstimates::name);
    if (at == others.end()) continue;
    const auto o = static_cast<std::size_t>(at - others.begin());
    for (const Compared measure : kMeasures) {
      if (of_all(measure) && s > 0) continue;
      const auto a = estimate_of(first.estimates, s, measure);
      const auto b = estimate_of(other.estimates, o, measure);
      if (!a || !b) continue;
      Difference d{measure, of_all(measure) ? "" : name, *a, *b, {}, {}, false};
      const bool from_branches =
          is_from_branches(first, s, measure, *a) || is_from_branches(other, o, measure, *b);
      const auto series = from_branches ? &BlockSeries::of : &BlockSeries::plain;
      find_interval(d, (first.blocks.*series)(s, measure), (other.blocks.*series)(o, measure),
                    confidence);
      if (measure == Compared::cost_per_year) {
        if (first.system.costs.currency != other.system.costs.currency) continue;
        // Whether enough has befallen them is a matter of what chance adds to what is sure.
        const double sure = sure_cost_per_year(other.system) - sure_cost_per_year(first.system);
        if (!d.from_both)
          d.difference = map_rising(d.difference, [&](double x) { return x + sure; });
      }
      if (from_branches) find_interval_with_branches(d);
      allow_for_unseen(first, s, other, o, d);
      found.push_back(std::move(d));
    }
  }
  return found;
}

Comparison compare(const std::vector<Design>& designs, const Campaign& campaign,
                   const std::function<void(double share)>& progress) {
  CHECK(!campaign.precision, "designs that are compared have equally many runs");
  Campaign whole = campaign;
  whole.runs = (campaign.runs + kRunsPerBlock - 1) / kRunsPerBlock * kRunsPerBlock;
  Comparison comparison;
  comparison.designs.resize(designs.size());
  for (std::size_t i = 0; i < designs.size(); ++i) {
    const System& system = *designs[i].system;
    ComparedDesign& design = comparison.designs[i];
    design.name = designs[i].name;
    design.outcome.warm_up = prepare(system, whole);
    design.outcome.summary.services.resize(system.services.size());
    design.outcome.summary.groups.resize(system.groups.size());
  }
  const auto make_workers = [&] {
    std::vector<std::unique_ptr<BlockWorker>> workers;
    for (std::size_t i = 0; i < designs.size(); ++i) {
      workers.push_back(
          make_worker(*designs[i].system, whole, comparison.designs[i].outcome.warm_up));
    }
    return std::make_unique<SideBySide>(std::move(workers));
  };
  std::vector<BlockSeries> blocks(designs.size());
  const auto merge = [&](const Summary& summary, std::uint32_t) {
    const auto& found = static_cast<const Blocks&>(summary);
    for (std::size_t i = 0; i < designs.size(); ++i) {
      const auto& runs = static_cast<const RunsSummary&>(*found.of[i]);
      comparison.designs[i].outcome.summary.merge(runs);
      blocks[i].add(*designs[i].system, runs);
    }
    const auto done = static_cast<double>(comparison.designs.front().outcome.summary.runs);
    if (progress) progress(done / static_cast<double>(whole.runs));
  };
  BlocksPlan plan;
  plan.runs = whole.runs;
  plan.threads = whole.threads;
  plan.interrupted = whole.interrupted;
  plan.time_limit_s = whole.time_limit_s;
  const BlocksOutcome outcome =
      run_blocks(plan, make_workers, merge, [](std::uint64_t) { return false; });
  for (std::size_t i = 0; i < designs.size(); ++i) {
    ComparedDesign& design = comparison.designs[i];
    design.outcome.stopped_by = outcome.stopped_by;
    const System& system = *designs[i].system;
    blocks[i].follow_branches();
    design.outcome.owes_check = samples_rare_events(whole.sampling) && whole.branch_blocks == 0;
    if (outcome.stopped_by == StoppedBy::runs && samples_rare_events(whole.sampling)) {
      add_branches(system, whole, designs[i].topology, design.outcome, [&](const Progress& p) {
        if (p.block->runs > 0) blocks[i].add_branches(system, *p.block);
        if (progress) progress(1.0);
      });
    }
    design.estimates = estimate(system, whole, design.outcome);
    if (designs[i].topology != nullptr && design.outcome.stopped_by != StoppedBy::interrupt) {
      warn_of_rare_causes(*designs[i].topology, system, whole, design.outcome, design.estimates);
    }
  }
  for (std::size_t i = 1; i < designs.size(); ++i) {
    comparison.designs[i].differences = differences(
        {*designs[0].system, comparison.designs[0].estimates, blocks[0]},
        {*designs[i].system, comparison.designs[i].estimates, blocks[i]}, whole.confidence);
  }
  tell_alike(comparison.designs);
  return comparison;
}

}  // namespace nines
