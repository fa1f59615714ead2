// Tests that every mechanism declares its random sources and draws from no others. Rare-event
// sampling can account only for declared sources.
#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "tests/studies/recorded_topologies.hpp"
#include "tests/support/support.hpp"
#include "topologies/document/library.hpp"

namespace nines::test::random_sources_test {
namespace {

bool declares_no_randomness(const DeclaredRandomness& sources) {
  return sources.random_durations.empty() && sources.adverse_outcomes.empty() &&
         sources.disruption_timers.empty() && sources.spare_stocks.empty() &&
         !sources.picks_random_targets && !sources.is_deterministic;
}

/// Records in `problems` every draw that the model has not declared.
class UndeclaredDrawDetector final : public DrawHook {
 public:
  explicit UndeclaredDrawDetector(const Model& model) : model_(model) {
    for (const FailureMode& mode : model.failure_modes)
      declared_distributions_.insert(mode.repair_time);
    for (const Component& component : model.components)
      declared_distributions_.insert(component.restart_time);
    for (const Model::NamedReaction& named : model.reactions) {
      DeclaredRandomness& sources = sources_by_reaction_.emplace_back();
      named.reaction->declare_randomness(sources);
      if (declares_no_randomness(sources)) problems.insert(named.name + " declares nothing");
      for (const auto& duration : sources.random_durations)
        declared_distributions_.insert(duration.distribution);
      for (const auto& disruption : sources.disruption_timers)
        declared_disruption_timers_.insert(model.event_source(disruption.timer));
      for (const auto& stock : sources.spare_stocks)
        declared_distributions_.insert(stock.resupply_time);
    }
  }

  double override_duration_s(const DrawContext& site, DistributionId id, double drawn_s) override {
    const Distribution& distribution = model_.distribution(id);
    if (!declared_distributions_.contains(id) &&
        !declared_disruption_timers_.contains(site.event_source) && distribution.cv() > 0 &&
        !distribution.depends_on_start_time()) {
      const bool has_event = site.event_source != kNone<EventSourceId>;
      problems.insert((has_event ? model_.event_source_name(site.event_source) : "a reaction") +
                      " draws " + distribution.to_string());
    }
    return drawn_s;
  }

  std::size_t override_choice(const DrawContext&, ReactionId reaction,
                              std::span<const double> weights, std::size_t drawn) override {
    const DeclaredRandomness& sources = sources_by_reaction_[index(reaction)];
    const auto matches_weights = [&](const DeclaredRandomness::AdverseOutcome& outcome) {
      return weights.size() == 2 && std::ranges::any_of(weights, [&](double weight) {
               return std::fabs(weight / (weights[0] + weights[1]) - outcome.probability) < 1e-9;
             });
    };
    const bool is_random = std::ranges::count_if(weights, [](double w) { return w > 0; }) > 1;
    if (is_random && !sources.picks_random_targets &&
        std::ranges::none_of(sources.adverse_outcomes, matches_weights))
      problems.insert(model_.reactions[index(reaction)].name + " makes a choice");
    return drawn;
  }

  std::set<std::string> problems;

 private:
  const Model& model_;
  std::set<DistributionId> declared_distributions_;
  std::set<EventSourceId> declared_disruption_timers_;
  std::vector<DeclaredRandomness> sources_by_reaction_;
};

std::set<std::string> find_undeclared_sources(const Model& model) {
  UndeclaredDrawDetector check(model);
  Simulator simulator(model,
                      {1, StartCondition::all_components_new, SimdWidth::automatic, kYear_s});
  simulator.set_draw_hook(&check);
  for (std::uint32_t run = 0; run < 20; ++run) {
    simulator.begin_run(run);
    while (simulator.event_count() < 20'000 && simulator.process_next_instant(kYear_s)) {
    }
  }
  return check.problems;
}

TEST(RandomSources, SLOW_AreDeclaredByEveryMechanism) {
  std::vector<std::string> texts = regression_topology_yamls();
  for (const std::string& name : library_topology_names())
    texts.push_back("# " + name + "\n" + file_contents(library_topology_path(name)));
  for (const std::string& text : texts) {
    EXPECT_EQ(find_undeclared_sources(*compile(topology_from_yaml(text))->model),
              std::set<std::string>())
        << text.substr(0, text.find('\n'));
  }
}

/// Wraps a reaction, but does not forward `declare_randomness`.
class ReactionWithUndeclaredRandomness final : public Reaction {
 public:
  explicit ReactionWithUndeclaredRandomness(std::unique_ptr<const Reaction> inner)
      : inner_(std::move(inner)) {}
  void wake(ReactionContext& context, WakeReason wake) const override {
    inner_->wake(context, wake);
  }

 private:
  std::unique_ptr<const Reaction> inner_;
};

TEST(RandomSources, MissingDeclarationsAreDetected) {
  const auto system = compile(topology_from_yaml(R"(nines: 1
components:
  users: {kind: client}
  n-[1..2]: {kind: node, failures: {crash: {mttf: 9d, mttr: 1h}}}
groups:
  g: {policy: active_standby, members: n-*, automatic: 50 %, otherwise: exponential(mean=1min)}
services: {s: {from: users, through: g}})"));
  ASSERT_TRUE(find_undeclared_sources(*system->model).empty());
  for (Model::NamedReaction& named : const_cast<Model&>(*system->model).reactions)
    named.reaction = std::make_unique<ReactionWithUndeclaredRandomness>(std::move(named.reaction));
  const std::set<std::string> problems = find_undeclared_sources(*system->model);
  for (const char* expected : {" declares nothing", " draws ", " makes a choice"}) {
    EXPECT_TRUE(std::ranges::any_of(problems, [&](const std::string& problem) {
      return problem.find(expected) != std::string::npos;
    })) << expected;
  }
}

}  // namespace
}  // namespace nines::test::random_sources_test
