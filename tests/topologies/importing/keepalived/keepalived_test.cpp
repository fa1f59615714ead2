// Tests the topologies, messages and candidate changes that keepalived.conf gives.
#include "topologies/importing/keepalived/keepalived.hpp"

#include <algorithm>
#include <random>
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "tests/topologies/importing/keepalived/keepalived_helpers.hpp"

namespace nines::keepalived_test {
namespace {

constexpr const char* kHaproxy =
    "defaults\n  mode http\nfrontend shop\n  bind 192.0.2.7:80\n  default_backend pages\n"
    "backend pages\n  server p1 10.0.0.1:80\n  server p2 10.0.0.2:80\n";

std::string virtual_server(const std::string& settings, const std::string& in_each_server) {
  return fmt::format(
      "virtual_server 192.0.2.7 80 {{\n  {0}\n  real_server 10.0.0.1 80 {{\n    {1}\n  }}\n"
      "  real_server 10.0.0.2 80 {{\n    {1}\n  }}\n}}\n",
      settings, in_each_server);
}

/// Returns the topology on one line and without comments. Expects it to load without warnings.
std::string flat_yaml(const ImportResult& result) {
  if (result.topology_yaml.empty()) return format_diagnostics(result);
  const LoadResult loaded = load_imported_topology(result);
  EXPECT_TRUE(loaded.topology && loaded.warnings.empty())
      << format_diagnostics(loaded.errors, loaded.source) << result.topology_yaml;
  std::string flat;
  std::istringstream lines(result.topology_yaml);
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line.substr(0, line.find('#')));
    for (std::string word; words >> word;) flat.append(word).append(" ");
  }
  return flat;
}

testing::AssertionResult has_text(const std::string& text, const std::string& part) {
  if (text.find(part) != std::string::npos) return testing::AssertionSuccess();
  return testing::AssertionFailure() << "'" << part << "' is not in\n" << text;
}
testing::AssertionResult writes(const ImportResult& result, const std::string& part) {
  return has_text(flat_yaml(result), part);
}
testing::AssertionResult says(const ImportResult& result, const std::string& part) {
  return has_text(format_diagnostics(result), part);
}

std::string change_ids(const ImportResult& result) {
  return join(result.candidate_changes, " ", &CandidateChange::id);
}

// ---- Recognition and syntax

TEST(KeepalivedImport, RecognisesBlocksButNotMentions) {
  EXPECT_TRUE(is_keepalived_config(instance(100)));
  EXPECT_TRUE(is_keepalived_config("vrrp_instance a\r\n{\r\n"));
  EXPECT_FALSE(is_keepalived_config(std::string(kHaproxy) + "# vrrp_instance a {\n"));
  EXPECT_FALSE(is_keepalived_config("title: |\n  vrrp_instance a {\nnines: 1\n"));
  EXPECT_FALSE(is_keepalived_config("virtual_server blocks are explained below.\n"));
  EXPECT_FALSE(is_keepalived_config("real_server = {'port': 80}\n"));
}

TEST(KeepalivedImport, LayoutAndCommentsDoNotMatter) {
  const std::string odd =
      "! first\r\nvrrp_script alive\r\n{\r\n\tscript \"test ! -z '}#'\" # why\r\n}\r\n"
      "vrrp_instance door7{\r\nvirtual_router_id 7!id\r\npriority \"120\"\r\n"
      "virtual_ipaddress { 192.0.2.7 dev eth0 }\r\ntrack_script { alive } }";
  EXPECT_EQ(flat_yaml(import_hosts({odd})), flat_yaml(import_hosts({script() + instance(120)})));
}

TEST(KeepalivedImport, ConditionalLinesAndParametersDescribeSeveralHosts) {
  const ImportResult result = import_hosts(
      {"@left $RANK=140\n@right $RANK=130\n$WATCH= \\\n  track_script { \\\n alive \\\n }\n" +
       script() + instance(1, "priority ${RANK}\n$WATCH\n@^left state BACKUP")});
  EXPECT_TRUE(writes(result, "priorities: [140, 130] preempt: true tracks: process"));
  EXPECT_EQ(format_diagnostics(result), "");
}

