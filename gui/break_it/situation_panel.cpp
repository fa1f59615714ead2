#include "gui/break_it/situation_panel.hpp"

#include <algorithm>
#include <ranges>

#include <QAccessible>
#include <QBoxLayout>

#include "gui/break_it/canvas_input.hpp"
#include "gui/break_it/trace_text.hpp"
#include "gui/style/formatting.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/teaching/playback/incident_replay.hpp"

namespace nines::gui {
namespace {

constexpr std::size_t kMaxSuggestions = 3;
constexpr std::size_t kMaxEventLines = 30;
constexpr double kEventTimeWidth = 64.0;

QString sentences_of(const Situation& situation) {
  return translate_message(join_messages(situation.sentences, " "));
}

/// Adds the headline with its sign, and returns the y below it.
double add_situation_headline(PaintedPage& page, const Situation& situation, FontSize size) {
  using enum TraceLine::Tone;
  const double height = line_height(size);
  page.add_glyph(situation.tone == good  ? Glyph::check
                 : situation.tone == bad ? Glyph::cross
                                         : Glyph::warning,
                 {0, 1, height - 2, height - 2},
                 situation.tone == good  ? &Theme::good
                 : situation.tone == bad ? &Theme::bad
                                         : &Theme::warning);
  return page
      .add_text(translate_message(situation.headline), {size, &Theme::text, FontWeight::bold},
                {height + 6, 0}, page.width() - height - 6)
      .bottom();
}

/// Returns the latest lines that are worth reading, the newest first.
std::vector<const TraceLine*> latest_trace_lines(const BreakIt& run) {
  std::vector<const TraceLine*> lines;
  const Playback::Injection* const latest = run.latest_injection();
  for (const TraceLine& line : run.playback().trace() | std::views::reverse) {
    if (line.t_s < run.origin_s() || lines.size() == kMaxEventLines) break;
    // An event such as a deletion is a failure that takes no time, and nobody repairs it.
    if (line.event_type == "repaired" && latest != nullptr && !latest->is_repair &&
        line.t_s == latest->t_s)
      continue;
    if (line.event_type == "service_down") {  // an outage that took no time
      std::erase_if(lines, [&](const TraceLine* later) {
        return later->event_type == "service_up" && later->t_s == line.t_s;
      });
    }
    // The headline and the chart tell of services and phases.
    if (!line.sentence.empty() && !line.is_routine && line.whole_service.empty() &&
        line.event_type != "service_down" && line.event_type != "waits")
      lines.push_back(&line);
  }
  return lines;
}

}  // namespace

SituationPanel::SituationPanel(BreakIt& run) : run_(run) {
  service_box_->setObjectName("watched-service");
  situation_view_->remove_margins();
  situation_view_->set_shrinks_to_fit(true);
  situation_view_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  suggestions_view_->remove_margins();
  suggestions_view_->fit_height_to_page();
  for (QWidget* const widget : std::initializer_list<QWidget*>{
           service_box_, situation_view_, suggestions_view_, repair_button_, restart_button_})
    widget->setFocusPolicy(Qt::TabFocus);  // after a click, Space must still pause
  auto* const buttons = new QHBoxLayout;
  buttons->addWidget(repair_button_);
  buttons->addWidget(restart_button_);
  auto* const layout = new QVBoxLayout(this);
  layout->setContentsMargins(2 * kSpacing, kSpacing, 2 * kSpacing, kSpacing);
  layout->setSpacing(0);
  buttons->setSpacing(kSpacing);
  layout->addWidget(service_box_);
  layout->addWidget(situation_view_, 1);
  layout->addWidget(suggestions_view_);
  layout->addLayout(buttons);
  connect(&run, &BreakIt::active_changed, this, &SituationPanel::on_active_changed);
  connect(&run, &BreakIt::state_changed, this, &SituationPanel::on_state_changed);
  connect(&run, &BreakIt::time_changed, this, [this] {
    if (isHidden()) return;
    situation_view_->set_layout_callback(std::bind_front(&SituationPanel::lay_out_situation, this));
  });
  connect(service_box_, &QComboBox::activated, this,
          [this](int index) { run_.select_service(static_cast<std::size_t>(index)); });
  connect(repair_button_, &QPushButton::clicked, &run, &BreakIt::repair_all);
  connect(restart_button_, &QPushButton::clicked, this, [this] { run_.begin(); });
  retranslator_.add_text_setter([this] {
    service_box_->setAccessibleName(tr("Service"));
    suggestions_view_->setAccessibleName(tr("Try next"));
    repair_button_->setText(tr("Repair all"));
    restart_button_->setText(tr("Start again"));
  });
}

void SituationPanel::on_active_changed(bool is_active) {
  service_box_->clear();
  if (!is_active) return;
  for (const TopologyService& service : run_.playback().topology().services)
    service_box_->addItem(to_qstring(service.name));
  service_box_->setVisible(service_box_->count() > 1);
  incidents_ = known_incidents();
}

void SituationPanel::on_state_changed() {
  service_box_->setCurrentIndex(static_cast<int>(run_.service()));
  repair_button_->setEnabled(std::ranges::contains(run_.playback().state().mode_failed, 1));
  if (!isHidden()) {
    suggestions_view_->set_layout_callback(
        std::bind_front(&SituationPanel::lay_out_suggestions, this));
  }
  const QString news =
      translate_message(run_.situation().headline) + ". " + sentences_of(run_.situation());
  if (news == situation_view_->accessibleName()) return;
  situation_view_->setAccessibleName(news);
  QAccessibleEvent alert(situation_view_, QAccessible::Alert);
  QAccessible::updateAccessibility(&alert);
}

void SituationPanel::lay_out_situation(PaintedPage& page) {
  if (!run_.is_active()) return;
  double y = add_situation_headline(page, run_.situation(), FontSize::heading) + kSpacing / 2.0;
  // Room for three lines keeps the counters in their place.
  y = std::max(page.add_text(sentences_of(run_.situation()), {}, {0, y}, page.width()).bottom(),
               y + 3 * line_height(FontSize::body));
  add_events(page, add_counters(page, y + kSpacing) + kSpacing);
}

double SituationPanel::add_counters(PaintedPage& page, double y) const {
  const auto add = [&](const QString& label, const QString& note, const QString& value,
                       bool is_bad) {
    PaintedPage::TextStyle style{FontSize::headline, is_bad ? &Theme::bad : &Theme::text,
                                 FontWeight::bold, Qt::AlignRight};
    if (PaintedPage::text_width(value, style) > 0.5 * page.width()) style.size = FontSize::large;
    const double text_width = page.width() - PaintedPage::text_width(value, style) - kSpacing;
    page.add_horizontal_rule({0, y}, page.width());
    const double middle =
        page.add_text(label, {.weight = FontWeight::bold}, {0, y + 5}, text_width).bottom();
    page.add_text(value, style, {0, y + 24 - line_height(style.size) / 2.0}, page.width());
    y = std::max(y + 43, page.add_text(note, {FontSize::caption, &Theme::muted_text}, {0, middle},
                                       text_width)
                             .bottom()) +
        5;
  };
  const Playback& playback = run_.playback();
  const ServiceHarm harm =
      playback.history(run_.service()).harm_between(run_.origin_s(), playback.now_s());
  const double failed_share = run_.period().failed_share;
  const bool has_workload = playback.compiled_service(run_.service()).has_workload;
  add(tr("Served now"), has_workload ? tr("of %1").arg(format_request_share(run_, 1.0)) : QString(),
      format_request_share(run_, 1.0 - failed_share), failed_share > 0);
  const auto whole_seconds = [](double s) {
    return format_duration(s < 10 ? std::round(10 * s) / 10 : std::round(s));
  };
  if (has_workload) {
    add(tr("Failed requests"),
        harm.failing_s > 0 ? tr("in %1").arg(whole_seconds(harm.failing_s)) : QString(),
        format_rounded_integer(harm.failed_requests), harm.failed_requests >= 0.5);
  } else {
    add(tr("Downtime"), {}, whole_seconds(harm.failed_requests), harm.failed_requests > 0);
  }
  const auto counts_writes = [](const CompiledGroup& group) {
    return group.replication_measures && group.replication_measures->has_workload();
  };
  if (std::ranges::any_of(playback.system().groups, counts_writes)) {
    const double coming = run_.forecast().lost_writes;
    add(tr("Lost writes"),
        coming >= 0.5 ? tr("%1 about to be lost").arg(format_rounded_integer(coming)) : QString(),
        format_rounded_integer(harm.lost_writes), harm.lost_writes >= 0.5);
  }
  page.add_horizontal_rule({0, y}, page.width());
  return y;
}

/// Adds as many of the latest events as fit, and the next one. A click on an event rewinds to it.
void SituationPanel::add_events(PaintedPage& page, double y) {
  const double text_x = kEventTimeWidth + kSpacing;
  const auto height_of = [&](const QString& text) {
    return PaintedPage(page.theme(), 0).add_text(text, {}, {}, page.width() - text_x).height() + 4;
  };
  const auto add = [&](const QString& time, const QString& text, QColor Theme::*color) {
    page.add_text(time, {FontSize::caption, &Theme::muted_text, FontWeight::normal, Qt::AlignRight},
                  {0, y + 2}, kEventTimeWidth);
    y = page.add_text(text, {.color = color}, {text_x, y}, page.width() - text_x).bottom() + 4;
  };
  std::vector<const TraceLine*> lines = latest_trace_lines(run_);
  const QString next = translate_message(run_.forecast().next_sentence).remove("domain:");
  double room = page.width() / std::max(1, situation_view_->width()) * situation_view_->height() -
                y - line_height(FontSize::body) - 4 * kSpacing - height_of(next);
  const auto fits = [&](const TraceLine* line) {
    return (room -= height_of(format_trace_line(*line))) >= 0;
  };
  lines.erase(std::ranges::find_if_not(lines, fits), lines.end());
  if (lines.empty() && (next.isEmpty() || room < 0)) return;
  y = page.add_text(tr("What happened"), {.weight = FontWeight::bold}, {0, y}, page.width())
          .bottom() +
      4;
  const Playback::Injection* const latest = run_.latest_injection();
  for (const TraceLine* const line : lines | std::views::reverse) {
    const double top = y;
    const double since_s = line->t_s - (latest != nullptr ? latest->t_s : run_.origin_s());
    add((since_s < 0 ? "−" : "") + format_duration(std::abs(since_s)), format_trace_line(*line),
        &Theme::text);
    page.add_hotspot({0, top, page.width(), y - top}, format_simulation_time(line->t_s),
                     [this, t_s = line->t_s] {
                       run_.seek(t_s);
                       run_.pause();
                     });
  }
  if (!next.isEmpty()) add(tr("next"), next, &Theme::muted_text);
}

void SituationPanel::lay_out_suggestions(PaintedPage& page) {
  if (!run_.is_active()) return;
  std::vector<PaintedPage::Button> buttons;
  const auto add = [&](const QString& text, std::function<void()> on_click) {
    if (buttons.size() < kMaxSuggestions &&
        PaintedPage::button_width(text, ButtonRole::link) <= page.width() + kSpacing)
      buttons.push_back({text, "suggestion", ButtonRole::link, {}, std::move(on_click)});
  };
  for (const Incident& incident : incidents_) {
    add(to_qstring(report::incident_label(ui_localiser(), incident)),
        [this, incident] { run_.play_incident(incident); });
  }
  const Topology& topology = run_.playback().topology();
  for (const Cause& cause : list_disruptions(topology))
    add(describe_start_of(cause), [this, cause] { run_.inject({cause}); });
  std::set<std::size_t> offered;
  for (const Traffic::Hop& hop : run_.traffic().hops | std::views::reverse) {
    const QString name = to_qstring(topology.components[hop.to.begin()->first].name);
    if (offered.insert(hop.to.begin()->first).second && !run_.has_failed(hop.to.begin()->first))
      add(tr("Break %1").arg(name), [this, name] { run_.fail(name); });
  }
  if (buttons.empty()) return;
  double y = page.add_text(tr("Try next"), {.weight = FontWeight::bold}, {}, page.width()).bottom();
  for (const PaintedPage::Button& button : buttons)
    y = page.add_button(button, {-kSpacing, y - 4}).bottom();
}

// ---- The banner ----

BreakItBanner::BreakItBanner(const BreakIt& run) : PaintedPageView("break-it-banner"), run_(run) {
  remove_margins();
  set_shrinks_to_fit(true);
  setFocusPolicy(Qt::NoFocus);
  setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  connect(&run, &BreakIt::state_changed, this, &BreakItBanner::refresh);
  connect(&run, &BreakIt::active_changed, this, [this] { set_prompt({}); });
}

void BreakItBanner::set_tells_situation(bool tells_situation) {
  tells_situation_ = tells_situation;
  refresh();
}

void BreakItBanner::set_prompt(TranslatableText prompt) {
  prompt_ = std::move(prompt);
  refresh();
}

void BreakItBanner::refresh() {
  set_layout_callback(std::bind_front(&BreakItBanner::lay_out, this));
}

void BreakItBanner::lay_out(PaintedPage& page) const {
  if (!run_.is_active()) return;
  if (prompt_) {
    page.add_text(prompt_(), {FontSize::large, &Theme::accent, FontWeight::bold}, {0, kSpacing},
                  page.width());
    return;
  }
  if (tells_situation_) {
    const double y = add_situation_headline(page, run_.situation(), FontSize::body);
    page.add_text(sentences_of(run_.situation()), {FontSize::caption}, {0, y}, page.width());
    return;
  }
  const PaintedPage::TextStyle key_style{FontSize::caption, &Theme::muted_text};
  const QStringList key{tr("requests; denser is more"), tr("requests fail here"),
                        tr("a write that the replica lacks")};
  double key_x = page.width();
  for (const QString& text : key)
    key_x = std::min(key_x, page.width() - PaintedPage::text_width(text, key_style) - 2 * kSpacing);
  const bool has_key = key_x > 400;
  const double y = page.add_text(tr("Break it"), {FontSize::heading}, {}, page.width()).bottom();
  page.add_text(tr("Click a part, cable or rack to break it; click again to repair it."),
                {.color = &Theme::muted_text}, {0, y},
                has_key ? key_x - 4 * kSpacing : page.width());
  if (!has_key) return;
  for (int i = 0; i < key.size(); ++i)
    page.add_text(key[i], key_style, {key_x, 16.0 * i}, page.width());
  page.add_custom_drawing({key_x - 24, 0, 24, 48},
                          [x = key_x - 12, &theme = page.theme()](QPainter& painter) {
                            painter.setPen(Qt::NoPen);
                            painter.setBrush(theme.text);
                            painter.drawEllipse(QPointF(x, 8), 4, 4);
                            paint_failure_sign(painter, {x, 24}, 8, theme);
                            painter.setPen(QPen(theme.text, 2));
                            painter.drawRect(QRectF(x - 4, 37, 8, 8));
                          });
}

}  // namespace nines::gui
