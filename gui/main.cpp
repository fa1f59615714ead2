// Entry point of nines-gui: opens the main window, or exports charts and handouts without one.

#include <cstdio>
#include <functional>
#include <stdexcept>

#include <QApplication>
#include <QCommandLineParser>
#include <QFileInfo>
#include <QFontMetrics>

#include "engine/base/text.hpp"
#include "engine/platform/files.hpp"
#include "engine/platform/terminal.hpp"
#include "gui/style/icons.hpp"
#include "gui/window/main_window.hpp"
#include "gui/work/configuration_path.hpp"
#include "gui/work/export.hpp"
#include "studies/simulation/version/version.hpp"
#include "topologies/importing/config_files.hpp"
#include "topologies/importing/import.hpp"

namespace {

using namespace nines::gui;

constexpr int kUsageExitCode = 2;
constexpr int kBadInputExitCode = 3;

/// Copies a pipe, as in `helm template shop | nines-gui -`, to a temporary file, and returns
/// its path. The window reads a file once to recognise it and once for each import.
QString buffer_pipe(const QString& path) {
  const nines::TextFile input = nines::read_text_file(path.toStdString(), nines::kMaxImportBytes);
  if (input.size_bytes > nines::kMaxImportBytes) {
    throw nines::Error<std::runtime_error>(
        nines::too_large_to_import_message(nines::kMaxImportBytes));
  }
  return QString::fromStdString(nines::platform::keep_piped_text(input.text));
}

/// Returns `name` if it is a path; otherwise looks it up in the topology library, as the CLI does.
QString resolve_input_path(const QString& name) {
  if (nines::platform::is_pipe_path(name.toStdString())) return buffer_pipe(name);
  if (QFileInfo::exists(name) || name.contains('/')) return name;
  const std::string library_file = nines::library_topology_path(name.toStdString());
  return library_file.empty() ? name : QString::fromStdString(library_file);
}

/// Writes the handout and the teacher's notes of a lesson. An empty output path skips that sheet.
void write_lesson_sheets(const QString& lesson_path, const QString& handout_path,
                         const QString& notes_path, nines::report::Overwrite overwrite) {
  if (is_configuration_path(lesson_path))
    throw std::runtime_error(lesson_path.toStdString() + " is a configuration, not a lesson");
  const nines::Lesson lesson = nines::read_lesson(lesson_path.toStdString());
  if (handout_path == notes_path)
    throw nines::report::UsageError("--handout and --notes name the same file");
  for (const auto& [path, kind] : {std::pair(handout_path, nines::report::kHandout),
                                   std::pair(notes_path, nines::report::kTeacherNotes)}) {
    if (path.isEmpty()) continue;
    nines::report::check_output(path.toStdString(), with_format_of_sheet(kind, path), overwrite,
                                nines::input_paths_of(lesson));
  }
  const nines::report::Language language = nines::report::detect_language(lesson);
  QTranslator diagram_translator;
  if (language == nines::report::Language::korean &&
      diagram_translator.load(":/translations/nines_ko"))
    QApplication::installTranslator(&diagram_translator);
  const std::atomic<bool> never_cancelled{false};
  if (!handout_path.isEmpty()) {
    save_lesson_sheet(lesson, nines::report::make_handout(lesson, language), handout_path,
                      nines::report::kHandout);
  }
  if (!notes_path.isEmpty()) {
    save_lesson_sheet(lesson, nines::report::make_teacher_notes(lesson, language, never_cancelled),
                      notes_path, nines::report::kTeacherNotes);
  }
}

int run_without_window(int& argc, char** argv, const std::function<void()>& work) {
  if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
    qputenv("QT_QPA_PLATFORM", nines::platform::windowless_qt_plugin());
  const QApplication app(argc, argv);
  QApplication::setStyle("Fusion");
  try {
    work();
    return 0;
  } catch (const nines::report::UsageError& error) {
    std::fprintf(stderr, "nines-gui: %s\n", error.what());
    return kUsageExitCode;
  } catch (const std::exception& error) {
    std::fprintf(stderr, "nines-gui: %s\n", error.what());
    return kBadInputExitCode;
  }
}

int run_main_window(int& argc, char** argv, QStringList files) {
  try {
    for (QString& file : files) file = resolve_input_path(file);
  } catch (const std::exception& error) {
    std::fprintf(stderr, "nines-gui: %s\n", error.what());
    return kBadInputExitCode;
  }
  // Qt would abort, and advise reinstalling.
  if (!nines::platform::has_display() && qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM")) {
    std::fputs("nines-gui: there is no display; start it on a desktop, or over `ssh -X`\n", stderr);
    return kUsageExitCode;
  }
  QApplication app(argc, argv);
  QApplication::setOrganizationName("nines");
  QApplication::setApplicationName("nines-gui");
  QApplication::setApplicationVersion(QString::fromStdString(nines::version()));
  QApplication::setDesktopFileName("nines-gui");
  QApplication::setWindowIcon(QIcon(":/icons/nines.png"));
  if (!QFontMetrics(QApplication::font()).inFontUcs4(0xAC00)) {
    std::fprintf(stderr, "nines-gui: no Korean font found; install fonts-noto-cjk for Korean\n");
  }
  MainWindow window;
  window.show();
  const bool recovered = window.files().offer_crash_recovery();
  // A recovered document takes precedence over the start page and the FILE arguments.
  if (!recovered)
    files.isEmpty() ? window.workspace().show_start_page() : void(window.files().open_files(files));
  return QApplication::exec();
}

}  // namespace

