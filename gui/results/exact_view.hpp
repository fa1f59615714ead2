// The exact answer of the Markov chain, beside the simulated one.
#pragma once

#include <QPushButton>
#include <QTableWidget>

#include "gui/document/document.hpp"
#include "gui/results/answer.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {

class ExactView final : public QWidget {
  Q_OBJECT
 public:
  /// `simulated`: the result to compare with, if it is of the same topology.
  ExactView(Document& document, const Answer& simulated);
  void start();
  QString note() const { return note_->text(); }

 Q_SIGNALS:
  void say(const QString& text);

 protected:
  void changeEvent(QEvent* event) override;

 private:
  void show_exact();

  Document& document_;
  const Answer& simulated_;
  Task solver_;
  std::shared_ptr<const Exact> exact_;
  QPushButton* solve_;
  Caption* note_;
  QTableWidget* table_;
};

}  // namespace nines::gui