TEST(KeepalivedImport, IncludesTheNearestOfTheGivenFiles) {
  const std::string main = "include /etc/keepalived/conf.d/*.conf\n";
  const ImportResult result = import_configuration({{"x/keepalived.conf", main + instance(120)},
                                                    {"y/conf.d/s.conf", script("interval 9")},
                                                    {"x/conf.d/s.conf", script("interval 4")},
                                                    {"y/keepalived.conf", main + instance(110)}});
  EXPECT_TRUE(writes(result, "priorities: [120, 110]"));
  EXPECT_TRUE(writes(result, "script_interval: 4s"));
  const ImportResult missing = import_pair(main);
  EXPECT_TRUE(says(missing, "a.conf:1: warning: skipped 'include'"));
  EXPECT_EQ(missing.summary.not_read.size(), 1U);
}

TEST(KeepalivedImport, RefusesWhatItCannotReadAndNamesTheCause) {
  const std::string good = instance(100, "");
  const std::vector<std::pair<std::string, std::string>> cases{
      {instance(100, "priority {{ rank }}"), "a.conf:8: error: the file is an unrendered template"},
      {instance(100, "priority ${RANK}"), "unrendered template"},
      {instance(100, "state @STATE@"), "unrendered template"},
      {"{# note #}\n" + good, "unrendered template"},
      {instance(100, "priority HIGH"), "expected a number after 'priority'"},
      {instance(100, "advert_int nan"), "expected a number after 'advert_int'"},
      {instance(100, "", 256), "no 'virtual_router_id' from 1 to 255"},
      {good.substr(0, good.size() - 2), "a.conf:1: error: this block has no closing brace"},
      {script(), "nothing to import"},
      {"~SEQ(N, 1, 3) priority $N\n" + good, "'~SEQ' and '~LST' are not supported"},
      {"$A=${A}${A}${A}${A}\n${A}\n" + good, "error"}};
  for (const auto& [text, message] : cases) {
    const ImportResult result = import_hosts({text});
    EXPECT_EQ(result.topology_yaml, "") << text;
    EXPECT_TRUE(says(result, message));
  }
}

TEST(KeepalivedImport, ReadsBadNumbersAsKeepalivedDoes) {
  EXPECT_TRUE(writes(import_pair(script("interval .5")), "script_interval: 1s"));
  EXPECT_TRUE(writes(import_pair(script("interval 3s\nfall -1")), "3s script_fall: 1"));
  EXPECT_TRUE(writes(import_hosts({instance(300, "")}), "priorities: [100, 99]"));
  const ImportResult rounded = import_pair("", "advert_int 2.6");
  EXPECT_TRUE(writes(rounded, "advertisement: 3s version: 2"));
  EXPECT_TRUE(says(rounded, "rounds 'advert_int'"));
  EXPECT_TRUE(says(import_pair("", "priorty 5"), "skipped 'priorty'"));
}

TEST(KeepalivedImport, DamagedFilesGiveATopologyThatLoadsOrAnError) {
  const std::string text = script("weight 20\ninterval 2") + instance(120) + instance(90, "", 8) +
                           virtual_server("sorry_server 10.0.0.9 80\nquorum 2", "TCP_CHECK {\n}");
  const std::vector<std::string> pieces{"{", "}", "\n",  "\"", "0", "255",
                                        "-", " ", "@a ", "$",  "#"};
  std::mt19937 random(5);
  for (int i = 0; i < 120; ++i) {
    std::string damaged = text;
    const std::size_t at = random() % text.size();
    const std::size_t length = random() % 6;
    damaged.replace(at, length, pieces[random() % pieces.size()]);
    EXPECT_NE(flat_yaml(import_hosts({damaged, text})), "") << damaged;
  }
}

// ---- Hosts and priorities

