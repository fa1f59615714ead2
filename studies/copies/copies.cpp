#include "studies/copies/copies.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "studies/copies/allocation.hpp"
#include "studies/copies/first_failure.hpp"
#include "studies/copies/forcing.hpp"
#include "studies/copies/lengths.hpp"
#include "studies/copies/search.hpp"
#include "studies/effort.hpp"

namespace nines {

struct CopiesPlan {
  FailureSets sets;
  std::vector<double> copies;   ///< by onset, on average
  std::vector<double> missing;  ///< by service: see `search_for_sets`
  double favoured = 1e-4;       ///< see `Simulator::favour_unlikely`
};

namespace {

constexpr std::uint32_t kTrialRuns = 0xE0000000U;  // are numbered from here
constexpr std::uint32_t kMostTrialRuns = 400;
constexpr double kFavouredInARun = 0.1;  // unlikely outcomes of choices
constexpr double kTrials_us = 4e4;
/// Parts times services: a larger system takes too long to look at, instant by instant.
constexpr std::size_t kLargest = 30'000;

/// Of sums, and of times that go by the clock, the distribution function is only that of a sample.
bool knows_odds_of_lives(const Model& model) {
  return std::ranges::none_of(model.modes, [&](const Mode& mode) {
    const Law& life = model.law(mode.life);
    return life.goes_by_the_clock() || life.text().find("sum(") != std::string::npos;
  });
}

/// In the long run copies count harm beyond the horizon in place of harm at its beginning. With a
/// calendar both differ, unless the horizon is of whole weeks or much longer than repairs.
bool is_long_run_even(const System& system, const Campaign& campaign) {
  const auto& reactions = system.model->reactions;
  const bool by_calendar =
      system.planned || campaign.questions.hours ||
      std::ranges::any_of(system.services,
                          [](const auto& s) { return s.priced_hours != nullptr; }) ||
      std::ranges::any_of(reactions, [](const auto& reaction) { return reaction.calendar; });
  return !campaign.steady_state || !by_calendar ||
         std::fmod(campaign.horizon_s, 7 * 86400.0) == 0 ||
         campaign.horizon_s >= 100.0 * system.longest_mean_repair_s;
}

void add_amount(PairSums& sums, double x, double y = 0.0) {
  if (x > 0) sums.add(x, y);
}

void add_outages(const Ledger& ledger, std::size_t service, std::uint32_t block,
                 ServiceSummary& sums) {
  const SeenOutages& seen = ledger.services[service];
  const double all_s = ledger.amounts[Harms::downtime(service)];
  if (!(all_s > 0) && !(seen.outages > 0)) return;
  sums.down.add(all_s, seen.outages);
  sums.runs_with_downtime += all_s > 0 ? 1 : 0;
  sums.runs_with_outage += seen.outages > 0 ? 1 : 0;
  add_amount(sums.counts, seen.outages, seen.outages);
  add_amount(sums.figures[kFirstOutages][0], seen.first_outages);
  if (seen.unlisted_s > 0) sums.figures[kUnlisted][0].add(seen.unlisted_s, all_s);
  if (ledger.questions.hours) {
    add_amount(sums.figures[std::string(kAvailabilityInServiceHours.key)][0], seen.in_hours_s);
  }
  if (seen.priced_s > 0) sums.figures[kPricedDowntime][0].add(seen.priced_s, 0.0);
  WeightedLengths& lengths = sums.figures[kWeightedLengths];
  for (const SeenOutages::Length& outage : seen.lengths) add_length(lengths, block, outage);
  std::map<std::uint32_t, double> by_slot;
  std::map<std::uint32_t, double> by_origin;
  for (const auto& [cause, down_s] : seen.by_cause) {
    ledger.causes.share_out(cause, [&, its_s = down_s](std::uint32_t slot, double share) {
      by_slot[slot] += share * its_s;
      by_origin[ledger.system.model->origin_of(SlotId(slot))] += share * its_s;
    });
  }
  for (const auto& [slot, down_s] : by_slot) sums.by_cause[slot].add(down_s, all_s);
  for (const auto& [origin, down_s] : by_origin) {
    sums.figures[kDownByOrigin][origin].add(down_s, all_s);
  }
  for (const auto& [set, down_s] : seen.by_set) sums.by_set[set].add(down_s, all_s);
}

/// A run with all its copies is one value of each mean.
void add_run(const Ledger& ledger, std::uint32_t number, RunsSummary& all) {
  ++all.runs;
  ++all.runs_by_group[number % Spans::kGroups];
  const Harms& harms = ledger.harms;
  for (std::size_t s = 0; s < harms.services; ++s) {
    add_outages(ledger, s, number / kRunsPerBlock, all.services[s]);
    add_amount(all.services[s].unserved, ledger.amounts[harms.failed_requests(s)]);
  }
  for (std::size_t g = 0; g < harms.groups; ++g) {
    add_amount(all.groups[g].lost_writes, ledger.amounts[harms.lost_writes(g)], ledger.losses[g]);
    add_amount(all.groups[g].losses, ledger.losses[g]);
    add_amount(all.groups[g].data_losses, ledger.amounts[harms.data_loss(g)]);
  }
  if (ledger.run_owns_outages) all.services.front().figures[kUnforced][0].add(1.0, 0.0);
  if (ledger.run_owns_losses) all.services.front().figures[kUnforced][1].add(1.0, 0.0);
  for (std::uint32_t i = 0; i < kObjectives; ++i) {
    const double misses = ledger.first_misses[i];
    if (misses > 0) all.services.front().figures[kFirstMisses][i].add(misses, 0.0);
  }
}

class CopiesWorker final : public BlockWorker {
 public:
  CopiesWorker(const System& system, const Campaign& campaign, const WarmUp& warm_up,
               std::shared_ptr<const CopiesPlan> plan)
      : model_(*system.model),
        campaign_(campaign),
        warm_up_(warm_up),
        plan_(std::move(plan)),
        event_ns_(static_cast<std::uint64_t>(1e3 * effort_of_event_us(system))),
        ledger_(system, campaign.questions),
        of_trunk_(ledger_),
        of_copy_(ledger_),
        trunk_(model_, options(), {&of_trunk_}),
        copy_(model_, options(), {&of_copy_}),
        forcing_(model_, plan_->sets, copy_, of_copy_),
        first_(model_, plan_->sets, trunk_, campaign.horizon_s) {
    ledger_.usual_waits = plan_->sets.usual_waits();
    ledger_.is_listed = [this](const CutSet& parts) { return plan_->sets.has(parts); };
  }

