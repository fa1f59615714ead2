// Tests that the GUI shows and edits a file with short forms.
#include <QUndoStack>

#include "tests/gui/window.hpp"

namespace nines::gui::test::short_forms_test {
namespace {

constexpr const char* kSlas = R"(nines: 1
components:
  app: {availability: 99.9 %}  # from the contract
  db: {mttf: 2 years, mttr: 4h}
services: {shop: {through: [app, db]}}
)";

using ShortForms = MainWindowTest;

TEST_F(ShortForms, AreWrittenOutWithTheFirstEditAndReturnWithUndo) {
  document().open_text_as_unmodified(kSlas, "slas.yaml");
  wait_until_idle();
  for (const char* name : {"app", "db", "users"}) {
    window().scene().clearSelection();
    ASSERT_NE(window().scene().find_component_item(name), nullptr) << name;
    window().scene().find_component_item(name)->setSelected(true);
    wait_until_idle();
  }
  EXPECT_EQ(document().text(), kSlas);
  window().scene().select({"db"});
  window().action("twin")->trigger();
  wait_until_idle();
  ASSERT_TRUE(document().validated_topology()) << document().text();
  EXPECT_EQ(document().validated_topology()->groups.back().members.size(), 2U);
  EXPECT_NE(document().text().find("# from the contract"), std::string::npos);
  document().undo_stack().undo();
  EXPECT_EQ(document().text(), kSlas);
}

}  // namespace
}  // namespace nines::gui::test::short_forms_test
