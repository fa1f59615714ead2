// Tests that findings offer their remedies as controls, and never as commands or YAML.
#include <string>

#include <QDialog>
#include <QRegularExpression>

#include "gui/style/formatting.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "tests/gui/results/results_fixture.hpp"
#include "tests/gui/run_settings.hpp"
#include "tests/support/page_media.hpp"
#include "topologies/document/library.hpp"

namespace nines::gui::test::remedies_test {
namespace {

class FindingRemedies : public ResultsTest {
 protected:
  double nines() { return page().snapshot().service_estimates().nines.value; }
  std::size_t component_count() { return document().validated_topology()->components.size(); }
  QDialog* dialog() { return page().findChild<QDialog*>("value-dialog"); }
  void answer(const char* text) {
    ASSERT_NE(dialog(), nullptr);
    auto* const field = dialog()->findChild<QLineEdit*>();
    QTest::keyClicks(field, text);
    QTest::keyClick(field, Qt::Key_Return);
    wait_until_idle();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
  }
};

TEST_F(FindingRemedies, TheFirstFixIsAppliedByKeyboardAndCanBeUndone) {
  const std::string yaml = one_server_yaml("server");
  simulate_text(yaml);
  const double nines_before = nines();
  EXPECT_TRUE(contains_text(page(), "less downtime"));
  ASSERT_NE(button("apply-fix"), nullptr);
  QTest::keyClick(button("apply-fix"), Qt::Key_Space);
  wait_until_idle();
  QTest::qWait(1);
  wait_until_idle();
  EXPECT_EQ(component_count(), 3U);
  EXPECT_GT(nines(), nines_before + 1.0);
  document().undo_stack().undo();
  wait_until_idle();
  EXPECT_EQ(document().text(), yaml);
  EXPECT_EQ(nines(), nines_before);
}

TEST_F(FindingRemedies, AFixCanBeComparedFirstAndIsNotOfferedInALesson) {
  const std::string yaml = one_server_yaml("server");
  simulate_text(yaml, 64);
  page().set_controls_visible(false);
  EXPECT_TRUE(page().painted_summary().buttons().size() <= 1 && button("apply-fix") == nullptr);
  page().set_controls_visible(true);
  click("compare-fix");
  EXPECT_TRUE(contains_text(window(), "The downtime falls from"));
  EXPECT_EQ(document().text(), yaml);
}

TEST_F(FindingRemedies, ARunShorterThanTheSloWindowOpensTheSettings) {
  simulate_text(one_server_yaml("server") + "objectives: {availability: 99 %, window: 30d}\n", 8);
  start_runs(page(), 8, "7d");
  EXPECT_TRUE(contains_text(window(), "A run must last at least one SLO window"));
  EXPECT_TRUE(page().findChild<QLineEdit*>("horizon")->isVisible());
}

TEST_F(FindingRemedies, AnObjectiveAndAWriteRateAreEnteredBesideTheirFigures) {
  simulate_text(database_pair_yaml(""), 64);
  click("set-write-rate");
  answer("many}, x: {");
  EXPECT_TRUE(contains_text(*dialog(), "This is not a valid value"));
  EXPECT_EQ(document().undo_stack().count(), 0);
  answer("20");
  EXPECT_TRUE(page().snapshot().key_figures()[2].is_number);
  for (const auto& [name, value] :
       {std::pair("set-rto", "5"), {"set-slo", "99.95"}, {"set-rpo", "10s"}}) {
    click(name);
    answer(value);
  }
  for (const char* objective : {"SLO 99.95 %", "RTO 5 min", "RPO 10 s"})
    EXPECT_TRUE(contains_text(page(), objective)) << objective;
  EXPECT_EQ(document().undo_stack().count(), 4);
}

TEST_F(FindingRemedies, TooFewRunsCanBeExtended) {
  simulate_text(R"(nines: 1
components: {users: {kind: client}, n: {kind: node}}
groups: {g: {policy: active_active, members: n}}
services: {s: {from: users, through: g}}
faults: [{at: 100d, component: n, for: 10min}]
)",
                1);
  click("run-longer");
  EXPECT_GE(page().snapshot().result->outcome.summary.runs, 4U);
  EXPECT_EQ(button("run-longer"), nullptr);
}

TEST_F(FindingRemedies, TheExactSolverOffersExponentialTimesOnlyIfTheyHelp) {
  simulate_text(one_server_yaml("server"), 8);
  page().solve_markov_chain();
  EXPECT_TRUE(wait_for([&] { return button("action-2") != nullptr; }));
  EXPECT_EQ(button("action-1")->text(), "Solve with exponential times");
  click("action-1");
  ASSERT_TRUE(wait_for([&] { return page().markov_solver_note().contains("\nApproximation"); }));
  const QStringList texts = page().markov_solver_note().split('\n');
  EXPECT_NEAR(texts.value(texts.indexOf("Unavailability") + 1).toDouble(),
              5.0 / (30 * 1440) + 8.0 / 8760, 3e-6);

  simulate_text(one_server_yaml("server") + "faults: [{at: 3d, component: server, for: 1h}]\n", 8);
  page().solve_markov_chain();
  EXPECT_TRUE(wait_for([&] { return page().markov_solver_note().contains("no steady state"); }));
  EXPECT_EQ(button("action-2"), nullptr);
  click("action-1");
  EXPECT_TRUE(page().findChild<QWidget*>("summary")->isVisible());
}

/// Returns the texts that the Results page takes from the library for a brief simulation.
QStringList texts_of_result(const LazilyCompiledTopology& topology, const CampaignResult& result,
                            report::Language language) {
  const report::RunReportData data{topology, result.campaign, result.outcome, result.estimates};
  const report::RunSummaryText summary =
      report::make_summary(data, {.language = language, .medium = report::Medium::window});
  QStringList texts{to_qstring(report::make_headline(data, language, 0).sentence)};
  texts << to_qstring(nines::test::unwrapped_text(summary.page)).split('\n');
  for (const report::KeyFigure& figure :
       report::make_key_figures(data, language, 0, report::RunState::finished)) {
    EXPECT_FALSE(figure.value.empty());
    texts << to_qstring(figure.value);
    for (const std::string& note : figure.notes) texts << to_qstring(note);
    for (const report::ObjectiveVerdict& verdict : figure.verdicts)
      texts << to_qstring(verdict.objective_text + " " + verdict.outcome_text);
  }
  return texts;
}

TEST_F(FindingRemedies, NoResultOfALibraryTopologyShowsACommandAFlagAKeyOrYaml) {
  const QRegularExpression leak(
      R"(`|--[a-z]|[{}]|\.yaml|[a-z]_[a-z]|\([a-z]+: [a-z]+\)|\b(nan|inf)\b)");
  for (const std::string& name : library_topology_names()) {
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    Campaign campaign = default_campaign(*loaded.topology);
    campaign.runs = 2;
    campaign.threads = 1;
    campaign.horizon_s = campaign.measure_options.objectives.window_s.value_or(10 * 86400.0);
    const CampaignResult result = simulate(*loaded.topology, campaign);
    for (const report::Language language : {report::Language::english, report::Language::korean}) {
      for (const QString& text : texts_of_result(*loaded.topology, result, language))
        EXPECT_FALSE(text.contains(leak)) << name << ": " << to_utf8(text);
    }
  }
}

}  // namespace
}  // namespace nines::gui::test::remedies_test
