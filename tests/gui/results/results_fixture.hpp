// Shared by the tests of the Results page: small designs, and a fixture that simulates them.
#pragma once

#include <string>

#include <QPushButton>

#include <fmt/format.h>

#include "tests/gui/run_settings.hpp"
#include "tests/gui/window.hpp"

namespace nines::gui::test {

inline std::string one_server_yaml(const char* name) {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  {0}:
    kind: node
    failures:
      software: {{mttf: 30d, time_to_repair: 5min}}
      hardware: {{mttf: 1y, mttr: 8h}}
groups: {{app: {{policy: active_active, members: [{0}]}}}}
services: {{site: {{from: users, through: [app]}}}}
)",
                     name);
}

/// An asynchronous pair. `service_keys` and `failover_keys` are entries of YAML flow maps.
inline std::string database_pair_yaml(
    const char* service_keys, const char* mttf = "30d",
    const char* failover_keys = "detection: {health_check: {interval: 2s}}, failover: 20s") {
  return fmt::format(R"(nines: 1
components:
  users: {{kind: client}}
  db-[1..2]: {{kind: node, failures: {{crash: {{mttf: {}, mttr: 10min}}}}}}
groups:
  db: {{policy: primary_replica, members: db-*, replication: {{lag: 500ms}}, {}}}
services:
  shop: {{from: users, through: db, {}}}
)",
                     mttf, failover_keys, service_keys);
}

class ResultsTest : public MainWindowTest {
 protected:
  ResultsPage& page() { return window().results_page(); }
  const QStringList& summary_texts() { return page().painted_summary().screen_reader_texts(); }

  void simulate_text(const std::string& yaml, std::uint64_t runs = 256) {
    document().open_text_as_unmodified(QString::fromStdString(yaml), "design.yaml");
    ASSERT_TRUE(document().validated_topology()) << yaml;
    start_runs(page(), runs);
    window().show_page(Page::results);
    wait_until_idle();
  }

  /// Returns the first visible button with this object name, or null.
  QPushButton* button(const char* name) {
    for (QPushButton* const candidate : window().findChildren<QPushButton*>(name)) {
      if (candidate->isVisible()) return candidate;
    }
    return nullptr;
  }

  void click(const char* button_name) {
    ASSERT_NE(button(button_name), nullptr) << button_name;
    QTest::mouseClick(button(button_name), Qt::LeftButton);
    QTest::qWait(1);
    wait_until_idle();
  }

  Chart chart_named(const char* file_stem) {
    for (const Chart& chart : page().charts()) {
      if (chart.file_stem == file_stem) return chart;
    }
    ADD_FAILURE() << "no chart named " << file_stem;
    return {};
  }
};

}  // namespace nines::gui::test
