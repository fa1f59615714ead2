#include "studies/rare_events/branches.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "studies/estimate/effort.hpp"
#include "studies/rare_events/allocation.hpp"
#include "studies/rare_events/branch_summary.hpp"
#include "studies/rare_events/episode_rules.hpp"
#include "studies/rare_events/forcing.hpp"
#include "studies/rare_events/injection.hpp"
#include "studies/rare_events/search.hpp"

namespace nines {

struct BranchPlan {
  SourceList sources;
  FailureSets sets;
  EpisodeRules rules = {};
  Allocation allocation = {};
  std::uint32_t runs_per_block = kRunsPerBlock;
  std::vector<double> undiscovered = {};  ///< by service: see `search_for_sets`
};

namespace {

// docs/trust/rare-outages.md explains these constants.
constexpr std::size_t kLargest = 30'000;  // components times services
constexpr double kRarePerRun = 0.3;
constexpr double kNaturalPerBlock = 8.0;  // a source that is not forced comes at least so often
constexpr double kTrunksOfABlock_us = 4e4;
constexpr std::uint32_t kFewestRunsPerBlock = 4;
constexpr double kFirstPilot_us = 1e4;
constexpr double kSecondPilot_us = 3e4;
constexpr std::uint32_t kPilotRun = 0xE0000000U;  // runs are numbered from here
constexpr std::uint32_t kMostPilotRuns = 1'000;   // of each pilot

bool has_exact_lives(const Model& model) {
  return std::ranges::all_of(model.modes,
                             [&](const Mode& mode) { return has_exact_cdf(model.law(mode.life)); });
}

/// In a steady state, branches count harm beyond the horizon in place of harm at its beginning.
/// With a calendar the two differ, unless the horizon is whole weeks or long.
bool is_long_run_even(const System& system, const Campaign& campaign) {
  const auto& reactions = system.model->reactions;
  const bool by_calendar =
      system.planned || campaign.questions.hours ||
      std::ranges::any_of(system.services,
                          [](const auto& s) { return s.priced_hours != nullptr; }) ||
      std::ranges::any_of(reactions, [](const auto& reaction) { return reaction.calendar; });
  return !campaign.steady_state || !by_calendar ||
         std::fmod(campaign.horizon_s, 7 * 86400.0) == 0 ||
         campaign.horizon_s >= std::min(kYear_s, 100.0 * system.longest_mean_repair_s);
}

double begin_cost_us(const Model& model) {
  return 1.5 + 0.1 * static_cast<double>(model.modes.size());
}

class BranchWorker final : public BlockWorker {
 public:
  BranchWorker(const System& system, const Campaign& campaign, const WarmUp& warm_up,
               std::shared_ptr<const BranchPlan> plan)
      : model_(*system.model),
        campaign_(campaign),
        warm_up_(warm_up),
        plan_(std::move(plan)),
        event_ns_(static_cast<std::uint64_t>(1e3 * effort_of_event_us(system))),
        begin_ns_(static_cast<std::uint64_t>(1e3 * begin_cost_us(model_))),
        ledger_(system, plan_->sources, &plan_->rules, campaign.questions),
        summarizer_(ledger_),
        of_trunk_(ledger_),
        of_branch_(ledger_),
        trunk_(model_, options(), {&of_trunk_}),
        branch_(model_, options(), {&of_branch_}),
        forcing_(model_, plan_->sources, plan_->sets, branch_, of_branch_),
        rare_draws_(model_, plan_->sources, plan_->rules,
                    std::span(plan_->allocation.branches).subspan(plan_->sources.onsets()),
                    options()) {
    ledger_.usual_waits = plan_->sets.usual_waits();
    ledger_.is_listed = [this](const CutSet& parts) { return plan_->sets.has(parts); };
    ledger_.is_known = [this](std::size_t harm, const CutSet& parts) {
      return plan_->sets.has_part_of(harm, parts);
    };
  }

