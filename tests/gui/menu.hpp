// Chooses an entry of an open menu.
#pragma once

#include <QMenu>
#include <QTest>

namespace nines::gui::test {

/// Uses the keyboard, because the menus of Qt 6.8 ignore a simulated click without a display.
inline void choose_in_menu(QMenu& menu, QAction* action) {
  menu.setActiveAction(action);
  QTest::keyClick(&menu, Qt::Key_Return);
}

}  // namespace nines::gui::test
