// Shared by the GUI tests: a main window fixture with its own settings, and input helpers.
#pragma once

#include <algorithm>
#include <functional>
#include <utility>

#include <QApplication>
#include <QDropEvent>
#include <QFile>
#include <QLabel>
#include <QMimeData>
#include <QTemporaryDir>
#include <QTest>

#include <gtest/gtest.h>

#include "gui/window/main_window.hpp"

namespace nines::gui::test {

/// Limits every wait. It is there to end a hang, so it is far more than a busy machine needs.
inline constexpr int kHangTimeout_ms = 20 * 60'000;

/// Returns false if `done` never becomes true. (QTest macros cannot fail a GoogleTest test.)
inline bool wait_for(const std::function<bool()>& done) {
  return QTest::qWaitFor(done, kHangTimeout_ms);
}

inline QByteArray read_file_bytes(const QString& path) {
  QFile file(path);
  EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << path.toStdString();
  return file.readAll();
}

inline void write_file_bytes(const QString& path, const QByteArray& text) {
  QFile file(path);
  EXPECT_TRUE(file.open(QIODevice::WriteOnly)) << path.toStdString();
  file.write(text);
}

/// Returns true if the text or accessible description of any descendant widget contains `text`.
inline bool contains_text(const QWidget& parent, const char* text) {
  return std::ranges::any_of(parent.findChildren<QWidget*>(), [&](const QWidget* widget) {
    return (widget->property("text").toString() + widget->accessibleDescription()).contains(text);
  });
}

class MainWindowTest : public ::testing::Test {
 protected:
  /// `home` is the folder for settings and saved files. If it is empty, a temporary folder is used.
  explicit MainWindowTest(const QString& home = {})
      : home_folder_(home.isEmpty() ? temp_folder_.path() : home) {}

  void SetUp() override {
    const bool is_first_start = !QFile::exists(path_in_home("nines-gui.ini"));
    window_ = std::make_unique<MainWindow>(home_folder_);
    if (is_first_start) window_->set_language("en");
    original_save_prompt_ =
        std::exchange(window_->files().ask_about_changes, [] { return SaveChoice::discard; });
    window_->workspace().studies.ask_about_results = [] { return QMessageBox::Discard; };
    window_->action("live")->trigger();  // most tests need no simulation after each edit
    window_->resize(1280, 800);
    window_->show();
    EXPECT_TRUE(QTest::qWaitForWindowExposed(window_.get()));
  }

  MainWindow& window() { return *window_; }
  Document& document() { return window_->document(); }
  QString path_in_home(const QString& name) const { return home_folder_ + "/" + name; }

  /// Simulates dropping a palette entry of this `kind` at a scene position on the canvas.
  void drop_from_palette(const QString& kind, QPointF at) {
    QMimeData mime;
    mime.setData(CanvasView::kPaletteDragMimeType, kind.toUtf8());
    QTest::qWait(1);  // the bar above the canvas may have appeared or disappeared
    CanvasView& view = window_->canvas();
    const QPoint where = view.mapFromScene(at);
    QDragEnterEvent enter(where, Qt::CopyAction, &mime, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(view.viewport(), &enter);
    QDropEvent drop_event(where, Qt::CopyAction, &mime, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(view.viewport(), &drop_event);
  }

  /// Drags the mouse between two scene positions, calling `before_release` with the button down.
  void drag_on_canvas(
      QPointF from, QPointF to, const std::function<void()>& before_release = [] {},
      Qt::KeyboardModifiers modifiers = {}) {
    QTest::qWait(1);
    QWidget* viewport = window_->canvas().viewport();
    const QPoint a = window_->canvas().mapFromScene(from);
    const QPoint b = window_->canvas().mapFromScene(to);
    QTest::mousePress(viewport, Qt::LeftButton, modifiers, a);
    // The view only starts dragging items after the pointer has moved, so move in several steps.
    for (const double fraction : {0.3, 0.6, 1.0}) {
      const QPoint at = a + (b - a) * fraction;
      QMouseEvent move(QEvent::MouseMove, at, viewport->mapToGlobal(at), Qt::NoButton,
                       Qt::LeftButton, modifiers);
      QApplication::sendEvent(viewport, &move);
    }
    before_release();
    QTest::mouseRelease(viewport, Qt::LeftButton, modifiers, b);
  }

  /// Waits until all background tasks have finished and the layout has been updated.
  void wait_until_idle() {
    EXPECT_TRUE(wait_for([&] { return !window_->is_busy(); }));
    QTest::qWait(1);
  }

  QPointF component_position(const QString& name) {
    ComponentItem* item = window_->scene().find_component_item(name);
    EXPECT_NE(item, nullptr) << name.toStdString();
    return item == nullptr ? QPointF() : item->pos();
  }

  QTemporaryDir temp_folder_;
  QString home_folder_;
  std::unique_ptr<MainWindow> window_;
  std::function<SaveChoice()> original_save_prompt_;  ///< the window's own prompt
};

}  // namespace nines::gui::test
