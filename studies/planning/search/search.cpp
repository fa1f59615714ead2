#include "studies/planning/search/search.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <set>

#include "engine/base/lists.hpp"
#include "engine/run/parallel_tasks.hpp"
#include "studies/planning/purchase/purchase.hpp"
#include "studies/planning/search/design_score.hpp"
#include "studies/planning/search/search_space.hpp"
#include "studies/simulation/estimate/single_failures.hpp"
#include "studies/simulation/estimate/work_budgets.hpp"
#include "studies/simulation/rare_events/sources.hpp"
#include "studies/simulation/run/runner.hpp"
#include "studies/simulation/run/stopping.hpp"
#include "topologies/editing/changes/differences.hpp"
#include "topologies/editing/changes/side_effects.hpp"
#include "topologies/language/names.hpp"

namespace nines {
namespace {

constexpr double kCpuPerStepAndComponent_s = 4e-4;
// Designs are ranked by log(cost) plus a weight times their violation of the objectives.
constexpr double kDescentViolationWeight = 3.0;
constexpr double kExplorationViolationWeight = 0.03;
constexpr double kRankOfAnyViolation = 10.0;
constexpr double kMinRankImprovement = 0.003;
constexpr double kMaxExploredRankAboveBest = 0.2;
constexpr double kNegligibleCauseShare = 0.005;
constexpr std::size_t kDescentCount = 3;
constexpr std::size_t kDesignsRefinedTogether = 2;
constexpr std::size_t kMaxContenders = 6;
constexpr std::size_t kFinalistsOnEachSide = 2;
constexpr std::size_t kMaxSizesWithoutGain = 12;

enum class SearchGoal : std::uint8_t { cheapest, cheapest_without_spof };

struct SearchNode : SearchedDesign {
  DesignScore score = {};
  std::size_t spof_count = 0;
  const Topology& topology() const { return *loaded->topology; }
  bool is_precise() const { return score.effort == ScoreEffort::rare_events; }
};
using SearchNodes = std::vector<SearchNode*>;

/// Returns the share of the downtime that another member of `tier` might prevent: all but that of
/// the other groups on the request paths.
double share_within_reach(const SearchNode& node, const std::string& tier) {
  std::set<std::string> of_others;
  for (const TopologyService& service : node.topology().services) {
    for (const std::size_t g : service.groups()) {
      const TopologyGroup& group = node.topology().groups[g];
      if (group.declared_name() == tier) continue;
      of_others.insert(group.name);
      for (const std::size_t c : group.component_members()) {
        const TopologyComponent& member = node.topology().components[c];
        if (member.candidate_hosts.empty()) of_others.insert(member.name);
      }
    }
  }
  double share = node.score.share_by_cause.empty() ? 1.0 : 0.0;
  for (const auto& [name, part] : node.score.share_by_cause)
    share += of_others.contains(name) ? 0.0 : part;
  return std::min(1.0, share);
}

/// Returns the least that a move adds to the fixed costs; 0 unless it only adds members.
double least_price(const Topology& design, const Topology& today, const SearchMove& move) {
  const auto is_owned = [](const TopologyComponent& c) {
    return c.spec->cost && c.spec->cost->owned;
  };
  double price = 0.0;
  for (const ChangeStep& step : move.steps) {
    if (step.kind != ChangeStep::Kind::add || std::ranges::any_of(today.components, is_owned))
      return 0.0;
    price += yearly_price(design, *find_component(design, step.target)).value_or(0.0);
  }
  return price;
}

class DesignSearch {
 public:
  DesignSearch(const SearchSpace& space, const LoadedStudy& problem,
               const DesignSearchOptions& options)
      : space_(space),
        problem_(problem),
        options_(options),
        today_{{std::make_shared<const LoadResult>(space.generator().today())}} {}