TEST(KeepalivedImport, JoinsAPairAndKeepsItsTimings) {
  const ImportResult result =
      import_pair("global_defs {\n  vrrp_version 3\n}\n" + script("interval 2\nfall 3\nrise 2"),
                  std::string("advert_int 0.5\npreempt_delay 30\n") + kTracksScript);
  EXPECT_TRUE(writes(result,
                     "door7: policy: active_standby members: [host-1, host-2] detection: vrrp: "
                     "advertisement: 500ms version: 3 priorities: [120, 110] preempt: true "
                     "preempt_delay: 30s tracks: process script_interval: 2s script_fall: 3 "));
  EXPECT_EQ(format_diagnostics(result), "");
  EXPECT_EQ(result.summary.read.english(), "keepalived: 1 virtual router on 2 hosts");
}

TEST(KeepalivedImport, TheOrderOfTheFilesDoesNotMatter) {
  std::vector<SourceText> files{{"a.conf", script() + instance(90) + instance(100, "", 8)},
                                {"b.conf", script() + instance(90, "", 8) + instance(100)},
                                {"c.conf", script() + instance(90)},
                                {"haproxy.cfg", kHaproxy}};
  const ImportResult first = import_configuration(files);
  EXPECT_TRUE(writes(first, "members: [door8-on-host-3, door8-on-host-1]"));
  EXPECT_TRUE(
      writes(first, "door8-on-host-1: {kind: node, type: haproxy-instance, domain: host-1}"));
  const auto by_path = [](const SourceText& a, const SourceText& b) { return a.path() < b.path(); };
  while (std::next_permutation(files.begin(), files.end(), by_path))
    EXPECT_EQ(import_configuration(files).topology_yaml, first.topology_yaml);
}

TEST(KeepalivedImport, AssumesThePeersOfASingleFileAndSaysSo) {
  const ImportResult result = import_hosts(
      {script("weight -5") +
       instance(80, std::string(kTracksScript) + "\nunicast_peer {\n10.0.0.2\n10.0.0.3\n}")});
  EXPECT_TRUE(writes(result, "priorities: [80, 79, 78]"));
  EXPECT_TRUE(says(result, "the model assumes a peer"));
  EXPECT_TRUE(says(result, "only if the peer's priority differs by less"));
  EXPECT_TRUE(has_text(result.summary.assumed.front().english(), "2 more hosts"));
}

TEST(KeepalivedImport, RefusesHostsThatIgnoreEachOther) {
  for (const char* keyword : {"advert_int", "version"}) {
    EXPECT_TRUE(says(import_hosts({instance(120, ""), instance(110, fmt::format("{} 3", keyword))}),
                     fmt::format("b.conf:1: error: the hosts of 'door7' differ in '{}'", keyword)));
  }
  EXPECT_TRUE(says(import_hosts({instance(120, ""), instance(110, "virtual_router_id 8")}),
                   "differ in 'virtual_router_id'"));
  const auto with_password = [](const char* password) {
    return instance(100, fmt::format("authentication {{\nauth_pass {}\n}}", password));
  };
  EXPECT_TRUE(says(import_hosts({with_password("one"), with_password("two")}), "in 'auth_pass'"));
  EXPECT_TRUE(writes(import_hosts({with_password("12345678a"), with_password("12345678b")}),
                     "priorities: [100, 100]"));
}

TEST(KeepalivedImport, StateMasterCancelsNopreemptAndDefaultsToPriority255) {
  EXPECT_TRUE(writes(import_pair("", "nopreempt"), "preempt: false"));
  const ImportResult master = import_pair("", "nopreempt\nstate MASTER");
  EXPECT_TRUE(writes(master, "preempt: true"));
  EXPECT_TRUE(says(master, "keepalived ignores 'nopreempt'"));
  const ImportResult owner = import_hosts(
      {script("weight 5") +
       "vrrp_instance a {\nstate MASTER\nvirtual_router_id 1\ntrack_script { alive }\n}"});
  EXPECT_TRUE(writes(owner, "priorities: [255, 254] preempt: true tracks: none"));
}

