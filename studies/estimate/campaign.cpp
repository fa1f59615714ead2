#include "studies/estimate/campaign.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <limits>
#include <stdexcept>

#include <fmt/format.h>

#include "engine/base/deadline.hpp"
#include "engine/statistics/interval.hpp"
#include "models/measures/close_look.hpp"
#include "models/measures/tallies.hpp"

namespace nines {
namespace {

constexpr std::uint32_t kFirstPilotRun = 0xC0000000U;  // pilot runs are numbered from here
constexpr std::size_t kPilotBins = 500;
constexpr double kFewestPilots = 16.0;
constexpr double kOfOnePilotRun = 0.4;  // of all events of the pilot, at most

/// Advances in slices, so that a cancelled run is left soon. False if it was.
bool advance(Simulator& simulator, double until_s, double slice_s,
             const std::atomic<bool>& cancelled) {
  while (true) {
    const double next_s = std::min(until_s, simulator.now().now_s + slice_s);
    const bool goes_on = simulator.advance(next_s, &cancelled) && next_s < until_s;
    if (cancelled.load(std::memory_order_relaxed)) return false;
    if (!goes_on) return true;
  }
}

/// How far to advance before looking up: about a million failures that change nothing else. At all
/// other events the simulator itself looks up.
double slice_s(const Model& model) {
  const double failures_s = 1e6 / std::max(1e-12, model.event_rate());
  const bool calendar = std::ranges::any_of(model.reactions, &Model::NamedReaction::calendar);
  return calendar ? std::min(failures_s, 1e4 * 7 * 86400.0) : failures_s;
}

class Worker final : public BlockWorker {
 public:
  Worker(const System& system, const Campaign& campaign, const WarmUp& warm_up)
      : experiment_(campaign),
        warm_up_(warm_up),
        groups_(system.groups.size()),
        services_(system.services.size()),
        observer_(*system.model, system.services, campaign.questions),
        tally_(*system.model, system.groups, system.services, campaign.questions),
        costs_(*system.model, system.costs),
        model_(*system.model),
        options_{campaign.seed, campaign.steady_state ? Start::equilibrium : Start::all_new,
                 campaign.width, std::min(campaign.horizon_s, 1e12)},
        close_(closely(system, campaign)),
        simulator_(model_, options_, observers()),
        slice_s_(slice_s(model_)) {}

  SimulatedBlock block(std::uint32_t first_run, std::uint32_t count,
                       const std::atomic<bool>& cancelled) override {
    tallied_ = {};
    tallied_.services.resize(services_);
    tallied_.groups.resize(groups_);
    events_ = 0;
    // Of a run that is broken off a part is in the sums. So they are copied now and then: at most
    // that much is lost, and at most a fiftieth of the time is spent on it.
    using Clock = std::chrono::steady_clock;
    constexpr Clock::duration kAtMostLost = std::chrono::milliseconds(50);
    SimulatedBlock so_far;
    Clock::time_point copy_at = Clock::now() + kAtMostLost;
    for (std::uint32_t i = 0; i < count; ++i) {
      if (!run(first_run + i, cancelled)) return so_far;
      const Clock::time_point now = Clock::now();
      if (now < copy_at || i + 1 == count) continue;
      so_far = {with_tallies(std::make_unique<RunsSummary>(observer_.so_far())), i + 1};
      const Clock::time_point copied = Clock::now();
      copy_at = copied + std::max(kAtMostLost, 50 * (copied - now));
    }
    return {with_tallies(observer_.take()), count};
  }

 private:
  /// False if it was cancelled.
  bool run(std::uint32_t number, const std::atomic<bool>& cancelled) {
    if (cancelled.load(std::memory_order_relaxed)) return false;
    const bool closely = close_ != nullptr && is_followed(number);
    const std::uint64_t events_before = simulator_.events();
    simulator_.begin(number);
    if (warm_up_.length_s > 0 && !advance(simulator_, warm_up_.length_s, slice_s_, cancelled)) {
      return false;
    }
    observer_.open(simulator_.moment(), number);
    tally_.open(simulator_.moment(), number);
    if (closely) close_->open(simulator_.moment());
    if (!costs_.idle()) costs_.open(simulator_.now());
    if (!advance(simulator_, warm_up_.length_s + experiment_.horizon_s, slice_s_, cancelled)) {
      return false;
    }
    if (closely) close_->close(simulator_.moment(), tallied_);
    observer_.close(simulator_.moment());
    tally_.close(simulator_.moment(), tallied_);
    if (!costs_.idle()) {
      costs_.close(simulator_.now(), observer_.priced_down_s(), observer_.failed_requests(),
                   tally_.lost_writes(), tallied_.costs);
    }
    // Outages of this horizon that it cuts off: followed until the objective is met or missed.
    const double decided_s = std::nextafter(observer_.decided_by_s(), 1e300);
    if (decided_s > simulator_.now().now_s &&
        !advance(simulator_, decided_s, slice_s_, cancelled)) {
      return false;
    }
    simulator_.end();
    events_ += simulator_.events() - events_before;
    return true;
  }