  /// Returns the designs that may be the best for `goal`; see `contenders`.
  SearchNodes search(SearchGoal goal) {
    goal_ = goal;
    cpu_limit_s_ = cpu_s_ + (goal == SearchGoal::cheapest ? 1.0 : 0.5) * kCommandCpuBudget_s;
    SearchNodes starts = try_moves(today_, {SearchMove{}});
    if (starts.empty()) return {};
    const SearchNode& first = *starts.front();
    append(starts, try_moves(first, space_.large_moves(first)));
    if (goal != SearchGoal::cheapest) add_unique(starts, best_of(all_nodes()));
    for (std::size_t i = 0; i < kDescentCount && !starts.empty(); ++i) {
      SearchNode* const start = best_of(starts);
      std::erase(starts, start);
      descend(start);
    }
    if (SearchNode* const best = best_of(all_nodes()), * const resized = climb_ladder(best);
        resized != best)
      descend(resized);
    explore();
    summary_.is_complete = summary_.is_complete && has_time();
    return contenders();
  }

  /// If some design so far is shown to meet the objectives, requires that of all from now on.
  bool require_shown_objectives() {
    const double limit_s = cpu_s_ + kDesignCpuBudget_s;
    SearchNodes nodes = all_nodes();
    std::stable_partition(nodes.begin(), nodes.end(),
                          [](const SearchNode* node) { return node->is_precise(); });
    for (SearchNode* const node : nodes) {
      const auto may_qualify = [&] {
        return node->score.may_be_shown && node->score.violation.value == 0;
      };
      while (may_qualify() && !node->is_precise() && cpu_s_ < limit_s && !is_interrupted())
        refine({node});
      requires_shown_ = may_qualify() && node->is_precise();
      if (requires_shown_) break;
    }
    return requires_shown_;
  }

  /// Returns the nearest designs that trade spending against downtime, below and above `best`. They
  /// show what a saving risks, and win if an input is other than assumed.
  SearchNodes neighbours_on_front(const SearchNode& best) {
    SearchNodes sizes;
    OrderLadder& ladder = *space_.ladder();
    if (best.position > 0) sizes.push_back(try_orders(best, best.position - 1));
    if (const auto safer =
            ladder.at(0) != nullptr ? ladder.next_safer(best.position) : std::nullopt)
      sizes.push_back(try_orders(best, *safer));
    std::erase(sizes, nullptr);
    if (ladder.offerings().empty() || !space_.small_moves(best).empty() ||
        !space_.large_moves(best).empty())
      append(sizes, neighbours_by_moves(best));
    return sizes;
  }

  SearchNodes neighbours_by_moves(const SearchNode& best) {
    std::vector<SearchMove> moves = space_.small_moves(best);
    std::erase_if(moves,
                  [&](const SearchMove& m) { return share_within_reach(best, m.tier) < 0.2; });
    append(moves, space_.large_moves(best));
    try_moves(best, moves);
    SearchNodes nodes = all_nodes();
    std::ranges::stable_sort(nodes, {}, [](const SearchNode* n) {
      return std::pair(std::round(n->score.fixed_cost), n->score.unavailability);
    });
    SearchNodes cheaper, dearer;
    for (SearchNode* const node : nodes) {
      SearchNodes& side = node->score.fixed_cost < best.score.fixed_cost - 0.5 ? cheaper : dearer;
      const double to_beat = !side.empty()      ? side.back()->score.unavailability
                             : &side == &dearer ? best.score.unavailability
                                                : kNever;
      const auto is_better = [&] { return node->score.unavailability < 0.6 * to_beat; };
      if (dearer.size() == kFinalistsOnEachSide || !is_better()) continue;
      if (node->score.effort == ScoreEffort::first_look) refine({node});
      if (is_better()) side.push_back(node);
    }
    std::ranges::reverse(cheaper);
    append(dearer, first_n(cheaper, kFinalistsOnEachSide));
    std::erase(nodes, &best);
    if (dearer.empty() && !nodes.empty() && violation(*nodes.front()) > 0) return {nodes.front()};
    return dearer;
  }