int main(int argc, char** argv) {
  nines::platform::prepare_standard_streams();
  // Parse options before creating the QApplication, so that --help and --export need no display.
  QCommandLineParser parser;
  parser.setApplicationDescription(
      "Draw, simulate and inspect high-availability topologies.\n\nExamples:\n  nines-gui "
      "online-shop\n"
      "  nines-gui manifests/ nodes.json\n"
      "  nines-gui --export shop.yaml --charts charts");
  parser.addPositionalArgument("FILE",
                               "Topology file, library topology name or lesson file; or the files "
                               "and folders of a configuration to import.",
                               "[FILE…]");
  const QCommandLineOption help({"h", "help"}, "Show this help.");
  const QCommandLineOption version({"v", "version"}, "Show the version.");
  const QCommandLineOption export_option(
      "export", "Simulate FILE and save its charts without opening a window.", "FILE");
  const QCommandLineOption charts("charts", "With --export: output directory.", "DIR");
  const QCommandLineOption dark("dark", "With --export: use the dark theme.");
  const QCommandLineOption handout(
      "handout", "Save the handout for the lesson FILE, as PDF or HTML.", "OUTPUT");
  const QCommandLineOption notes("notes", "Save the teacher's notes for the lesson FILE.",
                                 "OUTPUT");
  const QCommandLineOption force("force", "Replace output files that were edited or are your own.");
  parser.addOptions({help, version, export_option, charts, dark, handout, notes, force});
  QStringList arguments;
  for (int i = 0; i < argc; ++i) arguments << QString::fromLocal8Bit(argv[i]);
  if (!parser.parse(arguments)) {
    std::fprintf(stderr, "nines-gui: %s\n", qPrintable(parser.errorText()));
    return kUsageExitCode;
  }
  if (parser.isSet(help)) {
    std::printf("%s", qPrintable(parser.helpText().replace("<executable_name>", "nines-gui")));
    return 0;
  }
  if (parser.isSet(version)) {
    std::printf("nines-gui %s, Qt %s\n", nines::version_with_commit().c_str(), qVersion());
    return 0;
  }
  if (parser.isSet(export_option) != parser.isSet(charts)) {
    std::fprintf(stderr, "nines-gui: --export FILE and --charts DIR must be used together\n");
    return kUsageExitCode;
  }
  const bool writes_sheets = parser.isSet(handout) || parser.isSet(notes);
  if (writes_sheets && parser.positionalArguments().size() != 1) {
    std::fprintf(stderr, "nines-gui: --handout and --notes require a lesson file\n");
    return kUsageExitCode;
  }
  if (parser.isSet(export_option) || writes_sheets) {
    const auto overwrite = parser.isSet(force) ? nines::report::Overwrite::forced
                                               : nines::report::Overwrite::own_output;
    return run_without_window(argc, argv, [&] {
      if (writes_sheets) {
        write_lesson_sheets(parser.positionalArguments().front(), parser.value(handout),
                            parser.value(notes), overwrite);
      }
      if (!parser.isSet(export_option)) return;
      simulate_and_export_charts(resolve_input_path(parser.value(export_option)),
                                 parser.value(charts),
                                 parser.isSet(dark) ? dark_theme() : light_theme(), overwrite);
    });
  }
  return run_main_window(argc, argv, parser.positionalArguments());
}
