// Tests that the GUI reloads a file changed by another program, and asks before overwriting it.
#include <QDir>
#include <QMessageBox>
#include <QSaveFile>

#include "tests/gui/window.hpp"

namespace nines::gui::test::file_on_disk_test {
namespace {

using Conflict = FileConflictChoice;

constexpr const char* kOriginal = "nines: 1\n";
constexpr const char* kOurs = "nines: 1\ntitle: ours\n";
constexpr const char* kTheirs = "nines: 1\ntitle: theirs\n";

class FileOnDisk : public MainWindowTest {
 protected:
  void SetUp() override {
    start_window();
    write_file_bytes(path_, kOriginal);
    ASSERT_TRUE(window().open(path_));
  }

  void start_window() {
    MainWindowTest::SetUp();
    window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    window().files().ask_about_conflict = [this] {
      ++conflict_prompt_count_;
      return conflict_answer_;
    };
  }

  /// Simulates a crash, calls `before_restart`, opens a new window and accepts the recovery prompt.
  void crash_and_recover(const std::function<void()>& before_restart) {
    const QDir folder(path_in_home("recovery"));
    ASSERT_TRUE(wait_for([&] { return !folder.entryList({"*.json"}).isEmpty(); }));
    const QString snapshot_path = folder.filePath(folder.entryList({"*.json"}).front());
    const QByteArray content = read_file_bytes(snapshot_path);
    window_.reset();
    write_file_bytes(snapshot_path, content);
    before_restart();
    start_window();
    QTimer::singleShot(0, &window(), [] {
      qobject_cast<QMessageBox*>(QApplication::activeModalWidget())
          ->button(QMessageBox::Yes)
          ->click();
    });
    ASSERT_TRUE(window().files().offer_crash_recovery());
    EXPECT_EQ(document().text(), kOurs);
  }

  QString path_ = path_in_home("shop.yaml");
  int conflict_prompt_count_ = 0;
  Conflict conflict_answer_ = Conflict::cancel;
};

TEST_F(FileOnDisk, UnmodifiedDocumentReloadsWhenTheFileChanges) {
  write_file_bytes(path_, kTheirs);
  ASSERT_TRUE(wait_for([&] { return document().text() == kTheirs; }));
  // Many editors save by replacing the file. The watcher must keep working after a replacement.
  for (const char* text : {kOurs, kTheirs}) {
    QSaveFile replacement(path_);
    ASSERT_TRUE(replacement.open(QIODevice::WriteOnly) && replacement.write(text) > 0 &&
                replacement.commit());
    ASSERT_TRUE(wait_for([&] { return document().text() == text; }));
  }
  EXPECT_FALSE(document().is_modified());
  EXPECT_EQ(conflict_prompt_count_, 0);
}

TEST_F(FileOnDisk, ModifiedDocumentPromptsWhenTheFileChangesAndAgainOnSave) {
  document().set_text_from_editor(kOurs);
  write_file_bytes(path_, kTheirs);
  ASSERT_TRUE(wait_for([&] { return conflict_prompt_count_ == 1; }));
  EXPECT_FALSE(window().files().save());
  EXPECT_EQ(conflict_prompt_count_, 2);
  EXPECT_EQ(read_file_bytes(path_), kTheirs);
  EXPECT_EQ(document().text(), kOurs);
  conflict_answer_ = Conflict::overwrite;
  EXPECT_TRUE(window().files().save());
  EXPECT_EQ(read_file_bytes(path_), kOurs);
  document().set_text_from_editor(kOriginal);
  EXPECT_TRUE(window().files().save());
  EXPECT_EQ(conflict_prompt_count_, 3);
}

TEST_F(FileOnDisk, ReloadingCanBeUndone) {
  conflict_answer_ = Conflict::reload;
  document().set_text_from_editor(kOurs);
  write_file_bytes(path_, kTheirs);
  ASSERT_TRUE(wait_for([&] { return document().text() == kTheirs; }));
  EXPECT_FALSE(document().is_modified());
  document().undo_stack().undo();
  EXPECT_EQ(document().text(), kOurs);
  EXPECT_TRUE(document().is_modified());
}

TEST_F(FileOnDisk, RecoveredDocumentPromptsIfTheFileHasChanged) {
  document().set_text_from_editor(kOurs);
  crash_and_recover([&] { write_file_bytes(path_, kTheirs); });
  EXPECT_EQ(conflict_prompt_count_, 1);
  EXPECT_FALSE(window().files().save());
  EXPECT_EQ(read_file_bytes(path_), kTheirs);
}

TEST_F(FileOnDisk, RecoveredDocumentSavesWithoutAPromptIfTheFileIsUnchanged) {
  document().set_text_from_editor(kOurs);
  crash_and_recover([] {});
  EXPECT_TRUE(window().files().save());
  EXPECT_EQ(conflict_prompt_count_, 0);
  EXPECT_EQ(read_file_bytes(path_), kOurs);
}

}  // namespace
}  // namespace nines::gui::test::file_on_disk_test