  SimulatedBlock block(std::uint32_t first_run, std::uint32_t count,
                       const std::atomic<bool>& cancelled) override {
    auto summary = std::make_unique<RunsSummary>();
    summary->services.resize(ledger_.harms.services);
    summary->groups.resize(ledger_.harms.groups);
    const std::uint64_t before_ns = all_ns();
    for (std::uint32_t i = 0; i < count; ++i) {
      if (i % kRunsPerBlock >= plan_->runs_per_block) continue;
      if (!run(first_run + i, cancelled)) return {};
      summarizer_.end_run(first_run + i, summary.get());
      summary->observed_s += campaign_.horizon_s;
    }
    for (std::size_t s = 0; s < plan_->undiscovered.size(); ++s) {
      summary->services[s].figures[kUndiscoveredShare][0].add(plan_->undiscovered[s], 0.0);
    }
    summary->services.front().figures[kRunsToCheck][0].add(plan_->allocation.runs_to_check, 0.0);
    summary->events = (all_ns() - before_ns) / 1000;
    return {std::move(summary), count};
  }

  /// Makes pilot runs for about `effort_us`. Adds the failure sets that they meet to `sets`.
  void run_pilot(std::uint32_t first_run, double effort_us, BranchAllocator& allocator,
                 FailureSets& sets, const std::atomic<bool>& cancelled) {
    ledger_.found = [&](std::size_t harm, const CutSet& parts) { sets.add(harm, parts); };
    allocator_ = &allocator;
    for (std::uint32_t i = 0; i < kMostPilotRuns && in_us(all_ns()) < effort_us; ++i) {
      const std::uint64_t before_ns = trunks_ns();
      if (!run(first_run + i, cancelled)) break;
      summarizer_.end_run(first_run + i, nullptr);
      allocator.add_run(ledger_.amounts, in_us(trunks_ns() - before_ns));
    }
  }

 private:
  // CPU time is estimated in whole nanoseconds, so that its sum does not depend on which thread has
  // simulated which block.
  static double in_us(std::uint64_t ns) { return 1e-3 * static_cast<double>(ns); }
  std::uint64_t branches_ns() const {
    return 2 * event_ns_ * branch_.events() + 8 * forcing_.parts_seen() +
           branches_ * (500 + 5 * model_.slot_count());
  }
  std::uint64_t trunks_ns() const {
    return event_ns_ * trunk_.events() + event_ns_ / 2 * rare_draws_.events() + runs_ * begin_ns_;
  }
  std::uint64_t all_ns() const {
    return trunks_ns() + branches_ns() + 600 * ledger_.looks_at_outages;
  }
  SimulatorOptions options() const {
    return {campaign_.seed, campaign_.steady_state ? Start::equilibrium : Start::all_new,
            campaign_.width, std::min(campaign_.horizon_s, 1e12)};
  }
  double end_s() const { return warm_up_.length_s + campaign_.horizon_s; }

  double end_of_branches_s() const {
    if (!campaign_.steady_state) return end_s();
    return end_s() + std::max(10.0 * kYear_s, 1000.0 * ledger_.system.longest_mean_repair_s);
  }

  bool step_trunk(double until_s) {
    if (!trunk_.step(until_s)) return false;
    of_trunk_.look(trunk_.moment());
    return true;
  }

  /// Returns false if it was cancelled.
  bool run(std::uint32_t number, const std::atomic<bool>& cancelled) {
    const auto is_cancelled = [&] { return cancelled.load(std::memory_order_relaxed); };
    ++runs_;
    trunk_.set_hook(nullptr);
    trunk_.begin(number);
    of_trunk_.open(trunk_, options().start);
    trunk_.set_hook(&of_trunk_.episodes());
    while (step_trunk(warm_up_.length_s)) {
      if (is_cancelled()) return false;
    }
    trunk_.advance(warm_up_.length_s);
    const std::uint64_t key = mix(mix(number), campaign_.seed);
    of_trunk_.count_from(warm_up_.length_s, end_s());
    rare_draws_.begin(trunk_, key, end_s());
    while (!is_cancelled()) {
      for (const RareDraw& draw : rare_draws_.before_next_instant(trunk_, of_trunk_.episodes())) {
        if (!is_cancelled()) branch_before(draw, cancelled);
      }
      if (!step_trunk(end_s())) break;
      branch_at_onset(key, cancelled);
    }
    of_trunk_.close(end_s());
    return !is_cancelled();
  }

