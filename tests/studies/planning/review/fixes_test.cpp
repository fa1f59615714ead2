// Tests that the fixes of a topology cover its main causes, and keep their promises.
#include "studies/report/review/fixes.hpp"

#include <print>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "studies/planning/review/topology_changes.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "topologies/document/library.hpp"

namespace nines::fixes_test {
namespace {

/// The seed is not that of the review.
Assessment simulate_afresh(const LazilyCompiledTopology& topology) {
  Campaign campaign = default_campaign(topology);
  campaign.effort = Effort::standard;
  campaign.seed = 77;
  return simulate(topology, campaign).estimates;
}

void expect_overlap(const Estimate& promised, double low, double high, const char* measure) {
  constexpr double kRounding = 1e-6;
  EXPECT_TRUE(promised.low <= high + kRounding && low <= promised.high + kRounding) << fmt::format(
      "{}: promised {} to {}, found {} to {}", measure, promised.low, promised.high, low, high);
}

/// Returns the titles of the advised fixes, the best first.
std::string check_fixes(const LoadResult& file) {
  const ImportResult changes = changes_to_review(file);
  const Review review = review_configuration(changes);
  const report::RankedFixes fixes = rank_fixes(review, changes, report::Language::english);
  for (const report::MajorCause& cause : fixes.major_causes) {
    EXPECT_TRUE(cause.fix || !cause.why_no_fix.empty()) << cause.label;
    std::println("  {}: {}", cause.label,
                 cause.fix ? fixes.advised[*cause.fix].change.id : cause.why_no_fix);
  }
  if (fixes.advised.empty()) return {};

  const report::Fix& fix = fixes.advised.front();
  const LoadResult fixed =
      load_topology("fixed.yaml", changes.topology_yaml_with(fix.variant.change_ids), {});
  const Assessment before = simulate_afresh(*file.topology);
  const Assessment after = simulate_afresh(*fixed.topology);
  for (const auto& [was, is] : std::views::zip(before.services, after.services)) {
    const Estimate& a = was.downtime_per_year_s;
    const Estimate& b = is.downtime_per_year_s;
    if (was.name == fix.service)
      expect_overlap(fix.saved_s, a.low - b.high, a.high - b.low, "gain");
    if (fix.added_s && was.name == fix.harmed_service)
      expect_overlap(*fix.added_s, b.low - a.high, b.high - a.low, "harm");
  }
  if (const std::optional<Estimate> lost = total_lost_writes(after))
    expect_overlap(fix.lost_writes, lost->low, lost->high, "lost writes");
  return join(fixes.advised, "; ", [](const report::Fix& f) { return f.change.id; });
}

TEST(Fixes, MirrorStorageThatCausesMostOfTheDowntime) {
  EXPECT_TRUE(check_fixes(load_topology("lab.yaml", R"(nines: 1
components:
  router: {mttf: 5y, mttr: 1h}
  app-[1..2]: {mttf: 1y, mttr: 1h, data_on: nas}
  nas: {kind: storage, mttf: 100d, mttr: 10h}
groups: {app: {policy: active_active, members: app-*}}
services: {photos: {through: [router, app]}}
)",
                                        {}))
                  .starts_with("add nas-2"));
}

TEST(Fixes, OfferASecondLineToTheInternet) {
  EXPECT_TRUE(check_fixes(load_topology("office.yaml", R"(nines: 1
components:
  users: {kind: client}
  wan-1: {kind: wan, mttf: 90d, mttr: 4h}
  server: {mttf: 3y, mttr: 8h}
links: {outer: {between: [users, wan-1]}, inner: {between: [wan-1, server]}}
services: {site: {from: users, through: server}}
)",
                                        {}))
                  .starts_with("add wan-2"));
}

TEST(Fixes, UseTheRoomOfAnotherHostBeforeBuyingOne) {
  EXPECT_TRUE(check_fixes(load_topology("lab.yaml", R"(nines: 1
components:
  host-[1..2]: {mttf: 100d, mttr: 10h, cost: {buy: 5000 EUR}}
  photos: {runs_on: {hosts: [host-1], start: 1min}}
  wiki: {runs_on: {hosts: [host-2], start: 1min}}
services: {photos-site: {through: photos}}
)",
                                        {}))
                  .starts_with("add photos-2; let photos restart on another host"));
}

TEST(Fixes, SLOW_OfThirtyExamplesKeepTheirPromises) {
  const std::vector<std::string> names = library_topology_names();
  for (std::size_t i = 0; i < 30; ++i) {
    const std::string& name = names[i * names.size() / 30];
    SCOPED_TRACE(name);
    std::println("{}", name);
    std::println("  fixes: {}", check_fixes(load_topology_file(library_topology_path(name))));
  }
}

}  // namespace
}  // namespace nines::fixes_test
