#include "gui/canvas/next_step_bar.hpp"

#include <QEvent>
#include <QHBoxLayout>
#include <QPainter>
#include <QRegularExpression>

#include "gui/style/formatting.hpp"

namespace nines::gui {
namespace {

std::pair<QString, QString> message_and_button_text(SuggestedDesignStep step,
                                                    const Topology& topology) {
  switch (step) {
    case SuggestedDesignStep::none:
      break;
    case SuggestedDesignStep::add_client_and_server:
      return {NextStepBar::tr("Next: add a client and a server."), NextStepBar::tr("Add both")};
    case SuggestedDesignStep::add_client:
      return {NextStepBar::tr("Next: add users to send requests."), NextStepBar::tr("Add users")};
    case SuggestedDesignStep::add_server:
      return {NextStepBar::tr("Next: add a server to handle requests."),
              NextStepBar::tr("Add a server")};
    case SuggestedDesignStep::add_group:
      return {NextStepBar::tr("Next: put redundant servers in a group."),
              NextStepBar::tr("Group the servers")};
    case SuggestedDesignStep::add_service:
      return {NextStepBar::tr("Next: define the request path."), NextStepBar::tr("Add a service")};
    case SuggestedDesignStep::add_failures:
      return {NextStepBar::tr("Next: no component has failure modes yet."),
              NextStepBar::tr("Add default failures")};
    case SuggestedDesignStep::add_spare_member: {
      const TopologyGroup& group = *find_group_without_spare(topology);
      return {
          NextStepBar::tr("%1 needs %2 of its %2 members, so each is a single point of failure.")
              .arg(to_qstring(group.name), QString::number(group.members.size())),
          NextStepBar::tr("Add a spare")};
    }
    case SuggestedDesignStep::add_power_failures:
      return {NextStepBar::tr("Next: the racks have no failure modes yet."),
              NextStepBar::tr("Add power failures")};
    case SuggestedDesignStep::add_objective:
      return {NextStepBar::tr("Next: set an availability target (SLO)."),
              NextStepBar::tr("Set to 99.9 %")};
  }
  return {};
}

}  // namespace

NextStepBar::NextStepBar(Document& document, Problems& problems, RelationPicker& relation_picker)
    : document_(document), problems_(problems), relation_picker_(relation_picker) {
  message_label_ = new ThemedLabel(FontSize::body);
  message_label_->setWordWrap(true);
  action_button_ = make_button(ButtonRole::outline, "next-step");
  alternative_button_ = make_button(ButtonRole::normal, "other-next-step");
  close_button_ = make_button(ButtonRole::compact, "no-next-step");
  close_button_->setText(QStringLiteral("×"));
  auto* layout = new QHBoxLayout(this);
  layout->setContentsMargins(4 * kSpacing, 3 * kSpacing, 3 * kSpacing, kSpacing);
  layout->addWidget(message_label_, 1);
  layout->addWidget(action_button_);
  layout->addWidget(alternative_button_);
  layout->addWidget(close_button_);
  connect(alternative_button_, &QPushButton::clicked, this, [this] {
    document_.apply_edit(alternative_button_->text(), [this](EditableDocument& edit) {
      const TopologyGroup* const group = find_group_without_spare(document_.displayed_topology());
      return group != nullptr && lower_min_healthy(edit, *group);
    });
  });
  connect(action_button_, &QPushButton::clicked, this, &NextStepBar::on_button_clicked);
  connect(close_button_, &QPushButton::clicked, this, [this] {
    message_kind_ == MessageKind::import_notice ? void(has_default_failure_rates_notice_ = false)
                                                : void(dismissed_steps_.insert(suggested_step_));
    refresh();
  });
  connect(&problems_, &Problems::changed, this, &NextStepBar::refresh);
  connect(&document_, &Document::about_to_open, this, [this] {
    dismissed_steps_.clear();
    has_default_failure_rates_notice_ = false;
  });
}

void NextStepBar::show_default_failure_rates_notice() {
  has_default_failure_rates_notice_ = true;
  refresh();
}

void NextStepBar::set_suppressed(bool suppressed) {
  is_suppressed_ = suppressed;
  refresh();
}

void NextStepBar::refresh() {
  const Topology& topology = document_.displayed_topology();
  suggested_step_ = suggest_next_step(topology);
  const TopologyGroup* const group_without_spare = find_group_without_spare(topology);
  // Warn again if a later edit takes a spare away.
  if (group_without_spare == nullptr && document_.validated_topology())
    dismissed_steps_.erase(SuggestedDesignStep::add_spare_member);
  const std::vector<Diagnostic>& problems = problems_.diagnostics();
  // A database without a replica is a design like any other, and the best fix offers one.
  const bool is_lone_database = document_.validated_topology() && problems.size() == 1 &&
                                problems.front().kind == DiagnosticKind::too_few_members;
  message_kind_ =
      !problems.empty() && !is_lone_database ? MessageKind::problem
      : has_default_failure_rates_notice_ && !is_required_before_simulating(suggested_step_)
          ? MessageKind::import_notice
      : suggested_step_ != SuggestedDesignStep::none && !dismissed_steps_.contains(suggested_step_)
          ? MessageKind::suggestion
          : MessageKind::none;
  auto [message_text, button_text] = message_and_button_text(suggested_step_, topology);
  if (message_kind_ == MessageKind::problem) {
    message_text = problems_.message(0);
    message_text.replace(QRegularExpression("^([a-z]+)_([a-z]+ ')"), "\\1 \\2");  // a kind
    message_text = message_text.left(1).toUpper() + message_text.mid(1);
    if (!document_.is_valid_yaml()) {
      const std::size_t line =
          document_.load_result().source.position(problems.front().span.begin).line;
      message_text = tr("Line %1: %2").arg(QString::number(line), message_text);
    }
    if (problems.size() > 1) message_text += " " + tr("(%1 more)").arg(problems.size() - 1);
    button_text = problems_.fix_button_label(0);
  } else if (message_kind_ == MessageKind::import_notice) {
    message_text = tr("The imported file has no failure rates, so defaults are used.");
    button_text = tr("Review rates");
  }
  message_label_->setText(message_text);
  action_button_->setText(button_text.replace("&", "&&"));
  action_button_->setAccessibleName(button_text.isEmpty() ? tr("Next step") : QString());
  action_button_->setVisible(!button_text.isEmpty());
  set_button_role(*action_button_, is_warning() ? ButtonRole::normal : ButtonRole::outline);
  const bool has_alternative = message_kind_ == MessageKind::suggestion &&
                               suggested_step_ == SuggestedDesignStep::add_spare_member &&
                               can_lower_min_healthy(*group_without_spare);
  alternative_button_->setText(
      tr("Require only %1").arg(has_alternative ? group_without_spare->members.size() - 1 : 1));
  alternative_button_->setVisible(has_alternative);
  close_button_->setAccessibleName(tr("Not now"));
  close_button_->setVisible(message_kind_ != MessageKind::problem);
  setVisible(message_kind_ != MessageKind::none && !is_suppressed_);
  update();
}

bool NextStepBar::is_warning() const {
  return message_kind_ == MessageKind::problem ||
         (message_kind_ == MessageKind::suggestion &&
          suggested_step_ == SuggestedDesignStep::add_spare_member);
}

void NextStepBar::on_button_clicked() {
  if (message_kind_ == MessageKind::problem) return problems_.apply_fix(0, *action_button_);
  if (message_kind_ == MessageKind::suggestion &&
      suggested_step_ == SuggestedDesignStep::add_service) {
    return relation_picker_.offer(list_first_services(document_.displayed_topology()), *window(),
                                  action_button_->mapToGlobal(action_button_->rect().bottomLeft()));
  }
  if (message_kind_ == MessageKind::suggestion) {
    document_.apply_edit(
        message_and_button_text(suggested_step_, document_.displayed_topology()).second,
        [this](EditableDocument& edit) {
          return apply_next_step(edit, suggested_step_, document_.load_result().data_files);
        });
    return;
  }
  has_default_failure_rates_notice_ = false;
  refresh();
  Q_EMIT review_failure_rates_requested();
}

void NextStepBar::paintEvent(QPaintEvent*) {
  const Theme& theme = theme_of(palette());
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(Qt::NoPen);
  painter.setBrush(is_warning() ? theme.warning_fill : theme.accent_fill);
  painter.drawRoundedRect(rect().adjusted(2 * kSpacing, 2 * kSpacing, -2 * kSpacing, 0),
                          kCornerRadius, kCornerRadius);
}

void NextStepBar::changeEvent(QEvent* event) {
  if (event->type() == QEvent::LanguageChange) refresh();
  QWidget::changeEvent(event);
}

}  // namespace nines::gui
