// Verdicts that once misled: each case has its right answer from a closed form or from the script.
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "tests/files.hpp"
#include "tests/program.hpp"

namespace nines::test {
namespace {

using nlohmann::json;

class Verdicts : public testing::Test {
 protected:
  std::string save(const std::string& name, const std::string& text) const {
    std::ofstream(folder_ / name) << text;
    return folder_ / name;
  }
  Result command(const std::string& words, const std::string& topology) const {
    return nines(words + " " + save("t.yaml", "nines: 1\n" + topology));
  }
  json answer(const std::string& words, const std::string& topology) const {
    const Result result = command(words + " --json", topology);
    EXPECT_FALSE(result.out.empty()) << result.err;
    return json::parse(result.out);
  }
  json service(const std::string& words, const std::string& topology) const {
    return answer(words, topology).at("services").at("s");
  }
  Result plan(const std::string& topology, const std::string& study) const {
    save("t.yaml", "nines: 1\n" + topology);
    return nines("plan " + save("p.yaml", "nines-study: 1\ntopology: t.yaml\n" + study));
  }
  static double value(const json& of, const char* key) { return of.at(key).at("value"); }
  static bool says(const std::string& text, const char* words) {
    return text.find(words) != std::string::npos;
  }
  static std::string names(const json& list) {
    std::string all;
    for (const json& one : list)
      all += (all.empty() ? "" : " ") + one.at("component").get<std::string>();
    return all;
  }

