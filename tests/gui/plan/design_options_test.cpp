// Tests that the Plan form's options produce the designs that they promise.
#include "studies/planning/search/design_options.hpp"
#include "tests/gui/plan/user_input.hpp"
#include "topologies/editing/operations/alternatives.hpp"

#include <QMessageBox>
#include <QTimer>

namespace nines::gui::test::design_options_test {
namespace {

std::string database_yaml(const std::string& members, const std::string& group_keys) {
  return "nines: 1\ncomponents:\n  users: {kind: client}\n  " + members +
         ": {kind: node, failures: {crash: {mttf: 30d, mttr: 1h}}}\ngroups:\n  db: {members: "
         "db-*, " +
         group_keys +
         "}\nservices:\n  shop: {from: users, through: db, workload: {writes: 20/s}}\n";
}

/// Returns the synchronous or only design that the form makes from one option of the group "db".
LoadResult design_from_option(const std::string& yaml, DesignOption::Kind kind,
                              const char* values) {
  StudySourceTexts texts;
  texts.study_path = "plan.yaml";
  texts.topology_path = "shop.yaml";
  texts.topology_text = yaml;
  texts.study_text = make_study_yaml(load_topology("shop.yaml", yaml, {}),
                                     {{{kind, "db", "groups.db", values}}, {}}, "shop.yaml");
  const LoadedStudy loaded = load_study(texts);
  if (!loaded.study) throw std::runtime_error(format_study_errors(loaded));
  const std::size_t index = std::min<std::size_t>(1, loaded.study->designs.size() - 1);
  LoadResult design = load_design_topology(*loaded.study, *loaded.base_topology, index);
  if (!design.topology) throw std::runtime_error(design.errors.front().message.english());
  return design;
}

constexpr const char* kSynchronous =
    "policy: primary_replica, detection: perfect, replication: {mode: synchronous}";

using PurchaseOptions = UserInputTest;

TEST_F(PurchaseOptions, TheSynchronousDesignHasNoAsynchronousStreamLeft) {
  const LoadResult design =
      design_from_option(database_yaml("db-[1..3]", kSynchronous) +
                             "streams:\n  to-db-3: {to: db-3, mode: asynchronous}\n",
                         DesignOption::Kind::replication, "");
  EXPECT_EQ(replication_modes(*design.topology, design.topology->groups[0]),
            std::vector<std::string>{"synchronous"});
}

TEST_F(PurchaseOptions, AddedMembersGetTheSettingsThatMakeThemSpares) {
  const LoadResult trio = design_from_option(database_yaml("db-[1..2]", kSynchronous),
                                             DesignOption::Kind::group_size, "3");
  EXPECT_EQ(trio.topology->groups[0].members.size(), 3U);
  EXPECT_EQ(trio.topology->groups[0].cut_set_model.min_healthy, 2U);
  const LoadResult pair = design_from_option(database_yaml("db-1", "policy: active_active"),
                                             DesignOption::Kind::group_size, "2");
  EXPECT_EQ(pair.topology->groups[0].policy->schema.name, "primary_replica");
}

TEST_F(PurchaseOptions, KeepAsksBeforeItOverwritesEditsAndIsNotOfferedForAnotherDocument) {
  const std::string yaml = database_yaml("db-[1..2]", kSynchronous);
  document().open_text_as_unmodified(to_qstring(yaml), "shop.yaml");
  window().compare_page().set_run_count(640);
  QMenu menu;
  window().menus().add_what_if_actions(menu, "");
  menu.actions().back()->trigger();
  wait_until_idle();
  document().replace_text("Edit", yaml + "title: Edited\n");
  bool was_asked = false;
  QTimer answerer;
  QObject::connect(&answerer, &QTimer::timeout, [&] {
    auto* const box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
    if (box == nullptr) return;
    was_asked = true;
    box->button(QMessageBox::No)->click();
  });
  answerer.start(10);
  click("keep Twice the load");
  EXPECT_TRUE(was_asked && design_contains("Edited"));
  document().open_text_as_unmodified(to_qstring(yaml), "other.yaml");
  EXPECT_THROW(visible("keep Twice the load"), std::runtime_error);
}

}  // namespace
}  // namespace nines::gui::test::design_options_test