  SearchNode* today() { return nodes_.empty() ? &today_ : &nodes_.front(); }
  const SearchSummary& summary() const { return summary_; }

 private:
  bool is_interrupted() const { return options_.workers.is_interrupted(); }
  bool has_time() const { return !is_interrupted() && cpu_s_ < cpu_limit_s_; }
  SearchNodes all_nodes() {
    SearchNodes all;
    for (SearchNode& node : nodes_) all.push_back(&node);
    return all;
  }

  double goal_violation(const SearchNode& node) const {
    return (goal_ == SearchGoal::cheapest ? 0.0 : static_cast<double>(node.spof_count)) +
           (requires_shown_ && !node.score.may_be_shown ? 1.0 : 0.0);
  }
  /// A design gets the benefit of the doubt until it is simulated precisely, and then none.
  double violation(const SearchNode& node) const {
    return goal_violation(node) +
           (node.is_precise() ? node.score.violation.high : node.score.violation.low);
  }
  double rank(const SearchNode& node) const {
    const Estimate& cost = node.score.cost;
    // One rare loss of data can double the cost that plain runs show.
    const bool is_rough = node.score.effort == ScoreEffort::first_look ||
                          (space_.values_data() && !node.is_precise());
    const double least = space_.values_data() ? 2 * cost.low - cost.value : cost.low;
    const double log_cost =
        std::log1p(is_rough ? std::max(least, node.score.fixed_cost) : cost.value);
    if (violation(node) == 0) return log_cost;
    return log_cost + kRankOfAnyViolation +
           kDescentViolationWeight * (goal_violation(node) + node.score.violation.value);
  }
  /// Returns the lowest cost of a design that is known to meet the goal.
  double cost_to_beat() const {
    double least = kNever;
    for (const SearchNode& node : nodes_) {
      if (node.is_precise() && violation(node) == 0) least = std::min(least, node.score.cost.value);
    }
    return least;
  }

  /// Each task gets its share of the workers.
  void in_parallel(std::size_t count,
                   const std::function<void(std::size_t, const Workers&)>& task) const {
    const unsigned threads = options_.workers.thread_count();
    Workers share = options_.workers;
    share.threads = threads / static_cast<unsigned>(std::clamp<std::size_t>(count, 1, threads));
    run_parallel_tasks(count, threads, options_.workers.interrupted,
                       [&](std::size_t i, const std::atomic<bool>&) {
                         if (!is_interrupted()) task(i, share);
                       });
  }

  void refine(const SearchNodes& nodes) {
    in_parallel(nodes.size(), [&](std::size_t i, const Workers& workers) {
      DesignScore& score = nodes[i]->score;
      score.effort = score.effort == ScoreEffort::first_look ? ScoreEffort::plain_runs
                                                             : ScoreEffort::rare_events;
      score = score_design(problem_, nodes[i]->loaded, score.effort, workers).value_or(score);
    });
    for (const SearchNode* const node : nodes) cpu_s_ += node->score.cpu_s;
  }

  /// Simulates the leading designs more, until no rough one may be notably better than a precise
  /// one.
  SearchNode* best_of(SearchNodes nodes) {
    while (true) {
      std::ranges::stable_sort(nodes, {}, [&](const SearchNode* n) {
        return rank(*n) - (n->is_precise() ? kMinRankImprovement : 0.0);
      });
      const auto precise = std::ranges::find_if(nodes, &SearchNode::is_precise);
      if (precise != nodes.end() && (precise == nodes.begin() || !has_time())) return *precise;
      if (is_interrupted()) return nodes.front();
      SearchNodes rough(nodes.begin(), precise);
      rough.resize(std::min(rough.size(), kDesignsRefinedTogether));
      refine(rough);
    }
  }

