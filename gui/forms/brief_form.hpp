// The few properties of the selected thing that people change most, and what breaks in it.
#pragma once

#include <QGridLayout>
#include <QScrollArea>

#include "gui/document/document.hpp"

namespace nines::gui {

class BriefForm final : public QScrollArea {
  Q_OBJECT
 public:
  explicit BriefForm(Document& document);
  /// Of nothing: the load and the objective. Of several: the first, if one entry writes them all.
  void show_things(const QStringList& names);
  /// What is in an open field goes into the document.
  void commit();
  void focus_first_field();

 Q_SIGNALS:
  void twin_asked();
  void what_if_asked(const QString& thing, QPoint global);

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  void rebuild();
  void show_form(QWidget* form);
  void replace_form(QWidget* form);
  void add_title(const QString& title, const QString& note);
  void add_wide(QWidget* widget, int above);
  void add_labelled(const QString& label, QWidget* field);
  /// `written`: the text in the file; `shown`: what is read while it is not edited.
  QWidget* make_field(const KeyPath& path, const QString& name, const QString& written,
                      const QString& shown = {});
  void add_value(const QString& label, const KeyPath& path, const Settings* settings,
                 const QString& example);
  void add_choice(const QString& label, const QStringList& names, const QString& chosen,
                  bool (*put)(DocumentEdit&, const std::string&, const std::string&));
  void add_service();
  void add_group(const TopologyGroup& group, const KeyPath& path);
  void add_component(std::size_t component, const WrittenAt& at);
  void add_failures(const TopologyComponent& component, const KeyPath& path);
  void write(KeyPath path, const QString& value);

  Document& document_;
  QStringList things_;
  bool applies_to_all_ = true;  ///< of a range
  bool is_old_ = true;
  QGridLayout* grid_ = nullptr;
};

}  // namespace nines::gui
