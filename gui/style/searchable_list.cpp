#include "gui/style/searchable_list.hpp"

#include <algorithm>

#include <QKeyEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QVBoxLayout>

namespace nines::gui {
namespace {

class SearchableList final : public QFrame {
 public:
  SearchableList(QWidget& parent, const QString& prompt, const QStringList& labels,
                 std::function<void(std::size_t)> on_chosen)
      : QFrame(&parent, Qt::Popup), on_chosen_(std::move(on_chosen)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setFrameShape(StyledPanel);
    auto* const search = new QLineEdit;
    search->setObjectName("list-search");
    search->setPlaceholderText(prompt);
    search->setAccessibleName(prompt);
    list_->setAccessibleName(prompt);
    list_->setUniformItemSizes(true);
    list_->addItems(labels);
    list_->setCurrentRow(0);
    list_->setFocusPolicy(Qt::NoFocus);
    auto* const column = new QVBoxLayout(this);
    column->addWidget(search);
    column->addWidget(list_);
    connect(search, &QLineEdit::textChanged, this, &SearchableList::narrow);
    connect(search, &QLineEdit::returnPressed, this, &SearchableList::choose);
    connect(list_, &QListWidget::itemClicked, this, &SearchableList::choose);
    search->setFocus();
  }

 protected:
  void keyPressEvent(QKeyEvent* event) override {
    const int step = event->key() == Qt::Key_Down ? 1 : event->key() == Qt::Key_Up ? -1 : 0;
    if (step == 0) return QFrame::keyPressEvent(event);
    for (int row = list_->currentRow() + step; row >= 0 && row < list_->count(); row += step) {
      if (!list_->isRowHidden(row)) return list_->setCurrentRow(row);
    }
  }

 private:
  void narrow(const QString& typed) {
    const QStringList words = typed.split(' ', Qt::SkipEmptyParts);
    int best = -1;
    for (int row = 0; row < list_->count(); ++row) {
      const QString label = list_->item(row)->text();
      const bool matches = std::ranges::all_of(
          words, [&](const QString& word) { return label.contains(word, Qt::CaseInsensitive); });
      list_->setRowHidden(row, !matches);
      if (matches && (best < 0 || label == typed)) best = row;
    }
    list_->setCurrentRow(best);
  }
  void choose() {
    if (list_->currentRow() < 0) return;
    close();
    on_chosen_(static_cast<std::size_t>(list_->currentRow()));
  }

  QListWidget* list_ = new QListWidget;
  std::function<void(std::size_t)> on_chosen_;
};

}  // namespace

void show_searchable_list(QWidget& anchor, const QString& prompt, const QStringList& labels,
                          std::function<void(std::size_t)> on_chosen) {
  QWidget& window = *anchor.window();
  auto* const popup = new SearchableList(window, prompt, labels, std::move(on_chosen));
  const int line_px = window.fontMetrics().height();
  popup->resize(24 * line_px, 16 * line_px);
  const QPoint wanted = anchor.mapTo(&window, QPoint(0, std::min(anchor.height(), 2 * line_px)));
  popup->move(window.mapToGlobal(QPoint(std::min(wanted.x(), window.width() - popup->width()),
                                        std::min(wanted.y(), window.height() - popup->height()))));
  popup->show();
}

}  // namespace nines::gui
