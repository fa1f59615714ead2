// What can be put on the canvas: dragged there, or added by Enter or a double click.
#pragma once

#include <QListWidget>

namespace nines::gui {

class Palette final : public QListWidget {
  Q_OBJECT
 public:
  /// At this width it shows its icons alone.
  static constexpr int kNarrow = 48;
  Palette();

 Q_SIGNALS:
  /// A kind of component, a ready-made part or a rack, as `CanvasView::add` calls it.
  void asked(const QString& kind);

 protected:
  QMimeData* mimeData(const QList<QListWidgetItem*>& items) const override;
  void changeEvent(QEvent* event) override;

 private:
  void fill();
  bool has_all_ = false;
};

}  // namespace nines::gui
