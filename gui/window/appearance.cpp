#include "gui/window/appearance.hpp"

#include <algorithm>

#include <QApplication>
#include <QLibraryInfo>
#include <QToolTip>

namespace nines::gui {

Appearance::Appearance(QWidget& window, QSettings& settings, Workspace& workspace,
                       StatusBar& status_bar)
    : window_(window), settings_(settings), workspace_(workspace), status_bar_(status_bar) {
  connect(&workspace_, &Workspace::text_scale_changed, this,
          [this] { set_text_size_percent(text_size_percent_); });
}

void Appearance::restore() {
  set_dark_theme(settings_.value("dark", false).toBool());
  set_reduces_motion(settings_.value("reduce-motion", false).toBool());
  set_text_size_percent(settings_.value("text-size", 100).toInt());
  const QString saved = settings_.value("language").toString();
  const QString of_system = QLocale::system().language() == QLocale::Korean ? "ko" : "en";
  install_translators(saved.isEmpty() ? of_system : saved);
}

void Appearance::set_language(const QString& language) {
  settings_.setValue("language", language);
  install_translators(language);
}

void Appearance::install_translators(const QString& language) {
  language_ = language;
  for (QTranslator& translator : translators_) qApp->removeTranslator(&translator);

  const QStringList files{":/translations/nines_",
                          QLibraryInfo::path(QLibraryInfo::TranslationsPath) + "/qtbase_"};
  for (int i = 0; i < files.size() && language != "en"; ++i) {
    QTranslator& translator = translators_[static_cast<std::size_t>(i)];
    if (translator.load(files[i] + language)) qApp->installTranslator(&translator);
  }
  Q_EMIT changed();
}

void Appearance::set_dark_theme(bool dark) {
  is_dark_ = dark;
  settings_.setValue("dark", dark);
  Q_EMIT changed();
  const Theme theme = dark ? dark_theme() : light_theme();
  // Use a palette: a style sheet would stop widgets from inheriting the font size.
  qApp->setPalette(palette_of(theme));
  QToolTip::setPalette(palette_of(theme));
  Q_EMIT theme_changed(theme);
  notify_appearance_changed(window_);
  workspace_.design.set_theme(theme);
}

void Appearance::set_reduces_motion(bool reduces) {
  workspace_.design.break_it.reduces_motion = reduces;
  settings_.setValue("reduce-motion", reduces);
  Q_EMIT changed();
}

void Appearance::set_text_size_percent(int percent) {
  constexpr double kMinPresentationTextScale = 1.5;
  text_size_percent_ = percent;
  settings_.setValue("text-size", percent);
  Q_EMIT changed();
  set_text_scale(
      std::max(percent / 100.0, workspace_.panels.is_presenting ? kMinPresentationTextScale : 1.0));
  status_bar_.apply_text_scale();
  Q_EMIT workspace_.view_changed();
  notify_appearance_changed(window_);
  workspace_.panels.resize_panels();
  workspace_.design.canvas.refit_if_auto_fit();
  QFont font = workspace_.design.editor.font();
  font.setPixelSize(scaled_px(12));
  workspace_.design.editor.setFont(font);
}

}  // namespace nines::gui
