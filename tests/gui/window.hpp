// What tests of the front end share: a window with settings of its own, and ways to drive it.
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

#include "gui/main_window.hpp"

namespace nines::gui::test {

/// QTest's own macros pass silently within GoogleTest: these are waited for, then expected.
inline bool wait_for(const std::function<bool()>& done, int most_ms = 60'000) {
  return QTest::qWaitFor(done, most_ms);
}

inline QByteArray bytes(const QString& path) {
  QFile file(path);
  EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << path.toStdString();
  return file.readAll();
}

inline void write(const QString& path, const QByteArray& text) {
  QFile file(path);
  EXPECT_TRUE(file.open(QIODevice::WriteOnly)) << path.toStdString();
  file.write(text);
}

/// Whether one of its labels or posters has these words.
inline bool says(const QWidget& in, const char* words) {
  return std::ranges::any_of(in.findChildren<QWidget*>(), [&](const QWidget* widget) {
    return (widget->property("text").toString() + widget->accessibleDescription()).contains(words);
  });
}

class Window : public ::testing::Test {
 protected:
  /// `home`: the folder of settings and files; empty: a temporary folder.
  explicit Window(const QString& home = {}) : home_(home.isEmpty() ? folder_.path() : home) {}

  void SetUp() override {
    const bool first = !QFile::exists(file("nines-gui.ini"));
    window_ = std::make_unique<MainWindow>(home_);
    if (first) window_->set_language("en");
    asks_about_changes_ =
        std::exchange(window_->ask_about_changes, [] { return MainWindow::Answer::discard; });
    window_->resize(1280, 800);
    window_->show();
    EXPECT_TRUE(QTest::qWaitForWindowExposed(window_.get()));
  }

  MainWindow& window() { return *window_; }
  Document& document() { return window_->document(); }
  QString file(const QString& name) const { return home_ + "/" + name; }

  /// Drags a kind from the palette to a place on the canvas.
  void drop(const QString& kind, QPointF at) {
    QMimeData mime;
    mime.setData(CanvasView::kMime, kind.toUtf8());
    QTest::qWait(1);  // the bar above the canvas may have come or gone
    CanvasView& view = window_->canvas();
    const QPoint where = view.mapFromScene(at);
    QDragEnterEvent enter(where, Qt::CopyAction, &mime, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(view.viewport(), &enter);
    QDropEvent drop_event(where, Qt::CopyAction, &mime, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(view.viewport(), &drop_event);
  }

  /// Presses at one place of the canvas and lets go at another; before that, somebody may look.
  void drag(
      QPointF from, QPointF to, const std::function<void()>& look = [] {},
      Qt::KeyboardModifiers keys = {}) {
    QTest::qWait(1);
    QWidget* port = window_->canvas().viewport();
    const QPoint a = window_->canvas().mapFromScene(from);
    const QPoint b = window_->canvas().mapFromScene(to);
    QTest::mousePress(port, Qt::LeftButton, keys, a);
    // The view starts to move things when the pointer has.
    for (const double share : {0.3, 0.6, 1.0}) {
      const QPoint at = a + (b - a) * share;
      QMouseEvent move(QEvent::MouseMove, at, port->mapToGlobal(at), Qt::NoButton, Qt::LeftButton,
                       keys);
      QApplication::sendEvent(port, &move);
    }
    look();
    QTest::mouseRelease(port, Qt::LeftButton, keys, b);
  }

  /// Waits for what is worked out in the background, and for the layout that follows.
  void settle() {
    EXPECT_TRUE(wait_for([&] { return !window_->is_busy(); }));
    QTest::qWait(1);
  }

  QPointF place_of(const QString& name) {
    ComponentItem* item = window_->scene().component(name);
    EXPECT_NE(item, nullptr) << name.toStdString();
    return item == nullptr ? QPointF() : item->pos();
  }

  QTemporaryDir folder_;
  QString home_;
  std::unique_ptr<MainWindow> window_;
  std::function<MainWindow::Answer()> asks_about_changes_;  ///< as the window does by itself
};

}  // namespace nines::gui::test
