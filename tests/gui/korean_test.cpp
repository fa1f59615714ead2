// Tests the Korean GUI: every text has a translation, and no English remains on the screen.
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

#include "gui/start/library_preview.hpp"
#include "gui/style/formatting.hpp"
#include "models/catalogue/catalogue.hpp"
#include "studies/report/format/korean.hpp"
#include "tests/gui/run_settings.hpp"
#include "tests/gui/window.hpp"
#include "tests/support/paths.hpp"
#include "topologies/document/document.hpp"
#include "topologies/language/check.hpp"

namespace nines::gui::test::korean_test {
namespace {

namespace fs = std::filesystem;

class Korean : public MainWindowTest {
 protected:
  void SetUp() override {
    MainWindowTest::SetUp();
    window().set_language("ko");
  }
  void TearDown() override { window().set_language("en"); }
};

/// Returns the untranslated source texts of a .ts file, and adds the number of texts to `total`.
std::vector<std::string> untranslated_sources(const QString& path, std::size_t& total) {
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
      ++total;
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

TEST_F(Korean, TranslationFilesAreComplete) {
  std::size_t total = 0;
  const auto missing = untranslated_sources(
      to_qstring(nines::test::source_path("gui/translations/nines_ko.ts")), total);
  EXPECT_GT(total, 50u);
  EXPECT_TRUE(missing.empty()) << missing.size() << " of " << total
                               << " are missing, the first is: " << missing.front();
}

/// Expects a translation for each pattern with words in `message`, the nested ones included.
void expect_translation(const Message& message) {
  const auto look_up = [&](std::string_view pattern, std::string_view context) {
    static const QRegularExpression kPlaceholder("{[^{}]*}");
    static const QRegularExpression kLetter("[A-Za-z]");
    if (to_qstring(std::string(pattern)).remove(kPlaceholder).contains(kLetter)) {
      EXPECT_TRUE(report::korean_catalogue().contains({context, pattern}))
          << "no Korean for: " << pattern << "\nin: " << message.english();
    }
    return pattern;
  };
  message.format({.translate = look_up});
}

/// Collects the help and default-source texts of nested schemas, and checks the expected values.
void collect_schema_texts(const MapSchema& schema, std::set<const MapSchema*>& visited,
                          std::set<std::string>& out) {
  for (const Parameter& p : schema.parameters) {
    if (!p.unimplemented_feature.empty()) continue;
    out.insert(p.help);
    expect_translation(describe_expected_value(p));
    if (!p.default_rationale.empty()) out.insert(p.default_rationale);
    if (p.nested_schema && visited.insert(p.nested_schema.get()).second)
      collect_schema_texts(*p.nested_schema, visited, out);
  }
}

TEST_F(Korean, TranslatesEverySchemaText) {
  std::set<std::string> schema_texts;
  std::set<const MapSchema*> visited;
  collect_schema_texts(document_schema(), visited, schema_texts);
  for (const ComponentKind& kind : all_component_kinds()) {
    schema_texts.insert({kind.schema.name, kind.schema.help});
    collect_schema_texts(kind.schema, visited, schema_texts);
  }
  for (const Policy& policy : all_policies()) {
    schema_texts.insert({policy.schema.name, policy.schema.help});
    collect_schema_texts(policy.schema, visited, schema_texts);
  }
  EXPECT_GT(schema_texts.size(), 300u);
  for (const std::string& sentence : schema_texts) expect_translation(Message(sentence));
}

TEST_F(Korean, TranslatesPlaybackTracesAndLibraryDescriptions) {
  window().set_language("ko");
  std::set<std::string> patterns;
  for (const std::string& name : library_topology_names()) {
    LoadResult loaded = load_topology_file(library_topology_path(name));
    Playback playback(*loaded.topology, 1, 0, 3 * kYear_s);
    for (int i = 0; i < 400 && playback.step(); ++i) {
    }
    for (const TraceLine& line : playback.trace()) {
      patterns.emplace(line.sentence.pattern());
      expect_translation(line.sentence);
    }
  }
  EXPECT_GT(patterns.size(), 10u);
  for (const std::string& name : library_topology_names()) {
    const LibraryTopologyDescription in_korean =
        read_library_description(QString::fromStdString(name));
    window().set_language("en");
    const LibraryTopologyDescription in_english =
        read_library_description(QString::fromStdString(name));
    window().set_language("ko");
    EXPECT_NE(in_korean.title.toStdString(), in_english.title.toStdString()) << name;
    EXPECT_TRUE(in_korean.description != in_english.description) << name;
  }
}

TEST_F(Korean, UnsavedChangesDialogLabelsDiscardAsDontSave) {
  MainWindow fresh(path_in_home("fresh"));
  fresh.set_language("ko");
  QTest::qWait(50);  // let the language change reach every widget
  QString button_text;
  QTimer::singleShot(0, &fresh, [&] {
    auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
    ASSERT_NE(box, nullptr);
    button_text = box->button(QMessageBox::Discard)->text();
    box->button(QMessageBox::Discard)->click();
  });
  EXPECT_EQ(fresh.files().ask_about_changes(), SaveChoice::discard);
  EXPECT_EQ(button_text.toStdString(), "저장 안 함");
}

/// Covers every error, warning and hint that the files in tests/topologies/bad produce.
TEST_F(Korean, TranslatesEveryDiagnostic) {
  std::size_t total = 0;
  for (const auto& entry :
       fs::directory_iterator(nines::test::source_path("tests/topologies/bad"))) {
    if (entry.path().extension() != ".yaml") continue;
    const LoadResult loaded = load_topology_file(entry.path().string());
    for (const Diagnostic& d : loaded.errors_or_warnings()) {
      for (const Message& message : {d.message, d.hint.text}) {
        ++total;
        expect_translation(message);
        if (!message.empty()) {
          EXPECT_NE(to_utf8(translate_message(message)), message.english());
        }
      }
    }
  }
  EXPECT_GT(total, 800U);
}

TEST_F(Korean, TranslatesReasonsForSinglePointsOfFailure) {
  std::set<std::string> reasons;
  for (const std::string& name : library_topology_names()) {
    const LoadResult loaded = load_topology_file(library_topology_path(name));
    const StructuralAnalysis structure = analyse_structure(*loaded.topology, 0, {});
    std::vector<Message> messages = structure.outage_causes_outside_analysis;
    for (const Spof& spof : structure.spofs) messages.push_back(spof.reason);
    for (const Message& reason : structure.why_no_probabilities) messages.push_back(reason);
    for (const Message& message : messages) {
      reasons.insert(message.english());
      expect_translation(message);
    }
  }
  EXPECT_GT(reasons.size(), 20U);
  EXPECT_EQ(
      to_utf8(translate_message({"'{}' has only {} healthy members but needs {}", "web", 2, 3})),
      "'web'에 정상 구성원이 3개 필요한데 2개만 남습니다");
}

/// korean_terms.txt pairs a wrong term, which must not occur, with the standard one, which must.
TEST_F(Korean, UsesStandardTechnicalTerms) {
  std::string korean_text;
  for (const char* folder : {"gui/translations", "studies/lessons/ko", "studies/report/format"}) {
    for (const auto& entry : fs::directory_iterator(nines::test::source_path(folder))) {
      std::ifstream in(entry.path());
      korean_text += std::string(std::istreambuf_iterator<char>(in), {});
    }
  }
  std::ifstream terms(nines::test::source_path("tests/gui/korean_terms.txt"));
  int count = 0;
  for (std::string line; std::getline(terms, line);) {
    const std::size_t tab = line.find('\t');
    if (line.starts_with('#') || tab == std::string::npos) continue;
    ++count;
    EXPECT_EQ(korean_text.find(line.substr(0, tab)), std::string::npos) << line;
    EXPECT_NE(korean_text.find(line.substr(tab + 1)), std::string::npos) << line;
  }
  EXPECT_GT(count, 80);
}

TEST_F(Korean, ChoosesParticlesByThePrecedingSound) {
  for (const auto& [unresolved, expected] :
       std::vector<std::pair<const char*, const char*>>{{"'db-1'은(는)", "'db-1'은"},
                                                        {"'db-2'이(가)", "'db-2'가"},
                                                        {"0.02 %은(는)", "0.02 %는"},
                                                        {"san을(를)", "san을"},
                                                        {"app이(가) vip이(가)", "app이 vip가"},
                                                        {"web와(과)", "web과"},
                                                        {"users와(과)", "users와"},
                                                        {"서울(으)로", "서울로"},
                                                        {"부산(으)로", "부산으로"}}) {
    EXPECT_EQ(report::resolve_korean_particles(unresolved), expected);
  }
  // The particle after a number depends on how its last digit is read aloud in Korean.
  QString digits;
  for (int n = 10; n < 20; ++n) digits += QString::fromUtf8("%1은(는) %1(으)로 ").arg(n);
  EXPECT_EQ(report::resolve_korean_particles(to_utf8(digits)),
            "10은 10으로 11은 11로 12는 12로 13은 13으로 14는 14로 "
            "15는 15로 16은 16으로 17은 17로 18은 18로 19는 19로 ");
}

/// Returns all user-visible texts of a window, except the contents of input fields.
QStringList user_visible_texts(const QWidget& window) {
  QStringList texts;
  for (const QWidget* w : window.findChildren<QWidget*>()) {
    if (qobject_cast<const QTabBar*>(w->parentWidget()) != nullptr)
      continue;  // Qt's scroll buttons
    texts << w->toolTip() << w->accessibleName();
    texts << w->accessibleDescription().split('\n');
    if (const auto* label = qobject_cast<const QLabel*>(w)) texts << label->text();
    if (const auto* button = qobject_cast<const QAbstractButton*>(w)) texts << button->text();
    if (const auto* browser = qobject_cast<const QTextBrowser*>(w)) texts << browser->toPlainText();
    if (const auto* tabs = qobject_cast<const QTabBar*>(w)) {
      for (int i = 0; i < tabs->count(); ++i) texts << tabs->tabText(i);
    }
    if (const auto* menu = qobject_cast<const QMenu*>(w)) {
      texts << menu->title();
      for (const QAction* action : menu->actions()) texts << action->text();
    }
    if (const auto* view = qobject_cast<const QAbstractItemView*>(w)) {
      // The "numbers" table shows the untranslated names that result files use.
      if (view->objectName() == "numbers" || view->model() == nullptr) continue;
      if (qobject_cast<const QHeaderView*>(w) != nullptr)
        continue;  // a header shares its table's model
      for (int row = 0; row < view->model()->rowCount(); ++row) {
        for (int c = 0; c < view->model()->columnCount(); ++c) {
          const QModelIndex cell = view->model()->index(row, c);
          texts << cell.data().toString() << cell.data(Qt::ToolTipRole).toString();
        }
      }
      for (int c = 0; c < view->model()->columnCount(); ++c) {
        texts << view->model()->headerData(c, Qt::Horizontal).toString();
      }
    }
  }
  return texts;
}

/// Collects a schema's keys, defaults and keywords, which are YAML syntax and never translated.
void collect_schema_keywords(const MapSchema& schema, std::set<const MapSchema*>& visited,
                             std::set<QString>& out) {
  for (const Parameter& p : schema.parameters) {
    out.insert(to_qstring(p.key));
    out.insert(to_qstring(p.default_text));
    for (const std::string& word : p.allowed_keywords) out.insert(to_qstring(word));
    if (p.nested_schema && visited.insert(p.nested_schema.get()).second)
      collect_schema_keywords(*p.nested_schema, visited, out);
  }
}

TEST_F(Korean, LeavesNoEnglishOnTheScreen) {
  MainWindow& w = window();
  std::set<QString> never_translated{
      "nines", "yaml",       "json", "spof", "cdn", "esc",   "english", "korean", "usd", "eur",
      "min",   "kubernetes", "ms",   "ctrl", "alt", "shift", "enter",   "slo",    "nas"};
  std::set<const MapSchema*> visited;
  collect_schema_keywords(document_schema(), visited, never_translated);
  for (const ComponentKind& kind : all_component_kinds()) {
    never_translated.insert(to_qstring(kind.schema.name));
    collect_schema_keywords(kind.schema, visited, never_translated);
  }
  for (const Policy& policy : all_policies()) {
    never_translated.insert(to_qstring(policy.schema.name));
    collect_schema_keywords(policy.schema, visited, never_translated);
  }
  static const QRegularExpression word("[A-Za-z][A-Za-z]+");
  std::set<QString> allowed_words;
  const auto allow_words_in = [&](const QString& text) {
    for (auto it = word.globalMatch(text); it.hasNext();)
      allowed_words.insert(it.next().captured().toLower());
  };
  for (const QString& text : never_translated) allow_words_in(text);
  w.open_library_topology("web-shop-two-racks");
  allow_words_in(to_qstring(document().text()));
  for (const std::string& name : library_topology_names()) allow_words_in(to_qstring(name));
  start_runs(w.results_page(), 640);
  ASSERT_TRUE(
      wait_for([&] { return w.results_page().job().state() == SimulationJob::State::idle; }));
  w.results_page().cut_sets().analyse(document().validated_topology());
  w.compare_page().compare_with_file(to_qstring(library_topology_path("one-server")));
  for (const Page page : {Page::compare, Page::plan, Page::design}) {
    w.show_page(page);
    wait_until_idle();
  }
  ASSERT_TRUE(w.break_it().begin());
  for (int i = 0; i < 60; ++i) w.break_it().step_forward();
  QTest::qWait(50);
  std::set<std::string> english_texts;
  static const QRegularExpression markup_and_identifiers("<[^>]*>|&\\w+;|\\b\\S+[./_]\\S+");
  for (QString shown : user_visible_texts(w)) {
    shown.remove(markup_and_identifiers);
    // A Korean sentence may contain English words, such as product names.
    const bool has_korean = shown.contains(QRegularExpression("[가-힣]"));
    for (auto it = word.globalMatch(shown); it.hasNext();) {
      const QString found = it.next().captured();
      if (!has_korean && allowed_words.count(found.toLower()) == 0)
        english_texts.insert(shown.toStdString());
    }
  }
  for (const std::string& shown : english_texts) ADD_FAILURE() << "still English: " << shown;
}

}  // namespace
}  // namespace nines::gui::test::korean_test