  struct Attempt {
    const SearchMove* move = nullptr;
    std::string key = {};
    std::optional<SearchNode> node = {};
    std::vector<std::string> unpriced = {};
    Message error = {};  ///< why the design is invalid, if it is
    Message invalid_change = {};
  };
  /// Returns false if the design cannot be simulated.
  bool take_first_look(SearchNode& node, const Workers& workers) const {
    const auto score = score_design(problem_, node.loaded, ScoreEffort::first_look, workers);
    if (!score) return false;
    node.score = *score;
    node.spof_count = simulated_spof_names(node.topology()).size();
    return true;
  }

  /// Returns the node of this design, or that of an equal one.
  SearchNode* adopt(SearchNode node) {
    cpu_s_ += node.score.cpu_s;
    SearchNode*& known = by_fingerprint_[space_.generator().fingerprint(node.topology())];
    if (known != nullptr) return known;
    known = &nodes_.emplace_back(std::move(node));
    summary_.simulated_design_count = nodes_.size();
    return known;
  }

  /// Makes the changes of `parent` to other orders. Returns null if the design is invalid.
  SearchNode* try_orders(const SearchNode& parent, std::size_t position) {
    SearchNode node{{space_.ladder()->at(position)->design, position, parent.steps}};
    if (!parent.steps.empty()) {
      node.loaded =
          std::make_shared<const LoadResult>(space_.generator().apply(*node.loaded, parent.steps));
    }
    if (!node.loaded->topology) return nullptr;
    const auto known = by_fingerprint_.find(space_.generator().fingerprint(node.topology()));
    if (known != by_fingerprint_.end()) return known->second;
    SearchNode* const added =
        take_first_look(node, options_.workers) ? adopt(std::move(node)) : nullptr;
    if (options_.progress) options_.progress(nodes_.size());
    return added;
  }

  /// Tries the orders by their cost, until that alone is more than the best design costs.
  SearchNode* climb_ladder(SearchNode* best) {
    const SearchNode& parent = *best;
    OrderLadder& ladder = *space_.ladder();
    if (ladder.at(0) == nullptr) return best;
    const double years = parent.topology().costs.asset_lifetime_s / kYear_s;
    const double other_costs =
        parent.score.fixed_cost - ladder.at(parent.position)->orders.total / years;
    // Each combination of the buyer's own choices deserves a trial.
    std::size_t patience = 1;
    for (const PurchaseChoice& choice : ladder.options().choices) patience *= choice.options.size();
    patience += kMaxSizesWithoutGain;
    for (std::size_t position = 0, in_vain = 0; in_vain < patience && has_time(); ++position) {
      const OrderPlan* const plan = ladder.at(position);
      if (plan == nullptr ||
          other_costs + plan->orders.total / years >= (1.0 - 1e-9) * cost_to_beat())
        break;
      SearchNode* const node = try_orders(parent, position);
      const SearchNode* const previous = best;
      if (node != nullptr) best = best_of({best, node});
      in_vain = rank(*best) < rank(*previous) - kMinRankImprovement ? 0 : in_vain + 1;
    }
    return best;
  }

  void make_design(const SearchNode& parent, Attempt& attempt, const Workers& workers) const {
    const ChangeSteps& steps = attempt.move->steps;
    SearchNode node{{steps.empty() ? parent.loaded
                                   : std::make_shared<const LoadResult>(
                                         space_.generator().apply(*parent.loaded, steps)),
                     parent.position, parent.steps}};
    append(node.steps, attempt.move->steps);
    if (!node.loaded->topology && !node.loaded->errors.empty()) {
      attempt.error = node.loaded->errors.front().message;
      attempt.invalid_change = describe_invalid_change(attempt.move->steps, *node.loaded);
    }
    if (!node.loaded->topology || !space_.allows(node)) return;

    attempt.unpriced = price_difference(parent.topology(), node.topology()).unpriced;
    std::erase_if(attempt.unpriced, [&](const std::string& name) {
      return find_component(today_.topology(), name) ||
             find_component(today_.topology(), "domain:" + name);
    });
    if (attempt.unpriced.empty() && take_first_look(node, workers)) attempt.node = std::move(node);
  }

