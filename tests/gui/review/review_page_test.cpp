// Tests importing a configuration in the window, and the review of what was imported.
#include "gui/review/review_page.hpp"

#include <QClipboard>
#include <QDir>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QProcess>
#include <QSpinBox>

#include "gui/review/import_form.hpp"
#include "gui/style/formatting.hpp"
#include "studies/planning/review/review.hpp"
#include "tests/gui/review/sample_manifests.hpp"
#include "tests/gui/window.hpp"
#include "tests/support/paths.hpp"

namespace nines::gui::test::review_page_test {
namespace {

constexpr const char* kHaproxyWithWarnings =
    "listen shop :80\n  server web-1 10.0.0.1:80\n  server web-2 10.0.0.2:80\n"
    "  server old 10.0.0.5:80 disabled\n";

QByteArray damaged_secret() {
  return QByteArray("apiVersion: v1\nkind: Secret\nstringData: {password: [") + kSamplePassword;
}

class ConfigurationImport : public MainWindowTest {
 protected:
  ReviewPage& page() { return window().workspace().review; }
  QString page_text() { return page().painted_summary().screen_reader_texts().join('\n'); }
  bool page_says(const char* text) { return page_text().contains(text); }
  template <class Widget>
  Widget& child(const char* name) {
    auto* const found = window().findChild<Widget*>(name);
    if (found == nullptr) throw std::runtime_error(std::string("there is no ") + name);
    return *found;
  }
  bool has_review_tab() {
    return child<QTabWidget>("pages").isTabVisible(static_cast<int>(Page::review));
  }
  bool document_has(const char* text) { return document().text().find(text) != std::string::npos; }

  QString write(const QString& name, const QByteArray& text) {
    QDir().mkpath(QFileInfo(path_in_home(name)).path());
    write_file_bytes(path_in_home(name), text);
    return path_in_home(name);
  }
  void open_and_wait(const QString& path) {
    EXPECT_TRUE(window().open(path));
    wait_until_idle();
  }
  void click_and_wait(const char* name) {
    child<QPushButton>(name).click();
    wait_until_idle();
  }
  void edit_design() { document().set_text_from_editor(document().text() + "# edited\n"); }
  /// Makes the window's next questions about unsaved changes get `answer`, and counts them.
  void answer_about_changes(SaveChoice answer) {
    window().files().ask_about_changes = [this, answer] { return ++question_count_, answer; };
  }

