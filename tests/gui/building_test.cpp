// Changes of several steps, mends and alternatives leave a design that can be run.
#include <filesystem>

#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "gui/editing/alternatives.hpp"
#include "gui/editing/building.hpp"
#include "gui/editing/mends.hpp"
#include "gui/editing/next_step.hpp"
#include "tests/effort.hpp"
#include "tests/places.hpp"
#include "topologies/structure/structure.hpp"

namespace nines::building_test {
namespace {

constexpr const char* kShop = R"(nines: 1
components:
  users: {kind: client}
  web-[1..3]: {kind: node, capacity: 100/s, failures: {f: {mttf: 60d, mttr: 1h}}}
  db-[1..2]: {kind: node, failures: {f: {mttf: 90d, mttr: 2h}}}
groups:
  web: {policy: active_active, members: web-*, need: 3, balance: weighted, weights: [1, 2, 3]}
  db: {policy: primary_replica, members: [db-1, db-2], replication: {lag: 1s}, detection: heartbeat}
services:
  shop: {from: users, through: [web, db], workload: {reads: 90/s, writes: 10/s}}
)";

Loaded loaded_of(const std::string& text) { return load_topology("t.yaml", text, {}); }

std::string problems_of(const Loaded& loaded) {
  return joined(loaded.problems(), "; ", &Diagnostic::message);
}

std::string in_words(const Loaded& from, const Loaded& to) {
  if (!to.topology) return problems_of(to);
  return joined(alterations(*from.topology, *to.topology), "; ", [](const Alteration& a) {
    const char* const kind = a.kind == Alteration::Kind::gone    ? "-"
                             : a.kind == Alteration::Kind::added ? "+"
                                                                 : " ";
    return joined(a.names, ",") + kind + a.key +
           (a.key.empty() ? "" : " " + a.before + ">" + a.after);
  });
}

TEST(Building, NextStepsLeadFromNothingToADesignWithAnObjective) {
  DocumentEdit edit("");
  std::vector<NextStep> steps;
  for (NextStep step{};
       steps.size() < 9 && (step = next_step(topology_of(edit))) != NextStep::none;) {
    steps.push_back(step);
    ASSERT_TRUE(take_step(edit, step));
    if (steps.size() == 1) {
      ASSERT_TRUE(add_domain(edit, "rack", {"server-1"}));
    }
    EXPECT_EQ(problems_of(loaded_of(edit.text())), "") << edit.text();
  }
  EXPECT_EQ(steps, (std::vector{NextStep::both, NextStep::power, NextStep::objective}));
}

TEST(Building, EachNewRackTakesItsShareOfEachGroupAndLosesPower) {
  DocumentEdit edit(kShop);
  std::vector<std::string> taken;
  for (const char* rack : {"rack-a", "rack-b", "rack-c"}) {
    const std::vector<std::string> parts = parts_for_new_rack(topology_of(edit));
    taken.push_back(joined(parts, " "));
    ASSERT_TRUE(add_rack(edit, rack, parts));
  }
  EXPECT_EQ(joined(taken, " / "), "web-1 web-2 web-3 db-1 db-2 / web-3 db-2 / web-2");
  const Loaded loaded = loaded_of(edit.text());
  ASSERT_TRUE(loaded.topology) << problems_of(loaded);
  for (const TopologyComponent& c : loaded.topology->components) {
    EXPECT_EQ(c.domains.size(), c.is(Part::end_point) ? 1U : 0U) << c.name;
    EXPECT_EQ(c.failures().empty(), c.is(Part::client)) << c.name;
  }
}

TEST(Building, APartInANewRackStaysInItsZone) {
  const Loaded zones = load_topology_file(library_path("two-regions"));
  const auto failing_with = [&](const std::vector<std::string>& parts) {
    DocumentEdit edit(zones.source.text());
    EXPECT_TRUE(add_rack(edit, "rack-1", parts));
    const Topology after = topology_of(edit);
    std::vector<std::string> domains;
    for (const auto& [domain, members] : after.members_by_domain()) {
      if (std::ranges::any_of(members,
                              [&](std::size_t c) { return after.components[c].name == parts[0]; }))
        domains.push_back(after.components[domain].own_name());
    }
    return joined(domains, " ");
  };
  EXPECT_EQ(failing_with({"db-1a"}), "region-1 zone-1a rack-1");
  EXPECT_EQ(failing_with({"db-1a", "db-2a"}), "region-1 zone-1a rack-1");
  EXPECT_EQ(joined(parts_for_new_rack(*zones.topology), " "), "gw-1a app-1a-1 app-1a-2 db-1a");
}

TEST(Building, TheLinksAndStreamsOfATwinAreLikeThoseOfItsModel) {
  DocumentEdit edit(kShop);
  ASSERT_TRUE(edit.set({"streams", "far"}, "{to: db-2, lag: 9s}") &&
              add_component(edit, "sw", "{kind: switch}", {}) &&
              edit.set({"links", "cable"},
                       "{between: [sw, db-2], failures: {cut: {mttf: 7y, mttr: 1h}}}") &&
              link_the_rest(edit));
  ASSERT_EQ(add_twin(edit, "db-2"), "db-3");
  EXPECT_NE(edit.text().find("{to: db-3, lag: 9s}"), std::string::npos) << edit.text();
  EXPECT_NE(edit.text().find("{between: [sw, db-3], failures: {cut: {mttf: 7y, mttr: 1h}}}"),
            std::string::npos)
      << edit.text();
  EXPECT_EQ(problems_of(loaded_of(edit.text())), "");
}

TEST(Building, APartThatLeavesAGroupTakesItsWeightAlong) {
  DocumentEdit edit(kShop);
  ASSERT_TRUE(move_to_group(edit, "web-2", "db"));
  EXPECT_NE(
      edit.text().find("members: [web-1, web-3], need: 3, balance: weighted, weights: [1, 3]"),
      std::string::npos)
      << edit.text();
  EXPECT_NE(edit.text().find("members: [db-1, db-2, web-2]"), std::string::npos) << edit.text();
}

TEST(Building, ATwinHasTheGroupTheRackAndTheLinksOfItsModel) {
  const Loaded before = load_topology_file(library_path("web-shop-two-racks"));
  const Loaded after = with_one_more(before, "web-2");
  EXPECT_EQ(in_words(before, after), "in-rack-b.web-5,web-5+");
  EXPECT_EQ(after.topology->groups[1].members.size(), 5U);
  const Loaded shop = loaded_of(kShop);
  EXPECT_EQ(in_words(shop, with_one_more(shop, "db-2")), "db-3+");
}

TEST(Alternatives, ChangeWhatTheySayAndNoMore) {
  const Loaded shop = loaded_of(kShop);
  EXPECT_EQ(in_words(shop, without_part(shop, "web-3")), "web-3-; web need 3>2");
  EXPECT_EQ(in_words(shop, with_double_load(shop)),
            "shop workload reads 90/s>180/s; shop workload writes 10/s>20/s");
  const Loaded other = with_catalogue_part(shop, {"db-1"}, "virtual-machine");
  ASSERT_TRUE(other.topology) << problems_of(other);
  for (const TopologyComponent& c : other.topology->components) {
    EXPECT_EQ(joined(c.failures(), " ", [](const Entry& mode) { return mode.name.name; }),
              c.name == "db-1"    ? "outage"
              : c.name == "users" ? ""
                                  : "f");
  }
}

/// The first problem of a changed shop, and what its mend is.
std::string mended(const std::function<bool(DocumentEdit&)>& change) {
  DocumentEdit edit(kShop);
  EXPECT_TRUE(change(edit));
  const Loaded loaded = loaded_of(edit.text());
  if (loaded.problems().empty()) return "no problem";
  const std::optional<Mend> mend = mend_of(loaded, loaded.problems().front());
  if (!mend) return "no mend: " + problems_of(loaded);
  constexpr std::array kKinds{"write ", "link", "single ", "take out "};
  return kKinds.at(static_cast<std::size_t>(mend->kind)) + mend->what +
         problems_of(loaded_of(mend->text));
}

TEST(Mends, OfWhatIsDrawnLeaveNoProblem) {
  EXPECT_EQ(mended([](auto& edit) { return remove(edit, {"db-2"}); }), "single db");
  EXPECT_EQ(mended([](auto& edit) {
              return remove(edit, {"db-2"}) && edit.set({"groups", "db", "colour"}, "red");
            }).substr(0, 15),
            "take out colour");
  EXPECT_EQ(mended([](auto& edit) { return remove(edit, {"web-2"}); }), "write need: 2");
  EXPECT_EQ(mended([](auto& edit) { return add_link(edit, "users", "web-1"); }), "link");
  EXPECT_EQ(mended([](auto& edit) {
              return add_component(edit, "sw", "{kind: switch}", {}) &&
                     add_link(edit, "users", "sw");
            }),
            "link");
  EXPECT_EQ(mended([](auto& edit) {
              return edit.set({"services", "shop", "from"}, "user");
            }),
            "write users");
  EXPECT_EQ(mended([](auto& edit) {
              return edit.set({"groups", "web", "colour"}, "red");
            }),
            "take out colour");
}

TEST(Mends, NeverBringAnotherError) {
  std::vector<std::filesystem::path> files;
  for (const auto& file :
       std::filesystem::directory_iterator(test::source_path("tests/topologies/bad"))) {
    if (file.path().extension() == ".yaml" && file.file_size() < 2000) files.push_back(file.path());
  }
  std::ranges::sort(files);
  int all = 0;
  int with_mend = 0;
  for (std::size_t i = 0; i < files.size(); i += test::effort<std::size_t>(5, 1), ++all) {
    const Loaded loaded = load_topology_file(files[i].string(), Hashed::no);
    const auto mend =
        loaded.problems().empty() ? std::nullopt : mend_of(loaded, loaded.problems().front());
    if (!mend) continue;
    ++with_mend;
    const Loaded after = load_topology(files[i].string(), mend->text, loaded.files, Hashed::no);
    EXPECT_LT(after.diagnostics.size(), std::max<std::size_t>(1, loaded.diagnostics.size()))
        << files[i];
  }
  EXPECT_GT(2 * with_mend, all);
  std::printf("%d of %d wrong files have a mend\n", with_mend, all);
}

TEST(Twins, OfADomainHaveTwinsOfAllInIt) {
  DocumentEdit edit(R"(nines: 1
domains:
  feed: {failures: {cut: {availability: 99 %}}}
  site-a: {needs: feed, failures: {fire: {availability: 99.9 %}}}
  rack-1: {in: site-a}
components:
  users: {kind: client}
  dns: {kind: node}
  web-[1..2]: {kind: node, domain: rack-1}
groups: {web: {policy: active_active, members: web-*}}
services: {shop: {from: users, through: web, needs: dns}}
)");
  DocumentEdit other = edit;
  ASSERT_EQ(add_twin(other, "dns"), "dns-2");
  EXPECT_EQ(other.find({"services", "shop", "needs_any"}), nullptr);
  ASSERT_EQ(add_twin(edit, "domain:site-a"), "domain:site-2");
  ASSERT_EQ(add_twin(edit, "domain:feed"), "domain:feed-2");
  ASSERT_EQ(add_twin(edit, "domain:feed"), "domain:feed-3");
  const Loaded loaded = loaded_of(edit.text());
  ASSERT_EQ(problems_of(loaded), "") << edit.text();
  EXPECT_EQ(loaded.topology->groups[0].members.size(), 4U);
  EXPECT_NEAR(structure_of(*loaded.topology, 0, {}).unavailability_low, 1 - (1 - 1e-6) * (1 - 1e-6),
              1e-14);
}

}  // namespace
}  // namespace nines::building_test
