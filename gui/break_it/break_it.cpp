#include "gui/break_it/break_it.hpp"

#include <algorithm>
#include <ranges>

#include "gui/style/formatting.hpp"
#include "studies/teaching/playback/incident_replay.hpp"

namespace nines::gui {
namespace {

constexpr int kFrame_ms = 16;
constexpr double kLongestFrame_s = 0.25;  ///< a stalled window misses no event
constexpr double kLeadIn_s = 6.0;         ///< of the healthy past, which the chart starts with
// A gap between two events plays in real time, within these limits. A longer one is skipped.
constexpr double kLongestPlayedGap_s = 60.0;
constexpr double kMinSegmentWallTime_s = 2.0;
constexpr double kMaxSegmentWallTime_s = 10.0;
constexpr double kWallTimeBeforeSkip_s = 3.0;
// Later events, such as the steps of a rollout, follow each other faster.
constexpr int kSlowSegments = 5;
constexpr double kHurriedWallTime_s = 1.0;

}  // namespace

BreakIt::BreakIt(Document& document) : document_(document) {
  frame_timer_.setInterval(kFrame_ms);
  connect(&frame_timer_, &QTimer::timeout, this, [this] {
    advance(std::min(kLongestFrame_s, 1e-3 * static_cast<double>(wall_clock_.restart())));
  });
  connect(&document_, &Document::changed, this, &BreakIt::end);
}

std::unique_ptr<Playback> BreakIt::make_playback(RandomFailures random_failures) {
  if (!document_.validated_topology()) {
    Q_EMIT status_message(tr("The topology has errors. See the Problems panel."));
    return nullptr;
  }
  try {
    return std::make_unique<Playback>(*document_.validated_topology(), 1,
                                      random_failures == RandomFailures::on ? random_run_++ : 0,
                                      Playback::kUsualHorizon_s, random_failures);
  } catch (const std::exception& error) {
    Q_EMIT status_message(translate_message(message_of(error)));
    return nullptr;
  }
}

bool BreakIt::begin() {
  std::unique_ptr<Playback> playback = make_playback(random_failures_);
  if (!playback) return false;
  playback->seek(typical_start_s(*playback));
  begin(std::move(playback));
  return true;
}

void BreakIt::play_incident(const Incident& incident) {
  std::unique_ptr<Playback> playback = make_playback(RandomFailures::off);
  if (!playback) return;
  if (!start_incident(incident, *playback))
    return Q_EMIT status_message(tr("This incident cannot be played."));
  random_failures_ = RandomFailures::off;
  begin(std::move(playback));
}

void BreakIt::begin(std::unique_ptr<Playback> playback) {
  const bool was_active = is_active();
  playback_ = std::move(playback);
  origin_s_ = std::max(0.0, playback_->now_s() - kLeadIn_s);
  furthest_s_ = playback_->now_s();
  has_scenario_ = !playback_->injections().empty();
  segment_ = {playback_->now_s()};
  if (!was_active) {
    service_ = 0;
    follows_worst_service_ = true;
  }
  wall_clock_.start();
  frame_timer_.start();
  {
    const QSignalBlocker blocker(this);  // the views need a state before they are shown
    update_state();
  }
  if (!was_active) Q_EMIT active_changed(true);
  Q_EMIT state_changed();
  Q_EMIT time_changed();
}

void BreakIt::end() {
  if (!is_active()) return;
  frame_timer_.stop();
  playback_.reset();
  random_failures_ = RandomFailures::off;
  random_run_ = 0;
  Q_EMIT active_changed(false);
  finish_scenario();
}

void BreakIt::set_random_failures(RandomFailures random_failures) {
  random_failures_ = random_failures;
  begin();
}

void BreakIt::select_service(std::size_t service) {
  service_ = service;
  follows_worst_service_ = false;
  update_state();
}

void BreakIt::update_state() {
  const auto failed_share = [this](std::size_t s) {
    return playback_->history(s).at(playback_->now_s()).failed_share;
  };
  for (std::size_t s = 0; follows_worst_service_ && s < playback_->topology().services.size();
       ++s) {
    if (failed_share(s) > failed_share(service_)) service_ = s;
  }
  furthest_s_ = std::max(furthest_s_, playback_->now_s());
  forecast_ = playback_->forecast();
  view_ = playback_->view();
  traffic_ = playback_->traffic(service_);
  situation_ = describe_situation(*playback_, service_, view_, traffic_);
  wall_s_since_counters_ = 0.0;
  Q_EMIT state_changed();
  Q_EMIT time_changed();
}

void BreakIt::finish_scenario() {
  if (std::exchange(has_scenario_, false)) Q_EMIT scenario_finished();
}

// ---- The clock ----

void BreakIt::play() {
  if (!is_active()) return;
  wall_clock_.start();
  frame_timer_.start();
  Q_EMIT time_changed();
}

void BreakIt::pause() {
  if (!is_active()) return;
  frame_timer_.stop();
  view_ = playback_->view();
  Q_EMIT time_changed();
  finish_scenario();
}

double BreakIt::segment_wall_time_s() const {
  if (!forecast_.next_event_s) return kMinSegmentWallTime_s;
  if (segment_.number >= kSlowSegments) return kHurriedWallTime_s;
  const double gap_s = *forecast_.next_event_s - segment_.from_s;
  return gap_s > kLongestPlayedGap_s
             ? kWallTimeBeforeSkip_s
             : std::clamp(gap_s, kMinSegmentWallTime_s, kMaxSegmentWallTime_s);
}

double BreakIt::speed() const {
  const double gap_s = forecast_.next_event_s.value_or(kNever) - segment_.from_s;
  return chosen_speed_.value_or(gap_s > kLongestPlayedGap_s ? 1.0 : gap_s / segment_wall_time_s());
}

void BreakIt::begin_segment() {
  const double now_s = playback_->now_s();
  const bool was_quiet = now_s - segment_.from_s > Playback::kQuietPeriodAfterFailure_s;
  segment_ = {now_s, 0.0, was_quiet ? 0 : segment_.number + 1};
}

void BreakIt::advance(double wall_s) {
  segment_.played_wall_s += wall_s;
  const bool is_segment_over = segment_.played_wall_s >= segment_wall_time_s();
  const double next_s = forecast_.next_event_s.value_or(kNever);
  double to_s = playback_->now_s() + wall_s * speed();
  if (!chosen_speed_ && next_s < kNever && (is_segment_over || to_s > next_s)) to_s = next_s;
  const std::size_t action_count = playback_->performed_action_count();
  playback_->seek(to_s);
  furthest_s_ = std::max(furthest_s_, playback_->now_s());
  if (to_s >= next_s) begin_segment();
  if (playback_->performed_action_count() != action_count) {
    update_state();
  } else if ((wall_s_since_counters_ += wall_s) >= (reduces_motion ? 0.25 : 0.1)) {
    wall_s_since_counters_ = 0.0;
    view_ = playback_->view();
    Q_EMIT time_changed();
  }
  Q_EMIT frame_passed(wall_s);
  if (next_s == kNever && is_segment_over) finish_scenario();
  if (is_active() && playback_->now_s() >= playback_->horizon_s()) pause();
}

void BreakIt::seek(double t_s) {
  if (!is_active()) return;
  playback_->seek(std::max(t_s, origin_s_));
  segment_ = {playback_->now_s()};
  update_state();
}

void BreakIt::step_forward() {
  if (!is_active()) return;
  seek(forecast_.next_event_s.value_or(playback_->now_s() + Playback::kQuietPeriodAfterFailure_s));
  pause();
}

void BreakIt::step_back() {
  if (!is_active()) return;
  const double from_s = playback_->now_s();
  while (playback_->now_s() == from_s && playback_->step_back_to_notable_event()) {
  }
  seek(playback_->now_s());
  pause();
}

void BreakIt::skip_to_end_of_effects() {
  if (!is_active()) return;
  playback_->settle();
  seek(playback_->now_s());
  finish_scenario();
}

// ---- Injections ----

const Playback::Injection* BreakIt::latest_injection() const {
  const auto latest = std::ranges::find_last_if(playback_->injections(), [this](const auto& one) {
    return one.action_index < playback_->performed_action_count();
  });
  return latest.empty() ? nullptr : &latest.front();
}

std::optional<std::size_t> BreakIt::find_component(const QString& name) const {
  if (!is_active()) return std::nullopt;
  const std::vector<TopologyComponent>& all = playback_->topology().components;
  const auto found = std::ranges::find(all, to_utf8(name), &TopologyComponent::name);
  return found == all.end() ? std::nullopt : std::optional<std::size_t>(found - all.begin());
}

bool BreakIt::has_failed(std::size_t component) const {
  return std::ranges::any_of(
      playback_->system().components[component].failure_modes,
      [this](const auto& mode) { return playback_->state().mode_failed[index(mode.id)] != 0; });
}

/// The injection has discarded the future.
void BreakIt::after_injection() {
  playback_->seek(playback_->now_s());  // applies the effects that take no time
  furthest_s_ = playback_->now_s();
  segment_ = {playback_->now_s()};
  update_state();
  finish_scenario();
}

void BreakIt::inject(const std::vector<Cause>& causes) {
  if (!is_active()) return;
  if (std::ranges::count_if(causes, std::bind_front(&Playback::inject, playback_.get())) == 0)
    return Q_EMIT status_message(tr("That is already under way, or cannot happen now."));
  after_injection();
}

void BreakIt::fail(const QString& name) { inject({{Cause::Kind::component, to_utf8(name)}}); }

void BreakIt::repair(const QString& name) {
  const std::optional<std::size_t> component = find_component(name);
  if (!component || !has_failed(*component)) return;
  if (!playback_->repair_component(*component)) {
    Q_EMIT status_message(tr("The repair of %1 waits for a crew, or for something else to happen.")
                              .arg(display_name(to_utf8(name))));
  }
  after_injection();
}

void BreakIt::repair_all() {
  if (!is_active()) return;
  // One repair can let another begin.
  for (std::size_t count = SIZE_MAX; count != playback_->performed_action_count();) {
    count = playback_->performed_action_count();
    for (std::size_t c = 0; c < playback_->topology().components.size(); ++c)
      playback_->repair_component(c);
  }
  after_injection();
}

}  // namespace nines::gui