 private:
  Folder folder_;
};

/// One service `s` through one group `g` of the nodes `n-*`.
std::string with_group(int nodes, const std::string& group, const std::string& service = "",
                       const std::string& node = "failures: {f: {mttf: 60d, mttr: 2h}}") {
  return fmt::format(
      "components: {{u: {{kind: client}}, 'n-[1..{}]': {{kind: node, {}}}}}\n"
      "groups: {{g: {{members: n-*, {}}}}}\nservices: {{s: {{from: u, through: g{}}}}}\n",
      nodes, node, group, service);
}

TEST_F(Verdicts, AWaitForASynchronousReplicaIsAPauseUnlessItHasNoTimeout) {
  const char* const pair =
      "policy: primary_replica, takeover: 40s, detection: perfect, replication: {mode: synchronous";
  const json found = service("spof", with_group(2, pair + std::string(", degrade_after: 8s}")));
  EXPECT_EQ(names(found.at("single_points")), "");
  EXPECT_EQ(found.at("pauses"), json::parse(R"([
    {"component": "n-1", "length_s": 48.0, "until": "failover"},
    {"component": "n-2", "length_s": 8.0, "until": "timeout"}])"));
  EXPECT_EQ(command("spof --check", with_group(2, pair + std::string(", degrade_after: 8s}"))).code,
            0);
  EXPECT_EQ(names(service("spof", with_group(2, pair + std::string("}"))).at("single_points")),
            "n-1 n-2");
}

TEST_F(Verdicts, CutSetsCountTheVotesOfAQuorum) {
  const char* const group = "policy: active_standby, detection: heartbeat, quorum: true";
  EXPECT_EQ(names(service("spof", with_group(2, group)).at("single_points")), "n-1 n-2");
  const json three = service("spof", with_group(3, group));
  EXPECT_EQ(three.at("minimal_cuts").size(), 3U);
  EXPECT_EQ(three.at("minimal_cuts")[0].at("set").size(), 2U);
  EXPECT_TRUE(three.at("not_seen").empty());
}

TEST_F(Verdicts, AMemberIsASinglePointIfTheOthersCannotCarryThePeak) {
  const std::string topology = with_group(2, "policy: active_active",
                                          ", workload: {reads: 80/s}, serves_at_least: 100 %, "
                                          "profile: {noon: {hours: 11:00-14:00, load: 150 %}}",
                                          "capacity: 100/s, failures: {f: {mttf: 60d, mttr: 2h}}");
  EXPECT_EQ(names(service("spof", topology).at("single_points")), "n-1 n-2");
}

TEST_F(Verdicts, AGroupOfOneGivesTheSameFiguresUnderEveryPolicy) {
  const json plain = service("run --runs 256", with_group(1, "policy: active_active"));
  for (const char* group :
       {"policy: active_standby, detection: perfect, takeover: 30min, fails_on_demand: 20 %",
        "policy: active_standby, detection: heartbeat, takeover: 5min, automatic: 50 %, otherwise: "
        "4h",
        "policy: active_standby, detection: {delay: {down: 1min}}, takeover: 5min, dormancy: 0 %",
        "policy: active_standby, detection: vrrp",
        "policy: primary_replica, detection: perfect, takeover: 30min, replication: {replay: 1min}",
        "policy: quorum", "policy: quorum, election: {delay: {takes: 5min}}",
        "policy: quorum, election: none", "policy: multi_primary, replication: {conflicts: 1 %}",
        "policy: pause_minority"}) {
    const json own = service("run --runs 256", with_group(1, group));
    for (const char* key : {"downtime_per_year_s", "outages_per_year"})
      EXPECT_NEAR(value(own, key), value(plain, key), 1e-9 * value(plain, key)) << group;
  }
}

constexpr const char* kBadReleases =
    "work: {r: {of: g, when: {every: 2d}, takes: 1min, rolling: {}, bad: {share: 20 %, fails: 50 "
    "%, noticed: 1h}}}\n"
    "objectives: {availability: 99.95 %}\n";

TEST_F(Verdicts, FailedRequestsMissAnAvailabilityObjectiveUnlessTheFileSaysHowManyMayFail) {
  const auto topology = [](const std::string& more) {
    return with_group(4, "policy: active_active", ", workload: {reads: 10/s}" + more) +
           kBadReleases;
  };
  const Result counted = command("run --runs 128 --check", topology(""));
  EXPECT_EQ(counted.code, 1);
  EXPECT_TRUE(says(counted.out, "serves_at_least") && says(counted.out, "releases: "))
      << counted.out;
  EXPECT_LT(counted.out.find("\nRequests"), counted.out.find("\nDowntime"));
  const json objective = answer("run --runs 128", topology("")).at("objectives").at("availability");
  EXPECT_EQ(objective.at("verdict"), "missed_by_requests");
  EXPECT_EQ(value(objective, "met_probability"), 1.0);
  EXPECT_EQ(command("run --runs 128 --check", topology(", serves_at_least: 10 %")).code, 0);
}

TEST_F(Verdicts, APlanCountsFailedRequestsAgainstAvailability) {
  const Result result = plan(with_group(4, "policy: active_active", ", workload: {reads: 10/s}",
                                        "cost: {run: 5 EUR/month}") +
                                 kBadReleases,
                             "factors: {f: {path: work.r.bad.noticed, values: [1h, 1min]}}\n");
  EXPECT_TRUE(says(result.out, "Design 2: f = 1min") && says(result.out, "failed requests count"))
      << result.out << result.err;
}

TEST_F(Verdicts, FailedRequestsPassThroughNeedsAsThroughAPath) {
  const auto failed = [&](const char* of_front, const char* of_service) {
    return value(
        service(
            "run --runs 128",
            fmt::format("components: {{u: {{kind: client}}, f: {{kind: node}}, 'b-[1..3]': {{kind: "
                        "node, failures: {{f: {{mttf: 9d, mttr: 1h}}}}}}}}\n"
                        "groups: {{front: {{policy: active_active, members: f{}}}, back: {{policy: "
                        "active_active, members: b-*, detection: {{delay: {{down: 5min}}}}}}}}\n"
                        "services: {{s: {{from: u, workload: {{reads: 9/s}}, {}}}}}\n",
                        of_front, of_service)),
        "failed_requests_per_year");
  };
  const double on_path = failed("", "through: [front, back]");
  EXPECT_GT(on_path, 9e4);  // 121 failures, each 288 s of a third of 9 requests a second
  EXPECT_NEAR(failed(", needs: back", "through: front"), on_path, 1e-6 * on_path);
  EXPECT_NEAR(failed("", "through: front, needs: back"), on_path, 1e-6 * on_path);
  EXPECT_NEAR(failed(", needs: back", "through: [front, back]"), on_path, 1e-6 * on_path);
}

TEST_F(Verdicts, ALaggingReplicaWaitsForStalePromotion) {
  const auto run = [&](const std::string& stale) {
    return service(
        "run --runs 1 --horizon 10h",
        with_group(2, "policy: primary_replica, detection: perfect, replication: {lag: 2s}" + stale,
                   ", workload: {writes: 5/s}", "failures: {}") +
            "faults: [{of: n-1, when: {at: 1h}, for: 3h}]\n");
  };
  for (const auto& [stale, down_s, lost] : {std::tuple{"", 0.0, 10.0},
                                            {", stale_promotion: never", 10800.0, 0.0},
                                            {", stale_promotion: {after: 1h}", 3600.0, 10.0}}) {
    const json found = run(stale);
    EXPECT_NEAR(value(found, "downtime_per_run_s"), down_s, 1e-3) << stale;
    EXPECT_NEAR(value(found, "lost_writes_per_run"), lost, 1e-3) << stale;
  }
}

std::string ring(const char* keys, const char* racks_lost) {
  return fmt::format(
      "types: {{t: {{failures: {{d: {{time_to_failure: never, mttr: 1h, destroys_data: "
      "true}}}}}}}}\n"
      "domains: {{x: {{}}, y: {{}}, z: {{}}}}\ncomponents: {{u: {{kind: client}}, 'x-[1..4]': "
      "{{kind: node, type: t, domain: x}}, "
      "'y-[1..2]': {{kind: node, type: t, domain: y}}, z-1: {{kind: node, type: t, domain: z}}}}\n"
      "groups: {{g: {{policy: quorum, election: none, members: [x-*, y-*, z-*], shards: 9, copies: "
      "3{}}}}}\n"
      "services: {{s: {{from: u, through: g, workload: {{writes: 9/s}}}}}}\nfaults: [{{of: [{}], "
      "mode: d, when: {{at: 1h}}}}]\n",
      keys, racks_lost);
}

TEST_F(Verdicts, DataLiesInDifferentRacksWhereAvailabilityAssumesSo) {
  const char* const run = "run --runs 1 --horizon 1d";
  EXPECT_EQ(value(service(run, ring("", "x-*, y-*")), "data_losses_per_run"), 0.0);
  EXPECT_EQ(value(service(run, ring("", "x-*, y-*, z-*")), "data_losses_per_run"), 9.0);
  EXPECT_GT(value(service(run, ring(", placement: random", "x-*, y-*")), "data_losses_per_run"),
            0.0);
  EXPECT_TRUE(says(command(run, ring("", "z-*")).out, "Rack-aware placement is assumed"));
  EXPECT_FALSE(says(command(run, ring(", placement: mixed", "z-*")).out, "Rack-aware"));
}

TEST_F(Verdicts, AnRpoCountsWhatOneFailureCostsAllShards) {
  // Two of the four shards lose 2 s of 5 writes a second each.
  const auto verdict = [&](int writes) {
    return answer("run --runs 1 --horizon 3h",
                  with_group(2,
                             "policy: primary_replica, shards: 4, copies: 2, detection: perfect, "
                             "replication: {lag: 2s}",
                             ", workload: {writes: 20/s}", "failures: {}") +
                      fmt::format("faults: [{{of: n-1, when: {{at: 1h}}, for: 1h}}]\nobjectives: "
                                  "{{rpo: {} writes}}\n",
                                  writes))
        .at("objectives")
        .at("rpo_writes")
        .at("verdict");
  };
  EXPECT_EQ(verdict(15), "missed");
  EXPECT_EQ(verdict(25), "met");
}

TEST_F(Verdicts, ReplicationWithoutWritesIsNotCalledFreeOfLoss) {
  const Result result = command(
      "run --runs 64",
      with_group(2, "policy: primary_replica, replication: {lag: 1s}", ", workload: {reads: 9/s}"));
  EXPECT_TRUE(says(result.out, "no writes are given")) << result.out;
}

TEST_F(Verdicts, APatternSpreadsAsARangeDoes) {
  const std::string topology =
      "domains: {'z-[1..2]': {failures: {f: {mttf: 1y, mttr: 1h}}}}\n" +
      with_group(4, "policy: active_active", "", "domain: {spread: [z-1, z-2]}");
  EXPECT_EQ(
      names(service("spof --set 'n-*.domain={spread: [z-2, z-1]}'", topology).at("single_points")),
      "");
  EXPECT_EQ(
      names(service("spof --set 'n-*.domain=z-1' --without z-2", topology).at("single_points")),
      "domain:z-1");
}

TEST_F(Verdicts, WaitingForAHostIsNotLoad) {
  const Result result = command(
      "run --runs 2000",
      "components: {u: {kind: client}, 'h-[1..2]': {kind: node, room: {components: 1}, failures: "
      "{f: {mttf: 10d, mttr: 6h}}}, "
      "'p-[1..2]': {kind: node, runs_on: {hosts: h-*}}}\n"
      "groups: {g: {policy: active_active, members: p-*}}\nservices: {s: {from: u, through: g}}\n");
  EXPECT_TRUE(says(result.out, "h-1 and h-2 down together: 9")) << result.out;
}

std::string priced_pair() {
  return with_group(2, "policy: active_standby, detection: perfect, takeover: 1min", "",
                    "cost: {buy: 900 EUR}, failures: {f: {mttf: 10y, time_to_repair: 9h}}") +
         "objectives: {rto: 1h}\n";
}

TEST_F(Verdicts, APlanJudgesAnRtoOverTheLifetime) {
  // One server has no outage in five years with probability exp(-0.5), or 61 %.
  const std::string servers = "factors: {n: {count: 'n-[1..2]', values: [1, 2]}}\n";
  EXPECT_TRUE(says(plan(priced_pair(), servers).out, "Design 2: n = 2"));
  EXPECT_TRUE(says(plan(priced_pair(), servers + "horizon: 1y\n").out, "Design 2: n = 2"));
  EXPECT_TRUE(says(plan(priced_pair(), servers + "plan: {lifetimes_without_violation: 50 %}\n").out,
                   "Design 1: n = 1"));
}

TEST_F(Verdicts, AMistakeInAChoiceIsAnErrorAtItsLine) {
  const Result result =
      plan(priced_pair(),
           "factors:\n  f:\n    choices:\n      a: {}\n      b:\n"
           "        groups.g.takeover: 2min\n        groups.g.failback: somtimes\n");
  EXPECT_EQ(result.code, 3);
  EXPECT_TRUE(says(result.err, "p.yaml:9:")) << result.err;
}

TEST_F(Verdicts, APlanSumsTheDataLossesOfAllArrays) {
  // Each pair loses data 2 * 1/y * (1/y * 10 d) = 0.05 times a year.
  const Result result = plan(
      "components: {u: {kind: client}, 'd-[1..4]': {kind: volume, cost: {buy: 9 EUR}, failures: "
      "{f: {mttf: 1y, time_to_repair: 9d, destroys_data: true}}}}\n"
      "groups: {a: {policy: raid, level: 1, members: [d-1, d-2], rebuild: 1d, restore: 1h}, b: "
      "{policy: raid, level: 1, members: [d-3, d-4], rebuild: 1d, restore: 1h}}\n"
      "services: {s: {from: u, through: {all: [a, b]}}}\n",
      "objectives: {data_losses_per_year: 0.075}\n");
  EXPECT_EQ(result.code, 1) << result.out << result.err;
}

}  // namespace
}  // namespace nines::test
