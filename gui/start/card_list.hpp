// A list whose items are cards in a grid, optionally grouped under headings.
#pragma once

#include <functional>

#include <QListWidget>

#include "gui/style/painted_page.hpp"

namespace nines::gui {

class CardList final : public QListWidget {
 public:
  /// `measure` asks only for a card's height. It is used for all cards, visible or not.
  enum class Pass : unsigned char { measure, paint };
  using CardLayoutCallback = std::function<void(PaintedPage&, const QModelIndex&, Pass)>;

  /// `min_card_width` is that of a card's contents, in pixels at a text scale of 100 %.
  CardList(int min_card_width, CardLayoutCallback layout_callback);
  /// Adds a heading, which begins a new row and cannot be selected.
  void add_heading(const QString& text);
  /// Fits the cards to the list's width. Call this after adding items.
  void arrange_cards();

 protected:
  QModelIndex moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) override;
  void resizeEvent(QResizeEvent* event) override;
  void changeEvent(QEvent* event) override;
  void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;

 private:
  class Delegate;
  PaintedPage lay_out_item(const QModelIndex& index, int item_width, Pass pass) const;
  bool is_card(int row) const;
  /// Returns the first card after `row` in the direction `step` (1 or -1), or `fallback`.
  int next_card(int row, int step, int fallback) const;
  /// Returns the nearest card in the grid row above (`step` -1) or below (1), or `row` itself.
  int card_in_next_grid_row(int row, int step) const;

  int min_card_width_;
  CardLayoutCallback layout_callback_;
};

}  // namespace nines::gui
