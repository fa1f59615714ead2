// Five hundred topologies of all policies and mechanisms: what must hold whatever they say.
#include <map>

#include "models/measures/summary_bytes.hpp"
#include "models/mechanisms/failing.hpp"
#include "models/mechanisms/queueing_crew.hpp"
#include "studies/estimate/figures.hpp"
#include "tests/models/expect_of_all.hpp"
#include "tests/support.hpp"
#include "topologies/document/write.hpp"
#include "topologies/loading/trimmed.hpp"

namespace nines::test::generated_topology_test {
namespace {

TEST(GeneratedTopologies, SayTheSameWhenTheyWereWrittenAndReadAgain) {
  expect_of_all(
      [](const Topology& topology) -> std::string {
        const std::string said = said_by(topology);
        const std::string written = write_yaml(topology);
        const Loaded again = load_topology("again.yaml", written, {});
        if (!again.topology) return render(again.diagnostics, again.source);
        if (again.topology->input_hash != topology.input_hash) return "another hash:\n" + written;
        if (write_yaml(*again.topology) != written) return "another text:\n" + written;
        if (said_by(*again.topology) != said) return "other figures:\n" + written;
        const Topology untouched =
            *trimmed(std::make_shared<Prepared>(topology), {.untouched = true});
        const bool less = untouched.input_hash != topology.input_hash;
        return said_by(untouched) == said || less ? "" : "other figures if untouched";
      },
      effort(200U, 5000U));
}

TEST(GeneratedTopologies, HaveAnotherHashIfTheyHaveOtherFigures) {
  const std::vector<Policy>& policies = all_policies();
  int changed = 0;
  for (std::uint64_t seed = 0; seed < effort(200U, 5000U); ++seed) {
    GeneratedTopology draft(seed, policies[seed % policies.size()], 8);
    const Topology before = draft.topology();
    for (int i = 0; i < 4; ++i) {
      if (!draft.change_a_value()) continue;
      ++changed;
      if (draft.topology().input_hash != before.input_hash) continue;
      EXPECT_TRUE(said_by(draft.topology()) == said_by(before)) << write_yaml(before) << "\n"
                                                                << write_yaml(draft.topology());
    }
  }
  EXPECT_GT(changed, 250);
}

/// Since when each failure lasts that is there at the end of a run, and each release that was
/// stopped and not undone.
class Unmended final : public Observer {
 public:
  explicit Unmended(const Model& model) : model_(model) {}
  void run_begins(const Moment& moment) override { ++moment.control.attention; }
  void instant(const Moment& moment) override {
    for (std::uint32_t m = 0; m < model_.modes.size(); ++m) {
      note(model_.modes[m].name, moment.reading.failed(ModeId(m)), moment.t_s);
    }
    for (std::uint32_t c = 0; c < model_.cells.size(); ++c) {
      if (!model_.cells[c].name.ends_with("/stage")) continue;
      constexpr int kStopped = 2;
      note(model_.cells[c].name, moment.reading.cell(CellId(c)) == kStopped, moment.t_s);
    }
  }
  /// One that people know of, and that has lasted since before `t_s`; empty: there is none.
  std::string known_since(double t_s, const Reading& reading) const {
    for (const auto& [what, since_s] : since_s_) {
      if (since_s < t_s && !is_unnoticed(what, reading)) return what;
    }
    return "";
  }

 private:
  void note(const std::string& what, bool lasts, double t_s) {
    lasts ? static_cast<void>(since_s_.emplace(what, t_s))
          : static_cast<void>(since_s_.erase(what));
  }
  bool is_unnoticed(const std::string& mode, const Reading& reading) const {
    for (std::uint32_t c = 0; c < model_.cells.size(); ++c) {
      if (!model_.cells[c].name.ends_with("/" + mode + "/state")) continue;
      return WorkState(reading.cell(CellId(c))) == WorkState::unnoticed;
    }
    return false;
  }
  const Model& model_;
  std::map<std::string, double> since_s_;
};

/// No repair of theirs takes more than some weeks, unless it waits for something by itself.
TEST(GeneratedTopologies, LeaveNothingForEverThatPeopleWereToldOf) {
  expect_of_all([](const Topology& topology) -> std::string {
    for (const TopologyComponent& c : topology.components) {
      if (!c.repair_starts.empty()) return "";
      for (const Entry& mode : c.failures()) {  // a crew that is never free leaves the least urgent
        const Settings& s = mode.settings;
        if (s.has("repair") && repair_of(s)->mean() > life_of(s)->mean()) return "";
      }
    }
    for (const TopologyWork& e : topology.experiments) {  // one follows the other
      const Settings& when = e.settings.record("when");
      if (e.settings.law("for")->mean() >= when.number_or("every", kYear_s)) return "";
    }
    const auto system = compile(topology);
    Unmended unmended(*system->model);
    Simulator simulator(*system->model, {}, {&unmended});
    simulator.begin(0);
    simulator.advance(400 * kDay_s);
    return unmended.known_since(200 * kDay_s, simulator);
  });
}

/// The topology with members of its group that fail after ten days and never return: the first, or
/// all.
Topology with_members_away(const Topology& topology, bool all) {
  std::string faults;
  for (const TopologyComponent& c : topology.components) {
    if (!c.name.starts_with("a-") || (!all && !faults.empty())) continue;
    faults += fmt::format("  - {{at: 10d, component: {}, for: 100y}}\n", c.name);
  }
  std::string text = write_yaml(topology);
  const std::string section = "faults:\n";
  const std::size_t at = text.find("\n" + section);
  at == std::string::npos ? text += section + faults : text.insert(at + 1 + section.size(), faults);
  return topology_of(text);
}

/// Planned work that takes one at a time waits for the one that is away.
bool waits_for_all(const Topology& topology) {
  return topology.work.size() == 1 && topology.work[0].settings.truth("waits") &&
         topology.work[0].settings.how_many("at_a_time").number == 1 &&
         !topology.work[0].settings.has("rolling");
}

TEST(GeneratedTopologies, NeverCountAMemberThatIsAwayForGood) {
  expect_of_all([](const Topology& topology) -> std::string {
    const auto group = std::find_if(topology.groups.begin(), topology.groups.end(),
                                    [](const auto& g) { return g.name.starts_with("a"); });
    const bool replaces = group->settings.has("scaling");
    for (const bool all : {false, true}) {
      const Topology away = with_members_away(topology, all);
      const auto system = compile(away);
      Simulator simulator(*system->model, {}, {});
      simulator.begin(0);
      for (int day = 20; day < 60 && !replaces; ++day) {
        simulator.advance(day * kDay_s);
        bool first = true;
        for (const CompiledComponent& c : system->components) {
          if (!c.name.starts_with("a-")) continue;
          if ((first || all) && simulator.value(c.usable)) return c.name + " is usable";
          if (!first && !all && c.present != kNone<SignalId> && waits_for_all(away) &&
              !simulator.value(c.present)) {
            return c.name + " is away for work, though the first is missing";
          }
          first = false;
        }
        if (all && !group->policy->beside && simulator.value(system->services[0].available)) {
          return "nobody serves";
        }
      }
    }
    return "";
  });
}

}  // namespace
}  // namespace nines::test::generated_topology_test
