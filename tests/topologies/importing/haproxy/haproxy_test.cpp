// Tests that importing a haproxy.cfg reproduces HAProxy's behaviour.
// tests/reference/haproxy_test.py compares the import with a running HAProxy.
#include <fmt/format.h>

#include "models/mechanisms/failover/detection.hpp"
#include "tests/topologies/importing/import_helpers.hpp"

namespace nines::test::haproxy_test {
namespace {

/// Returns a `listen` section with two web servers, extra `lines`, and `options` for both servers.
std::string web_config(const std::string& lines, const std::string& options = "check",
                       const std::string& extra_server = "") {
  return "listen web\n bind :80\n mode http\n timeout connect 4000\n" + lines +
         "\n server a 10.0.0.1:80 " + options + "\n server b 10.0.0.2:80 " + options + "\n" +
         extra_server + "\n";
}

/// Returns the keys of the imported group that follow `policy` and `members`.
std::string group_yaml_without_policy_and_members(const std::string& text,
                                                  const std::string& name = "web") {
  const std::string group = imported_group_yaml(text, name);
  const std::size_t members = group.find(']');
  return members == std::string::npos ? group : group.substr(std::min(members + 3, group.size()));
}

std::string health_check_yaml_of(const std::string& text, const std::string& name = "web") {
  const std::string group = imported_group_yaml(text, name);
  const std::size_t from = group.find("health_check: {");
  return from == std::string::npos ? ""
                                   : group.substr(from + 15, group.find('}', from) - from - 15);
}

TEST(ImportHaproxy, DerivesTheOsiLayerOfAHealthCheck) {
  const auto layer = [](const std::string& lines, const std::string& options) {
    const std::string check = health_check_yaml_of(web_config(lines, options));
    return check.substr(check.find("layer: ") + 7);
  };
  EXPECT_EQ(layer("", "check"), "4");
  EXPECT_EQ(layer("", "check ssl verify none"), "6");
  EXPECT_EQ(layer("", "check check-ssl verify none"), "6");
  // A health check on another port does not use TLS.
  EXPECT_EQ(layer("", "check ssl verify none port 8080"), "4");
  EXPECT_EQ(layer("", "check ssl verify none no-check-ssl"), "4");
  EXPECT_EQ(layer("option ssl-hello-chk", "check"), "6");
  EXPECT_EQ(layer("option httpchk", "check ssl verify none"), "7");
  EXPECT_EQ(layer("option tcp-check\n tcp-check connect port 443 ssl", "check"), "6");
  EXPECT_EQ(layer("option tcp-check\n tcp-check connect", "check ssl verify none"), "4");
  EXPECT_EQ(layer("option tcp-check\n tcp-check send PING", "check"), "4");
  EXPECT_EQ(layer("option tcp-check\n tcp-check expect string PONG", "check"), "7");
}

/// The TLS handshake is part of connecting, so `timeout connect` limits it.
TEST(ImportHaproxy, TlsHandshakeUsesTheConnectTimeout) {
  const std::string lines = "option httpchk\n timeout check 9s\n timeout connect 1s";
  EXPECT_EQ(health_check_yaml_of(web_config(lines)),
            "interval: 2s, timeout: 9s, connect_timeout: 1s, fall: 3, rise: 2, layer: 7");
  EXPECT_EQ(health_check_yaml_of(web_config(lines, "check ssl verify none")),
            "interval: 2s, timeout: 1s, fall: 3, rise: 2, layer: 7");
  // `ssl-hello-chk` sends its hello as a request, so `timeout check` limits the wait for the reply.
  EXPECT_EQ(health_check_yaml_of(
                web_config("option ssl-hello-chk\n timeout check 9s\n timeout connect 1s")),
            "interval: 2s, timeout: 9s, connect_timeout: 1s, fall: 3, rise: 2, layer: 6");
}

/// Configuration Manual 2.6, `timeout check`: if it is unset, `inter` limits the whole check. If it
/// is set, connecting is limited by the smaller of `timeout connect` and `inter`.
TEST(ImportHaproxy, CheckTimeoutsFollowTheManual) {
  const auto checks = [](const std::string& timeouts, const std::string& option) {
    const Topology topology = imported_topology(
        "defaults\n" + timeouts + "listen web :80\n" + option +
        "  server a 10.0.0.1:80 check inter 3s\n  server b 10.0.0.2:80 check inter 3s\n");
    const DetectionConfig detection = detection_of(topology.groups[1].spec, 2);
    return std::pair(detection.detection_delay(0, ObservedSymptom::silent)->mean(),
                     detection.detection_delay(0, ObservedSymptom::hangs)
                         ? detection.detection_delay(0, ObservedSymptom::hangs)->mean()
                         : 0.0);
  };
  const std::string http_check = "  option httpchk GET /up\n";
  const double waits_between_checks_s = 1.5 + 2 * 3;
  EXPECT_EQ(checks("  timeout connect 1s\n", http_check),
            std::pair(waits_between_checks_s + 3 * 3, waits_between_checks_s + 3 * 3));
  EXPECT_EQ(checks("  timeout connect 1s\n  timeout check 5s\n", http_check),
            std::pair(waits_between_checks_s + 3 * 1, waits_between_checks_s + 3 * 5));
  EXPECT_EQ(checks("  timeout connect 9s\n  timeout check 5s\n", http_check),
            std::pair(waits_between_checks_s + 3 * 3, waits_between_checks_s + 3 * 5));
  EXPECT_EQ(checks("  timeout connect 1s\n  timeout check 5s\n", ""),
            std::pair(waits_between_checks_s + 3 * 1, 0.0));
}

TEST(ImportHaproxy, ObservedErrorsCountAsFailedChecks) {
  const auto errors = [](const std::string& options) {
    const std::string check =
        health_check_yaml_of(web_config("option httpchk", "check " + options));
    return check.substr(check.find("layer: 7") + 8);
  };
  EXPECT_EQ(errors("observe layer7"), ", observed_errors: 30");
  EXPECT_EQ(errors("observe layer7 on-error mark-down error-limit 5"), ", observed_errors: 5");
  EXPECT_EQ(errors("observe layer7 on-error sudden-death"), ", observed_errors: 20");
  EXPECT_EQ(errors("observe layer7 fall 1"), ", observed_errors: 10");
  EXPECT_EQ(errors("observe layer4 on-error mark-down"),
            ", observed_errors: 10, observed_layer: 4");
  EXPECT_EQ(errors("observe layer7 on-error fastinter"), "");
}

TEST(ImportHaproxy, TranslatesRetriesAndRedispatch) {
  const auto retries = [](const std::string& lines, const std::string& options = "",
                          const std::string& extra_server = "") {
    const std::string all =
        group_yaml_without_policy_and_members(web_config(lines, options, extra_server));
    return all.substr(0, all.find("connect_timeout"));
  };
  EXPECT_EQ(retries(""), "retries: 3, ");  // retries go to the same server
  EXPECT_EQ(retries("option redispatch"), "redispatch: each, ");
  EXPECT_EQ(retries("option redispatch\n balance leastconn"),
            "balance: least_connections, redispatch: each, ");
  EXPECT_EQ(retries("option redispatch\n retries 0"), "retries: 0, ");
  EXPECT_EQ(retries("option redispatch 0"), "retries: 3, ");
  // A sticky session keeps its server until the retry that `option redispatch` specifies.
  EXPECT_EQ(retries("option redispatch\n cookie S insert", "cookie a"),
            "balance: sticky, redispatch: last, ");
  EXPECT_EQ(retries("option redispatch -2\n cookie S insert", "cookie a"),
            "balance: sticky, retries: 2, redispatch: last, ");
  EXPECT_EQ(retries("option redispatch 1\n cookie S insert", "cookie a"),
            "balance: sticky, redispatch: each, ");
  // A hashed request is retried on the same server, unless the hash is consistent or the server is
  // marked down.
  EXPECT_EQ(retries("option redispatch\n balance source"),
            "balance: source_hash, redispatch: once_down, ");
  EXPECT_EQ(retries("option redispatch\n balance source\n hash-type consistent"),
            "balance: source_hash, redispatch: last, ");
  // Retries do not go to a backup server while a regular server is still marked up.
  EXPECT_EQ(group_yaml_without_policy_and_members(
                "listen web\n bind :80\n option redispatch\n server a 10.0.0.1:80\n"
                " server b 10.0.0.2:80 backup\n"),
            "backup: [b], redispatch: once_down, detection: {delay: {down: never}}");
}

/// `timeout server` starts only once the connection is established.
TEST(ImportHaproxy, ServerTimeoutStartsOnlyAfterConnecting) {
  EXPECT_EQ(group_yaml_without_policy_and_members(
                web_config("option redispatch\n timeout server 3s", "")),
            "redispatch: each, connect_timeout: 4s, gives_up_after: 7s, "
            "detection: {delay: {down: never}}");
  EXPECT_EQ(group_yaml_without_policy_and_members(
                web_config("option redispatch\n timeout server 1m", "")),
            "redispatch: each, connect_timeout: 4s, gives_up_after: 1min, "
            "detection: {delay: {down: never}}");
}

TEST(ImportHaproxy, FollowsChainsOfTrackedServers) {
  const std::string text =
      "listen web\n bind :80\n server a 10.0.0.1:80 track mid/m1\n"
      " server b 10.0.0.2:80 track mid/m2\n"
      "backend mid\n server m1 10.0.0.1:80 track checks/c1\n server m2 10.0.0.2:80 track m1\n"
      "backend checks\n option httpchk\n server c1 10.0.0.1:80 check inter 10s fall 2\n";
  EXPECT_EQ(health_check_yaml_of(text), "interval: 10s, fall: 2, rise: 2, layer: 7");
  EXPECT_EQ(format_import_diagnostics(text), "");
  // Servers that track only each other are never checked.
  EXPECT_NE(format_import_diagnostics("listen web\n bind :80\n server a 10.0.0.1:80 track b\n"
                                      " server b 10.0.0.2:80 track a\n")
                .find("no server of 'web' has 'check'"),
            std::string::npos);
}

TEST(ImportHaproxy, SessionsAreStickyOnlyIfServersHaveCookies) {
  const auto balance = [](const std::string& cookie, const std::string& options = "") {
    return group_yaml_without_policy_and_members(web_config("cookie " + cookie, options))
        .substr(0, 8);
  };
  EXPECT_EQ(balance("S insert"), "retries:");
  EXPECT_EQ(balance("S insert", "cookie a"), "balance:");
  EXPECT_EQ(balance("S insert dynamic"), "balance:");
}

TEST(ImportHaproxy, BackupServersAreUsedInOrder) {
  const auto backup = [](const std::string& text) {
    const std::string all = group_yaml_without_policy_and_members(text);
    return all.substr(0, all.find("retries"));
  };
  EXPECT_EQ(
      backup(web_config("option httpchk", "check backup", "server c 10.0.0.3:80 check backup")),
      "backup: [b, c], ");
  EXPECT_EQ(backup(web_config("option httpchk\n option allbackups", "check backup")), "");
  EXPECT_EQ(backup(web_config("option httpchk\n balance first")), "backup: [b], ");
}

// ---- Databases

std::string database_config(const std::string& lines, const std::string& second_options = "backup",
                            const std::string& name = "db") {
  return "listen " + name + "\n bind :3306\n mode tcp\n" + lines +
         "\n server a 10.0.0.1:3306 check\n server b 10.0.0.2:3306 check " + second_options +
         "\n server c 10.0.0.3:3306 check backup\n";
}

TEST(ImportHaproxy, BackupDatabaseLosesWritesUnlessMultiPrimary) {
  const std::string one_way = database_config("option mysql-check");
  EXPECT_EQ(imported_group_yaml(one_way, "db").substr(0, 23), "policy: primary_replica");
  EXPECT_NE(imported_group_yaml(one_way, "db").find("promotion: none"), std::string::npos);
  EXPECT_NE(format_import_diagnostics(one_way).find(
                "writes to a backup server of 'db' are lost on failback"),
            std::string::npos);
  for (const std::string& multi_primary :
       {database_config("option httpchk\n default-server port 9200"),
        database_config("option mysql-check", "backup", "galera"),
        database_config("option httpchk\n http-check connect port 9200"),
        database_config("option mysql-check", "")}) {  // two servers always accept writes
    const std::string name = multi_primary.substr(7, multi_primary.find('\n') - 7);
    EXPECT_EQ(imported_group_yaml(multi_primary, name).substr(0, 21), "policy: active_active")
        << multi_primary;
    EXPECT_EQ(format_import_diagnostics(multi_primary), "");
  }
}

/// Returns the policy inferred for a section of three servers with a separate check port.
std::string imported_redundancy_policy(const std::string& lines, const std::string& port = "5432",
                                       const std::string& check_port = "port 8008") {
  std::string text = "listen db\n bind :1\n mode tcp\n " + lines + "\n";
  for (const char* name : {"a", "b", "c"}) {
    text += fmt::format(" server {} {}:{} check {}\n", name, name, port, check_port);
  }
  const std::string group = imported_group_yaml(text, "db");
  const bool only_replicas =
      format_import_diagnostics(text).find("only replicas pass") != std::string::npos;
  return group.substr(8, group.find(',') - 8) + (only_replicas ? ", replicas" : "");
}

TEST(ImportHaproxy, PatroniEndpointsDetermineTheRedundancyPolicy) {
  for (const char* path : {"/", "/primary", "/master", "/leader", "/read-write", "/primary?x=1"}) {
    EXPECT_EQ(imported_redundancy_policy(fmt::format("option httpchk OPTIONS {}", path)),
              "primary_replica")
        << path;
  }
  for (const char* path : {"/health", "/read-only", "/read-only-sync", "/patroni", "/readiness"}) {
    EXPECT_EQ(imported_redundancy_policy(fmt::format("option httpchk GET {}", path)),
              "active_active")
        << path;
  }
  EXPECT_EQ(imported_redundancy_policy("option httpchk"), "primary_replica");
  EXPECT_EQ(imported_redundancy_policy("option httpchk", "5432", ""), "active_active");
  EXPECT_EQ(imported_redundancy_policy(""),
            "active_active");  // every server passes a plain TCP check
  EXPECT_EQ(imported_redundancy_policy("option httpchk GET /replica?lag=1MB"),
            "active_active, replicas");
  EXPECT_EQ(imported_redundancy_policy("option httpchk GET /master\n http-check expect status 503"),
            "active_active, replicas");
  EXPECT_EQ(imported_redundancy_policy("option httpchk\n http-check send meth GET uri /primary"),
            "primary_replica");
  EXPECT_EQ(imported_redundancy_policy(
                "option tcp-check\n tcp-check send GET\\ /primary\\ HTTP/1.0\\r\\n\\r\\n\n"
                " tcp-check expect string 200\\ OK"),
            "primary_replica");
}

/// A server is either primary or replica, so backends with the same servers become one group.
TEST(ImportHaproxy, BackendsOfOneClusterFollowTheSamePrimary) {
  const auto listen = [](const std::string& lines, const std::string& a, const std::string& b) {
    return "listen " + lines + " server " + a + " 10.0.0.1:5432 check port 8008\n server " + b +
           " 10.0.0.2:5432 check port 8008\n";
  };
  const std::string primary = " option httpchk GET /primary\n";
  const Topology two = imported_topology(
      listen("one\n bind :1\n" + primary, "a", "b") + "listen two\n bind :2\n" + primary +
      " server b 10.0.0.2:6432 check port 8008\n"
      " server a 10.0.0.1:6432 check port 8008\n"
      "listen web\n bind :3\n mode http\n" +
      primary + " server a 10.0.0.1:8008 check\n server b 10.0.0.2:8008 check\n");
  EXPECT_EQ(two.groups.size(), 2);
  EXPECT_EQ(two.services.size(), 3);
  // Each of the two servers is the other's backup, so both accept writes.
  const std::string crossed =
      imported_topology(
          "listen one\n bind :1\n option mysql-check\n server a 10.0.0.1:3306 check\n"
          " server b 10.0.0.2:3306 check backup\n"
          "listen two\n bind :2\n option mysql-check\n server b 10.0.0.2:3306 check\n"
          " server a 10.0.0.1:3306 check backup\n")
          .groups.back()
          .policy->schema.name;
  EXPECT_EQ(crossed, "active_active");
}

TEST(ImportHaproxy, InfersFailoverIfOnlyTheActiveServerPassesHealthChecks) {
  EXPECT_EQ(imported_redundancy_policy("option tcp-check\n tcp-check expect string role:master",
                                       "6379", ""),
            "primary_replica");
  EXPECT_EQ(imported_redundancy_policy("option tcp-check\n tcp-check expect ! string role:master",
                                       "6379", ""),
            "active_active, replicas");
  const auto policy_of = [](const std::string& lines) {
    return imported_redundancy_policy(lines, "8200", "");
  };
  EXPECT_EQ(policy_of("option httpchk GET /v1/sys/health"), "active_standby");
  EXPECT_EQ(policy_of("option httpchk GET /v1/sys/health?standbyok=true"), "active_active");
  EXPECT_EQ(policy_of("option httpchk GET /v1/sys/health\n http-check expect status 200,429"),
            "active_active");
  EXPECT_EQ(
      policy_of("option httpchk GET /jmx\n http-check expect rstring \"State\"\\ :\\ \"active\""),
      "active_standby");
  EXPECT_EQ(policy_of("option httpchk GET /x\n http-check expect string '\"standby\":false'"),
            "active_standby");
  EXPECT_EQ(policy_of("option httpchk GET /x\n http-check expect string alive"), "active_active");
}

// ---- Hosts and routing

TEST(ImportHaproxy, FollowsSocketsBoundInTheSameFile) {
  for (const char* socket : {"abns@inner", "unix@/run/inner", "127.0.0.1:81"}) {
    const std::string text = fmt::format(
        "listen tls\n bind :443\n mode tcp\n server loop {}\n"
        "listen site\n bind {}\n server a 10.0.0.1:80\n",
        socket, socket);
    EXPECT_EQ(imported_topology(text).services.size(), 1) << socket;
    EXPECT_EQ(imported_group_yaml(text, "site"), "policy: active_active, members: [a]") << socket;
    EXPECT_EQ(format_import_diagnostics(text), "") << socket;
  }
}

TEST(ImportHaproxy, ProxiesChainedOverLoopbackBecomeGroupMembers) {
  const auto text = [](const std::string& extra_lines) {
    return "listen front\n bind :80\n option httpchk\n server l1 127.0.0.1:81 check\n"
           " server l2 127.0.0.1:82 check\n"
           "listen one\n bind 127.0.0.1:81\n server a 10.0.0.1:80 check\n" +
           extra_lines + "listen two\n bind 127.0.0.1:82\n server b 10.0.0.2:80 check\n";
  };
  EXPECT_EQ(imported_group_yaml(text(""), "front").substr(0, 38),
            "policy: active_active, members: [a, b]");
  EXPECT_EQ(imported_topology(text("")).groups.size(), 2);
  EXPECT_EQ(imported_group_yaml(text(" server c 10.0.0.3:80 check\n"), "front").substr(0, 40),
            "policy: active_active, members: [one, b]");
}

TEST(ImportHaproxy, MapsAddressesToComponentsAndPortsToProcesses) {
  const Topology two = imported_topology(R"(
listen web :80
  server a 10.0.0.1:80 check
  server b 10.0.0.2:80 check
listen api :81
  server c 10.0.0.1:81 check
  server d 10.0.0.2:81 check
listen queue :82
  server e 10.0.0.9:1001 check
  server f 10.0.0.9:1002 check
)");
  std::vector<std::string> names;
  for (const TopologyComponent& component : two.components) names.push_back(component.name);
  EXPECT_EQ(names, (std::vector<std::string>{"domain:host-10.0.0.9", "users", "haproxy", "a", "b",
                                             "e", "f"}));
  EXPECT_EQ(two.components[5].failure_domains, std::vector<std::size_t>{0});
  EXPECT_EQ(two.groups[2].members, two.groups[1].members);
}

TEST(ImportHaproxy, LoopbackServersAreSeparateProcesses) {
  const Topology five = imported_topology(
      "listen web\n bind :80\n server a 127.0.0.1:8080\n server b 127.0.0.2:8080\n"
      " server c localhost:8081\n server d unix@/run/d.sock\n server e unix@/run/e.sock\n");
  EXPECT_EQ(five.groups[1].members.size(), 5);
}

TEST(ImportHaproxy, NbsrvRulesBecomeABackupGroup) {
  const std::string backends =
      "backend near\n server a 10.0.0.1:80 check\n server b 10.0.0.2:80 check\n"
      " server c 10.0.0.3:80 check\nbackend far\n server d 10.9.0.1:80 check\n";
  const auto services = [&](const std::string& rules) {
    const std::string topology =
        import_haproxy_text("frontend in\n bind :80\n " + rules + "\n" + backends).topology_yaml;
    const std::size_t from = topology.find("through: ");
    EXPECT_EQ(topology.find("through: ", from + 1), std::string::npos) << topology;
    return topology.substr(from + 9, topology.find(", workload", from) - from - 9);
  };
  const std::string with_fallback = "[edge, near-or-far]";
  EXPECT_EQ(services("use_backend near if { nbsrv(near) gt 0 }\n default_backend far"),
            with_fallback);
  EXPECT_EQ(services("use_backend far if !{ nbsrv(near) ge 1 }\n default_backend near"),
            with_fallback);
  EXPECT_EQ(services("acl few nbsrv(near) lt 2\n use_backend far if few\n default_backend near"),
            with_fallback);
  const std::string two =
      "frontend in\n bind :80\n acl few nbsrv(near) lt 2\n use_backend far if few\n"
      " default_backend near\n" +
      backends;
  EXPECT_EQ(group_yaml_without_policy_and_members(two, "near").substr(0, 16), "min_healthy: 2, ");
  EXPECT_EQ(imported_group_yaml(two, "near-or-far"),
            "policy: active_active, members: [near, far], backup: [far], "
            "detection: {delay: {down: uniform(4s 6s), up: uniform(2s 4s)}}");
  // Without health checks `nbsrv` never drops, so the fallback is never used.
  EXPECT_NE(
      format_import_diagnostics("frontend in\n bind :80\n use_backend far if { nbsrv(near) lt 1 }\n"
                                " default_backend near\nbackend near\n server a 10.0.0.1:80\n"
                                "backend far\n server b 10.0.0.2:80\n")
          .find("'far' is never used"),
      std::string::npos);
}

TEST(ImportHaproxy, FallbacksCanBeChained) {
  const auto last_group = [](const std::string& rules) {
    const std::string text =
        "frontend f\n bind :80\n" + rules + " default_backend b\n" +
        "backend b\n server a 10.0.0.1:80 check\nbackend c\n server c 10.0.0.2:80 check\n"
        "backend d\n server d 10.0.0.3:80 check\nbackend sorry\n errorfile 503 /e\n";
    return imported_group_yaml(text, imported_topology(text).groups.back().name).substr(23);
  };
  EXPECT_EQ(last_group(" use_backend c if { nbsrv(b) lt 1 }\n use_backend d if { nbsrv(c) lt 1 }\n")
                .substr(0, 36),
            "members: [b, c-servers, d-servers], ");
  // A backend that only serves an error page is not a member.
  EXPECT_EQ(last_group(" use_backend sorry if { nbsrv(b) lt 1 }\n").substr(0, 12), "members: [a]");
}

// ---- Syntax and diagnostics

TEST(ImportHaproxy, InheritsFromNamedDefaults) {
  const Topology two = imported_topology(
      "defaults A\n default-server check inter 7s\n default-server fall 2\n"
      "defaults B from A\n option httpchk\n"
      "listen x :80 from B\n server a 10.0.0.1:80\n server b 10.0.0.2:80\n"
      "listen y :81 from A\n server a 10.0.0.1:81\n server b 10.0.0.2:81\n");
  const HealthCheckSpec& checks = *two.groups[1].spec.detection->health_check;
  EXPECT_EQ(*checks.interval_s, 7.0);
  EXPECT_EQ(*checks.fall, 2);
  EXPECT_EQ(*checks.layer, 7);
}

TEST(ImportHaproxy, ParsesQuotesEscapesVariablesAndComments) {
  const Topology quoted = imported_topology(R"(
listen "web site" "${ADDRESS-*}:80"
  option httpchk GET /a\ page HTTP/1.1\r\nHost:\ x   # a comment
  server one 10.0.0.1:80 check#a comment
  server 'two' ${SECOND}:80 check
.if feature(QUIC)
  server three 10.0.0.3:80 check
.else
  server four 10.0.0.4:80 check
.endif)");
  EXPECT_EQ(quoted.groups[1].name, "web-site");
  EXPECT_EQ(quoted.groups[1].members.size(), 3);
}

TEST(ImportHaproxy, ReportsErrorsWithTheirLocation) {
  const auto expect_error = [](const std::string& text, const std::string& expected_text) {
    EXPECT_NE(format_import_diagnostics(text).find(expected_text), std::string::npos)
        << format_import_diagnostics(text);
    EXPECT_TRUE(import_haproxy_text(text).topology_yaml.empty());
  };
  expect_error("listen a :80\n  server b 10.0.0.1:80 check inter soon\n",
               "haproxy.cfg:2:36: error: expected a time such as 3s, but found 'soon'");
  expect_error("frontend a\n  bind :80\n  stats enable\n", "nothing to import");
  expect_error("server {\n  listen 80;\n}\n", "an nginx configuration cannot be imported");
  expect_error("\n", "the file is empty");
}

TEST(ImportHaproxy, EvaluatesConditionalBlocks) {
  const auto evaluates_true = [](const std::string& condition) {
    const std::string text = "listen web\n bind :80\n server a 10.0.0.1:80 check\n.if " +
                             condition + "\n server b 10.0.0.2:80 check\n.endif\n";
    return imported_topology(text).groups[1].members.size() == 2;
  };
  for (const char* condition :
       {"1", "!0", "streq(a,a)", "0 || 1", "!defined(X)", "(1 && !0)", "feature(OPENSSL)",
        "strneq(\"$X\",yes)", "version_atleast(2.4) && !version_before(2.2)"}) {
    EXPECT_TRUE(evaluates_true(condition)) << condition;
  }
  for (const char* condition : {"0", "", "\"\"", "!1", "streq(a,b)", "1 && 0", "defined(X)",
                                "\"$X\"", "0 && feature(X)", "!(0 || 1)"}) {
    EXPECT_FALSE(evaluates_true(condition)) << condition;
  }
  // The importer cannot evaluate `.if feature(…)`. It warns only if the block contains a server.
  const std::string global = "global\n.if feature(QUIC)\n tune.quic.x 1\n.endif\n";
  EXPECT_EQ(format_import_diagnostics(global + "listen web\n bind :80\n server a 10.0.0.1:80\n"),
            "");
  EXPECT_NE(format_import_diagnostics(
                "listen web\n bind :80\n.if feature(QUIC)\n server a 10.0.0.1:80\n.endif\n")
                .find("'feature(QUIC)': assumed to be true"),
            std::string::npos);
}

TEST(ImportHaproxy, RejectsUnrenderedTemplates) {
  const std::string rest = "listen web\n bind :80\n server a 10.0.0.1:80\n";
  for (const char* line : {" server b <%= ip %>:80",
                           " server b {{ ip }}:80",
                           " server b {{.Address}}:80",
                           " server b @IP@:80",
                           " server b __IP__:80",
                           " server b <ip>:80",
                           " server b {ip}:80",
                           " server b %(ip)s:80",
                           " server b %IP%:80",
                           " server b $(hostname):80",
                           " server b ${IP:-10.0.0.1}:80",
                           " server b [BACKEND]:80",
                           " timeout server %%patience%%",
                           " retries <%= tries %>",
                           " retries $TRIES",
                           " maxconn {{ most }}",
                           "{% for h in hosts %}",
                           " [% FOREACH h IN hosts %]",
                           " $SERVERS",
                           " SERVERS_HERE",
                           "{# all servers #}",
                           "backend {{ name }}"}) {
    const ImportResult result =
        import_haproxy_text(rest + line + "\n{{ more }}\n timeout server soon\n");
    EXPECT_TRUE(result.topology_yaml.empty()) << line;
    ASSERT_EQ(result.diagnostics.size(), 1U) << line << format_import_diagnostics(rest + line);
    EXPECT_EQ(result.diagnostics[0].message.english().substr(0, 41),
              "the file is an unrendered template: found")
        << line;
  }
  for (const char* line :
       {" # {{ ansible_managed }}", " log-format {\"ip\":\"%ci\",\"all\":{\"t\":\"%t\"}}",
        " http-request deny if { path_reg ^/(a|b)$ }", " log-format %%%ci\\ %%",
        " server b \"${B-10.0.0.2}:80\"", " server b ${B}:80", " server b [fe80::1%eth0]:80",
        " server b [$B]:80", " http-request set-header X <%[src]>"}) {
    EXPECT_FALSE(import_haproxy_text(rest + line + "\n").topology_yaml.empty())
        << line << format_import_diagnostics(rest + line);
  }
}

TEST(ImportHaproxy, WarnsOncePerUnsupportedFeature) {
  std::string many = "frontend in\n bind :80\n";
  for (int i = 1; i < 19; ++i) many += fmt::format(" use_backend b{} if {{ path /{} }}\n", i, i);
  for (int i = 1; i < 19; ++i) {
    many += fmt::format("backend b{}\n server a{} 10.0.1.{}:80\n server c{} 10.0.2.{}:80\n", i, i,
                        i, i, i);
  }
  const ImportResult result = import_haproxy_text(many);
  ASSERT_EQ(result.diagnostics.size(), 1U);
  EXPECT_EQ(result.diagnostics[0].message.english().substr(0, 50),
            "no server of 'b1', 'b2', 'b3' and 15 more has 'che");
  const auto warning_of = [](const std::string& text) {
    const ImportResult one = import_haproxy_text(text);
    return one.diagnostics.size() == 1 ? one.diagnostics[0].message.english()
                                       : format_import_diagnostics(text);
  };
  EXPECT_EQ(warning_of(web_config("option httpchk") + "backend old\n server x 10.0.0.9:80\n"),
            "skipped backend 'old': no requests are routed to it");
  EXPECT_EQ(
      warning_of("listen web\n bind :80\n server a 10.0.0.1:80\n server b 10.0.0.1:80\n"),
      "server 'b' has the same address as another server in its section: imported as one member");
  EXPECT_EQ(
      warning_of(web_config("option httpchk\n option redispatch\n retry-on all-retryable-errors")),
      "'retry-on' in 'web' is not modelled: bad responses are not retried, so more requests fail "
      "than with HAProxy");
  EXPECT_EQ(warning_of("listen out\n bind :80\n server next 0.0.0.0\n"),
            "server 'next' has a wildcard address, so each client chooses the destination: "
            "imported as one host");
  EXPECT_EQ(warning_of(web_config("option httpchk\n frobnicate")),
            "skipped unrecognised keyword 'frobnicate'");
}

TEST(ImportHaproxy, RecognisesADatabaseByItsHealthCheckOnAnyPort) {
  const auto detected_product = [](const std::string& check, const std::string& port) {
    const std::string topology =
        import_haproxy_text(fmt::format("listen db\n bind :1\n{0}\n server a 10.0.0.1:{1} check\n"
                                        " server b 10.0.0.2:{1} check\n",
                                        check, port))
            .topology_yaml;
    const std::size_t from = topology.find("defaults of ") + 12;
    return topology.substr(from, topology.find(' ', from) - from);
  };
  for (const char* port : {"6379", "6380", "5432", "27017"}) {
    EXPECT_EQ(detected_product("option tcp-check\ntcp-check expect string role:master", port),
              "Sentinel");
    EXPECT_EQ(detected_product("tcp-check expect string role:master\noption tcp-check", port),
              "Sentinel");
    EXPECT_EQ(detected_product("option httpchk GET /primary", port), "Patroni");
    EXPECT_EQ(
        detected_product("option tcp-check\ntcp-check expect binary 69736d61737465720001", port),
        "MongoDB");
  }
  // The port identifies the database product only if the health check does not.
  EXPECT_EQ(detected_product("option tcp-check\ntcp-check expect string master", "6379"),
            "Sentinel");
  const auto with_backup = [](const std::string& check) {
    return imported_group_yaml("listen db\n bind :1\n" + check +
                                   "\n server a 10.0.0.1:7000 check\n"
                                   " server b 10.0.0.2:7000 check backup\n",
                               "db")
        .substr(8, 15);
  };
  EXPECT_EQ(with_backup("option tcp-check\ntcp-check expect string +PONG"), "primary_replica");
  EXPECT_EQ(with_backup("option httpchk\nhttp-check expect string Node\\ is\\ synced"),
            "active_active, ");
}

/// HAProxy 2.6's own check (`haproxy -c`) also warns about or rejects each line tested here, except
/// the unreachable `use_backend` rule that follows an unconditional one.
TEST(ImportHaproxy, SkipsLinesThatHaproxyIgnoresWithAWarning) {
  struct IgnoredLine {
    std::string defaults, frontend, backend, warning;
  };
  const auto config_for = [](const IgnoredLine& c) {
    return "defaults\n mode tcp\n" + c.defaults + "\nfrontend site\n bind :80\n use_backend web\n" +
           c.frontend + "\nbackend web\n" + c.backend +
           "\n server a 10.0.0.1:80 check cookie a\n"
           " server b 10.0.0.2:80 check cookie b\nbackend api\n server c 10.0.0.3:80\n";
  };
  for (const IgnoredLine& c : std::vector<IgnoredLine>{
           {"", "", "use_backend api if { path_beg /api }", "'use_backend' in a 'backend'"},
           {"", "", "default_backend api", "'default_backend' in a 'backend'"},
           {"", "", "bind :81", "'bind' in a 'backend'"},
           {"", "server x 10.0.0.9:80", "", "'server' in a 'frontend'"},
           {"", "option httpchk", "", "'option httpchk' in a 'frontend'"},
           {"", "timeout check 1s", "", "'timeout check' in a 'frontend'"},
           {"stick on src", "", "", "'stick' in a 'defaults'"},
           {"", "use_backend api if { src 10.0.0.0/8 }", "", "the rule for 'api': it follows"},
           {"", "", "tcp-check expect string role:master", "without 'option tcp-check'"},
           {"", "", "http-check expect string master", "without 'option httpchk'"},
           {"", "", "cookie id insert", "'cookie' in 'web': HAProxy ignores it in TCP mode"},
           {"", "", "balance uri", "skipped 'balance' by URL or header"}}) {
    EXPECT_EQ(import_haproxy_text(config_for(c)).topology_yaml,
              import_haproxy_text(config_for({})).topology_yaml)
        << c.warning;
    EXPECT_NE(format_import_diagnostics(config_for(c)).find(c.warning), std::string::npos)
        << format_import_diagnostics(config_for(c));
  }
}

TEST(ImportHaproxy, DefaultBackendOverridesTheServersOfAListenSection) {
  const std::string text =
      web_config("default_backend api") + "backend api\n server c 10.0.0.3:80\n";
  EXPECT_EQ(imported_group_yaml(text, "web"), "");
  EXPECT_NE(format_import_diagnostics(text).find("skipped the servers of"), std::string::npos);
  // Requests from another frontend bypass the section's rules and reach its own servers.
  EXPECT_NE(imported_group_yaml(text + "frontend other\n bind :81\n default_backend web\n", "web"),
            "");
}

TEST(ImportHaproxy, WarnsAboutAnUncheckedServer) {
  const std::string warning_of = format_import_diagnostics(
      "listen x\n bind :80\n server a 10.0.0.1:80\n server b 10.0.0.2:80 check\n");
  EXPECT_NE(warning_of.find("never detects a failure of 'a'"), std::string::npos) << warning_of;
}

/// These sections and keywords affect neither routing nor timing.
TEST(ImportHaproxy, IgnoresIrrelevantSettingsSilently) {
  EXPECT_EQ(format_import_diagnostics(
                web_config("option httpchk\n use-server b if { path_beg /b }\n retry-on none",
                           "check slowstart 30s") +
                "crt-store site\n load crt a.pem\nacme le\n contact a@example.org\n"
                "log-profile p\n on any format x\ntraces\n trace h1 sink b\n"
                "healthcheck r\n type httpchk\n"),
            "");
}

}  // namespace
}  // namespace nines::test::haproxy_test
