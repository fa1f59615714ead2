// The list of components, templates and domains that the user can drag or add to the canvas.
#pragma once

#include <QListWidget>

#include "gui/style/retranslator.hpp"

namespace nines::gui {

class Palette final : public QListWidget {
  Q_OBJECT
 public:
  static constexpr int kIconOnlyWidth = 48;
  Palette();

 Q_SIGNALS:
  /// Emitted on Enter or a click. `kind` is an argument for
  /// `CanvasView::add_palette_entry_to_design`.
  void add_requested(const QString& kind);

 protected:
  QMimeData* mimeData(const QList<QListWidgetItem*>& items) const override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  void choose(const QListWidgetItem* item);
  void populate();
  Retranslator retranslator_{*this};
  bool shows_all_component_kinds_ = false;
};

}  // namespace nines::gui