  void branch_before(const RareDraw& draw, const std::atomic<bool>& cancelled) {
    const std::uint64_t before_ns = branches_ns();
    // A forced draw repeats the trunk's instant up to that draw.
    branch_.copy_from(trunk_, draw.forced ? trunk_.now().branch : draw.key | 1U);
    if (!draw.forced) branch_.advance(draw.t_s);
    of_branch_.follow(of_trunk_, branch_,
                      of_trunk_.episodes().owner_of_episode(draw.source, draw.t_s), draw.weight);
    forcing_.run_from_rare_draw(draw, end_of_branches_s(), cancelled);
    end_branch(plan_->sources.onsets() + draw.source, before_ns);
  }

  /// Returns the onset of this instant that gets most branches, if it has any.
  std::optional<std::uint32_t> newest_onset() {
    if (of_trunk_.episodes().owns_instant()) return std::nullopt;
    const double now_s = trunk_.now().now_s;
    const std::vector<double>& branches = plan_->allocation.branches;
    std::optional<std::uint32_t> found;
    const auto consider = [&](std::uint32_t onset) {
      if (!found || branches[onset] > branches[*found]) found = onset;
    };
    for (const ImpairedParts::Part& part : of_trunk_.impaired().all()) {
      if (part.owner == now_s) consider(part.onset);
    }
    for (const Episodes::Order& order : of_trunk_.episodes().orders()) {
      if (order.owner == now_s) consider(plan_->sources.onset_of_stock(order.stock));
    }
    return found;
  }

  /// The key is that of the failure, so designs that share it have common random numbers.
  void branch_at_onset(std::uint64_t of_run, const std::atomic<bool>& cancelled) {
    const std::optional<std::uint32_t> onset = newest_onset();
    if (!onset) return;
    const double now_s = trunk_.now().now_s;
    const double branches = plan_->allocation.branches[*onset];
    const std::uint64_t key =
        mix(of_run, *onset < model_.modes.size()
                        ? mix(model_.modes[*onset].stream, trunk_.now().slots[*onset].ordinal)
                        : std::bit_cast<std::uint64_t>(now_s));
    const auto count = static_cast<std::uint64_t>(branches + unit_of(key));
    for (std::uint64_t i = 1; i <= count; ++i) {
      const std::uint64_t before_ns = branches_ns();
      branch_.copy_from(trunk_, mix(key, i) | 1U);
      of_branch_.follow(of_trunk_, branch_, now_s, 1.0 / branches);
      forcing_.run_from_onset(mix(key, i), end_of_branches_s(), cancelled);
      end_branch(*onset, before_ns);
    }
  }

  void end_branch(std::uint32_t stratum, std::uint64_t before_ns) {
    ++branches_;
    summarizer_.add_branch();
    if (allocator_ == nullptr) return;
    allocator_->add_branch(stratum, plan_->allocation.branches[stratum], ledger_.of_branch,
                           in_us(branches_ns() - before_ns));
  }