  /// Returns the valid and priced designs to which the moves lead, and simulates the new ones.
  SearchNodes try_moves(const SearchNode& parent, const std::vector<SearchMove>& moves) {
    std::vector<std::string> keys;
    std::vector<Attempt> attempts;
    for (const SearchMove& move : moves) {
      keys.push_back(space_.generator().fingerprint(parent.topology(), move.steps));
      if (by_fingerprint_.emplace(keys.back(), nullptr).second)
        attempts.push_back({&move, keys.back()});
    }
    in_parallel(attempts.size(), [&](std::size_t i, const Workers& workers) {
      make_design(parent, attempts[i], workers);
    });
    for (Attempt& attempt : attempts) {
      cpu_s_ +=
          kCpuPerStepAndComponent_s * static_cast<double>((attempt.move->steps.size() + 1) *
                                                          parent.topology().components.size());
      for (const std::string& name : attempt.unpriced)
        add_unique(summary_.unpriced, name_without_numbering(name));
      if (!attempt.error.empty()) {
        ++summary_.invalid_design_count;
        if (known_errors_.insert(without_digits(attempt.error.english())).second)
          summary_.invalid_changes.push_back(attempt.invalid_change);
      }
      if (attempt.node) by_fingerprint_[attempt.key] = adopt(std::move(*attempt.node));
    }
    if (options_.progress) options_.progress(nodes_.size());
    SearchNodes reached;
    for (const std::string& key : keys) add_unique(reached, by_fingerprint_.at(key));
    std::erase(reached, nullptr);
    return reached;
  }

  /// Drops the purchases that cannot pay: the design would cost too much even without the losses
  /// that they might prevent, or the tier is not among the causes.
  std::vector<SearchMove> promising_moves(const SearchNode& node) const {
    std::vector<SearchMove> moves = space_.small_moves(node);
    const double bound = cost_to_beat();
    std::erase_if(moves, [&](const SearchMove& move) {
      const double price = least_price(node.topology(), today_.topology(), move);
      const bool may_help_otherwise =
          space_.values_data() || goal_violation(node) > 0 || node.score.misses_on_some_event;
      const double share = may_help_otherwise ? 1.0 : share_within_reach(node, move.tier);
      const double losses = std::max(0.0, node.score.cost.low - node.score.fixed_cost);
      return price > 0 && (node.score.fixed_cost + price + (1.0 - share) * losses >= bound ||
                           (node.is_precise() && share < kNegligibleCauseShare));
    });
    return moves;
  }

  /// Takes the best change of one tier at a time, the main cause first, until none improves.
  void descend(SearchNode* node) {
    for (const SearchNode* before = nullptr; std::exchange(before, node) != node && has_time();) {
      std::vector<std::string> tiers;
      for (const Tier& tier : find_tiers(node->topology())) tiers.push_back(tier.name);
      std::ranges::stable_sort(tiers, std::greater<>(),
                               [&](const auto& t) { return share_within_reach(*node, t); });
      tiers.emplace_back();
      for (const std::string& tier : tiers) {
        if (!has_time()) return;
        std::vector<SearchMove> moves = promising_moves(*node);
        std::erase_if(moves, [&](const SearchMove& move) { return move.tier != tier; });
        if (tier.empty() && node == before) append(moves, space_.large_moves(*node));
        SearchNodes choices{node};
        for (SearchNode* const next : try_moves(*node, moves)) add_unique(choices, next);
        SearchNode* const best = best_of(choices);
        if (rank(*best) < rank(*node) - kMinRankImprovement) node = best;
      }
    }
  }

