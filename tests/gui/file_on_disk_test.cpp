// The window follows its file, and never overwrites another program's change unasked.
#include <QDir>
#include <QMessageBox>
#include <QSaveFile>

#include "tests/gui/window.hpp"

namespace nines::gui::test::file_on_disk_test {
namespace {

using Conflict = MainWindow::Conflict;

constexpr const char* kOriginal = "nines: 1\n";
constexpr const char* kOurs = "nines: 1\ntitle: ours\n";
constexpr const char* kTheirs = "nines: 1\ntitle: theirs\n";

class FileOnDisk : public Window {
 protected:
  void SetUp() override {
    start_window();
    write(path_, kOriginal);
    ASSERT_TRUE(window().open(path_));
  }

  void start_window() {
    Window::SetUp();
    window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    window().ask_about_conflict = [this] {
      ++asked_;
      return answer_;
    };
  }

  /// Ends the window as a crash would, starts another one, and accepts the recovery.
  void crash_and_recover(const std::function<void()>& meanwhile) {
    const QDir folder(file("recovery"));
    ASSERT_TRUE(wait_for([&] { return !folder.entryList({"*.json"}).isEmpty(); }));
    const QString kept = folder.filePath(folder.entryList({"*.json"}).front());
    const QByteArray content = bytes(kept);
    window_.reset();
    write(kept, content);
    meanwhile();
    start_window();
    QTimer::singleShot(0, &window(), [] {
      qobject_cast<QMessageBox*>(QApplication::activeModalWidget())
          ->button(QMessageBox::Yes)
          ->click();
    });
    ASSERT_TRUE(window().offer_recoveries());
    EXPECT_EQ(document().text(), kOurs);
  }

  QString path_ = file("shop.yaml");
  int asked_ = 0;
  Conflict answer_ = Conflict::cancel;
};

TEST_F(FileOnDisk, AnUnchangedDesignIsReloaded) {
  write(path_, kTheirs);
  ASSERT_TRUE(wait_for([&] { return document().text() == kTheirs; }));
  // Many editors replace the file, which must be noticed more than once.
  for (const char* text : {kOurs, kTheirs}) {
    QSaveFile replacing(path_);
    ASSERT_TRUE(replacing.open(QIODevice::WriteOnly) && replacing.write(text) > 0 &&
                replacing.commit());
    ASSERT_TRUE(wait_for([&] { return document().text() == text; }));
  }
  EXPECT_FALSE(document().is_changed());
  EXPECT_EQ(asked_, 0);
}

TEST_F(FileOnDisk, AChangedDesignAsksAtOnceAndAgainWhenItIsSaved) {
  document().type(kOurs);
  write(path_, kTheirs);
  ASSERT_TRUE(wait_for([&] { return asked_ == 1; }));
  EXPECT_FALSE(window().save());
  EXPECT_EQ(asked_, 2);
  EXPECT_EQ(bytes(path_), kTheirs);
  EXPECT_EQ(document().text(), kOurs);
  answer_ = Conflict::overwrite;
  EXPECT_TRUE(window().save());
  EXPECT_EQ(bytes(path_), kOurs);
  document().type(kOriginal);
  EXPECT_TRUE(window().save());
  EXPECT_EQ(asked_, 3);
}

TEST_F(FileOnDisk, ReloadingCanBeUndone) {
  answer_ = Conflict::reload;
  document().type(kOurs);
  write(path_, kTheirs);
  ASSERT_TRUE(wait_for([&] { return document().text() == kTheirs; }));
  EXPECT_FALSE(document().is_changed());
  document().undo_stack().undo();
  EXPECT_EQ(document().text(), kOurs);
  EXPECT_TRUE(document().is_changed());
}

TEST_F(FileOnDisk, ARecoveredDesignAsksIfTheFileHasChanged) {
  document().type(kOurs);
  crash_and_recover([&] { write(path_, kTheirs); });
  EXPECT_EQ(asked_, 1);
  EXPECT_FALSE(window().save());
  EXPECT_EQ(bytes(path_), kTheirs);
}

TEST_F(FileOnDisk, ARecoveredDesignIsSavedWithoutAQuestionIfTheFileHasNot) {
  document().type(kOurs);
  crash_and_recover([] {});
  EXPECT_TRUE(window().save());
  EXPECT_EQ(asked_, 0);
  EXPECT_EQ(bytes(path_), kOurs);
}

}  // namespace
}  // namespace nines::gui::test::file_on_disk_test
