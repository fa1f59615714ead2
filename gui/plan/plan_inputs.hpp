// The left side of the Plan page: the tables of the purchase, and the fields of its rules.
#pragma once

#include <QGridLayout>
#include <QLineEdit>
#include <QScrollArea>

#include "gui/plan/sheet_table.hpp"

namespace nines::gui {

class PlanInputs final : public QScrollArea {
  Q_OBJECT

 public:
  explicit PlanInputs(Document& document);

  void commit_pending_edit();
  /// True while a cell or field shows text that the design does not have.
  bool has_rejected_text() const;
  /// Sets a rule, such as "objectives.budget", as if it had been typed.
  void set_rule(const std::string& id, const QString& typed);

 Q_SIGNALS:
  void rejections_changed();
  void study_requested();

 protected:
  void showEvent(QShowEvent* event) override;
  /// Escape gives up what was typed into the rules and not accepted.
  void keyPressEvent(QKeyEvent* event) override;
  void changeEvent(QEvent* event) override;

 private:
  QString edit_sheets(const QString& description, const std::function<QString(SheetEditor&)>& edit);
  void update_view();
  void update_rules(const Sheet& rules);
  void add_rule_fields(const Sheet& rules);
  void ask_for_amount();

  Document& document_;
  std::vector<std::string> extra_amounts_;
  std::vector<SheetTable*> tables_;  ///< by `SheetKind`
  ThemedLabel* hint_ = new ThemedLabel(FontSize::caption, FontWeight::normal, &Theme::muted_text);
  ThemedLabel* rules_title_ = new ThemedLabel(FontSize::large, FontWeight::bold);
  QGridLayout* rules_grid_ = new QGridLayout;
  bool had_rejected_text_ = false;
  QStringList rule_titles_;
  std::map<std::string, QLineEdit*> rule_fields_;
  std::map<std::string, QString> rule_errors_;
  ThemedLabel* rule_error_label_ =
      new ThemedLabel(FontSize::caption, FontWeight::normal, &Theme::warning);
  QPushButton* study_button_ = make_button(ButtonRole::link, "open-study");
};

}  // namespace nines::gui