  std::unique_ptr<RunsSummary> with_tallies(std::unique_ptr<RunsSummary> summary) const {
    if (!tally_.idle() || !costs_.idle() || tallied_.followed > 0) summary->merge(tallied_);
    summary->events = events_;
    return summary;
  }

  static std::unique_ptr<CloseObserver> closely(const System& system, const Campaign& campaign) {
    if (campaign.questions.until_first_outage || !can_be_followed(system.services)) return {};
    return std::make_unique<CloseObserver>(*system.model, system.services);
  }
  std::vector<Observer*> observers() {
    std::vector<Observer*> all{&observer_};
    if (!tally_.idle()) all.push_back(&tally_);
    if (close_ != nullptr) all.push_back(close_.get());
    return all;
  }

  const Campaign& experiment_;
  WarmUp warm_up_;
  std::size_t groups_;
  std::size_t services_;
  OutageObserver observer_;
  TallyObserver tally_;
  CostMeter costs_;
  const Model& model_;
  SimulatorOptions options_;
  std::unique_ptr<CloseObserver> close_;  ///< none: no run is followed
  Simulator simulator_;
  double slice_s_;
  // Of the block that is under way.
  RunsSummary tallied_;
  std::uint64_t events_ = 0;
};

/// The average number of components that are down, over time, in a few pilot runs that have ended.
class DownCounter final : public Observer {
 public:
  DownCounter(const Model& model, double span_s, std::size_t bins)
      : model_(model), bin_s_(span_s / static_cast<double>(bins)), bins_(bins), run_(bins) {}

  void run_begins(const Moment& moment) override {
    ++moment.control.attention;
    std::ranges::fill(run_, 0.0);
    since_s_ = 0.0;
    bin_ = 0;
    down_ = count(moment.reading);
  }
  void instant(const Moment& moment) override {
    spread(moment.t_s);
    down_ = count(moment.reading);
  }
  void run_ends(const Moment& moment) override {
    spread(moment.t_s);
    for (std::size_t i = 0; i < bins_.size(); ++i) bins_[i] += run_[i];
    ++runs_;
  }

  const std::vector<double>& bins() const { return bins_; }
  int runs() const { return runs_; }

 private:
  double count(const Reading& reading) const {
    int down = 0;
    for (std::size_t c = 0; c < model_.components.size(); ++c) {
      down += reading.up(ComponentId(static_cast<std::uint32_t>(c))) ? 0 : 1;
    }
    return down;
  }
  void spread(double until_s) {
    while (since_s_ < until_s) {
      while (bin_ + 1 < bins_.size() && since_s_ >= static_cast<double>(bin_ + 1) * bin_s_) ++bin_;
      const double border_s = static_cast<double>(bin_ + 1) * bin_s_;
      const double end_s = bin_ + 1 < bins_.size() ? std::min(until_s, border_s) : until_s;
      run_[bin_] += down_ * (end_s - since_s_);
      since_s_ = end_s;
    }
  }