TEST(KeepalivedImport, ASyncGroupIsOneGroupAndDropsWeightedScriptsOfItsInstances) {
  const auto import_with = [](const std::string& weight, const std::string& in_group) {
    const std::string above =
        script(weight) + "vrrp_sync_group both {\ngroup {\ndoor7\ndoor8\n}\n" + in_group + "\n}\n";
    return import_hosts({above + instance(120, "") + instance(120, kTracksScript, 8),
                         above + instance(110, "") + instance(110, kTracksScript, 8)});
  };
  EXPECT_TRUE(
      writes(import_with("", ""), "both: policy: active_standby members: [host-1, host-2]"));
  EXPECT_TRUE(writes(import_with("", ""), "tracks: process"));
  EXPECT_TRUE(writes(import_with("weight -20", ""), "tracks: none"));
  EXPECT_TRUE(writes(import_with("weight -20", "sync_group_tracking_weight"), "weight: -20"));
  EXPECT_TRUE(writes(import_with("weight -20", kTracksScript), "weight: -20"));
}

TEST(KeepalivedImport, OddNamesDoNotCollide) {
  for (const char* name : {"users", "host-1", "123", "\"a: b\"", "null", "*"}) {
    EXPECT_TRUE(
        writes(import_hosts({fmt::format("vrrp_instance {} {{\nvirtual_router_id 1\n}}", name)}),
               "active_standby"));
  }
}

// ---- Scripts

TEST(KeepalivedImport, AWeightMovesTheAddressOnlyIfThePriorityFallsBelowTheStandby) {
  EXPECT_EQ(change_ids(import_pair(script("weight -11"))), "");
  EXPECT_EQ(change_ids(import_pair(script("weight 11"))), "");
  EXPECT_EQ(change_ids(import_pair(script("weight -10"))), "script-weight");
  EXPECT_EQ(change_ids(import_pair(script("weight 10"))), "script-weight");
  EXPECT_EQ(
      change_ids(import_pair(script("weight -50"), std::string("nopreempt\n") + kTracksScript)),
      "script-weight");
  EXPECT_EQ(change_ids(import_pair(script("weight -50"), "track_script { alive weight -1 }")),
            "script-weight");
  // A standby without the script does not earn its weight.
  EXPECT_TRUE(writes(import_hosts({script("weight 115") + instance(120), instance(110, "")}),
                     "priorities: [235, 110]"));
}

TEST(KeepalivedImport, AStandbyWithNopreemptIgnoresTheWeight) {
  const std::string settings = std::string("nopreempt\n") + kTracksScript;
  EXPECT_TRUE(
      writes(import_hosts({script("weight -50") + instance(120, "state MASTER\n" + settings),
                           script("weight -50") + instance(110, settings)}),
             "preempt: true nopreempt: [host-2]"));
}

TEST(KeepalivedImport, ModelsOneOfSeveralScriptsAndAddsTheWeightsOfTheOthers) {
  const ImportResult result =
      import_pair("vrrp_script uplink {\nscript \"ping -c1 192.0.2.1\"\nweight 7\n}\n" +
                      script("interval 4\nweight 20"),
                  "track_script {\nuplink\nalive\n}\ntrack_interface { eth1 }");
  EXPECT_TRUE(writes(result, "[127, 117] preempt: true tracks: process script_interval: 4s"));
  EXPECT_TRUE(has_text(result.topology_yaml, "# alive\n"));
  EXPECT_TRUE(says(result, "leaves out failures of 'uplink'"));
  EXPECT_TRUE(has_text(result.summary.not_read.front().english(), "track_interface"));
}

TEST(KeepalivedImport, ATrackedProcessIsDetectedAtOnceOrAfterItsDelay) {
  const auto import_with = [](const char* setting) {
    return import_pair(fmt::format("vrrp_track_process p {{\nprocess gateway\n{}\n}}\n", setting),
                       "track_process { p }");
  };
  EXPECT_TRUE(writes(import_with(""), "tracks: process script_interval: 10ms"));
  EXPECT_TRUE(writes(import_with("delay 2"), "script_interval: 200ms script_fall: 11"));
}

