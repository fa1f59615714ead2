#include "gui/lessons/lessons_page.hpp"

#include <QEvent>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QMenu>

#include "engine/base/lists.hpp"
#include "gui/lessons/lesson_panel.hpp"
#include "gui/start/library_view.hpp"
#include "gui/style/poster_controls.hpp"
#include "gui/style/style.hpp"
#include "gui/style/words.hpp"
#include "topologies/loading/load.hpp"

namespace nines::gui {

namespace {

constexpr int kCopyRole = Qt::UserRole + 1;  ///< the path of a lesson on the shelf

void compose_lesson(Poster& poster, const QModelIndex& row) {
  const double y = poster
                       .write(row.data().toString(), {TypeSize::text, &Theme::accent, Weight::bold},
                              {}, poster.width())
                       .bottom();
  poster.write(row.data(Qt::ToolTipRole).toString(), {TypeSize::note, &Theme::faint}, {0, y},
               poster.width());
}

}  // namespace

LessonsPage::LessonsPage(LessonShelf shelf) : shelf_(std::move(shelf)) {
  lessons_ = new QListWidget;
  lessons_->setObjectName("lessons");
  lessons_->setResizeMode(QListView::Adjust);
  new PosterRows(compose_lesson, *lessons_);
  gallery_ = new QListWidget;
  gallery_->setObjectName("gallery");
  gallery_->setViewMode(QListView::IconMode);
  gallery_->setFrameShape(QFrame::NoFrame);
  gallery_->setTextElideMode(Qt::ElideNone);
  gallery_->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
  gallery_->setResizeMode(QListView::Adjust);
  gallery_->setMovement(QListView::Static);
  gallery_->setWordWrap(true);
  gallery_->setSpacing(6);
  lessons_title_ = new Caption(TypeSize::heading);
  gallery_title_ = new Caption(TypeSize::heading);
  about_ = new QTextBrowser;
  about_->setFrameShape(QFrame::NoFrame);
  open_ = new QPushButton;
  compare_ = new QPushButton;
  auto* buttons = new QVBoxLayout;
  buttons->setSpacing(kSpace);
  buttons->addWidget(open_);
  buttons->addWidget(compare_);
  buttons->addStretch();
  auto* below = new QHBoxLayout;
  below->addWidget(about_, 1);
  below->addLayout(buttons);
  auto* layout = new QGridLayout(this);
  layout->setContentsMargins(4 * kSpace, 2 * kSpace, 2 * kSpace, kSpace);
  layout->setHorizontalSpacing(4 * kSpace);
  QPushButton* const from_file = make_button(ButtonRole::link, "open-lesson");
  connect(from_file, &QPushButton::clicked, this, &LessonsPage::file_asked);
  auto* head = new QHBoxLayout;
  head->addWidget(lessons_title_, 1);
  head->addWidget(from_file);
  layout->addLayout(head, 0, 0);
  layout->addWidget(lessons_, 1, 0, 2, 1);
  layout->addWidget(gallery_title_, 0, 1);
  layout->addWidget(gallery_, 1, 1);
  layout->addLayout(below, 2, 1);
  layout->setColumnStretch(0, 1);
  layout->setColumnStretch(1, 2);
  layout->setRowStretch(1, 1);
  about_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
  lessons_->setContextMenuPolicy(Qt::CustomContextMenu);
  connect(lessons_, &QWidget::customContextMenuRequested, this, [this](QPoint at) {
    const QString copy = lessons_->indexAt(at).data(kCopyRole).toString();
    if (copy.isEmpty()) return;
    QMenu menu;
    menu.addAction(tr("Remove from the list"));
    if (menu.exec(lessons_->viewport()->mapToGlobal(at)) != nullptr && QFile::remove(copy))
      list_lessons();
  });
  texts_.set([this, from_file] {
    from_file->setText(tr("Open a file…"));
    lessons_title_->setText(tr("Lessons"));
    gallery_title_->setText(tr("Gallery of the library"));
    lessons_->setAccessibleName(tr("Lessons"));
    gallery_->setAccessibleName(tr("Gallery of the library"));
    about_->setAccessibleName(tr("What it teaches"));
    open_->setText(tr("Open"));
    compare_->setText(tr("Compare"));
    fill();
  });
  const auto begin = [this](const QListWidgetItem* item) {
    Q_EMIT begin_lesson(item->data(Qt::UserRole).toString());
  };
  connect(lessons_, &QListWidget::itemClicked, this, begin);
  connect(lessons_, &QListWidget::itemActivated, this, begin);
  connect(gallery_, &QListWidget::itemActivated, this, [this](QListWidgetItem* item) {
    Q_EMIT open_topology(item->data(Qt::UserRole).toString());
  });
  connect(gallery_, &QListWidget::currentItemChanged, this, &LessonsPage::show_about);
  connect(open_, &QPushButton::clicked, this, [this] {
    if (const auto* item = gallery_->currentItem()) {
      Q_EMIT open_topology(item->data(Qt::UserRole).toString());
    }
  });
  connect(compare_, &QPushButton::clicked, this, [this] {
    if (const auto* item = gallery_->currentItem()) {
      Q_EMIT compare_topology(item->data(Qt::UserRole).toString());
    }
  });
  // One picture after the other, so that the window never waits.
  drawing_.setInterval(0);
  connect(&drawing_, &QTimer::timeout, this, &LessonsPage::draw_next);
}

void LessonsPage::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) texts_.again();
  if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) {
    set_sizes();
    next_ = 0;
    if (isVisible()) drawing_.start();
  }
  QWidget::changeEvent(event);
}

