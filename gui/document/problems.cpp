#include "gui/document/problems.hpp"

#include "engine/base/lists.hpp"
#include "gui/editing/next_step.hpp"
#include "gui/style/words.hpp"

namespace nines::gui {

Problems::Problems(Document& document) : document_(document) {
  connect(&document_, &Document::changed, this, &Problems::find);
}

void Problems::find() {
  constexpr std::size_t kMostMended = 12;  // each takes some readings of the whole document
  task_.cancel();
  mends_.clear();
  all_ = document_.loaded().problems();
  if (document_.text().find_first_not_of(" \n") == std::string::npos) all_.clear();
  if (is_unfinished(next_step(document_.shown())))
    std::erase_if(all_, [](const Diagnostic& d) { return d.unfinished; });
  if (!all_.empty()) {
    task_.start(
        [this, loaded = document_.loaded(), all = all_](const std::atomic<bool>& cancelled) {
          std::vector<std::optional<Mend>> mends;
          for (const Diagnostic& problem : first_of(all, kMostMended)) {
            if (!cancelled) mends.push_back(mend_of(loaded, problem));
          }
          return Task::Done([this, mends] {
            mends_ = mends;
            Q_EMIT changed();
          });
        });
  }
  Q_EMIT changed();
}

QString Problems::button_of(std::size_t problem) const {
  if (is_busy()) return {};
  const std::optional<Mend> mend = problem < mends_.size() ? mends_[problem] : std::nullopt;
  if (!mend) return tr("Show it in the text");
  constexpr qsizetype kLongest = 32;
  const QString what =
      text(mend->what).size() > kLongest ? text(mend->what).left(kLongest) + "…" : text(mend->what);
  switch (mend->kind) {
    case Mend::Kind::write:
      return tr("Write %1").arg(what);
    case Mend::Kind::link:
      return tr("Link the others too");
    case Mend::Kind::single:
      return tr("Make it single");
    case Mend::Kind::take_out:
      break;
  }
  return tr("Take out %1").arg(what);
}

void Problems::mend(std::size_t problem) {
  if (problem >= all_.size()) return;
  const std::optional<Mend> mend = problem < mends_.size() ? mends_[problem] : std::nullopt;
  if (!mend) return Q_EMIT show_in_text(problem);
  document_.change(button_of(problem), [&](DocumentEdit& edit) {
    return edit.replace(0, edit.text().size(), mend->text);
  });
}

}  // namespace nines::gui