  const Model& model_;
  double bin_s_;
  std::vector<double> bins_;
  std::vector<double> run_;  ///< the same of the run that is under way
  int runs_ = 0;
  double since_s_ = 0.0;
  std::size_t bin_ = 0;
  double down_ = 0.0;
};

/// Two that go by fixed times keep the distance that they begin with for ever: their long run is no
/// product of two.
void refuse_clocks(const Model& model) {
  std::string first;
  for (const Component& component : model.components) {
    bool by_clock = component.mode_count > 0;
    bool comes = false;
    for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
         ++m) {
      const Law& life = model.law(model.modes[m].life);
      const Law& repair = model.law(model.modes[m].repair);
      if (!std::isfinite(life.mean()) || model.modes[m].effect != Effect::down) continue;
      comes = true;
      by_clock = by_clock && life.cv() == 0.0 && repair.cv() == 0.0;
    }
    if (!comes || !by_clock) continue;
    if (first.empty()) {
      first = component.name;
      continue;
    }
    throw std::invalid_argument(fmt::format(
        "--steady-state: '{}' and '{}' fail and return at fixed times, so how they meet "
        "hangs on their ages for ever\nhint: leave --steady-state out, or give a time "
        "some spread",
        first, component.name));
  }
}

/// What the pilot may cost, in events: with a time limit about a fifth of that time.
double events_of_pilot(const Model& model, const Campaign& campaign) {
  if (!campaign.time_limit_s) return campaign.pilot_events;
  constexpr double kOfTheTime = 0.02;  // shows how fast the model is
  const Deadline deadline(campaign.interrupted, kOfTheTime * *campaign.time_limit_s);
  Simulator simulator(model, {campaign.seed, Start::equilibrium, campaign.width});
  simulator.begin(kFirstPilotRun);
  advance(simulator, std::numeric_limits<double>::max(), slice_s(model), deadline.cancelled());
  const double events = simulator.now().now_s * model.event_rate();
  return std::min(campaign.pilot_events, 10.0 * events / (kFewestPilots * kOfOnePilotRun));
}

/// Returns the events per simulated second that a pilot budgets with. It is the rate of failures
/// and repairs, unless timers such as those of backups make far more events.
double pilot_event_rate(const Model& model, const Campaign& campaign, double span_s) {
  constexpr std::uint64_t kProbeEvents = 20'000;
  constexpr double kEventsPerFailure = 5.0;  // the budget allows for so many
  Simulator simulator(model, {campaign.seed, Start::equilibrium, campaign.width});
  simulator.begin(kFirstPilotRun);
  bool goes_on = true;
  while (goes_on && simulator.events() < kProbeEvents) goes_on = simulator.step(span_s);
  const double measured =
      static_cast<double>(simulator.events()) / (goes_on ? simulator.now().now_s : span_s);
  return std::max({1e-300, model.event_rate(), measured / kEventsPerFailure});
}

/// From runs that are made only for that.
void find_end_of_transient(const System& system, const Campaign& campaign, double longest_cycle_s,
                           WarmUp& warm_up) {
  const Model& model = *system.model;
  const double events = events_of_pilot(model, campaign);
  // Ten of the longest cycles, or as many events as a pilot may cost: then its end is not seen.
  const double wanted_s = 10.0 * longest_cycle_s;
  const double events_per_s = pilot_event_rate(model, campaign, wanted_s);
  const double span_s = std::min(wanted_s, kOfOnePilotRun * events / events_per_s);
  const auto runs = static_cast<std::uint32_t>(
      std::clamp(events / (span_s * events_per_s + 1.0), kFewestPilots, 512.0));
  DownCounter counter(model, span_s, kPilotBins);
  Simulator simulator(model, {campaign.seed, Start::equilibrium, campaign.width, span_s},
                      {&counter});
  std::optional<double> limit_s = campaign.time_limit_s;
  if (limit_s) *limit_s *= 0.5;  // should it take longer than it seemed
  const Deadline deadline(campaign.interrupted, limit_s);
  for (std::uint32_t r = 0; r < runs; ++r) {
    simulator.begin(kFirstPilotRun + r);
    if (!advance(simulator, span_s, slice_s(model), deadline.cancelled())) break;
    simulator.end();
  }
  const std::optional<std::size_t> drop = counter.runs() > 0 ? mser5(counter.bins()) : std::nullopt;
  warm_up.found = drop.has_value() && span_s == wanted_s;
  // A transient that is shorter than a bin of the pilot is not seen by it: repairs at least are
  // given time to come to their share.
  warm_up.length_s =
      std::max(span_s * static_cast<double>((warm_up.found ? *drop : kPilotBins / 2)) /
                   static_cast<double>(kPilotBins),
               5.0 * system.longest_mean_repair_s);
}

/// Returns the longest cycle of failure and repair that must settle. The rarest modes hardly shape
/// the state, and with a constant failure rate they have no age: only their repairs count.
double longest_cycle_to_settle_s(const Model& model) {
  constexpr double kRarest = 0.02;  // of all failures
  std::vector<std::pair<double, const Mode*>> cycles_s;
  double failures_per_s = 0.0;
  for (const Mode& mode : model.modes) {
    const double cycle_s = model.law(mode.life).mean() + model.law(mode.repair).mean();
    if (!std::isfinite(cycle_s)) continue;
    cycles_s.emplace_back(cycle_s, &mode);
    failures_per_s += 1.0 / cycle_s;
  }
  std::ranges::stable_sort(cycles_s, std::greater<>(), [](const auto& one) { return one.first; });
  double longest_s = 0.0;
  double rarer_per_s = 0.0;
  for (const auto& [cycle_s, mode] : cycles_s) {
    rarer_per_s += 1.0 / cycle_s;
    const bool is_settled =
        rarer_per_s < kRarest * failures_per_s && model.law(mode->life).memoryless_rate();
    longest_s = std::max(longest_s, is_settled ? model.law(mode->repair).mean() : cycle_s);
  }
  return longest_s;
}

WarmUp find_warm_up(const System& system, const Campaign& campaign) {
  const Model& model = *system.model;
  WarmUp warm_up;
  for (const Mode& mode : model.modes) {
    if (std::isinf(model.law(mode.repair).mean()) && std::isfinite(model.law(mode.life).mean())) {
      throw std::invalid_argument(fmt::format(
          "--steady-state: '{}' is never repaired, so there is no steady state", mode.name));
    }
  }
  for (const CompiledGroup& group : system.groups) {
    if (std::isfinite(group.longest_wait_s)) continue;
    throw std::invalid_argument(fmt::format(
        "--steady-state: group '{}' never ends its rebuild or restore, so there is no steady state",
        group.name));
  }
  refuse_clocks(model);
  warm_up.exact = std::ranges::all_of(model.reactions, &Model::NamedReaction::calendar) &&
                  std::ranges::all_of(model.components, [&](const Component& c) {
                    return c.mode_count == 0 || model.is_independent_renewal(c);
                  });
  if (warm_up.exact) return warm_up;

  const double longest_cycle_s = longest_cycle_to_settle_s(model);
  if (longest_cycle_s > 0) find_end_of_transient(system, campaign, longest_cycle_s, warm_up);
  constexpr double kWeek_s = 7 * 86400.0;
  const bool by_calendar = std::ranges::any_of(model.reactions, &Model::NamedReaction::calendar);
  if (system.laws == Laws::memoryless && (by_calendar || system.planned)) {
    // What is planned first comes within a week, however seldom it comes. As a mean that is too
    // soon: until all has come once there is more of it than in the long run.
    warm_up.length_s = std::max(warm_up.length_s, 5.0 * kWeek_s);
  }
  if (by_calendar) {
    // What is measured begins on a Monday, 00:00, like every run.
    warm_up.length_s = std::ceil(warm_up.length_s / kWeek_s) * kWeek_s;
  }
  return warm_up;
}

/// Whether the service is down when everything that can fail has.
class CanGoDown {
 public:
  explicit CanGoDown(const Model& model) : model_(model), known_(model.signals.size(), kUnknown) {}
  bool operator()(SignalId id) {
    std::int8_t& known = known_[index(id)];
    if (known == kUnknown) known = find(id) ? 1 : 0;
    return known_[index(id)] != 0;
  }

