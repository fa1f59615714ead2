// `ShortPropertyForm`: writes what is typed into a field, and keeps it in view while it is wrong.
#include <array>
#include <utility>

#include "engine/base/lists.hpp"
#include "gui/document/problem_text.hpp"
#include "gui/forms/short_property_form.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/typed_values.hpp"
#include "models/mechanisms/failures/failure_modes.hpp"
#include "topologies/editing/operations/cited_values.hpp"
#include "topologies/editing/operations/default_settings.hpp"
#include "topologies/language/quantity.hpp"

namespace nines::gui {
namespace {

/// The MTTF column may show an AFR, yet a duration typed into it means an MTTF, and the reverse.
std::string key_for_value(const KeyPath& path, const std::string& value) {
  const std::string& key = path.back();
  if (path.size() != 5 || path[2] != "failures") return key;
  if (key == "mttf" && value.ends_with('%')) return "afr";
  if (!parse_quantity(value, Dimension::duration).value) return key;
  if (key == "repair_rate") return "mttr";
  return contains(std::array{"afr", "fit", "failure_rate", "reliability", "unreliability",
                             "availability", "unavailability"},
                  key)
             ? "mttf"
             : key;
}

}  // namespace

void ShortPropertyForm::commit_field(QLineEdit& field, const KeyPath& path,
                                     const ValueWriter& write) {
  if (!field.isModified()) return;
  field.setModified(false);
  const QString typed = field.text().trimmed();
  const QString name = field.accessibleName();
  const std::string value = contains(path, "cost") ? to_utf8(typed) : in_file_notation(typed);
  const bool was_refused = refused_values_.erase(path) > 0;
  refusal_.clear();
  if (write) {
    apply_form_edit(tr("Set %1").arg(name),
                    [&](EditableDocument& edit) { return write(edit, value); });
  } else {
    write_value(path, name, value);
  }
  if (!refusal_.isEmpty()) refused_values_[path] = {typed, refusal_};
  if (was_refused || !refusal_.isEmpty()) rebuild();
}

bool ShortPropertyForm::refuse(const QString& problem) {
  refusal_ = problem;
  return true;
}

bool ShortPropertyForm::edit_selected_entries(EditableDocument& edit, KeyPath path,
                                              const std::function<bool(const KeyPath&)>& write) {
  if (const std::vector<std::string> members = members_sharing(path); !members.empty()) {
    return edit_entries_of(edit, members, [&](KeyPath entry) {
      entry.insert(entry.end(), path.begin() + 2, path.end());
      return write(entry);
    });
  }
  const std::string element = to_utf8(selected_names_.value(0));
  if (!edits_all_in_name_range_ && split_from_name_range(edit, element))
    path[1] = to_utf8(display_name(element));
  return write(path);
}

void ShortPropertyForm::write_value(const KeyPath& path, const QString& name,
                                    const std::string& value) {
  if (key_for_value(path, value) == "afr" &&
      parse_quantity(value, Dimension::fraction).value > kMaxPlausibleAfr) {
    refuse(tr("“%1” would be the chance of a failure within a year. Type an availability into its "
              "own field, or a time such as 3y here.")
               .arg(to_qstring(value)));
    return;
  }
  apply_form_edit(tr("Set %1").arg(name), [&](EditableDocument& edit) {
    return edit_selected_entries(edit, path, [&](const KeyPath& shown) {
      KeyPath written = shown;
      written.back() = key_for_value(shown, value);
      // A mean that is typed over a distribution must not become a fixed time.
      const YamlValue* const old = edit.find(shown);
      if (shown.size() == 5 && shown.back().starts_with("time_to_") &&
          parse_quantity(value, Dimension::duration).value &&
          (old == nullptr || old->text.contains('(')))
        written.back() = shown.back() == "time_to_repair" ? "mttr" : "mttf";
      return write_typed_value(edit, written, value) &&
             (written == shown || erase_value_and_citation(edit, shown));
    });
  });
}

std::optional<ShortPropertyForm::WrongValue> ShortPropertyForm::wrong_value_at(
    const KeyPath& path) const {
  if (refused_values_.contains(path)) return refused_values_.at(path);
  const LoadResult& design = document_.load_result();
  if (design.errors.empty()) return std::nullopt;
  for (KeyPath field_path : paths_of_field(path)) {
    if (const auto entry = locate_entry(design.root, field_path[1]);
        entry && entry->section == field_path[0])
      field_path[1] = entry->key;
    const YamlValue* const value = find_node(design.root, field_path);
    if (value == nullptr || value->kind != YamlValue::Kind::scalar) continue;
    for (const Diagnostic& error : design.errors) {
      if (error.span.begin < value->span.begin || error.span.begin >= value->span.end) continue;
      const QString hint = problem_hint(design, error);
      return WrongValue{to_qstring(value->text),
                        problem_message(design, error) + (hint.isEmpty() ? "" : "\n" + hint)};
    }
  }
  return std::nullopt;
}

void ShortPropertyForm::add_problem_note() {
  add_note(std::exchange(problems_of_row_, {}).join('\n'), &Theme::bad);
}

}  // namespace nines::gui