// ---- Virtual servers and HAProxy

TEST(KeepalivedImport, TranslatesVirtualServersWithTheirDefaults) {
  const auto import_with = [](const char* settings, const char* check) {
    return import_pair("", "", virtual_server(settings, check));
  };
  const ImportResult tcp = import_with("", "TCP_CHECK {\n}");
  EXPECT_TRUE(writes(tcp,
                     "balance: least_connections detection: health_check: {interval: 1min, "
                     "fast_interval: 1s, timeout: 5s, fall: 2, rise: 1, layer: 4}"));
  EXPECT_TRUE(writes(tcp, "through: [door7, vs-192.0.2.7-80]"));
  EXPECT_EQ(change_ids(tcp), "faster-real-server-check");  // the kernel needs no script
  EXPECT_TRUE(writes(import_with("delay_loop 6\nretry 1", "HTTP_GET {\nnb_get_retry 3\n}"),
                     "{interval: 6s, fast_interval: 3s, timeout: 5s, fall: 4, rise: 1, layer: 7}"));
  EXPECT_TRUE(writes(import_with("lb_algo rr\nquorum 4\nsorry_server 10.0.0.9 80", "weight 3"),
                     "min_healthy: 2 backup: [server-10.0.0.9] detection: {delay: {down: never}}"));
  const ImportResult glued = import_with("", "TCP_CHECK{\n}");
  EXPECT_FALSE(writes(glued, "down: never"));
  EXPECT_FALSE(says(glued, "skipped"));
}

TEST(KeepalivedImport, PutsHaproxyOnTheHostsOfTheAddressThatItBinds) {
  const std::string a = script() + instance(120);
  const std::string b = script() + instance(110);
  const ImportResult joined = import_hosts({a, b, kHaproxy, kHaproxy});
  EXPECT_TRUE(writes(joined, "tracks: haproxy"));
  EXPECT_TRUE(writes(joined, "services: shop: {from: users, through: [door7, pages]"));
  EXPECT_EQ(change_ids(joined), "haproxy-check haproxy-redispatch");
  std::string elsewhere = kHaproxy;
  elsewhere.replace(elsewhere.find("2.7"), 3, "2.9");
  const ImportResult apart = import_hosts({a, b, elsewhere});
  EXPECT_TRUE(writes(apart, "through: [edge, pages]"));
  EXPECT_TRUE(says(apart, "c.conf:3: warning: 'shop' listens on no virtual address"));
  EXPECT_TRUE(says(import_hosts({a, b, kHaproxy, std::string(kHaproxy) + "  retries 1\n"}),
                   "d.conf:1: warning: the backends differ"));
}

// ---- Candidate changes, settings and secrets

TEST(KeepalivedImport, EachChangeGivesTheTopologyOfTheSameEditByHand) {
  struct Case {
    const char* id;
    ImportResult before;
    ImportResult after;
  };
  const std::string slow_adverts = std::string("advert_int 4\n") + kTracksScript;
  const std::vector<Case> cases{
      {"script-defined-too-late", import_pair("", kTracksScript, script("weight -20")),
       import_pair(script("weight -20"))},
      {"script-defined-too-late", import_pair("", kTracksScript, script("weight -2")),
       import_pair(script())},
      {"script-not-tracked", import_pair(script("fall 3"), ""), import_pair(script("fall 3"))},
      {"no-script", import_pair("", ""),
       import_pair(script("fall 2", "chk_process"), "track_script { chk_process }")},
      {"script-weight", import_pair(script("weight 2")), import_pair(script())},
      {"faster-vrrp", import_pair(script("interval 30"), slow_adverts), import_pair(script())},
      {"real-server-check", import_pair("", "", virtual_server("", "")),
       import_pair("", "", virtual_server("delay_loop 3", "TCP_CHECK {\n}"))},
      {"faster-real-server-check", import_pair("", "", virtual_server("", "HTTP_GET {\n}")),
       import_pair("", "", virtual_server("delay_loop 3", "HTTP_GET {\n}"))}};
  for (const Case& c : cases) {
    ASSERT_EQ(change_ids(c.before), c.id);
    EXPECT_EQ(c.before.topology_yaml_with({c.id}), c.after.topology_yaml) << c.id;
    EXPECT_EQ(c.before.topology_yaml_with({}), c.before.topology_yaml) << c.id;
    EXPECT_EQ(change_ids(c.after), "") << c.id;
  }
}