 private:
  static constexpr std::int8_t kUnknown = -1;
  bool find(SignalId id) {
    const Signal& signal = model_.signals[index(id)];
    if (signal.kind == Signal::Kind::component) {
      const Component& component = model_.components[signal.row];
      for (std::uint32_t m = component.first_mode; m < component.first_mode + component.mode_count;
           ++m) {
        if (model_.modes[m].effect == Effect::down &&
            std::isfinite(model_.law(model_.modes[m].life).mean())) {
          return true;
        }
      }
      return false;
    }
    if (signal.kind == Signal::Kind::flag || signal.kind == Signal::Kind::mode) return true;
    if (signal.kind == Signal::Kind::evaluation) {
      const Evaluation& evaluation = model_.evaluations[signal.row];
      std::vector<std::uint8_t> outputs(evaluation.outputs.size());
      std::vector<double> numbers(evaluation.numbers);
      const auto pattern = pattern_of(evaluation, [&](SignalId input) { return !(*this)(input); });
      evaluation.value(pattern.data(), outputs.data(), numbers.data());
      if (outputs[signal.item] == 0) return true;
      // The hours of a calendar, one after the other; roles and the like as they are at the best.
      for (const SignalId input : evaluation.inputs) {
        const Signal& flag = model_.signals[index(input)];
        if (flag.kind != Signal::Kind::flag) continue;
        const Cell& cell = model_.cells[flag.row];
        if (!cell.flags[flag.item].equals) return true;
        for (int value = cell.low; value <= cell.high; ++value) {
          const auto at_hour = pattern_of(evaluation, [&](SignalId other) {
            const Signal& o = model_.signals[index(other)];
            if (o.kind == Signal::Kind::flag && o.row == flag.row) {
              return cell.flags[o.item].of(value);
            }
            return !(*this)(other);
          });
          evaluation.value(at_hour.data(), outputs.data(), numbers.data());
          if (outputs[signal.item] == 0) return true;
        }
      }
      return false;
    }
    std::int32_t sum = 0;
    for (const Gate::Input& input : model_.gates[signal.row].inputs) {
      if (!(*this)(input.signal)) sum += input.weight;
    }
    return sum < model_.gates[signal.row].need;
  }