void LessonsPage::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  if (next_ < gallery_->count()) drawing_.start();
}

void LessonsPage::set_sizes() {
  gallery_->setIconSize(kLibraryPicture * text_scale());
  gallery_->setGridSize((kLibraryPicture + QSize(16, 72)) * text_scale());
  about_->setMinimumHeight(scaled(96));
}

void LessonsPage::keep(const Lesson& lesson) {
  for (const char* language : {"en", "ko"}) {
    if (contains(nines::lesson_paths(language), lesson.path)) return;
  }
  shelf_.keep(lesson);
  // The list may be telling of a click just now.
  QTimer::singleShot(0, this, &LessonsPage::list_lessons);
}

void LessonsPage::list_lessons() {
  lessons_->clear();
  std::vector<LessonShelf::Kept> all = shelf_.all();
  for (const QString& path : lesson_paths()) all.push_back({{}, path});
  for (const auto& [copy, path] : all) {
    const Lesson head = read_lesson_head(utf8(copy.isEmpty() ? path : copy));
    auto* item = new QListWidgetItem(text(head.title));
    item->setToolTip(text(head.author.empty() ? head.about : head.author + " · " + head.about));
    item->setData(Qt::UserRole, path);
    item->setData(kCopyRole, copy);
    lessons_->addItem(item);
  }
}

void LessonsPage::fill() {
  set_sizes();
  list_lessons();
  const bool first = gallery_->count() == 0;
  const std::vector<std::string> names = library_names();
  QPixmap empty(2 * kLibraryPicture);
  empty.setDevicePixelRatio(2);
  empty.fill(theme_of(palette()).ground);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const LibraryText about = library_text(text(names[i]));
    if (first) {
      auto* item = new QListWidgetItem(QIcon(empty), {});
      item->setData(Qt::UserRole, text(names[i]));
      item->setTextAlignment(Qt::AlignHCenter | Qt::AlignTop);
      gallery_->addItem(item);
    }
    gallery_->item(static_cast<int>(i))->setText(about.title);
    gallery_->item(static_cast<int>(i))->setToolTip(text(names[i]));
  }
  show_about();
}

void LessonsPage::draw_next() {
  if (next_ >= gallery_->count()) {
    drawing_.stop();
    return;
  }
  QListWidgetItem* item = gallery_->item(next_++);
  try {
    const QPixmap picture =
        library_picture(item->data(Qt::UserRole).toString(), theme_of(palette()));
    QIcon icon(picture);
    icon.addPixmap(picture, QIcon::Selected);  // else it is tinted
    item->setIcon(icon);
  } catch (const std::exception&) {
    // Without a picture it can still be opened, and then says what is wrong.
  }
}

void LessonsPage::show_about() {
  const QListWidgetItem* item = gallery_->currentItem();
  open_->setEnabled(item != nullptr);
  compare_->setEnabled(item != nullptr);
  if (item == nullptr) {
    about_->setHtml(tr("<p>Choose a topology to read what it teaches; Enter opens it.</p>"));
    return;
  }
  const QString name = item->data(Qt::UserRole).toString();
  const LibraryText about = library_text(name);
  about_->setHtml(QStringLiteral("<p><b>%1</b> (%2)<br/>%3</p>")
                      .arg(about.title.toHtmlEscaped(), name.toHtmlEscaped(),
                           about.about.trimmed().toHtmlEscaped().replace("\n", "</p><p>")));
}

}  // namespace nines::gui
