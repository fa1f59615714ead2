// Every mechanism declares its random sources, and draws nothing that it has not declared.
// Rare-event sampling can only account for what is declared.
#include <algorithm>
#include <set>

#include "engine/base/lists.hpp"
#include "tests/studies/recorded_topologies.hpp"
#include "tests/support.hpp"
#include "topologies/document/library.hpp"

namespace nines::test::random_sources_test {
namespace {

bool says_nothing(const RandomSources& sources) {
  return sources.durations.empty() && sources.chances.empty() && sources.triggers.empty() &&
         sources.stocks.empty() && !sources.picks_at_random && !sources.is_deterministic;
}

/// Compares the draws of a run with the declarations of its model.
class DeclarationCheck final : public DrawHook {
 public:
  explicit DeclarationCheck(const Model& model) : model_(model) {
    for (const Mode& mode : model.modes) laws_.insert(mode.repair);
    for (const Component& component : model.components) laws_.insert(component.restart);
    for (const Model::NamedReaction& named : model.reactions) {
      RandomSources& sources = declared_.emplace_back();
      named.reaction->declare(sources);
      if (says_nothing(sources)) problems.insert(named.name + " declares nothing");
      for (const auto& duration : sources.durations) laws_.insert(duration.law);
      for (const auto& trigger : sources.triggers) triggers_.insert(model.slot(trigger.timer));
      for (const auto& stock : sources.stocks) laws_.insert(stock.resupply);
    }
  }

  double duration_s(const DrawSite& site, LawId id, double drawn_s) override {
    const Law& law = model_.law(id);
    if (!laws_.contains(id) && !triggers_.contains(site.slot) && law.cv() > 0 &&
        !law.goes_by_the_clock()) {
      const bool has_slot = site.slot != kNone<SlotId>;
      problems.insert((has_slot ? model_.slot_name(site.slot) : "a reaction") + " draws " +
                      law.text());
    }
    return drawn_s;
  }

  std::size_t choice(const DrawSite&, ReactionId reaction, std::span<const double> weights,
                     std::size_t drawn) override {
    const RandomSources& sources = declared_[index(reaction)];
    const auto is_this_one = [&](const RandomSources::Chance& chance) {
      return weights.size() == 2 && std::ranges::any_of(weights, [&](double weight) {
               return std::fabs(weight / (weights[0] + weights[1]) - chance.probability) < 1e-9;
             });
    };
    const bool is_random = std::ranges::count_if(weights, [](double w) { return w > 0; }) > 1;
    if (is_random && !sources.picks_at_random && std::ranges::none_of(sources.chances, is_this_one))
      problems.insert(model_.reactions[index(reaction)].name + " makes a choice");
    return drawn;
  }

  std::set<std::string> problems;

 private:
  const Model& model_;
  std::set<LawId> laws_;
  std::set<SlotId> triggers_;
  std::vector<RandomSources> declared_;  ///< by reaction
};

std::set<std::string> undeclared_in(const Model& model) {
  DeclarationCheck check(model);
  Simulator simulator(model, {1, Start::all_new, Width::automatic, kYear_s});
  simulator.set_hook(&check);
  for (std::uint32_t run = 0; run < 20; ++run) {
    simulator.begin(run);
    while (simulator.events() < 20'000 && simulator.step(kYear_s)) {
    }
  }
  return check.problems;
}

TEST(RandomSources, AreDeclaredByEveryMechanism) {
  std::vector<std::string> texts = recorded_topologies();
  for (const std::string& name : library_names())
    texts.push_back("# " + name + "\n" + content(library_path(name)));
  for (const std::string& text : texts) {
    EXPECT_EQ(undeclared_in(*compile(topology_of(text))->model), std::set<std::string>())
        << text.substr(0, text.find('\n'));
  }
}

/// Behaves like another reaction, but has the default `declare`.
class Undeclared final : public Reaction {
 public:
  explicit Undeclared(std::unique_ptr<const Reaction> inner) : inner_(std::move(inner)) {}
  void wake(Context& context, Wake wake) const override { inner_->wake(context, wake); }

 private:
  std::unique_ptr<const Reaction> inner_;
};

TEST(RandomSources, AreMissedWhenAMechanismDeclaresNone) {
  const auto system = compile(topology_of(R"(nines: 1
components:
  users: {kind: client}
  n-[1..2]: {kind: node, failures: {crash: {mttf: 9d, mttr: 1h}}}
groups:
  g: {policy: active_standby, members: n-*, automatic: 50 %, otherwise: exponential(mean=1min)}
services: {s: {from: users, through: g}})"));
  ASSERT_TRUE(undeclared_in(*system->model).empty());
  for (Model::NamedReaction& named : const_cast<Model&>(*system->model).reactions)
    named.reaction = std::make_unique<Undeclared>(std::move(named.reaction));
  const std::set<std::string> problems = undeclared_in(*system->model);
  for (const char* expected : {" declares nothing", " draws ", " makes a choice"}) {
    EXPECT_TRUE(std::ranges::any_of(problems, [&](const std::string& problem) {
      return problem.find(expected) != std::string::npos;
    })) << expected;
  }
}

}  // namespace
}  // namespace nines::test::random_sources_test