  const Model& model_;
  const Campaign& campaign_;
  WarmUp warm_up_;
  std::shared_ptr<const BranchPlan> plan_;
  std::uint64_t event_ns_;
  std::uint64_t begin_ns_;
  Ledger ledger_;
  BranchSummarizer summarizer_;
  HarmAttribution of_trunk_;
  HarmAttribution of_branch_;
  Simulator trunk_;
  Simulator branch_;
  Forcing forcing_;
  RareDraws rare_draws_;
  std::uint64_t runs_ = 0;
  std::uint64_t branches_ = 0;
  BranchAllocator* allocator_ = nullptr;  ///< null outside a pilot
};

/// Completes a plan that has its sources and sets, without pilot runs.
void guess_plan(const System& system, const Campaign& campaign, const WarmUp& warm_up,
                const std::atomic<bool>& cancelled, BranchPlan& plan) {
  plan.sets.weigh();
  const DrawCensus census = take_census(system, plan.sources, campaign, cancelled);
  const double events = census.events_per_run * (1.0 + warm_up.length_s / campaign.horizon_s);
  const double trunk_us = begin_cost_us(*system.model) + events * effort_of_event_us(system);
  plan.runs_per_block = static_cast<std::uint32_t>(
      std::clamp<double>(kTrunksOfABlock_us / trunk_us, kFewestRunsPerBlock, kRunsPerBlock));
  const double rare_per_run = std::max(kRarePerRun, kNaturalPerBlock / plan.runs_per_block);
  plan.rules =
      choose_episode_rules(system, plan.sources, plan.sets, campaign, census, rare_per_run);
  plan.allocation = BranchAllocator(system, plan.sources, plan.rules).guess(plan.sets, trunk_us);
}

}  // namespace

bool can_sample_rare_events(const System& system, const Campaign& campaign) {
  return system.components.size() * system.services.size() <= kLargest &&
         is_long_run_even(system, campaign) && has_exact_lives(*system.model);
}

std::shared_ptr<const BranchPlan> plan_branches(const System& system, const Campaign& campaign,
                                                FailureSets sets) {
  auto plan = std::make_shared<BranchPlan>(BranchPlan{SourceList(system), std::move(sets)});
  guess_plan(system, campaign, {}, std::atomic<bool>(false), *plan);
  return plan;
}

std::shared_ptr<const BranchPlan> plan_branches(const System& system, const Campaign& campaign,
                                                const WarmUp& warm_up, const Topology* topology,
                                                const std::atomic<bool>& cancelled) {
  if (!can_sample_rare_events(system, campaign)) return nullptr;
  const SourceList sources(system);
  // If everything happens on a schedule, there is no rare event to force.
  if (sources.scheduled().size() == sources.size()) return nullptr;
  BranchPlan plan{sources, FailureSets(system, sources)};
  if (topology != nullptr) add_cut_sets(*topology, system, plan.sets);
  plan.undiscovered = search_for_sets(system, sources, campaign.seed, cancelled, plan.sets);
  inject_failures(system, sources, topology, campaign.seed, cancelled, plan.sets);
  guess_plan(system, campaign, warm_up, cancelled, plan);
  const bool has_rare_draws =
      std::ranges::any_of(plan.rules.sources, &EpisodeRules::OfSource::is_rare);
  if (plan.sets.all().empty() && sources.stocks().empty() && !has_rare_draws) return nullptr;
  BranchAllocator allocator(system, sources, plan.rules);
  std::uint32_t first_run = kPilotRun;
  for (const double effort_us : {kFirstPilot_us, kSecondPilot_us}) {
    BranchWorker(system, campaign, warm_up, std::make_shared<BranchPlan>(plan))
        .run_pilot(std::exchange(first_run, first_run + kMostPilotRuns), effort_us, allocator,
                   plan.sets, cancelled);
    if (cancelled) return nullptr;
    plan.sets.weigh();
    plan.allocation = allocator.allocate(plan.sets, plan.runs_per_block);
  }
  allocator.adjust_priorities(plan.sets);
  plan.sets.weigh();
  return std::make_shared<BranchPlan>(std::move(plan));
}

std::unique_ptr<BlockWorker> make_worker(const System& system, const Campaign& campaign,
                                         const WarmUp& warm_up,
                                         std::shared_ptr<const BranchPlan> plan) {
  return std::make_unique<BranchWorker>(system, campaign, warm_up, std::move(plan));
}

}  // namespace nines