  const Model& model_;
  std::vector<std::int8_t> known_;
};

}  // namespace

std::optional<std::size_t> mser5(const std::vector<double>& series) {
  constexpr std::size_t kBatch = 5;
  std::vector<double> means;
  for (std::size_t i = 0; i + kBatch <= series.size(); i += kBatch) {
    double sum = 0.0;
    for (std::size_t k = 0; k < kBatch; ++k) sum += series[i + k];
    means.push_back(sum / kBatch);
  }
  double sum = 0.0;
  double squares = 0.0;
  double least = std::numeric_limits<double>::infinity();
  std::size_t best = 0;
  // From the end, so that the sums of the rest are at hand.
  for (std::size_t d = means.size(); d-- > 0;) {
    sum += means[d];
    squares += means[d] * means[d];
    const auto rest = static_cast<double>(means.size() - d);
    if (d > means.size() / 2) continue;
    const double spread = std::max(0.0, squares - sum * sum / rest) / (rest * rest);
    if (spread <= least) {
      least = spread;
      best = d;
    }
  }
  if (means.empty() || best == means.size() / 2) return std::nullopt;
  return best * kBatch;
}

Campaign campaign_for(const Topology& topology) {
  Campaign campaign;
  campaign.questions.availability_objective = topology.objectives.availability;
  campaign.questions.hours = ServiceHours::of(topology.objectives.settings);
  campaign.questions.rto_s = topology.objectives.rto_s;
  campaign.questions.rpo_writes = topology.objectives.rpo_writes;
  campaign.questions.rpo_s = topology.objectives.rpo_s;
  campaign.questions.requests_objective = topology.objectives.requests;
  for (const TopologyService& service : topology.services) {
    if (service.objectives().any()) campaign.questions.own[service.name] = service.objectives();
  }
  return campaign;
}

bool is_never_down(const System& system, std::size_t service) {
  return !system.scripted && !system.planned &&
         !CanGoDown(*system.model)(system.services[service].available);
}

WarmUp prepare(const System& system, const Campaign& campaign) {
  if (campaign.questions.until_first_outage && std::isinf(campaign.horizon_s)) {
    CanGoDown can_go_down(*system.model);
    for (const CompiledService& service : system.services) {
      if (service.part_of) continue;
      if (!can_go_down(service.available)) {
        throw std::invalid_argument(fmt::format(
            "service '{}' can never go down, so there is no first outage to wait for; add "
            "--horizon",
            service.name));
      }
    }
  }
  // All runs begin at the same hour of the week, so the rest of a week weighs too much or too
  // little.
  const auto is_priced_in_hours = [](const auto& s) { return s.priced_hours != nullptr; };
  if (campaign.steady_state && std::ranges::any_of(system.services, is_priced_in_hours) &&
      campaign.horizon_s < kYear_s && std::fmod(campaign.horizon_s, 7 * 86400.0) != 0) {
    throw std::invalid_argument(
        "--steady-state: downtime has a price in the service hours alone, so a run must last whole "
        "weeks or a year at least: write --horizon 4week");
  }
  if (campaign.steady_state && system.scripted) {
    throw std::invalid_argument(
        "--steady-state: the topology has faults or other events at stated times from the start, "
        "or "
        "a load that grows");
  }
  return campaign.steady_state ? find_warm_up(system, campaign) : WarmUp{};
}

std::unique_ptr<BlockWorker> make_worker(const System& system, const Campaign& campaign,
                                         const WarmUp& warm_up) {
  return std::make_unique<Worker>(system, campaign, warm_up);
}

}  // namespace nines