TEST(KeepalivedImport, SettingsShowWhatChanged) {
  const std::vector<ConfigSetting> before = import_pair(script()).settings;
  const std::vector<ConfigSetting> after = import_pair("", kTracksScript, script()).settings;
  ASSERT_EQ(before.size(), after.size());
  std::vector<std::string> differences;
  for (std::size_t i = 0; i < before.size(); ++i) {
    if (before[i].value != after[i].value)
      add_unique(differences, fmt::format("{}: {}", after[i].key, after[i].value));
  }
  EXPECT_EQ(differences, std::vector<std::string>{"script: defined too late"});
}

TEST(KeepalivedImport, PrintsNoPasswordOrCommand) {
  for (const char* extra : {"", "hunter2", "priority hunter2", "auth_pass hunter2",
                            "track_script { \"mysql -phunter2\" }", "state {{ 'hunter2' }}"}) {
    const ImportResult result = import_pair(
        "",
        fmt::format("authentication {{\nauth_pass hunter2\n}}\nnotify \"/n hunter2\"\n{}\n{}",
                    kTracksScript, extra),
        "vrrp_script alive {\nscript \"mysqladmin -phunter2 ping\"\n}\n");
    std::string all = result.topology_yaml + format_diagnostics(result);
    for (const ConfigSetting& setting : result.settings) all += setting.value;
    for (const CandidateChange& change : result.candidate_changes)
      all.append(change.finding.english()).append(change.edit.english());
    EXPECT_FALSE(has_text(all, "hunter2")) << all;
  }
}

TEST(KeepalivedImport, WarnsOfServersThatRunOnTheKeepalivedHosts) {
  const auto told = [](const char* peer, const std::string& behind, bool is_own_file) {
    const std::string host = instance(120, fmt::format("unicast_peer {{\n{}\n}}", peer));
    return format_diagnostics(is_own_file ? import_hosts({host, behind})
                                          : import_hosts({host + behind}));
  };
  const std::string warning = "the addresses of keepalived hosts";
  EXPECT_TRUE(has_text(told("10.0.0.2", kHaproxy, true), "servers of 'pages' have " + warning));
  EXPECT_TRUE(has_text(told("10.0.0.2", virtual_server("", ""), false), warning));
  EXPECT_FALSE(has_text(told("10.0.0.9", kHaproxy, true), warning));
}

/// Measured with keepalived 2.2.7: the address moves in both of the next two tests.
TEST(KeepalivedImport, ABraceNeedsNoSpace) {
  for (const char* block : {"track_script{\nalive\n}", "track_script{alive}"}) {
    const ImportResult result = import_pair(script(), block);
    EXPECT_TRUE(writes(result, "tracks: process")) << block;
    EXPECT_EQ(change_ids(result), "") << block;
  }
}

TEST(KeepalivedImport, NopreemptOnTheMasterDoesNotKeepTheStandbyFromTakingOver) {
  const ImportResult result = import_hosts(
      {script("weight -60") + instance(150, std::string("nopreempt\n") + kTracksScript),
       script("weight -60") + instance(100)});
  EXPECT_TRUE(writes(result, "preempt: true nopreempt: [host-1]"));
  EXPECT_TRUE(writes(result, "script_weight: -60"));
  EXPECT_FALSE(says(result, "stays with a failed process"));
}

}  // namespace
}  // namespace nines::keepalived_test
