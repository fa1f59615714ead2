#include "gui/review/review_page.hpp"

#include <algorithm>
#include <utility>

#include <QApplication>
#include <QClipboard>
#include <QHBoxLayout>
#include <QMenu>

#include "engine/platform/resources.hpp"
#include "gui/review/import_form.hpp"
#include "gui/review/review_summary.hpp"
#include "gui/style/flow_layout.hpp"
#include "gui/style/formatting.hpp"
#include "studies/planning/review/review.hpp"
#include "studies/report/page/renderers.hpp"
#include "studies/report/review/review_page.hpp"

namespace nines::gui {
namespace {

constexpr int kReviewProgressSteps = 1000;

}  // namespace

ReviewPage::ReviewPage(Document& document, std::function<bool()> confirm_discard_changes)
    : document_(document),
      confirm_discard_changes_(std::move(confirm_discard_changes)),
      edited_notice_(new ThemedLabel(FontSize::body, FontWeight::bold, &Theme::warning)),
      summary_view_(new PageView("review",
                                 [this](const std::any& request) {
                                   copy_change(std::any_cast<report::CopyAdvice>(request));
                                 })),
      form_(new ImportForm) {
  edited_notice_->setObjectName("review-notice");
  edited_notice_->setWordWrap(true);
  auto* header = new QVBoxLayout;
  header->setContentsMargins(4 * kSpacing, 2 * kSpacing, 4 * kSpacing, 0);
  header->setSpacing(kSpacing);
  header->addLayout(make_toolbar());
  header->addWidget(progress_bar_);
  header->addWidget(edited_notice_);
  auto* column = new QVBoxLayout;
  column->addLayout(header);
  column->addWidget(summary_view_, 1);
  auto* row = new QHBoxLayout(this);
  row->setContentsMargins(0, 0, 0, 0);
  row->setSpacing(0);
  row->addLayout(column, 1);
  row->addWidget(form_);
  retranslator_.add_text_setter([this] {
    summary_view_->setAccessibleName(tr("Review"));
    progress_bar_->setAccessibleName(tr("Progress"));
    markdown_button_->setText(tr("Copy as Markdown"));
    save_button_->setText(tr("Save…"));
    edited_notice_->setText(
        tr("The design has been edited. This page is about the files and ignores those edits."));
    update_view();
  });
  for (BackgroundTask* task : {&import_task_, &review_task_}) {
    connect(task, &BackgroundTask::running_changed, this, &ReviewPage::update_view);
    connect(task, &BackgroundTask::failed, this, &ReviewPage::status_message);
  }
  progress_timer_.setInterval(250);
  connect(&progress_timer_, &QTimer::timeout, this, [this] {
    progress_bar_->setValue(
        static_cast<int>(kReviewProgressSteps * review_control_->fraction_done));
  });
  connect(save_button_, &QPushButton::clicked, summary_view_, &PageView::save_as);
  connect(summary_view_, &PageView::status_message, this, &ReviewPage::status_message);
  connect(form_, &ImportForm::import_requested, this, &ReviewPage::import_again);
  connect(&document_, &Document::changed, this, &ReviewPage::update_edited_notice);
  connect(&document_, &Document::opened, this, [this] {
    if (is_opening_topology_) return;
    imported_text_.clear();
    files_.reset();
    import_task_.cancel();
    discard_review();
    update_view();
  });
}

ReviewPage::~ReviewPage() { review_control_->stop_requested = true; }

QLayout* ReviewPage::make_toolbar() {
  start_button_ = make_button(ButtonRole::outline, "start-review");
  markdown_button_ = make_button(ButtonRole::normal, "copy-review");
  save_button_ = make_button(ButtonRole::normal, "save-review");
  progress_label_ = new ThemedLabel(FontSize::body, FontWeight::normal, &Theme::muted_text);
  progress_bar_ = new QProgressBar;
  progress_bar_->setRange(0, kReviewProgressSteps);
  progress_bar_->setTextVisible(false);
  progress_bar_->setFixedHeight(4);
  auto* row = new FlowLayout;
  row->addWidget(start_button_);
  row->addWidget(markdown_button_);
  row->addWidget(save_button_);
  row->addWidget(progress_label_);
  connect(start_button_, &QPushButton::clicked, this,
          [this] { is_running() ? stop() : start_review(); });
  connect(markdown_button_, &QPushButton::clicked, this, [this] {
    if (!review_) return;
    const std::string markdown =
        page_markdown(report::review_page(*review_, files_->result, ui_language()));
    copy_to_clipboard(with_short_import_paths(*files_, to_qstring(markdown)));
  });
  return row;
}

void ReviewPage::start_import(const ImportRequest& request) {
  stop();
  text_before_import_ = document_.text();
  import_task_.start([this, request](const std::atomic<bool>&) {
    auto files = std::make_shared<const ImportedFiles>(import_requested_files(request));
    auto topology = std::make_shared<LoadResult>(
        load_topology(to_utf8(imported_document_name(request)), files->result.topology_yaml, {}));
    return BackgroundTask::Completion(
        [this, files, topology] { finish_import(files, std::move(*topology)); });
  });
}

void ReviewPage::import_again(const ImportRequest& request) {
  if (document_.text() == imported_text_ || confirm_discard_changes_()) start_import(request);
}

void ReviewPage::finish_import(std::shared_ptr<const ImportedFiles> files, LoadResult topology) {
  // The user may have gone on with the open document meanwhile, or be choosing where to save it.
  const bool is_in_use =
      document_.text() != text_before_import_ || QApplication::activeModalWidget() != nullptr;
  if (files->succeeded() && is_in_use && !confirm_discard_changes_()) return;
  files_ = std::move(files);
  discard_review();
  form_->show_files(*files_);
  summary_view_->input_paths.clear();
  for (const SourceText& source : files_->result.sources)
    summary_view_->input_paths.push_back(source.path());
  if (!files_->succeeded()) return;
  Q_EMIT about_to_open_topology();
  is_opening_topology_ = true;
  document_.open_imported(std::move(topology), imported_document_name(files_->request));
  is_opening_topology_ = false;
  imported_text_ = document_.text();
  Q_EMIT topology_opened(files_->request.paths);
  if (std::exchange(reviews_after_import_, false)) start_review();
}

void ReviewPage::start_review() {
  if (!files_ || !files_->succeeded() || is_running()) return;
  if (form_->has_new_answers()) {
    import_again(form_->request());
    reviews_after_import_ = import_task_.is_running();
    return;
  }
  discard_review();
  review_control_ = std::make_shared<ReviewControl>();
  progress_bar_->setValue(0);
  const ReviewOptions options{
      .effort = review_effort,
      .workers = {std::max(1U, platform::usable_cores() - 1), &review_control_->stop_requested}};
  review_task_.start(
      [this, options, files = files_, control = review_control_](const std::atomic<bool>&) {
        const auto review = std::make_shared<const Review>(review_configuration(
            files->result, options, [&](double fraction) { control->fraction_done = fraction; }));
        return BackgroundTask::Completion([this, review] {
          if (!review->entries.empty()) review_ = review;
        });
      });
}

void ReviewPage::stop() {
  reviews_after_import_ = false;
  review_control_->stop_requested = true;
  import_task_.cancel();
}

void ReviewPage::discard_review() {
  review_.reset();
  review_control_->stop_requested = true;
  review_task_.cancel();
}

/// Offers each piece of code in a menu, and the whole change. Without code, copies the latter.
void ReviewPage::copy_change(const report::CopyAdvice& change) {
  if (!files_) return;
  report::Page page(ui_language());
  page.add(change.advice);
  const QString whole_text =
      with_short_import_paths(*files_, to_qstring(page_text(page, report::AnsiStyle(false))));
  const QStringList parts = to_qstring(change.edit).split('`');
  QStringList code;
  for (qsizetype i = 1; i + 1 < parts.size(); i += 2) code << parts[i];
  code.removeDuplicates();
  if (code.isEmpty()) return copy_to_clipboard(whole_text);
  auto* menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  for (const QString& piece : code) {
    menu->addAction(QString(piece).replace("&", "&&"), this,
                    [this, piece] { copy_to_clipboard(piece); });
  }
  menu->addSeparator();
  menu->addAction(tr("The whole change"), this,
                  [this, whole_text] { copy_to_clipboard(whole_text); });
  const QWidget* const button = summary_view_->focusWidget();
  menu->popup(button != nullptr && button->hasFocus()
                  ? button->mapToGlobal(button->rect().bottomLeft())
                  : QCursor::pos());
}

void ReviewPage::copy_to_clipboard(const QString& text) {
  QApplication::clipboard()->setText(text);
  Q_EMIT status_message(tr("Copied."));
}

void ReviewPage::update_view() {
  const bool is_importing = import_task_.is_running();
  const bool is_reviewing = review_task_.is_running() && !is_importing;
  start_button_->setText(is_running() ? tr("Stop") : tr("Start the review"));
  start_button_->setVisible(is_running() || (files_ && files_->succeeded()));
  markdown_button_->setVisible(review_ && !is_importing);
  save_button_->setVisible(review_ && !is_importing);
  progress_label_->setText(is_importing   ? tr("Reading the files…")
                           : is_reviewing ? tr("Simulating each change…")
                                          : QString());
  progress_bar_->setVisible(is_reviewing);
  is_reviewing ? progress_timer_.start() : progress_timer_.stop();
  form_->setVisible(files_ != nullptr);
  form_->setEnabled(files_ != nullptr);
  summary_view_->show_page(files_ && !is_importing ? page_about_import(*files_, review_.get())
                                                   : report::Page(ui_language()));
  update_edited_notice();
  Q_EMIT state_changed();
}

void ReviewPage::update_edited_notice() {
  edited_notice_->setVisible(files_ && files_->succeeded() && !import_task_.is_running() &&
                             document_.text() != imported_text_);
}

}  // namespace nines::gui