  SimulatedBlock block(std::uint32_t first_run, std::uint32_t count,
                       const std::atomic<bool>& cancelled) override {
    auto summary = std::make_unique<RunsSummary>();
    summary->services.resize(ledger_.harms.services);
    summary->groups.resize(ledger_.harms.groups);
    const std::uint64_t before_ns = all_ns();
    for (std::uint32_t i = 0; i < count; ++i) {
      if (!run(first_run + i, cancelled)) return {};
      add_run(ledger_, first_run + i, *summary);
      summary->observed_s += campaign_.horizon_s;
    }
    for (std::size_t s = 0; s < plan_->missing.size(); ++s) {
      summary->services[s].figures[kStillMissing][0].add(plan_->missing[s], 0.0);
    }
    for (const auto& [service, wait] : ledger_.usual_waits) {
      if (first_run == 0 && !wait.empty())
        summary->services[service].figures[kUsualWaits][wait.front()].add(1.0, 0.0);
    }
    summary->events = (all_ns() - before_ns) / 1000;
    return {std::move(summary), count};
  }

  bool is_of_use() const { return !plan_->sets.all().empty() || first_.has_any(); }

  /// Makes trial runs, and returns the plan with what they have shown.
  CopiesPlan tried(const std::atomic<bool>& cancelled) {
    CopiesPlan better = *plan_;
    ledger_.found = [&](std::size_t harm, const CutSet& parts) { better.sets.add(harm, parts); };
    trials_.emplace(ledger_.system);
    for (std::uint32_t i = 0; i < kMostTrialRuns && in_us(all_ns()) < kTrials_us; ++i) {
      const std::uint64_t before_ns = runs_ns();
      if (!run(kTrialRuns + i, cancelled)) break;
      trials_->add_run(ledger_.amounts, in_us(runs_ns() - before_ns));
    }
    better.sets.weigh();
    better.copies = trials_->copies(better.sets);
    trials_->attend(better.sets);
    better.sets.weigh();
    const double choices =
        static_cast<double>(trunk_.unlikely_choices()) / static_cast<double>(runs_);
    better.favoured = kFavouredInARun / std::max(1.0, choices);
    ledger_.found = {};
    trials_.reset();
    return better;
  }

 private:
  // Effort is counted in whole nanoseconds: the sum over all blocks does not depend on which thread
  // has simulated which block.
  static double in_us(std::uint64_t ns) { return 1e-3 * static_cast<double>(ns); }
  std::uint64_t copies_ns() const {
    return 2 * event_ns_ * copy_.events() + 8 * forcing_.parts_seen() +
           copies_ * (500 + 5 * model_.slot_count());
  }
  std::uint64_t runs_ns() const {
    return event_ns_ * trunk_.events() + runs_ * (1500 + 100 * model_.modes.size());
  }
  std::uint64_t all_ns() const { return runs_ns() + copies_ns() + 600 * ledger_.looks_at_outages; }
  SimulatorOptions options() const {
    return {campaign_.seed, campaign_.steady_state ? Start::equilibrium : Start::all_new,
            campaign_.width, std::min(campaign_.horizon_s, 1e12)};
  }
  double end_s() const { return warm_up_.length_s + campaign_.horizon_s; }

  double end_of_copies_s() const {
    if (!campaign_.steady_state) return end_s();
    return end_s() + std::max(10.0 * kYear_s, 1000.0 * ledger_.system.longest_mean_repair_s);
  }

