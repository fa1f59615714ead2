// Tests that every mechanism declares its random sources and draws from no others. Rare-event
// sampling can account only for declared sources.
#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "tests/studies/recorded_topologies.hpp"
#include "tests/support.hpp"
#include "topologies/document/library.hpp"

namespace nines::test::random_sources_test {
namespace {

bool declares_nothing(const RandomSources& sources) {
  return sources.durations.empty() && sources.adverse_outcomes.empty() &&
         sources.triggers.empty() && sources.stocks.empty() && !sources.picks_at_random &&
         !sources.is_deterministic;
}

/// Records in `problems` every draw that the model has not declared.
class DeclarationCheck final : public DrawHook {
 public:
  explicit DeclarationCheck(const Model& model) : model_(model) {
    for (const Mode& mode : model.modes) declared_distributions_.insert(mode.repair_time);
    for (const Component& component : model.components)
      declared_distributions_.insert(component.restart_time);
    for (const Model::NamedReaction& named : model.reactions) {
      RandomSources& sources = sources_by_reaction_.emplace_back();
      named.reaction->declare_randomness(sources);
      if (declares_nothing(sources)) problems.insert(named.name + " declares nothing");
      for (const auto& duration : sources.durations)
        declared_distributions_.insert(duration.distribution);
      for (const auto& trigger : sources.triggers)
        declared_triggers_.insert(model.slot(trigger.timer));
      for (const auto& stock : sources.stocks) declared_distributions_.insert(stock.resupply_time);
    }
  }

  double override_duration_s(const DrawSite& site, DistributionId id, double drawn_s) override {
    const Distribution& distribution = model_.distribution(id);
    if (!declared_distributions_.contains(id) && !declared_triggers_.contains(site.slot) &&
        distribution.cv() > 0 && !distribution.follows_calendar()) {
      const bool has_slot = site.slot != kNone<SlotId>;
      problems.insert((has_slot ? model_.slot_name(site.slot) : "a reaction") + " draws " +
                      distribution.to_string());
    }
    return drawn_s;
  }

  std::size_t override_choice(const DrawSite&, ReactionId reaction, std::span<const double> weights,
                              std::size_t drawn) override {
    const RandomSources& sources = sources_by_reaction_[index(reaction)];
    const auto matches_weights = [&](const RandomSources::AdverseOutcome& outcome) {
      return weights.size() == 2 && std::ranges::any_of(weights, [&](double weight) {
               return std::fabs(weight / (weights[0] + weights[1]) - outcome.probability) < 1e-9;
             });
    };
    const bool is_random = std::ranges::count_if(weights, [](double w) { return w > 0; }) > 1;
    if (is_random && !sources.picks_at_random &&
        std::ranges::none_of(sources.adverse_outcomes, matches_weights))
      problems.insert(model_.reactions[index(reaction)].name + " makes a choice");
    return drawn;
  }

  std::set<std::string> problems;

 private:
  const Model& model_;
  std::set<DistributionId> declared_distributions_;
  std::set<SlotId> declared_triggers_;
  std::vector<RandomSources> sources_by_reaction_;
};

std::set<std::string> find_undeclared_sources(const Model& model) {
  DeclarationCheck check(model);
  Simulator simulator(model, {1, StartCondition::all_new, SimdWidth::automatic, kYear_s});
  simulator.set_hook(&check);
  for (std::uint32_t run = 0; run < 20; ++run) {
    simulator.begin_run(run);
    while (simulator.event_count() < 20'000 && simulator.step(kYear_s)) {
    }
  }
  return check.problems;
}

TEST(RandomSources, AreDeclaredByEveryMechanism) {
  std::vector<std::string> texts = recorded_topologies();
  for (const std::string& name : library_names())
    texts.push_back("# " + name + "\n" + file_contents(library_path(name)));
  for (const std::string& text : texts) {
    EXPECT_EQ(find_undeclared_sources(*compile(topology_from_yaml(text))->model),
              std::set<std::string>())
        << text.substr(0, text.find('\n'));
  }
}

/// Wraps a reaction, but does not forward `declare_randomness`.
class UndeclaredReaction final : public Reaction {
 public:
  explicit UndeclaredReaction(std::unique_ptr<const Reaction> inner) : inner_(std::move(inner)) {}
  void wake(Context& context, Wake wake) const override { inner_->wake(context, wake); }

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
    named.reaction = std::make_unique<UndeclaredReaction>(std::move(named.reaction));
  const std::set<std::string> problems = find_undeclared_sources(*system->model);
  for (const char* expected : {" declares nothing", " draws ", " makes a choice"}) {
    EXPECT_TRUE(std::ranges::any_of(problems, [&](const std::string& problem) {
      return problem.find(expected) != std::string::npos;
    })) << expected;
  }
}

}  // namespace
}  // namespace nines::test::random_sources_test
