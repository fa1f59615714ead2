#include "gui/lessons/lessons_page.hpp"

#include <algorithm>
#include <utility>

#include <QFile>
#include <QHBoxLayout>
#include <QMenu>
#include <QTimer>
#include <QVBoxLayout>

#include "gui/lessons/lesson_panel.hpp"
#include "gui/style/formatting.hpp"
#include "gui/style/style.hpp"

namespace nines::gui {
namespace {

/// Item data role for the path of a recent lesson's saved copy; empty for a bundled lesson.
constexpr int kCopyPathRole = Qt::UserRole + 1;
constexpr int kProgressRole = Qt::UserRole + 2;  ///< a `Qt::CheckState`
constexpr QSize kLessonThumbnailSize{128, 92};
constexpr int kMinLessonCardWidth = 360;

std::shared_ptr<const Topology> load_first_lesson_topology(const QString& path) {
  for (const LessonStep& step : read_lesson(to_utf8(path)).steps) {
    if (step.design) return step.design->topology;
  }
  return nullptr;
}

}  // namespace

LessonsPage::LessonsPage(RecentLessons recent_lessons)
    : recent_lessons_(std::move(recent_lessons)) {
  auto* title = new ThemedLabel(FontSize::heading);
  QPushButton* const open_file_button = make_button(ButtonRole::link, "open-lesson");
  lesson_list_ = new CardList(
      kMinLessonCardWidth, [this](PaintedPage& page, const QModelIndex& card, CardList::Pass pass) {
        lay_out_card(page, card, pass);
      });
  lesson_list_->setObjectName("lessons");
  lesson_list_->setSelectionMode(QAbstractItemView::NoSelection);
  lesson_list_->setContextMenuPolicy(Qt::CustomContextMenu);
  thumbnails_ = new ThumbnailCache(*lesson_list_->viewport(), kLessonThumbnailSize,
                                   load_first_lesson_topology);
  auto* header = new QHBoxLayout;
  header->addWidget(title, 1);
  const auto add_action_button = [this, header](const char* action) {
    QPushButton* const button = make_button(ButtonRole::link, action);
    header->addWidget(button);
    connect(button, &QPushButton::clicked, this,
            [this, action] { Q_EMIT action_requested(action); });
    return button;
  };
  QPushButton* const exercise_button = add_action_button("set-exercise");
  QPushButton* const grade_button = add_action_button("grade");
  header->addWidget(open_file_button);
  auto* layout = new QVBoxLayout(this);
  layout->setContentsMargins(3 * kSpacing, 2 * kSpacing, 2 * kSpacing, 0);
  layout->setSpacing(kSpacing);
  layout->addLayout(header);
  layout->addWidget(lesson_list_, 1);
  retranslator_.add_text_setter([this, title, open_file_button, exercise_button, grade_button] {
    exercise_button->setText(tr("Set an exercise…"));
    grade_button->setText(tr("Grade a folder…"));
    open_file_button->setText(tr("Open a file…"));
    title->setText(tr("Lessons"));
    lesson_list_->setAccessibleName(tr("Lessons"));
    populate_lesson_list();
  });
  const auto request_lesson = [this](const QListWidgetItem* item) {
    Q_EMIT lesson_requested(item->data(Qt::UserRole).toString());
  };
  connect(open_file_button, &QPushButton::clicked, this, &LessonsPage::open_file_requested);
  connect(lesson_list_, &QListWidget::itemClicked, this, request_lesson);
  connect(lesson_list_, &QListWidget::itemActivated, this, request_lesson);
  connect(lesson_list_, &QWidget::customContextMenuRequested, this,
          &LessonsPage::show_context_menu);
}

void LessonsPage::lay_out_card(PaintedPage& page, const QModelIndex& card, CardList::Pass pass) {
  add_thumbnail(page, {QPointF(), kLessonThumbnailSize},
                pass == CardList::Pass::paint
                    ? thumbnails_->request(card.data(Qt::UserRole).toString())
                    : QPixmap());
  if (const auto progress = card.data(kProgressRole).toInt(); progress != Qt::Unchecked) {
    const bool is_done = progress == Qt::Checked;
    const double below = kLessonThumbnailSize.height() + 2;
    if (is_done) page.add_glyph(Glyph::check, {0, below, 16, 16}, &Theme::good);
    page.add_text(is_done ? tr("finished") : tr("begun"),
                  {FontSize::caption, is_done ? &Theme::good : &Theme::muted_text},
                  {is_done ? 20.0 : 0.0, below}, kLessonThumbnailSize.width());
  }
  const double x = kLessonThumbnailSize.width() + 1.5 * kSpacing;
  const double text_width = std::max(24.0, page.width() - x);
  const double y =
      page.add_text(card.data().toString(), {FontSize::body, &Theme::accent, FontWeight::bold},
                    {x, 0}, text_width)
          .bottom();
  page.add_text(card.data(Qt::AccessibleDescriptionRole).toString(),
                {FontSize::body, &Theme::muted_text}, {x, y + kSpacing / 2.0}, text_width);
}

void LessonsPage::show_context_menu(QPoint position) {
  const QString copy_path = lesson_list_->indexAt(position).data(kCopyPathRole).toString();
  if (copy_path.isEmpty()) return;
  QMenu menu;
  menu.addAction(tr("Remove from the list"));
  if (menu.exec(lesson_list_->viewport()->mapToGlobal(position)) != nullptr &&
      QFile::remove(copy_path))
    populate_lesson_list();
}

void LessonsPage::remember_lesson(const Lesson& lesson) {
  if (bundled_lesson_index(lesson)) return;
  recent_lessons_.add(lesson);
  thumbnails_->clear();  // the file may have been edited since it was last opened
  // Deferred, because the list may be emitting a click signal for an item that would be deleted.
  QTimer::singleShot(0, this, &LessonsPage::populate_lesson_list);
}

QStringList LessonsPage::lesson_paths() const {
  QStringList paths;
  for (const RecentLessons::Entry& entry : recent_lessons_.entries()) paths << entry.path;
  for (const char* language : {"en", "ko"}) {
    for (const std::string& path : bundled_lesson_paths(language)) {
      paths << to_qstring(path);
      for (const std::string& earlier : earlier_edition_paths(path)) paths << to_qstring(earlier);
    }
  }
  return paths;
}

void LessonsPage::populate_lesson_list() {
  lesson_list_->clear();
  std::vector<RecentLessons::Entry> entries = recent_lessons_.entries();
  for (const QString& path : lesson_paths_for_ui_language()) entries.push_back({{}, path});
  for (const auto& [copy_path, path] : entries) {
    const Lesson metadata = read_lesson_metadata(to_utf8(copy_path.isEmpty() ? path : copy_path));
    auto* item = new QListWidgetItem(to_qstring(metadata.title));
    item->setData(
        Qt::AccessibleDescriptionRole,
        to_qstring(metadata.author.empty() ? metadata.description
                                           : metadata.author + " · " + metadata.description));
    item->setData(Qt::UserRole, path);
    item->setData(kCopyPathRole, copy_path);
    item->setData(kProgressRole, saved_progress_.is_finished(metadata) ? Qt::Checked
                                 : QFile::exists(saved_progress_.homework_path(metadata))
                                     ? Qt::PartiallyChecked
                                     : Qt::Unchecked);
    lesson_list_->addItem(item);
  }
  lesson_list_->arrange_cards();
}

}  // namespace nines::gui
