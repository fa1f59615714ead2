#include "gui/canvas/next_step_bar.hpp"

#include <QEvent>
#include <QHBoxLayout>
#include <QPainter>

#include "gui/style/words.hpp"

namespace nines::gui {
namespace {

/// What is said, and what the button says.
std::pair<QString, QString> words_of(NextStep step) {
  switch (step) {
    case NextStep::none:
      break;
    case NextStep::both:
      return {NextStepBar::tr("Next: who asks, and who answers?"), NextStepBar::tr("Add both")};
    case NextStep::client:
      return {NextStepBar::tr("Next: who asks?"), NextStepBar::tr("Add users")};
    case NextStep::part:
      return {NextStepBar::tr("Next: who serves them?"), NextStepBar::tr("Add a server")};
    case NextStep::group:
      return {NextStepBar::tr("Next: which servers stand in for each other?"),
              NextStepBar::tr("Group the servers")};
    case NextStep::service:
      return {NextStepBar::tr("Next: which way do the requests take?"),
              NextStepBar::tr("Add a service")};
    case NextStep::failures:
      return {NextStepBar::tr("Next: nothing here can fail. Real servers do."),
              NextStepBar::tr("Add the usual failures")};
    case NextStep::power:
      return {NextStepBar::tr("Next: your racks never fail. Real ones lose power."),
              NextStepBar::tr("Let the power fail")};
    case NextStep::objective:
      return {NextStepBar::tr("Next: how good is good enough?"), NextStepBar::tr("Ask for 99.9 %")};
  }
  return {};
}

}  // namespace

NextStepBar::NextStepBar(Document& document, Problems& problems)
    : document_(document), problems_(problems) {
  words_ = new Caption(TypeSize::text);
  words_->setWordWrap(true);
  button_ = make_button(ButtonRole::outline, "next-step");
  close_ = make_button(ButtonRole::quiet, "no-next-step");
  close_->setText(QStringLiteral("×"));
  auto* layout = new QHBoxLayout(this);
  layout->setContentsMargins(4 * kSpace, 3 * kSpace, 3 * kSpace, kSpace);
  layout->addWidget(words_, 1);
  layout->addWidget(button_);
  layout->addWidget(close_);
  connect(button_, &QPushButton::clicked, this, &NextStepBar::act);
  connect(close_, &QPushButton::clicked, this, [this] {
    about_ == About::rates ? void(is_imported_ = false) : void(declined_.insert(step_));
    renew();
  });
  connect(&problems_, &Problems::changed, this, &NextStepBar::renew);
  connect(&document_, &Document::opening, this, [this] {
    declined_.clear();
    is_imported_ = false;
  });
}

void NextStepBar::tell_of_import() {
  is_imported_ = true;
  renew();
}

void NextStepBar::set_resting(bool resting) {
  is_resting_ = resting;
  renew();
}

void NextStepBar::renew() {
  step_ = next_step(document_.shown());
  const std::vector<Diagnostic>& problems = problems_.all();
  about_ = !problems.empty()                                       ? About::problem
           : is_imported_ && !is_unfinished(step_)                 ? About::rates
           : step_ != NextStep::none && !declined_.contains(step_) ? About::step
                                                                   : About::nothing;
  auto [words, button] = words_of(step_);
  if (about_ == About::problem) {
    words = told(problems.front().message);
    words = words.left(1).toUpper() + words.mid(1);
    if (problems.size() > 1) words += " " + tr("(%1 more)").arg(problems.size() - 1);
    button = problems_.button_of(0);
  } else if (about_ == About::rates) {
    words = tr("The failure rates are ours: a configuration does not tell them.");
    button = tr("Look at them");
  }
  words_->setText(words);
  button_->setText(button.replace("&", "&&"));
  button_->setAccessibleName(button.isEmpty() ? tr("Next step") : QString());
  button_->setVisible(!button.isEmpty());
  set_role(*button_, about_ == About::problem ? ButtonRole::usual : ButtonRole::outline);
  close_->setAccessibleName(tr("Not now"));
  close_->setVisible(about_ != About::problem);
  setVisible(about_ != About::nothing && !is_resting_);
  update();
}

void NextStepBar::act() {
  if (about_ == About::problem) return problems_.mend(0);
  if (about_ == About::step) {
    document_.change(words_of(step_).second,
                     [step = step_](DocumentEdit& edit) { return take_step(edit, step); });
    return;
  }
  is_imported_ = false;
  renew();
  Q_EMIT rates_asked();
}

void NextStepBar::paintEvent(QPaintEvent*) {
  const Theme& theme = theme_of(palette());
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(Qt::NoPen);
  painter.setBrush(about_ == About::problem ? theme.warm_ground : theme.accent_ground);
  painter.drawRoundedRect(rect().adjusted(2 * kSpace, 2 * kSpace, -2 * kSpace, 0), kCorner,
                          kCorner);
}

void NextStepBar::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) renew();
  QWidget::changeEvent(event);
}

}  // namespace nines::gui