  /// Tries all changes of designs that are nearly the best, or cheaper but miss an objective. That
  /// finds exchanges, such as one database less for one web server more.
  void explore() {
    std::set<const SearchNode*> explored;
    SearchNode* best = best_of(all_nodes());
    const auto promise = [&](const SearchNode* node) {
      if (violation(*best) > 0) return rank(*node);
      return std::log1p(node->score.cost.value) +
             kExplorationViolationWeight * (node->score.violation.value + goal_violation(*node));
    };
    for (double improved_at_s = cpu_s_;
         has_time() && cpu_s_ < improved_at_s + kDesignCpuBudget_s;) {
      SearchNodes open = all_nodes();
      std::erase_if(open, [&](const SearchNode* node) { return explored.contains(node); });
      if (open.empty()) return;
      const SearchNode* const next = std::ranges::min(open, {}, promise);
      if (violation(*best) == 0 && promise(next) > promise(best) + kMaxExploredRankAboveBest)
        return;
      explored.insert(next);
      try_moves(*next, promising_moves(*next));
      const SearchNode* const previous = std::exchange(best, best_of(all_nodes()));
      if (rank(*best) < rank(*previous) - kMinRankImprovement) improved_at_s = cpu_s_;
    }
  }

  /// Returns the best design, then those that may meet the goal for less, then the next dearer.
  SearchNodes contenders() {
    SearchNodes chosen{best_of(all_nodes())};
    SearchNodes nodes = all_nodes();
    std::ranges::stable_sort(nodes, {}, [](const SearchNode* n) {
      return std::pair(std::round(n->score.cost.value), n->score.unavailability);
    });
    const auto may_qualify = [&](const SearchNode& n) {
      return n.score.violation.low + goal_violation(n) == 0;
    };
    for (SearchNode* const node : nodes) {
      const auto same_spending = std::ranges::count_if(chosen, [&](const SearchNode* other) {
        return std::fabs(other->score.fixed_cost - node->score.fixed_cost) < 0.5;
      });
      if (contains(chosen, node) || same_spending >= 2) continue;
      // A design that costs more than a chosen one, and gains little, will not take its place.
      const auto is_wanted = [&] {
        const auto is_as_good = [&](const SearchNode* other) {
          return node->score.cost.value > 1.02 * other->score.cost.value &&
                 node->score.unavailability > 0.9 * other->score.unavailability &&
                 node->score.violation.high >= 0.9 * other->score.violation.high;
        };
        return may_qualify(*node) &&
               (chosen.size() == 1 || std::ranges::none_of(chosen, is_as_good));
      };
      while (is_wanted() && !node->is_precise() && has_time()) refine({node});
      if (!is_wanted()) continue;
      // No number of runs tells equal costs apart, so the design with less downtime stands for
      // both.
      const auto tied = std::ranges::find_if(chosen, [&](const SearchNode* other) {
        return other->score.cost.value == node->score.cost.value && violation(*other) == 0;
      });
      if (tied != chosen.end() && space_.values_data()) {
        if (violation(*node) == 0 && node->score.unavailability < (*tied)->score.unavailability)
          *tied = node;
        continue;
      }
      chosen.push_back(node);
      if (chosen.size() == kMaxContenders ||
          (violation(*node) == 0 && node->score.cost.low > 1.01 * chosen.front()->score.cost.value))
        break;
    }
    return chosen;
  }

