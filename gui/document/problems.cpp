#include "gui/document/problems.hpp"

#include <set>

#include <QRegularExpression>

#include "engine/base/lists.hpp"
#include "gui/document/problem_text.hpp"
#include "gui/style/formatting.hpp"
#include "topologies/editing/operations/next_step.hpp"

namespace nines::gui {

Problems::Problems(Document& document, RelationPicker& picker)
    : document_(document), picker_(picker) {
  connect(&document_, &Document::changed, this, &Problems::refresh);
}

void Problems::refresh() {
  constexpr std::size_t kMaxFixSearches = 12;  // each search parses the document several times
  fix_search_task_.cancel();
  fixes_.clear();
  answers_.clear();
  diagnostics_ = document_.load_result().errors_or_warnings();
  if (document_.text().find_first_not_of(" \n") == std::string::npos) diagnostics_.clear();
  if (is_required_before_simulating(suggest_next_step(document_.displayed_topology()))) {
    std::erase_if(diagnostics_,
                  [](const Diagnostic& d) { return d.kind == DiagnosticKind::missing_section; });
  }
  if (!diagnostics_.empty()) {
    fix_search_task_.start([this, loaded = document_.load_result(),
                            problems = diagnostics_](const std::atomic<bool>& cancelled) {
      std::vector<std::optional<QuickFix>> fixes;
      std::vector<RelationChoices> answers;
      for (const Diagnostic& problem : first_n(problems, kMaxFixSearches)) {
        if (cancelled) break;
        fixes.push_back(find_quick_fix(loaded, problem));
        answers.push_back(list_answers_to(loaded, problem));
      }
      return BackgroundTask::Completion([this, fixes, answers] {
        fixes_ = fixes;
        answers_ = answers;
        Q_EMIT changed();
      });
    });
  }
  Q_EMIT changed();
}

const QuickFix* Problems::fix_of(std::size_t problem_index) const {
  return problem_index < fixes_.size() && fixes_[problem_index] ? &*fixes_[problem_index] : nullptr;
}

RelationChoices Problems::answers_to(std::size_t problem_index) const {
  const QuickFix* const fix = fix_of(problem_index);
  if (problem_index >= answers_.size() ||
      (fix != nullptr && fix->kind == QuickFix::Kind::add_links))
    return {};
  return answers_[problem_index];
}

KeyPath Problems::field_path_of(std::size_t problem_index) const {
  static const std::set<std::string> kSectionsWithoutForm{"types", "costs", "layout", "source"};
  KeyPath path = key_path_at(document_.load_result().root, diagnostics_[problem_index].span.begin);
  return path.size() < 2 || kSectionsWithoutForm.contains(path[0]) ? KeyPath{} : path;
}

QString Problems::message(std::size_t problem_index) const {
  return problem_message(document_.load_result(), diagnostics_[problem_index]);
}

QString Problems::hint(std::size_t problem_index) const {
  const QuickFix* const fix = fix_of(problem_index);
  const Diagnostic& problem = diagnostics_[problem_index];
  const bool is_on_button =
      fix != nullptr && problem.hint.text == write_hint(fix->written_or_removed_text).text;
  return is_on_button ? QString() : problem_hint(document_.load_result(), problem);
}

QString Problems::fix_button_label(std::size_t problem_index) const {
  if (is_searching_for_fixes()) return {};
  if (!answers_to(problem_index).empty()) return tr("Where does it belong?");
  const QuickFix* const fix = fix_of(problem_index);
  if (fix == nullptr)
    return field_path_of(problem_index).empty() ? tr("Show in YAML") : tr("Show the field");
  return label_of(*fix);
}

QString Problems::label_of(const QuickFix& fix) const {
  if (!document_.is_valid_yaml()) return tr("Correct it");
  const auto shorten = [](const QString& text) {
    constexpr qsizetype kMaxLength = 32;
    return text.size() > kMaxLength ? text.left(kMaxLength) + "…" : text;
  };
  switch (fix.kind) {
    case QuickFix::Kind::set_value:
      break;
    case QuickFix::Kind::add_links:
      return tr("Add missing links");
    case QuickFix::Kind::spread_members:
      return tr("Spread over the hosts");
    case QuickFix::Kind::drop_failover:
      return tr("Remove failover");
    case QuickFix::Kind::remove_entry:
      return tr("Remove %1")
          .arg(shorten(locate_entry(document_.load_result().root, fix.written_or_removed_text)
                           ? to_qstring(fix.written_or_removed_text)
                           : field_label(fix.written_or_removed_text)));
  }
  static const QRegularExpression kKeyAndValue(R"(^([\w.-]+): (.*)$)");
  const QString written = to_qstring(fix.written_or_removed_text);
  const QRegularExpressionMatch match = kKeyAndValue.match(written);
  if (!match.hasMatch())
    return written.contains('{') ? tr("Correct it") : tr("Use %1").arg(shorten(written));
  const QString field = shorten(field_label(to_utf8(match.captured(1))));
  const bool is_nested = match.captured(2).contains(QRegularExpression(R"([{\[(])"));
  return is_nested ? tr("Fill in %1").arg(field)
                   : tr("Set %1 to %2").arg(field, shorten(match.captured(2)));
}

void Problems::apply_fix(std::size_t problem_index, QWidget& button) {
  if (problem_index >= diagnostics_.size()) return;
  const QuickFix* const fix = fix_of(problem_index);
  if (const RelationChoices answers = answers_to(problem_index); !answers.empty()) {
    QMenu* const menu = picker_.make_menu(answers, *button.window());
    if (fix != nullptr) {
      menu->addSeparator();
      menu->addAction(label_of(*fix).replace("&", "&&"), this,
                      [this, removal = *fix] { apply(removal); });
    }
    if (!menu->isEmpty()) return menu->popup(button.mapToGlobal(button.rect().bottomLeft()));
    delete menu;
  }
  if (fix != nullptr) return apply(*fix);
  const KeyPath path = field_path_of(problem_index);
  path.empty() ? Q_EMIT show_in_text_requested(problem_index) : Q_EMIT show_field_requested(path);
}

void Problems::apply(const QuickFix& fix) {
  document_.replace_text(label_of(fix), std::string(fix.fixed_document_text));
}

}  // namespace nines::gui
