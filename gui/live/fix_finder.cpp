#include "gui/live/fix_finder.hpp"

#include "gui/style/formatting.hpp"
#include "studies/planning/review/topology_changes.hpp"

namespace nines::gui {

const report::RankedFixes& ReviewedDesign::fixes() const {
  return is_korean_ui() ? korean : english;
}

FixFinder::FixFinder(Document& document) : document_(document) {
  connect(&document_, &Document::changed, this, [this] {
    task_.cancel();
    result_.reset();
    error_.clear();
  });
  connect(&document_, &Document::about_to_open, this, [this] { is_imported_ = false; });
  connect(&task_, &BackgroundTask::failed, this, [this](const QString& message) {
    error_ = message;
    Q_EMIT changed();
  });
}

void FixFinder::start() {
  if (result_ || is_running() || is_imported_ || !error_.isEmpty() ||
      !document_.validated_topology())
    return;
  task_.start([this, design = document_.load_result()](const std::atomic<bool>& cancelled) {
    const auto found = std::make_shared<ReviewedDesign>(changes_to_review(design));
    found->review = review_configuration(found->changes, {.workers = window_workers(cancelled)});
    if (cancelled) return BackgroundTask::Completion();
    found->english = rank_fixes(found->review, found->changes, report::Language::english);
    found->korean = rank_fixes(found->review, found->changes, report::Language::korean);
    return BackgroundTask::Completion([this, found] {
      result_ = found;
      Q_EMIT changed();
    });
  });
}

std::string FixFinder::yaml_with(const report::Fix& fix) const {
  return result_->changes.topology_yaml_with(fix.variant.change_ids);
}

void FixFinder::apply(const report::Fix& fix) {
  document_.replace_text(title_of(fix), yaml_with(fix));
}

QString title_of(const report::Fix& fix) {
  QString title = translate_message(fix.change.title);
  // An English step begins with its verb, and a Korean one with a name.
  if (!is_korean_ui()) title[0] = title[0].toUpper();
  return title;
}

}  // namespace nines::gui
