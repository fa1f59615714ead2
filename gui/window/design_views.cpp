#include "gui/window/design_views.hpp"

#include <algorithm>

#include <QInputDialog>

#include "gui/style/formatting.hpp"
#include "topologies/editing/range_edits.hpp"

namespace nines::gui {

DesignViews::DesignViews(Document& document)
    : relation_picker(document),
      problems(document, relation_picker),
      scene(*new CanvasScene(document, this)),
      canvas(*new CanvasView(document, scene, relation_picker)),
      editor(*new YamlEditor(document)),
      property_sheet(*new PropertySheet(document)),
      short_form(*new ShortPropertyForm(document)),
      break_it(document),
      break_it_overlay(break_it, document, scene, canvas),
      break_it_input(break_it, break_it_overlay, scene, canvas),
      palette(*new Palette),
      next_step_bar(*new NextStepBar(document, problems, relation_picker)),
      problems_table(document, problems),
      outline(document),
      document_(document) {
  ask_name = [this](const QString& title, const QString& initial_name) {
    bool accepted = false;
    const QString name = QInputDialog::getText(canvas.window(), title, tr("Name:"),
                                               QLineEdit::Normal, initial_name, &accepted);
    return accepted ? name.trimmed() : QString();
  };
  connect_selection();
  connect(&document_, &Document::edit_rejected, this, [this](const QString& description) {
    Q_EMIT status_message(
        tr("%1: cannot apply this edit automatically. Make it in the YAML tab.").arg(description));
  });
  connect(&canvas, &CanvasView::rename_requested, this, &DesignViews::prompt_rename);
  connect(&canvas, &CanvasView::name_edited, this, &DesignViews::rename);
  connect(&property_sheet, &PropertySheet::rename_requested, this, &DesignViews::prompt_rename);
  connect(&outline, &Outline::element_activated, this, &DesignViews::prompt_rename);
  connect(&palette, &Palette::add_requested, this, [this](const QString& kind) {
    const std::string added = to_utf8(canvas.add_palette_entry_to_design(kind));
    const LoadResult& design = document_.load_result();
    // A part that no request needs yet is asked about at once.
    for (const Diagnostic& warning : design.warnings) {
      if (!design.topology || warning.kind != DiagnosticKind::unused_entry ||
          !warning.message.mentions(added))
        continue;
      return relation_picker.offer(list_places_for(*design.topology, added), canvas,
                                   canvas.mapToGlobal(canvas.rect().center()));
    }
  });
  connect(&short_form, &ShortPropertyForm::clone_requested, &canvas,
          &CanvasView::clone_selected_for_redundancy);
  // F2 and Delete go on working after a click on the bar.
  connect(next_step_bar.button(), &QPushButton::clicked, this, [this] {
    if (next_step_bar.button()->hasFocus()) canvas.setFocus();
  });
}

void DesignViews::connect_selection() {
  connect(&document_, &Document::opened, this, [this] {
    scene.clearSelection();
    show_selection({});
  });
  connect(&scene, &CanvasScene::selection_changed, this, &DesignViews::show_selection);
  connect(&short_form, &ShortPropertyForm::selection_requested, this, [this](const QString& name) {
    scene.select({name});
    show_selection({name});  // the diagram may have collapsed the element
  });
  connect(&outline, &Outline::element_selected, this, [this](const QString& name) {
    canvas.select_and_show(name);
    show_selection({name});
  });
  connect(&problems, &Problems::show_in_text_requested, this, &DesignViews::go_to_problem);
  connect(&problems, &Problems::show_field_requested, this, &DesignViews::go_to_field);
  connect(&problems_table.table, &QTableWidget::cellActivated, this,
          [this](int row) { go_to_problem(static_cast<std::size_t>(row)); });
  connect(&next_step_bar, &NextStepBar::review_failure_rates_requested, this,
          &DesignViews::go_to_failure_rates);
}

void DesignViews::show_selection(const QStringList& names) {
  property_sheet.set_selection(names);
  short_form.set_selection(names);
  if (names.size() == 1) outline.show_element(names.front());
}

void DesignViews::set_theme(const Theme& theme) {
  scene.set_theme(theme);
  problems_table.update();
  outline.update();
}

void DesignViews::retranslate() {
  canvas.setAccessibleName(tr("Canvas; the Outline panel shows the same content as a table"));
  problems_table.retranslate();
  outline.retranslate();
}

void DesignViews::go_to_problem(std::size_t problem_index) {
  if (problem_index >= problems.diagnostics().size()) return;
  const SourceSpan span = problems.diagnostics()[problem_index].span;
  Q_EMIT side_tab_requested(SideTab::text);
  editor.select_span(span);
  const KeyPath path = key_path_at(document_.load_result().root, span.begin);
  if (path.size() > 1) {
    const QString name = (path[0] == "domains" ? "domain:" : "") + to_qstring(path[1]);
    scene.select({name});
    property_sheet.show_element(name);
  }
  editor.setFocus();
}

/// Shows the value at `path` in the short form if that has a field for it, else in All properties.
void DesignViews::go_to_field(const KeyPath& path) {
  const std::vector<std::string> names = members_of(path[1]);
  const std::string name =
      (path[0] == "domains" ? "domain:" : "") + (names.empty() ? path[1] : names.front());
  const auto location = locate_entry(document_.load_result().root, name);
  const QStringList selection =
      location && location->section == path[0] ? QStringList{to_qstring(name)} : QStringList{};
  scene.select(selection);
  show_selection(selection);
  Q_EMIT side_tab_requested(SideTab::brief);
  if (short_form.focus_field(path)) return;
  Q_EMIT side_tab_requested(SideTab::properties);
  property_sheet.focus_row_of(path);
}

void DesignViews::go_to_failure_rates() {
  const auto& components = document_.displayed_topology().components;
  const auto can_fail = [](const auto& c) {
    return c.is_network_node() && !c.failure_modes().empty();
  };
  // Pods fail far more often than their nodes.
  auto server = std::ranges::find_if(
      components, [&](const auto& c) { return can_fail(c) && !c.candidate_hosts.empty(); });
  if (server == components.end()) server = std::ranges::find_if(components, can_fail);
  if (server != components.end()) canvas.select_and_show(to_qstring(server->name));
  Q_EMIT side_tab_requested(SideTab::brief);
}

void DesignViews::prompt_rename(const QString& name) {
  if (!locate_entry(document_.load_result().root, name.toStdString())) return;
  const QString bare_name = QString(name).remove("domain:");
  rename(name, ask_name(tr("Rename %1").arg(bare_name), bare_name));
}

void DesignViews::rename(const QString& name, QString new_name) {
  const QString bare_name = QString(name).remove("domain:");
  if (new_name.isEmpty() || new_name == bare_name) return;
  new_name.replace(' ', '-');
  const Message error =
      validation_error_for_new_name(document_.load_result().root, new_name.toStdString());
  if (!error.empty()) {
    Q_EMIT status_message(translate_message(error));
    return;
  }
  const bool renamed = document_.apply_edit(
      tr("Rename %1 to %2").arg(bare_name, new_name), [&](EditableDocument& edit) {
        return rename_element(edit, name.toStdString(), new_name.toStdString());
      });
  if (!renamed) return;
  const QString qualified_name = (name.startsWith("domain:") ? "domain:" : "") + new_name;
  scene.select({qualified_name});
  property_sheet.show_element(qualified_name);
}

}  // namespace nines::gui