  const SearchSpace& space_;
  const LoadedStudy& problem_;
  const DesignSearchOptions& options_;
  SearchNode today_;  ///< without a score
  SearchGoal goal_ = SearchGoal::cheapest;
  bool requires_shown_ = false;
  std::deque<SearchNode> nodes_;
  std::map<std::string, SearchNode*> by_fingerprint_;  ///< null: the design is ruled out
  SearchSummary summary_;
  std::set<std::string> known_errors_;
  double cpu_s_ = 0.0;
  double cpu_limit_s_ = 0.0;
};

/// Returns a study of today's design alone, which holds the objectives.
LoadedStudy load_search_problem(const LoadResult& today, const DesignSearchOptions& options) {
  StudySourceTexts texts;
  texts.study_path = texts.topology_path = today.source.path();
  texts.topology_text = today.source.text();
  texts.data_files = today.data_files;
  texts.rare_event_sampling_disabled = !options.samples_rare_events;
  texts.plan_horizon_s = options.horizon_s;
  const Topology& topology = *today.topology;
  texts.study_text =
      fmt::format("nines-study: 1\ntitle: {}\ntopology: {}\n",
                  double_quoted(topology.title.empty() ? topology.name : topology.title),
                  double_quoted(texts.topology_path));
  if (const YamlValue* const settings = today.root.find("plan"))
    texts.study_text += "plan: " + to_flow_yaml(*settings) + "\n";
  LoadedStudy problem = load_study(std::move(texts), today);
  if (!problem.study) throw Error<std::runtime_error>(problem.diagnostics.front().message);
  problem.study->campaign.seed = options.seed;
  DesignCache designs(problem);
  const PlanScheduler checks_prices_and_objectives(designs, nullptr);
  return problem;
}

bool values_lost_data(const LoadedStudy& problem) {
  const Topology& topology = *problem.base_topology->topology;
  return topology.costs.lost_write_cost > 0 || topology.costs.data_loss_cost > 0 ||
         topology.objectives.rpo_writes || topology.objectives.rpo_s ||
         std::ranges::any_of(problem.study->plan_settings.bounds, is_data_loss_measure,
                             &MeasureBound::measure);
}

/// Returns the design that sequential selection chooses, or null.
SearchNode* select_among(const SearchNodes& nodes, LoadedStudy problem,
                         const DesignSearchOptions& options) {
  if (nodes.empty()) return nullptr;
  problem.study->search.emplace();
  problem.study->designs.clear();
  for (const SearchNode* const node : nodes)
    problem.study->designs.push_back({{}, node->loaded, node->score.branch_plan});
  DesignCache designs(problem);
  PlanScheduler scheduler(designs, nullptr);
  scheduler.use_workers(options.workers);
  if (!run_scheduler(scheduler, options.workers)) return nullptr;
  const std::optional<std::size_t> chosen = scheduler.result().chosen_index;
  return chosen ? nodes[*chosen] : nullptr;
}

void name_searched_tiers(const SearchSpace& space, SearchSummary& summary) {
  const Topology& today = *space.generator().today().topology;
  for (const Tier& tier : find_tiers(today)) {
    if (!yearly_price(today, *tier.members.front())) continue;
    if (space.is_sized(tier.members.front()->name)) {
      add_unique(summary.resized_tiers, name_without_numbering(tier.members.front()->name));
      continue;
    }
    if (!space.may_resize(tier)) continue;
    if (const Message reason = why_not_shrunk(today, tier); !reason.empty())
      summary.not_tried.push_back(reason);
    summary.resized_tiers.push_back(tier.name);
    if (may_share_unknown_load(tier)) summary.tiers_without_capacity.push_back(tier.name);
  }
}

/// Names what the sizing leaves alone, and the single points of failure that no copy may fix.
void name_untried_changes(const SearchSpace& space, const SearchNode& best,
                          SearchSummary& summary) {
  OrderLadder& ladder = *space.ladder();
  append(summary.not_tried, ladder.options().not_tried);
  if (!ladder.offerings().empty() && summary.is_complete &&
      (ladder.at(0) == nullptr || !ladder.at(0)->is_large_enough)) {
    summary.not_tried.emplace_back(
        "other sizes: none keeps the rules, within the models and disk bays of the file");
  }
  if (best.spof_count == 0 || !space.has_moves()) return;
  for (const std::string& name : simulated_spof_names(best.topology())) {
    const TopologyComponent* const spof = find_component(best.topology(), name);
    if (spof == nullptr || !yearly_price(best.topology(), *spof)) continue;
    if (const Message reason = why_not_cloned(best.topology(), *spof); !reason.empty())
      add_unique(summary.not_tried, reason);
  }
}

std::shared_ptr<OrderLadder> make_ladder(const LoadResult& file, const Workers& workers) {
  auto ladder = std::make_shared<OrderLadder>(file, workers);
  if (!ladder->options().errors.empty()) throw UnplannableError(ladder->options().errors);
  if (ladder->at(0) != nullptr || without_empty_domains(file).topology) return ladder;
  if (workers.is_interrupted())
    throw Error<std::runtime_error>(Message("stopped before an order was found"));
  std::vector<Diagnostic> errors = file.errors;
  if (ladder->offerings().empty()) throw UnplannableError(errors);
  if (!ladder->options().are_implied) errors.clear();
  errors.push_back(
      {file.errors.front().span,
       Message(
           "no order of up to {} hosts and disks holds the demand within the rules and disk bays",
           fmt::format("{}", fmt::group_digits(kMaxOrderedUnits))),
       manual_hint("offer larger disks, or more bays: another quote, or hosts in an open range")});
  throw UnplannableError(errors);
}

}  // namespace

LoadedStudy search_designs(const LoadResult& file, DesignSearchOptions options) {
  const std::atomic<bool> never_interrupted = false;
  if (options.workers.interrupted == nullptr) options.workers.interrupted = &never_interrupted;
  SearchSpace space(make_ladder(file, options.workers));
  LoadedStudy problem = load_search_problem(space.generator().today(), options);
  space.set_values_data(values_lost_data(problem));
  DesignSearch search(space, problem, options);
  SearchNodes found = search.search(SearchGoal::cheapest);
  SearchNode* const cheapest = found.empty() ? search.today() : found.front();
  if (search.require_shown_objectives() && !cheapest->score.may_be_shown)
    found = search.search(SearchGoal::cheapest);
  const auto has_spof = [](const SearchNode* node) { return node->spof_count > 0; };
  SearchNode* redundant = nullptr;
  if (space.has_moves() && std::ranges::any_of(found, has_spof)) {
    SearchNodes without_spof =
        has_spof(found.front()) ? search.search(SearchGoal::cheapest_without_spof) : found;
    std::erase_if(without_spof, has_spof);
    redundant = select_among(without_spof, problem, options);
  }
  const SearchNode* const best = found.empty() ? search.today() : found.front();
  if (!found.empty()) append(found, search.neighbours_on_front(*found.front()));
  if (redundant != nullptr) found.push_back(redundant);
  found.push_back(cheapest);
  std::ranges::stable_sort(found, {},
                           [](const SearchNode* node) { return node->score.fixed_cost; });
  SearchNodes finalists{search.today()};
  for (SearchNode* const node : found) add_unique(finalists, node);
  SearchSummary& summary = problem.study->search.emplace(search.summary());
  summary.is_complete = summary.is_complete && !options.workers.is_interrupted();
  summary.has_moves = space.has_moves();
  if (file.topology ? space.generator().fingerprint(*file.topology) ==
                          space.generator().fingerprint(finalists.front()->topology())
                    : space.ladder()->at(0) == nullptr)
    summary.designs_as_written = {0};
  name_searched_tiers(space, summary);
  name_untried_changes(space, *best, summary);
  std::vector<SearchedDesign> designs;
  for (const SearchNode* const node : finalists) {
    if (node == (has_spof(best) ? redundant : best) && node->score.violation.low == 0)
      summary.designs_without_spof = {designs.size()};
    designs.push_back(*node);
  }
  set_finalists(space, designs, *problem.study);
  for (std::size_t d = 0; d < finalists.size(); ++d)
    problem.study->designs[d].branch_plan = finalists[d]->score.branch_plan;
  return problem;
}

}  // namespace nines
