// Tests the Compare page with what-if alternatives and with other files.
#include "tests/gui/plan/user_input.hpp"

namespace nines::gui::test::compare_test {
namespace {

// The primary fails 10 times a year, and each failover loses 2 s of writes: 400 writes a year.
constexpr const char* kPricedPair = R"(nines: 1
components:
  users: {kind: client}
  db-[1..2]: {kind: node, failures: {crash: {mttf: 36.5d, mttr: 1h}}, cost: {run: 100 USD/y}}
groups:
  db:  # the only group
    {policy: primary_replica, members: db-*, detection: perfect, failover: 20s,
     replication: {lag: 2s}}
services:
  shop: {from: users, through: db, workload: {writes: 20/s}}
)";

class Comparing : public UserInputTest {
 protected:
  void SetUp() override {
    UserInputTest::SetUp();
    write_file_bytes(path_in_home("shop.yaml"), kPricedPair);
    ASSERT_TRUE(window().open(path_in_home("shop.yaml")));
  }
  void ask(const char* what_if) {
    QMenu menu;
    window().menus().add_what_if_actions(menu, "db-2");
    menu.popup({});
    click_menu_item(what_if);
  }
  std::string compare_with(const QByteArray& yaml) {
    write_file_bytes(path_in_home("other.yaml"), yaml);
    window().compare_page().compare_with_file(path_in_home("other.yaml"));
    window().show_page(Page::compare);
    wait_until_idle();
    return to_utf8(window().compare_page().page().screen_reader_texts().join('|'));
  }
};

TEST_F(Comparing, KeepThisOneTakesTheDesignOverInOneUndoStep) {
  for (const auto& [what_if, stored] :
       {std::pair("What if: twice the load", "writes: 40/s"),
        {"What if: without db-2", "db-1: "},
        {"What if: synchronous replication", "mode: synchronous"}}) {
    ask(what_if);
    click("keep");
    EXPECT_TRUE(design_contains(stored) && design_contains("# the only group"))
        << document().text();
    EXPECT_TRUE(document().validated_topology());
    EXPECT_EQ(document().path(), path_in_home("shop.yaml"));
    document().undo_stack().undo();
    EXPECT_EQ(document().text(), kPricedPair);
  }
}

TEST_F(Comparing, AnAlternativeCannotOverwriteALaterEdit) {
  ask("What if: twice the load");
  document().set_text_from_editor(document().text() + "title: Later\n");
  EXPECT_THROW(visible("keep"), std::runtime_error);
}

TEST_F(Comparing, FindsNoChangeBetweenDesignsThatDifferOnlyInTheirRandomNumbers) {
  const std::string text = compare_with(QByteArray(kPricedPair).replace("db-", "pg-"));
  EXPECT_TRUE(text.starts_with("The downtime shows no clear change")) << text;
  EXPECT_TRUE(text.contains("|400|400|no change")) << text;
}

TEST_F(Comparing, SaysThatServicesOrCurrenciesDoNotMatch) {
  std::string text = compare_with(QByteArray(kPricedPair).replace("shop:", "store:"));
  EXPECT_TRUE(text.contains("It has no service named shop")) << text;
  text = compare_with(QByteArray(kPricedPair).replace("USD", "EUR"));
  EXPECT_TRUE(text.contains("the costs are not compared") && !text.contains("200")) << text;
}

}  // namespace
}  // namespace nines::gui::test::compare_test
