// Turns clicks and keys on the canvas into failures and repairs while Break it is active.
#pragma once

#include <QMenu>

#include "gui/break_it/canvas_overlay.hpp"

namespace nines::gui {

class CanvasInput final : public QObject {
  Q_OBJECT
 public:
  CanvasInput(BreakIt& run, CanvasOverlay& overlay, CanvasScene& scene, CanvasView& view);

  /// Points out the element `name`, and calls `on_click` in place of failing it. Any other element
  /// fails as usual. An empty `name` ends that. Returns false if the element is not drawn.
  bool await_click(const QString& name, std::function<void()> on_click = {});
  /// Offers the failure modes, cables, partitions, surges and maintenance of an element.
  QMenu* make_context_menu(const QString& name);
  /// Cuts the fewest links between two domains. With no `other_domain`, isolates `domain`.
  void partition_network(const QString& domain, const QString& other_domain);

  /// While this returns true, clicks have no effect.
  std::function<bool()> is_locked = [] { return false; };

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  /// What can be clicked: a component, a stack of them, a cable or the title of a domain.
  struct Target {
    std::vector<std::size_t> components = {};
    QRectF box = {};
  };
  Target target_of(const QGraphicsItem* item) const;
  Target target_at(QPoint position) const;
  std::vector<Target> targets_in_reading_order() const;
  QRectF awaited_box() const;
  /// Returns the component that a click on `target` fails; nullopt if it repairs them all.
  std::optional<std::size_t> next_to_fail(const Target& target) const;
  QString describe_click(const Target& target) const;
  void click(const Target& target);
  void hover(QPoint position);
  bool handle_key(const QKeyEvent& event);
  void add_partition_actions(QMenu& menu, std::size_t domain);
  void add_disruption_actions(QMenu& menu, const std::string& name);

  BreakIt& run_;
  CanvasOverlay& overlay_;
  CanvasScene& scene_;
  CanvasView& view_;
  QString awaited_name_;
  std::function<void()> on_awaited_click_;
  std::optional<std::size_t> keyboard_position_;  ///< in `targets_in_reading_order`
};

/// Returns "Start flash-sale" for one of `list_disruptions`.
QString describe_start_of(const Cause& disruption);

}  // namespace nines::gui
