// Tests results for tiers whose members or shards are too many to be treated one by one.
#include "tests/support/program_json.hpp"

namespace nines::test::large_tiers_test {
namespace {

TEST(TruncatedCutSets, KeepTheSmallestAndSaySo) {
  const std::string yaml = R"(components:
  users: {kind: client}
  lb-[1..3]: {kind: node, failures: {f: {mttf: 2y, mttr: 4h}}}
  web-[1..55]: {kind: node, failures: {f: {mttf: 2y, mttr: 4h}}}
groups:
  lb: {policy: active_active, members: lb-*, min_healthy: 2}
  web: {policy: active_active, members: web-*, min_healthy: 53}
services: {s: {from: users, through: [lb, web]}}
)";
  const std::string text = run_on_topology("spof", yaml).stdout_text;
  for (const char* part : {"any 2 of the 3 lb-*", "the list is truncated"})
    EXPECT_NE(text.find(part), std::string::npos) << part << text;
}

TEST(MergedShards, GetTheSameReadsBehindACacheAsSeparateOnes) {
  const std::string yaml = R"(components:
  users: {kind: client}
  memory: {kind: node, failures: {crash: {mttf: 50d, mttr: 1h}}}
  n-[1..4]: {kind: node, failures: {f: {mttf: 10d, mttr: 1d}}}
groups:
  c: {policy: cache, members: memory, hit_ratio: 70 %}
  g: {policy: quorum, members: n-*, election: none, shards: 4, replicas: 3, placement: random}
services: {s: {from: users, through: [c, g], workload: {reads: 80/s, writes: 20/s}}}
)";
  const auto read_availability = [&](const char* options) -> double {
    return services_in_result("solve", yaml, options)
        .at("s")
        .at("classes")
        .at("g.1/reads")
        .at("request_availability")
        .at("value");
  };
  EXPECT_NEAR(read_availability(""), read_availability("--set g.placement=neighbours"), 1e-9);
}

}  // namespace
}  // namespace nines::test::large_tiers_test
