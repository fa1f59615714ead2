// Plan: the cheapest design that meets the objectives, and the page that defends it.
#pragma once

#include <QLabel>
#include <QPushButton>

#include "gui/plan/plan_form.hpp"
#include "gui/style/poster.hpp"
#include "gui/work/task.hpp"
#include "studies/purchase/purchase.hpp"

namespace nines::gui {

class PlanPage final : public QWidget {
  Q_OBJECT
 public:
  explicit PlanPage(Document& document);
  ~PlanPage() override;

  /// A study file takes the place of the form; empty: the form is back.
  void use_study(const QString& path);
  void start();
  bool running() const { return task_.running(); }
  const Purchase* purchase() const { return purchase_.get(); }
  const Poster& poster() const { return poster_->poster(); }

  // Both throw std::runtime_error.
  void save_report(const QString& path) const;
  void save_study(const QString& path) const;

 Q_SIGNALS:
  void say(const QString& text);
  /// One design of the plan is wanted as a drawing.
  void design_asked(const QString& yaml, const QString& name);

 protected:
  void changeEvent(QEvent* event) override;
  void showEvent(QShowEvent* event) override;

 private:
  QWidget* make_side();
  QLayout* make_bar();
  /// What makes the study, on any thread.
  std::function<LoadedStudy()> study_maker() const;
  void show_progress(PurchaseWork::Stage stage, double share);
  void show_answer();
  void list_designs();
  void draw_design();
  void save(const QString& title, const QString& file,
            void (PlanPage::*write)(const QString&) const);

  Document& document_;
  Texts texts_;
  QString study_path_;
  std::shared_ptr<const LoadedStudy> study_;  ///< of the purchase
  std::shared_ptr<const Purchase> purchase_;
  std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>();
  bool is_old_ = false;  ///< the design or the form has changed since the plan began
  QString progress_;
  QString problem_;

  PlanForm* form_;
  PosterView* poster_;
  QLabel* file_ = nullptr;
  QComboBox* designs_ = nullptr;
  QPushButton* start_ = nullptr;
  QPushButton* open_ = nullptr;
  QPushButton* keep_ = nullptr;
  QPushButton* draw_ = nullptr;
  QPushButton* report_ = nullptr;
  Task task_;  ///< last: its work ends before anything else goes
};

}  // namespace nines::gui
