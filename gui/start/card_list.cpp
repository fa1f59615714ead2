#include "gui/start/card_list.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include <QEvent>
#include <QResizeEvent>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace nines::gui {
namespace {

constexpr int kCardGap = kSpacing;      ///< to the right of each card and below it
constexpr int kCardPadding = kSpacing;  ///< between a card's frame and its contents
constexpr int kCardOverhead = kCardGap + 2 * kCardPadding;

bool is_card_index(const QModelIndex& index) { return index.flags().testFlag(Qt::ItemIsEnabled); }

}  // namespace

class CardList::Delegate final : public QStyledItemDelegate {
 public:
  explicit Delegate(CardList& list) : QStyledItemDelegate(&list), list_(list) {}

  void paint(QPainter* painter, const QStyleOptionViewItem& option,
             const QModelIndex& index) const override {
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->translate(option.rect.topLeft());
    painter->scale(text_scale(), text_scale());
    if (is_card_index(index)) {
      paint_frame(*painter, option);
      painter->translate(kCardPadding, kCardPadding);
    }
    list_.lay_out_item(index, option.rect.width(), Pass::paint).paint(*painter);
    painter->restore();
  }

 private:
  void paint_frame(QPainter& painter, const QStyleOptionViewItem& option) const {
    const Theme& theme = theme_of(list_.palette());
    const bool has_focus = option.state.testFlag(QStyle::State_HasFocus);
    const bool is_chosen = has_focus || option.state.testFlag(QStyle::State_Selected);
    const bool is_hovered = option.state.testFlag(QStyle::State_MouseOver);
    painter.setPen(QPen(is_chosen || is_hovered ? theme.accent : theme.divider, is_chosen ? 2 : 1));
    painter.setBrush(has_focus ? theme.accent_fill : theme.panel_background);
    const double inset = painter.pen().widthF() / 2;
    const QRectF box({}, QSizeF(option.rect.size()) / text_scale() - QSizeF(kCardGap, kCardGap));
    painter.drawRoundedRect(box.adjusted(inset, inset, -inset, -inset), kCornerRadius,
                            kCornerRadius);
  }

  CardList& list_;
};

CardList::CardList(int min_card_width, CardLayoutCallback layout_callback)
    : min_card_width_(min_card_width), layout_callback_(std::move(layout_callback)) {
  setItemDelegate(new Delegate(*this));
  setFlow(QListView::LeftToRight);
  setWrapping(true);
  setResizeMode(QListView::Adjust);
  setFrameShape(QFrame::NoFrame);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
  verticalScrollBar()->setSingleStep(4 * kSpacing);
  viewport()->setAttribute(Qt::WA_Hover);
}

void CardList::add_heading(const QString& text) {
  (new QListWidgetItem(text, this))->setFlags(Qt::NoItemFlags);
}

PaintedPage CardList::lay_out_item(const QModelIndex& index, int item_width, Pass pass) const {
  PaintedPage page(theme_of(palette()), std::max(24.0, item_width / text_scale() - kCardOverhead));
  if (is_card_index(index)) {
    layout_callback_(page, index, pass);
  } else {
    page.add_text(index.data().toString(), {FontSize::large, &Theme::text, FontWeight::bold},
                  {0, kSpacing / 2.0}, page.width());
  }
  return page;
}

/// Gives all cards the same width, and the cards of a grid row the height of the tallest.
void CardList::arrange_cards() {
  // QListView leaves room for the scroll bar whether or not it is shown.
  const int row_width =
      maximumViewportSize().width() - verticalScrollBar()->sizeHint().width() - kSpacing / 2;
  const int columns = std::max(1, row_width / scaled_px(min_card_width_ + kCardOverhead));
  for (int first = 0, end = 0; first < count(); first = end) {
    const int item_width = is_card(first) ? row_width / columns : row_width;
    end = first + 1;
    while (is_card(first) && is_card(end) && end < first + columns) ++end;
    double content_height = 0.0;
    for (int i = first; i < end; ++i) {
      content_height = std::max(
          content_height, lay_out_item(model()->index(i, 0), item_width, Pass::measure).height());
    }
    const int item_height = scaled_px(static_cast<int>(std::ceil(content_height)) +
                                      (is_card(first) ? kCardOverhead : kSpacing / 2));
    for (int i = first; i < end; ++i) item(i)->setSizeHint({item_width, item_height});
  }
  doItemsLayout();
}

bool CardList::is_card(int row) const {
  return row >= 0 && row < count() && is_card_index(model()->index(row, 0));
}

int CardList::next_card(int row, int step, int fallback) const {
  for (int i = row + step; i >= 0 && i < count(); i += step) {
    if (is_card(i)) return i;
  }
  return fallback;
}

int CardList::card_in_next_grid_row(int row, int step) const {
  const auto corner = [this](int i) { return visualItemRect(item(i)).topLeft(); };
  const auto distance = [&](int i) { return std::abs(corner(i).x() - corner(row).x()); };
  int nearest = row;
  for (int i = next_card(row, step, -1); i >= 0; i = next_card(i, step, -1)) {
    if (corner(i).y() == corner(row).y()) continue;
    if (nearest != row && corner(i).y() != corner(nearest).y()) break;
    if (nearest == row || distance(i) < distance(nearest)) nearest = i;
  }
  return nearest;
}

/// QListView would stop at the end of a grid row, skip short rows, and get stuck at headings.
QModelIndex CardList::moveCursor(CursorAction action, Qt::KeyboardModifiers /*modifiers*/) {
  const int from = currentRow();
  const bool is_backwards =
      action == MoveLeft || action == MovePrevious || action == MoveUp || action == MovePageUp;
  const int step = is_backwards ? -1 : 1;
  int to = from;
  if (from < 0 || action == MoveHome) {
    to = next_card(-1, 1, from);
  } else if (action == MoveEnd) {
    to = next_card(count(), -1, from);
  } else if (action == MoveUp || action == MoveDown) {
    to = card_in_next_grid_row(from, step);
  } else if (action == MovePageUp || action == MovePageDown) {
    const int rows_per_page = viewport()->height() / std::max(1, item(from)->sizeHint().height());
    for (int i = 0; i < std::max(1, rows_per_page); ++i) to = card_in_next_grid_row(to, step);
  } else {
    to = next_card(from, step, from);
  }
  return model()->index(to, 0);
}

/// Scrolls a heading into view when the keyboard reaches the first grid row below it.
void CardList::currentChanged(const QModelIndex& current, const QModelIndex& previous) {
  if (current.isValid() && hasAutoScroll()) {
    int above = current.row();
    while (is_card(above) && visualItemRect(item(above)).top() == visualRect(current).top())
      --above;
    if (above >= 0 && !is_card(above)) scrollToItem(item(above));
  }
  QListWidget::currentChanged(current, previous);
}

void CardList::resizeEvent(QResizeEvent* event) {
  QListWidget::resizeEvent(event);
  if (event->size().width() != event->oldSize().width()) arrange_cards();
}

void CardList::changeEvent(QEvent* event) {
  QListWidget::changeEvent(event);
  if (event->type() == QEvent::FontChange) arrange_cards();
}

}  // namespace nines::gui
