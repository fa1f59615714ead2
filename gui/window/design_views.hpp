// The views of the design page. All show the same document, and follow one selection.
#pragma once

#include "gui/break_it/canvas_input.hpp"
#include "gui/break_it/situation_panel.hpp"
#include "gui/break_it/time_panel.hpp"
#include "gui/canvas/canvas.hpp"
#include "gui/canvas/next_step_bar.hpp"
#include "gui/canvas/palette.hpp"
#include "gui/document/editor.hpp"
#include "gui/forms/property_sheet.hpp"
#include "gui/forms/short_property_form.hpp"
#include "gui/window/tables.hpp"

namespace nines::gui {

enum class SideTab : unsigned char { brief, properties, text };

/// Creates the widgets, but does not own them: `PanelLayout` puts them into the window.
class DesignViews final : public QObject {
  Q_OBJECT
 public:
  explicit DesignViews(Document& document);

  void go_to_problem(std::size_t problem_index);
  void prompt_rename(const QString& name);
  void set_theme(const Theme& theme);
  void retranslate();

  /// Prompts for a name; returns an empty string if cancelled. Tests replace this callback.
  std::function<QString(const QString& title, const QString& initial_name)> ask_name;

  // The views react to a change of the document in this order.
  RelationPicker relation_picker;
  Problems problems;
  CanvasScene& scene;
  CanvasView& canvas;
  YamlEditor& editor;
  PropertySheet& property_sheet;
  ShortPropertyForm& short_form;
  BreakIt break_it;
  CanvasOverlay break_it_overlay;
  CanvasInput break_it_input;
  BreakItBanner& break_it_banner = *new BreakItBanner(break_it);
  TimePanel& time_panel = *new TimePanel(break_it);
  SituationPanel& situation_panel = *new SituationPanel(break_it);
  Palette& palette;
  NextStepBar& next_step_bar;
  ProblemsTable problems_table;
  Outline outline;

 Q_SIGNALS:
  void status_message(const QString& text);
  void side_tab_requested(nines::gui::SideTab tab);

 private:
  void connect_selection();
  void show_selection(const QStringList& names);
  void go_to_field(const KeyPath& path);
  void go_to_failure_rates();
  void rename(const QString& name, QString new_name);

  Document& document_;
};

}  // namespace nines::gui