  int question_count_ = 0;
};

TEST_F(ConfigurationImport, OpensManifestsAsAnUnsavedTopologyAndSaysWhatWasRead) {
  EXPECT_FALSE(has_review_tab());
  open_and_wait(write("shop.yaml", sample_manifests()));
  EXPECT_TRUE(document().validated_topology());
  EXPECT_TRUE(document().is_modified());
  EXPECT_TRUE(document().path().isEmpty());
  EXPECT_TRUE(page().isVisible());
  EXPECT_EQ(page().review(), nullptr);
  EXPECT_TRUE(page_says("3 workloads") && page_says("Assumed")) << to_utf8(page_text());
  EXPECT_FALSE(page_says("--")) << to_utf8(page_text());
  EXPECT_FALSE(document_has(kSamplePassword));
  EXPECT_TRUE(window().next_step_bar().message().contains("no failure rates"));
  window().open_library_topology("web-shop");
  EXPECT_FALSE(has_review_tab());
  EXPECT_FALSE(window().action("review")->isEnabled());
}

TEST_F(ConfigurationImport, ListsWarningsWithFileAndLineInTheLanguageOfTheWindow) {
  open_and_wait(write("etc/haproxy.cfg", kHaproxyWithWarnings));
  EXPECT_TRUE(page().painted_summary().screen_reader_texts().contains("haproxy.cfg:4"));
  EXPECT_TRUE(page_says("skipped server 'old'")) << to_utf8(page_text());
  EXPECT_FALSE(child<QSpinBox>("import-nodes").isVisible());
  window().set_language("ko");
  wait_until_idle();
  EXPECT_TRUE(page_says("'old'") && !page_says("skipped")) << to_utf8(page_text());
  window().set_language("en");
}

TEST_F(ConfigurationImport, ADamagedManifestShowsItsErrorAndNeverBecomesTheDocument) {
  window().open_library_topology("web-shop");
  const std::string before = document().text();
  open_and_wait(write("secret.yaml", damaged_secret()));
  EXPECT_EQ(document().text(), before);
  EXPECT_TRUE(page_says("cannot be imported") && page_says("secret.yaml")) << to_utf8(page_text());
  EXPECT_FALSE(contains_text(window(), kSamplePassword));
  EXPECT_FALSE(child<QPushButton>("start-review").isVisible());
  write("secret.yaml", sample_manifests());
  click_and_wait("import-again");
  EXPECT_TRUE(document_has("storefront"));
}

TEST_F(ConfigurationImport, DoesNotReloadATopologyThatBecameAManifest) {
  window().open_library_topology("web-shop");
  window().files().save_as(path_in_home("shop.yaml"));
  write("shop.yaml", sample_manifests());
  EXPECT_TRUE(wait_for([&] { return contains_text(window(), "was not reloaded"); }));
  EXPECT_FALSE(document_has(kSamplePassword));
}

TEST_F(ConfigurationImport, SavingNeverOverwritesAConfiguration) {
  const QString path = write("shop.yaml", sample_manifests());
  open_and_wait(path);
  QTimer::singleShot(0, &window(), [] { QApplication::activeModalWidget()->close(); });
  EXPECT_FALSE(window().files().save_as(path));
  EXPECT_EQ(read_file_bytes(path), sample_manifests());
  EXPECT_TRUE(window().files().save_as(path_in_home("topology.yaml")));
  EXPECT_TRUE(window().files().save());
  EXPECT_TRUE(has_review_tab());
}

TEST_F(ConfigurationImport, ImportsDroppedFilesAndFoldersTogether) {
  write("deploy/base/shop.yaml", sample_manifests());
  const QString extra = write("admin.yaml", sample_workload("admin", "NodePort", "").toUtf8());
  QMimeData mime;
  mime.setUrls({QUrl::fromLocalFile(path_in_home("deploy/")), QUrl::fromLocalFile(extra)});
  QDragEnterEvent enter({9, 9}, Qt::CopyAction, &mime, Qt::LeftButton, Qt::NoModifier);
  QApplication::sendEvent(&window(), &enter);
  QDropEvent drop({9, 9}, Qt::CopyAction, &mime, Qt::LeftButton, Qt::NoModifier);
  QApplication::sendEvent(&window(), &drop);
  wait_until_idle();
  EXPECT_TRUE(document_has("storefront") && document_has("admin"));
  EXPECT_EQ(to_utf8(document().name()), "deploy.yaml");
  EXPECT_EQ(to_utf8(child<QLabel>("imported-files").text()), "deploy\nadmin.yaml");
  child<QPushButton>("remove-import-file").click();
  auto* const menu = page().findChild<QMenu*>();
  menu->actions().back()->trigger();
  menu->close();
  wait_until_idle();
  EXPECT_FALSE(document_has("admin"));
}

TEST_F(ConfigurationImport, ImportsAgainWithTheAnswersAndAsksOnlyIfEditsWouldBeLost) {
  open_and_wait(write("shop.yaml", sample_manifests()));
  answer_about_changes(SaveChoice::cancel);
  child<QSpinBox>("import-nodes").setValue(6);
  child<QSpinBox>("import-zones").setValue(2);
  child<QLineEdit>("import-optional").setText("ratings, nothing");
  QTest::keyClick(&child<QLineEdit>("import-optional"), Qt::Key_Return);
  wait_until_idle();
  EXPECT_EQ(question_count_, 0);
  EXPECT_TRUE(page_says("6 nodes") && page_says("2 zones")) << to_utf8(page_text());
  EXPECT_EQ(page().imported_files()->result.removed_dependencies,
            std::vector<std::string>{"ratings"});
  EXPECT_TRUE(page_says("'nothing' is not a dependency"));
  edit_design();
  click_and_wait("import-again");
  EXPECT_EQ(question_count_, 1);
  EXPECT_TRUE(document_has("# edited"));
}

TEST_F(ConfigurationImport, AnUnknownEntryCanBeCorrectedWhereItWasTyped) {
  open_and_wait(write("shop.yaml", sample_manifests()));
  auto& entries = child<QLineEdit>("import-entries");
  entries.setText("nothing");
  click_and_wait("import-again");
  EXPECT_TRUE(page_says("cannot be imported")) << to_utf8(page_text());
  ASSERT_TRUE(entries.isVisible());
  entries.setText("orders");
  click_and_wait("import-again");
  EXPECT_EQ(document().validated_topology()->services.front().name, "orders");
}

TEST_F(ConfigurationImport, ARunningImportYieldsToWhatTheUserDoesMeanwhile) {
  const QString path = write("shop.yaml", sample_manifests());
  window().open(path);
  window().open_library_topology("web-shop");
  wait_until_idle();
  EXPECT_FALSE(document_has("storefront") || has_review_tab());
  window().open(path);
  child<QPushButton>("start-review").click();  // now the Stop button
  wait_until_idle();
  EXPECT_FALSE(document_has("storefront") || has_review_tab());
  EXPECT_TRUE(window().canvas().isVisible());
  answer_about_changes(SaveChoice::cancel);
  window().open(path);
  edit_design();
  wait_until_idle();
  EXPECT_EQ(question_count_, 1);
  EXPECT_TRUE(document_has("# edited"));
}

TEST_F(ConfigurationImport, ResultsOfferNoSecondCopyOfAnImportedPod) {
  open_and_wait(write("shop.yaml", sample_manifests()));
  FixFinder& fixes = window().workspace().fix_finder;
  fixes.start();
  EXPECT_FALSE(fixes.is_running());
  document().open_text_as_unmodified(to_qstring(document().text()), "by-hand.yaml");
  fixes.start();
  EXPECT_TRUE(fixes.is_running());
}

TEST_F(ConfigurationImport, NamesFieldsInPlaceOfCommandLineFlags) {
  EXPECT_EQ(to_utf8(ImportForm::with_field_labels("`--nodes N`, --zones or --without NAME")),
            "'Nodes', 'Zones' or 'Optional dependencies'");
  window().set_language("ko");
  EXPECT_EQ(to_utf8(ImportForm::with_field_labels("--zones N을 쓰세요")), "'존 수'를 쓰세요");
  window().set_language("en");
}

TEST_F(ConfigurationImport, ExportingChartsOfADamagedManifestQuotesNoLine) {
  QProcess program;
  program.start(to_qstring(nines::test::nines_gui_executable_path()),
                {"--export", "-", "--charts", path_in_home("charts")});
  program.write(damaged_secret());
  program.closeWriteChannel();
  ASSERT_TRUE(program.waitForFinished(kHangTimeout_ms));
  EXPECT_EQ(program.exitCode(), 3);
  const QByteArray errors = program.readAllStandardError();
  EXPECT_TRUE(errors.contains("error") && !errors.contains(kSamplePassword)) << errors.data();
}

class ConfigurationReview : public ConfigurationImport {
 protected:
  void SetUp() override {
    ConfigurationImport::SetUp();
    page().review_effort = 0.02;
    open_and_wait(write("shop.yaml", sample_manifests()));
  }
};

TEST_F(ConfigurationReview, ShowsTheChangesAndCopiesThem) {
  click_and_wait("start-review");
  ASSERT_NE(page().review(), nullptr);
  EXPECT_TRUE(page_says("storefront is down for") && page_says("\nshop.yaml:") &&
              page_says("95 % CI"))
      << to_utf8(page_text());
  EXPECT_FALSE(page_text().contains(home_folder_));
  click_and_wait("action-1");
  auto* const menu = page().findChild<QMenu*>();
  ASSERT_NE(menu, nullptr);
  menu->actions().front()->trigger();
  menu->close();
  const std::string code = "`" + to_utf8(QApplication::clipboard()->text()) + "`";
  EXPECT_NE(page().review()->changes.front().change.edit.english().find(code), std::string::npos);
  click_and_wait("copy-review");
  EXPECT_TRUE(QApplication::clipboard()->text().contains(to_qstring(code)));
  EXPECT_FALSE(QApplication::clipboard()->text().contains(home_folder_));
  window().set_language("ko");
  wait_until_idle();
  EXPECT_FALSE(page_says("is down for"));
  window().set_language("en");
}

TEST_F(ConfigurationReview, SaysThatItIgnoresEditsOfTheDesign) {
  const auto& notice = child<QLabel>("review-notice");
  EXPECT_FALSE(notice.isVisible());
  edit_design();
  EXPECT_TRUE(notice.isVisible());
  document().undo_stack().undo();
  EXPECT_FALSE(notice.isVisible());
}

TEST_F(ConfigurationReview, UsesAnswersThatWereTypedButNotYetImported) {
  child<QLineEdit>("import-entries").setText("ratings");
  click_and_wait("start-review");
  ASSERT_NE(page().review(), nullptr);
  EXPECT_EQ(page().review()->entries.front().name, "ratings");
  click_and_wait("import-again");
  EXPECT_EQ(page().review(), nullptr);  // the files may have changed
}

TEST_F(ConfigurationReview, StopsOnRequestAndWhenAnotherDocumentIsOpened) {
  page().review_effort = 1000;
  window().action("review")->trigger();
  EXPECT_EQ(to_utf8(child<QPushButton>("start-review").text()), "Stop");
  click_and_wait("start-review");
  EXPECT_TRUE(page().review() == nullptr || !page().review()->is_complete);
  page().start_review();
  window().files().new_document();
  EXPECT_FALSE(page().is_running());
}

}  // namespace
}  // namespace nines::gui::test::review_page_test
