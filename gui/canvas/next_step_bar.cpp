#include "gui/canvas/next_step_bar.hpp"

#include <QEvent>
#include <QHBoxLayout>
#include <QPainter>

#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

/// Returns the message and the button label for `step`.
std::pair<QString, QString> step_texts(NextStep step) {
  switch (step) {
    case NextStep::none:
      break;
    case NextStep::add_client_and_server:
      return {NextStepBar::tr("Next: who asks, and who answers?"), NextStepBar::tr("Add both")};
    case NextStep::add_client:
      return {NextStepBar::tr("Next: who asks?"), NextStepBar::tr("Add users")};
    case NextStep::add_server:
      return {NextStepBar::tr("Next: who serves them?"), NextStepBar::tr("Add a server")};
    case NextStep::add_group:
      return {NextStepBar::tr("Next: which servers stand in for each other?"),
              NextStepBar::tr("Group the servers")};
    case NextStep::add_service:
      return {NextStepBar::tr("Next: which way do the requests take?"),
              NextStepBar::tr("Add a service")};
    case NextStep::add_failures:
      return {NextStepBar::tr("Next: nothing here can fail. Real servers do."),
              NextStepBar::tr("Add the usual failures")};
    case NextStep::add_power_failures:
      return {NextStepBar::tr("Next: your racks never fail. Real ones lose power."),
              NextStepBar::tr("Let the power fail")};
    case NextStep::add_objective:
      return {NextStepBar::tr("Next: how good is good enough?"), NextStepBar::tr("Ask for 99.9 %")};
  }
  return {};
}

}  // namespace

NextStepBar::NextStepBar(Document& document, Problems& problems)
    : document_(document), problems_(problems) {
  message_label_ = new ThemedLabel(FontSize::body);
  message_label_->setWordWrap(true);
  action_button_ = make_button(ButtonRole::outline, "next-step");
  close_button_ = make_button(ButtonRole::compact, "no-next-step");
  close_button_->setText(QStringLiteral("×"));
  auto* layout = new QHBoxLayout(this);
  layout->setContentsMargins(4 * kSpacing, 3 * kSpacing, 3 * kSpacing, kSpacing);
  layout->addWidget(message_label_, 1);
  layout->addWidget(action_button_);
  layout->addWidget(close_button_);
  connect(action_button_, &QPushButton::clicked, this, &NextStepBar::on_button_clicked);
  connect(close_button_, &QPushButton::clicked, this, [this] {
    topic_ == Topic::import_notice ? void(is_imported_ = false)
                                   : void(dismissed_steps_.insert(step_));
    refresh();
  });
  connect(&problems_, &Problems::changed, this, &NextStepBar::refresh);
  connect(&document_, &Document::about_to_open, this, [this] {
    dismissed_steps_.clear();
    is_imported_ = false;
  });
}

void NextStepBar::show_import_notice() {
  is_imported_ = true;
  refresh();
}

void NextStepBar::set_suppressed(bool suppressed) {
  is_suppressed_ = suppressed;
  refresh();
}

void NextStepBar::refresh() {
  step_ = suggest_next_step(document_.displayed_topology());
  const std::vector<Diagnostic>& problems = problems_.diagnostics();
  topic_ = !problems.empty()                                              ? Topic::problem
           : is_imported_ && !is_unfinished(step_)                        ? Topic::import_notice
           : step_ != NextStep::none && !dismissed_steps_.contains(step_) ? Topic::suggestion
                                                                          : Topic::none;
  auto [message_text, button_text] = step_texts(step_);
  if (topic_ == Topic::problem) {
    message_text = translate_message(problems.front().message);
    message_text = message_text.left(1).toUpper() + message_text.mid(1);
    if (problems.size() > 1) message_text += " " + tr("(%1 more)").arg(problems.size() - 1);
    button_text = problems_.fix_label(0);
  } else if (topic_ == Topic::import_notice) {
    message_text = tr("The failure rates are ours: a configuration does not tell them.");
    button_text = tr("Look at them");
  }
  message_label_->setText(message_text);
  action_button_->setText(button_text.replace("&", "&&"));
  action_button_->setAccessibleName(button_text.isEmpty() ? tr("Next step") : QString());
  action_button_->setVisible(!button_text.isEmpty());
  set_button_role(*action_button_,
                  topic_ == Topic::problem ? ButtonRole::normal : ButtonRole::outline);
  close_button_->setAccessibleName(tr("Not now"));
  close_button_->setVisible(topic_ != Topic::problem);
  setVisible(topic_ != Topic::none && !is_suppressed_);
  update();
}

void NextStepBar::on_button_clicked() {
  if (topic_ == Topic::problem) return problems_.apply_fix(0);
  if (topic_ == Topic::suggestion) {
    document_.apply_edit(step_texts(step_).second, [step = step_](DocumentEdit& edit) {
      return apply_next_step(edit, step);
    });
    return;
  }
  is_imported_ = false;
  refresh();
  Q_EMIT failure_rates_requested();
}

void NextStepBar::paintEvent(QPaintEvent*) {
  const Theme& theme = theme_of(palette());
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(Qt::NoPen);
  painter.setBrush(topic_ == Topic::problem ? theme.warning_fill : theme.accent_fill);
  painter.drawRoundedRect(rect().adjusted(2 * kSpacing, 2 * kSpacing, -2 * kSpacing, 0),
                          kCornerRadius, kCornerRadius);
}

void NextStepBar::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) refresh();
  QWidget::changeEvent(event);
}

}  // namespace nines::gui
