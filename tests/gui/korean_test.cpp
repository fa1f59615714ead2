// The front end in Korean: every text is there, and no English is left on the screen.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>

#include <QFile>
#include <QHeaderView>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QRegularExpression>
#include <QTextBrowser>
#include <QTimer>
#include <QXmlStreamReader>

#include "gui/start/library_view.hpp"
#include "gui/style/phrases.hpp"
#include "gui/style/words.hpp"
#include "models/catalogue/catalogue.hpp"
#include "tests/gui/window.hpp"
#include "tests/places.hpp"
#include "topologies/document/document.hpp"
#include "topologies/language/check.hpp"

namespace nines::gui::test::korean_test {
namespace {

namespace fs = std::filesystem;

class Korean : public Window {
 protected:
  void SetUp() override {
    Window::SetUp();
    window().set_language("ko");
  }
  void TearDown() override { window().set_language("en"); }
};

/// Source texts of a .ts file that have no finished translation.
std::vector<std::string> unfinished(const QString& path, std::size_t& all) {
  std::vector<std::string> out;
  QFile file(path);
  EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << path.toStdString();
  QXmlStreamReader xml(&file);
  QString source;
  while (!xml.atEnd()) {
    xml.readNext();
    if (!xml.isStartElement()) continue;
    if (xml.name() == QLatin1String("source")) {
      source = xml.readElementText();
      ++all;
    } else if (xml.name() == QLatin1String("translation")) {
      const QString type = xml.attributes().value("type").toString();
      const QString text = xml.readElementText(QXmlStreamReader::IncludeChildElements).trimmed();
      if (type == "unfinished" || (text.isEmpty() && type.isEmpty())) {
        out.push_back(source.toStdString());
      }
    }
  }
  EXPECT_FALSE(xml.hasError()) << xml.errorString().toStdString();
  return out;
}

TEST_F(Korean, HasEveryTextOfTheWindow) {
  for (const char* name : {"nines_ko.ts", "library_ko.ts"}) {
    std::size_t all = 0;
    const auto missing = unfinished(
        QString::fromStdString(nines::test::source_path("gui/translations/")) + name, all);
    EXPECT_GT(all, 50u) << name;
    EXPECT_TRUE(missing.empty()) << name << ": " << missing.size() << " of " << all
                                 << " are missing, the first is: " << missing.front();
  }
}

/// All that declarations say to a person.
void gather(const Record& record, std::set<const Record*>& seen, std::set<std::string>& out) {
  for (const Parameter& p : record.parameters) {
    if (!p.later.empty()) continue;
    out.insert(p.help);
    out.insert(expected_of(p));
    if (!p.default_source.empty()) out.insert(p.default_source);
    if (p.record && seen.insert(p.record.get()).second) gather(*p.record, seen, out);
  }
}

TEST_F(Korean, HasWhatDeclarationsSay) {
  std::set<std::string> said;
  std::set<const Record*> seen;
  gather(document_record(), seen, said);
  for (const Kind& kind : all_kinds()) {
    said.insert({kind.record.name, kind.record.help});
    gather(kind.record, seen, said);
  }
  for (const Policy& policy : all_policies()) {
    said.insert({policy.record.name, policy.record.help});
    gather(policy.record, seen, said);
  }
  QFile file(QString::fromStdString(nines::test::source_path("gui/translations/library_ko.ts")));
  ASSERT_TRUE(file.open(QIODevice::ReadOnly));
  std::set<std::string> sources;
  for (QXmlStreamReader xml(&file); !xml.atEnd();) {
    xml.readNext();
    if (xml.isStartElement() && xml.name() == QLatin1String("source")) {
      sources.insert(xml.readElementText().toStdString());
    }
  }
  EXPECT_GT(said.size(), 300u);
  for (const std::string& sentence : said) {
    EXPECT_EQ(sources.count(sentence), 1u) << "no Korean for: " << sentence;
  }
}

TEST_F(Korean, TellsEveryStory) {
  window().set_language("ko");
  // Every sentence that playing back the library tells.
  std::set<std::string> patterns;
  for (const std::string& name : library_names()) {
    Loaded loaded = load_topology_file(library_path(name));
    Playback playback(*loaded.topology, 1, 0, 3 * kYear_s);
    for (int i = 0; i < 400 && playback.step(); ++i) {
    }
    for (const StoryLine& line : playback.story()) {
      if (!line.pattern.empty()) patterns.insert(line.pattern);
      for (const StoryLine::Argument& a : line.arguments) {
        const QString word = QCoreApplication::translate("Story", a.text.c_str());
        if (word != text(a.text)) continue;
        EXPECT_TRUE(!word.contains(' ') || phrase(word)) << a.text;
      }
    }
  }
  EXPECT_GT(patterns.size(), 10u);
  for (const std::string& pattern : patterns) {
    if (pattern == "{}" || pattern == "{}: {}") continue;
    const QString said = QCoreApplication::translate("Story", pattern.c_str());
    EXPECT_NE(said.toStdString(), pattern);
  }
  for (const std::string& name : library_names()) {
    const LibraryText in_korean = library_text(QString::fromStdString(name));
    window().set_language("en");
    const LibraryText in_english = library_text(QString::fromStdString(name));
    window().set_language("ko");
    EXPECT_NE(in_korean.title.toStdString(), in_english.title.toStdString()) << name;
    EXPECT_TRUE(in_korean.about != in_english.about) << name;
  }
}

TEST_F(Korean, AsksAboutChangesInWordsThatSayWhatHappens) {
  MainWindow fresh(file("fresh"));
  fresh.set_language("ko");
  QTest::qWait(50);  // until everybody has heard of it
  QString said;
  QTimer::singleShot(0, &fresh, [&] {
    auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
    ASSERT_NE(box, nullptr);
    said = box->button(QMessageBox::Discard)->text();
    box->button(QMessageBox::Discard)->click();
  });
  EXPECT_EQ(fresh.ask_about_changes(), MainWindow::Answer::discard);
  EXPECT_EQ(said.toStdString(), "저장 안 함");
}

/// All that is wrong with the files that the reader refuses, and all that it warns of.
TEST_F(Korean, SaysEveryProblem) {
  std::size_t all = 0;
  std::set<std::string> unknown;
  for (const auto& entry :
       fs::directory_iterator(nines::test::source_path("tests/topologies/bad"))) {
    if (entry.path().extension() != ".yaml") continue;
    const Loaded loaded = load_topology_file(entry.path().string());
    for (const Diagnostic& d : loaded.problems()) {
      for (const std::string& said : {d.message, d.hint}) {
        ++all;
        if (!said.empty() && told(said) == text(said)) unknown.insert(said);
      }
    }
  }
  EXPECT_GT(all, 800U);
  for (const std::string& said : unknown) ADD_FAILURE() << "no Korean for: " << said;
}

TEST_F(Korean, SaysWhyAPointIsSingle) {
  std::set<std::string> said;
  for (const std::string& name : library_names()) {
    const Loaded loaded = load_topology_file(library_path(name));
    const Structure structure = structure_of(*loaded.topology, 0, {});
    for (const SinglePoint& point : structure.single_points) said.insert(point.why);
    said.insert(structure.not_seen.begin(), structure.not_seen.end());
    said.insert(structure.no_probability.begin(), structure.no_probability.end());
  }
  EXPECT_GT(said.size(), 20U);
  for (const std::string& why : said) EXPECT_NE(told(why), text(why)) << why;
  EXPECT_EQ(told("'web' is left with 0 of the 1 member that it needs").toStdString(),
            "'web'에 필요한 1개 가운데 0개만 남습니다");
}

/// Words that Koreans in this field would not use, and those that they do.
TEST_F(Korean, HasTheWordsOfTheField) {
  std::string all;
  for (const char* folder : {"gui/translations", "studies/lessons/ko", "studies/report/lesson"}) {
    for (const auto& entry : fs::directory_iterator(nines::test::source_path(folder))) {
      std::ifstream in(entry.path());
      all += std::string(std::istreambuf_iterator<char>(in), {});
    }
  }
  std::ifstream terms(nines::test::source_path("tests/gui/korean_terms.txt"));
  int count = 0;
  for (std::string line; std::getline(terms, line);) {
    const std::size_t tab = line.find('\t');
    if (line.starts_with('#') || tab == std::string::npos) continue;
    ++count;
    EXPECT_EQ(all.find(line.substr(0, tab)), std::string::npos) << line;
    EXPECT_NE(all.find(line.substr(tab + 1)), std::string::npos) << line;
  }
  EXPECT_GT(count, 80);
}

TEST_F(Korean, PutsTheParticleThatIsHeard) {
  for (const auto& [said, right] :
       std::vector<std::pair<const char*, const char*>>{{"'db-1'은(는)", "'db-1'은"},
                                                        {"'db-2'이(가)", "'db-2'가"},
                                                        {"0.02 %은(는)", "0.02 %는"},
                                                        {"san을(를)", "san을"},
                                                        {"app이(가) vip이(가)", "app이 vip가"},
                                                        {"web와(과)", "web과"},
                                                        {"users와(과)", "users와"},
                                                        {"서울(으)로", "서울로"},
                                                        {"부산(으)로", "부산으로"}}) {
    EXPECT_EQ(with_particles(QString::fromUtf8(said)).toStdString(), right);
  }
  // Numbers by their last digit, as it is read: 영, 일, 이, 삼, 사, 오, 육, 칠, 팔, 구.
  QString digits;
  for (int n = 10; n < 20; ++n) digits += QString::fromUtf8("%1은(는) %1(으)로 ").arg(n);
  EXPECT_EQ(with_particles(digits).toStdString(),
            "10은 10으로 11은 11로 12는 12로 13은 13으로 14는 14로 "
            "15는 15로 16은 16으로 17은 17로 18은 18로 19는 19로 ");
}

/// What a person can read of a window, but what is typed into it.
QStringList texts_of(const QWidget& window) {
  QStringList all;
  for (const QWidget* w : window.findChildren<QWidget*>()) {
    if (qobject_cast<const QTabBar*>(w->parentWidget()) != nullptr) continue;  // Qt's own buttons
    all << w->toolTip() << w->accessibleName();
    all << w->accessibleDescription().split('\n');
    if (const auto* label = qobject_cast<const QLabel*>(w)) all << label->text();
    if (const auto* button = qobject_cast<const QAbstractButton*>(w)) all << button->text();
    if (const auto* browser = qobject_cast<const QTextBrowser*>(w)) all << browser->toPlainText();
    if (const auto* tabs = qobject_cast<const QTabBar*>(w)) {
      for (int i = 0; i < tabs->count(); ++i) all << tabs->tabText(i);
    }
    if (const auto* menu = qobject_cast<const QMenu*>(w)) {
      all << menu->title();
      for (const QAction* action : menu->actions()) all << action->text();
    }
    if (const auto* view = qobject_cast<const QAbstractItemView*>(w)) {
      // All figures have the names that files have.
      if (view->objectName() == "numbers" || view->model() == nullptr) continue;
      if (qobject_cast<const QHeaderView*>(w) != nullptr)
        continue;  // they have that of their table
      for (int row = 0; row < view->model()->rowCount(); ++row) {
        for (int c = 0; c < view->model()->columnCount(); ++c) {
          const QModelIndex at = view->model()->index(row, c);
          all << at.data().toString() << at.data(Qt::ToolTipRole).toString();
        }
      }
      for (int c = 0; c < view->model()->columnCount(); ++c) {
        all << view->model()->headerData(c, Qt::Horizontal).toString();
      }
    }
  }
  return all;
}

/// Words of the language and of the topology are the same in every language.
void gather_words(const Record& record, std::set<const Record*>& seen, std::set<QString>& out) {
  for (const Parameter& p : record.parameters) {
    out.insert(text(p.key));
    out.insert(text(p.default_text));
    for (const std::string& word : p.words) out.insert(text(word));
    if (p.record && seen.insert(p.record.get()).second) gather_words(*p.record, seen, out);
  }
}

TEST_F(Korean, LeavesNoEnglishOnTheScreen) {
  MainWindow& w = window();
  std::set<QString> same{"nines",  "yaml", "json",  "spof", "esc",        "english",
                         "korean", "usd",  "eur",   "min",  "kubernetes", "ms",
                         "ctrl",   "alt",  "shift", "enter"};
  std::set<const Record*> seen;
  gather_words(document_record(), seen, same);
  for (const Kind& kind : all_kinds()) {
    same.insert(text(kind.record.name));
    gather_words(kind.record, seen, same);
  }
  for (const Policy& policy : all_policies()) {
    same.insert(text(policy.record.name));
    gather_words(policy.record, seen, same);
  }
  static const QRegularExpression word("[A-Za-z][A-Za-z]+");
  std::set<QString> known;
  const auto learn = [&](const QString& words) {
    for (auto at = word.globalMatch(words); at.hasNext();)
      known.insert(at.next().captured().toLower());
  };
  for (const QString& words : same) learn(words);
  w.open_library("web-shop-two-racks");
  learn(text(document().text()));
  for (const std::string& name : library_names()) learn(text(name));
  w.results().start(640, "1y", 1);
  ASSERT_TRUE(wait_for([&] { return w.results().job().state() == RunJob::State::idle; }));
  w.structure().start();
  ASSERT_TRUE(wait_for([&] { return !w.structure().structures().empty(); }));
  w.compare_page().add_current();
  w.compare_page().add_current();
  w.compare_page().set_runs(1'280);
  w.compare_page().start();
  ASSERT_TRUE(wait_for([&] { return w.compare_page().comparison() != nullptr; }));
  ASSERT_TRUE(w.playback().begin());
  for (int i = 0; i < 60; ++i) w.playback().step();
  QTest::qWait(50);
  std::set<std::string> left;
  static const QRegularExpression tags("<[^>]*>|&\\w+;|\\b\\S+[./_]\\S+");
  for (QString shown : texts_of(w)) {
    shown.remove(tags);
    // Names of products, in a sentence of the language.
    const bool korean = shown.contains(QRegularExpression("[가-힣]"));
    for (auto at = word.globalMatch(shown); at.hasNext();) {
      const QString found = at.next().captured();
      if (!korean && known.count(found.toLower()) == 0) left.insert(shown.toStdString());
    }
  }
  for (const std::string& shown : left) ADD_FAILURE() << "still English: " << shown;
}

}  // namespace
}  // namespace nines::gui::test::korean_test
