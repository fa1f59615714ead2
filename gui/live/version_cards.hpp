// The row of cards below the live figures: each version, with what it gained and cost.
#pragma once

#include <QListWidget>

#include "gui/live/estimator.hpp"
#include "gui/live/history.hpp"

namespace nines::gui {

class VersionCards final : public QListWidget {
  Q_OBJECT

 public:
  VersionCards(History& history, const Estimator& estimator);

  void update_cards();

 Q_SIGNALS:
  void version_chosen(int id);

 private:
  History& history_;
  const Estimator& estimator_;
};

}  // namespace nines::gui
