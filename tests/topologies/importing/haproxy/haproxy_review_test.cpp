// Tests the summary and the candidate changes of a haproxy.cfg, and that it leaks no password.
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "engine/base/lists.hpp"
#include "tests/topologies/importing/import_helpers.hpp"

namespace nines::haproxy_review_test {
namespace {

ImportResult import_backend(const std::string& settings, const std::string& server_options) {
  return test::import_haproxy_text(
      fmt::format("listen auth\n  bind :80\n  mode http\n  {0}\n  server a 10.0.0.1:80 {1}\n"
                  "  server b 10.0.0.2:80 {1}\n",
                  settings, server_options));
}

TEST(HaproxyReview, SaysWhatWasReadAndAssumed) {
  const ImportResult result = import_backend("retries 1", "check");
  EXPECT_EQ(result.summary.read.english(), "HAProxy: 1 backend with 2 servers");
  EXPECT_TRUE(result.summary.assumed.front().english().starts_with("One HAProxy"));
  const std::string settings = join(result.settings, "; ", [](const ConfigSetting& it) {
    return fmt::format("{} {} {}", it.object, it.key, it.value);
  });
  EXPECT_NE(settings.find("backend `auth` retries 1;"), std::string::npos) << settings;
}

TEST(HaproxyReview, EachChangeGivesTheTopologyOfTheSameEditByHand) {
  const ImportResult unchecked = import_backend("", "");
  EXPECT_EQ(join(unchecked.candidate_changes, " ", &CandidateChange::id),
            "haproxy-check haproxy-redispatch");
  EXPECT_EQ(unchecked.topology_yaml_with({"haproxy-check"}),
            import_backend("", "check").topology_yaml);
  EXPECT_EQ(unchecked.topology_yaml_with({"haproxy-redispatch", "haproxy-check"}),
            import_backend("option redispatch", "check").topology_yaml);
  const ImportResult best = import_backend("option redispatch\n  option httpchk GET /up", "check");
  EXPECT_EQ(import_backend("option redispatch", "check").topology_yaml_with({"haproxy-http-check"}),
            best.topology_yaml);
  EXPECT_TRUE(best.candidate_changes.empty());
}

TEST(HaproxyReview, QuotesNoLineThatMayHoldAPassword) {
  const std::vector<ImportResult> results{
      import_backend("stats auth {{ name }}:hunter2", "check"),
      import_backend("stats auth admin:{{ word | default('hunter2') }}", "check"),
      import_backend("http-check send hdr Authorization \"Basic hunter2\"", "check"),
      import_backend("tcp-check send LOGIN\\ hunter2\\r\\n", "check"),
      import_backend("user admin insecure-password hunter2", "check"),
      import_backend("upstream https://admin:hunter2@example.com/", "check"),
      import_backend("retries many # password: hunter2", "check"),
      import_backend("", "check password hunter2")};
  for (const ImportResult& result : results) {
    const std::string text = format_diagnostics(result);
    EXPECT_NE(text.find("haproxy.cfg:"), std::string::npos);
    EXPECT_EQ(text.find("hunter2"), std::string::npos) << text;
  }
  EXPECT_NE(format_diagnostics(import_backend("", "")).find("\nlisten auth\n"), std::string::npos);
}

TEST(HaproxyRemainingRisks, IncludeAHangThatTheCheckOfATcpBackendMisses) {
  const ImportResult result = import_configuration(
      "haproxy.cfg",
      "listen app\n  bind :80\n  server a 10.0.0.1:80 check\n  server b 10.0.0.2:80 check\n");
  EXPECT_TRUE(
      result.remaining_risks.back().english().starts_with("the checks of app only connect"));
}

}  // namespace
}  // namespace nines::haproxy_review_test