  bool run(std::uint32_t number, const std::atomic<bool>& cancelled) {
    ++runs_;
    trunk_.favour_unlikely(0.0);
    trunk_.begin(number);
    of_trunk_.open(trunk_.moment(), options().start);
    while (of_trunk_.step(trunk_, warm_up_.length_s)) {
      if (cancelled.load(std::memory_order_relaxed)) return false;
    }
    trunk_.advance(warm_up_.length_s);
    const std::uint64_t address = mix(mix(number), campaign_.seed);
    of_trunk_.count_from(warm_up_.length_s, end_s(), first_.force(address));
    trunk_.favour_unlikely(plan_->favoured);
    while (of_trunk_.step(trunk_, end_s())) {
      make_copies(address, cancelled);
      if (cancelled.load(std::memory_order_relaxed)) return false;
    }
    of_trunk_.close(end_s());
    return true;
  }

  /// If parts have become unwell in this instant. The address is that of the failure, so that
  /// designs which have it in common have common luck in its copies.
  void make_copies(std::uint64_t of_run, const std::atomic<bool>& cancelled) {
    const double now_s = trunk_.now().now_s;
    double copies = 0.0;
    std::uint32_t onset = 0;
    for (const UnwellParts::Part& part : of_trunk_.unwell().all()) {
      if (part.since_s != now_s || plan_->copies[part.onset] <= copies) continue;
      onset = part.onset;
      copies = plan_->copies[onset];
    }
    if (copies == 0) return;
    const std::uint64_t address =
        mix(of_run, onset < model_.modes.size()
                        ? mix(model_.modes[onset].stream, trunk_.now().slots[onset].ordinal)
                        : std::bit_cast<std::uint64_t>(now_s));
    const auto count = static_cast<std::uint64_t>(copies + unit_of(address));
    for (std::uint64_t i = 1; i <= count; ++i) {
      const std::uint64_t before_ns = copies_ns();
      if (trials_) before_ = ledger_.amounts;
      ++copies_;
      copy_.copy_from(trunk_, mix(address, i) | 1U);
      of_copy_.follow(of_trunk_, copy_.moment(), copies);
      forcing_.follow(mix(address, i), end_of_copies_s(), cancelled);
      if (!trials_) continue;
      trials_->add_copy(onset, copies, before_, ledger_.amounts, in_us(copies_ns() - before_ns));
    }
  }

  const Model& model_;
  const Campaign& campaign_;
  WarmUp warm_up_;
  std::shared_ptr<const CopiesPlan> plan_;
  std::uint64_t event_ns_;
  Ledger ledger_;
  OwnedHarm of_trunk_;
  OwnedHarm of_copy_;
  Simulator trunk_;
  Simulator copy_;
  Forcing forcing_;
  FirstFailure first_;
  std::uint64_t runs_ = 0;
  std::uint64_t copies_ = 0;
  std::optional<CopyTrials> trials_;  ///< none: the runs are no trials
  std::vector<double> before_;        ///< amounts before a copy of a trial
};

}  // namespace

std::shared_ptr<const CopiesPlan> plan_copies(const System& system, FailureSets sets) {
  sets.weigh();
  std::vector<double> copies = CopyTrials(system).copies(sets);
  // More evenly than the sets suggest: they know nothing of failovers and luck.
  for (double& each : copies) each = 2.0 * std::sqrt(each);
  return std::make_shared<CopiesPlan>(CopiesPlan{std::move(sets), std::move(copies), {}});
}

std::shared_ptr<const CopiesPlan> plan_copies(const System& system, const Campaign& campaign,
                                              const WarmUp& warm_up, const Topology* topology,
                                              const std::atomic<bool>& cancelled) {
  if (system.components.size() * system.services.size() > kLargest) return nullptr;
  if (!is_long_run_even(system, campaign)) return nullptr;
  FailureSets sets(system);
  if (sets.modes().empty() || !knows_odds_of_lives(*system.model)) return nullptr;
  if (topology != nullptr) add_cut_sets(*topology, system, sets);
  std::vector<double> missing = search_for_sets(system, campaign.seed, cancelled, sets);
  CopiesWorker worker(system, campaign, warm_up, plan_copies(system, std::move(sets)));
  if (!worker.is_of_use()) return nullptr;
  auto plan = std::make_shared<CopiesPlan>(worker.tried(cancelled));
  plan->missing = std::move(missing);
  return cancelled ? nullptr : plan;
}

std::unique_ptr<BlockWorker> make_worker(const System& system, const Campaign& campaign,
                                         const WarmUp& warm_up,
                                         std::shared_ptr<const CopiesPlan> plan) {
  return std::make_unique<CopiesWorker>(system, campaign, warm_up, std::move(plan));
}

void add_copies(Outcome& outcome, const RunsSummary& block) {
  if (!outcome.copies) outcome.copies.emplace();
  outcome.copies->merge(block);
  // Rare failures are forced: no outage as long as a whole repair is left unseen.
  for (ServiceSummary& service : outcome.copies->services) service.unseen_s = 0.0;
}

}  // namespace nines
