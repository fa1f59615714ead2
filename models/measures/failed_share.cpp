#include "models/measures/failed_share.hpp"

#include <algorithm>
#include <utility>

namespace nines {

double failed_share(const CompiledService& service, const StateView& state) {
  if (!service.counts_partial_outages) return 0.0;
  const auto number = [&](std::uint32_t offset) {
    return state.numeric_output(service.metrics_source, service.metrics_offset + offset);
  };
  return ServiceStateMetrics{number(0), number(ServiceStateMetrics::kServedRateOffset)}
      .failed_share();
}

bool is_impaired(const CompiledService& service, const StateView& state) {
  return !state.value(service.available) || failed_share(service, state) > kOutageShare;
}

std::optional<double> ImpairmentClock::update(double t_s, bool is_impaired) {
  if (is_impaired == since_s_.has_value()) return std::nullopt;
  const std::optional<double> began_s =
      std::exchange(since_s_, is_impaired ? std::optional(t_s) : std::nullopt);
  // Rounding error can make a delay that equals the limit seem to exceed it.
  if (!began_s || t_s - *began_s <= (1.0 + 1e-7) * kLastingOutage_s) return std::nullopt;
  return t_s - *began_s;
}

void FailedShare::reset(double share) {
  total_ = share;
  parts_.clear();
  add(static_cast<std::uint32_t>(kNone<EventSourceId>), share);
}

void FailedShare::add(std::uint32_t root_fault, double share) {
  if (!(share > 0)) return;
  auto part = std::ranges::find(parts_, root_fault, &Part::root_fault);
  if (part == parts_.end()) part = parts_.insert(part, {root_fault, 0.0, now_s_});
  part->share += share;
}

void FailedShare::update(const ObserverRunView& snapshot, std::size_t service, double share,
                         RootCauseFinder& causes) {
  if (share == 0.0) return reset();
  double rise = share - total_;
  now_s_ = snapshot.time_s;
  const bool is_shared = move_simultaneous_parts(snapshot, causes.model(), rise);
  if (rise < 0 && !is_shared) lower(snapshot, causes.model(), share);
  total_ = share;
  if (!(rise > 0) || is_shared) return;
  if (is_load_change(causes.model(), snapshot.root_cause))
    rise -= blame_failures_for_load(snapshot, service, rise, causes);
  const std::uint32_t cause =
      causes.find_cause(snapshot, service, static_cast<std::uint32_t>(snapshot.root_cause),
                        RootCauseFinder::AttributedImpact::failed_requests);
  causes.for_each_root_fault(
      cause, [&](std::uint32_t root_fault, double weight) { add(root_fault, weight * rise); });
}

/// Failures that began together are detected together, but an instant names only one of them.
/// Returns false if this instant is not of such a failure.
bool FailedShare::move_simultaneous_parts(const ObserverRunView& snapshot, const Model& model,
                                          double change) {
  const auto root_fault = static_cast<std::uint32_t>(snapshot.root_cause);
  const auto own = std::ranges::find(parts_, root_fault, &Part::root_fault);
  if (own == parts_.end() || (root_fault < model.failure_modes.size() &&
                              !snapshot.state.has_failed(FailureModeId(root_fault))))
    return false;
  const double since_s = own->since_s;
  double sum = 0.0;
  for (const Part& part : parts_) sum += part.since_s == since_s ? part.share : 0.0;
  if (sum == own->share || !(sum + change > 1e-9 * sum)) return false;
  for (Part& part : parts_) part.share *= part.since_s == since_s ? (sum + change) / sum : 1.0;
  return true;
}

/// A peak that the healthy system would serve fails because of what is down. Returns the part of
/// `rise` that goes to those failures.
double FailedShare::blame_failures_for_load(const ObserverRunView& snapshot, std::size_t service,
                                            double rise, RootCauseFinder& causes) {
  const std::vector<std::uint32_t>& modes = causes.failed_modes(service, snapshot.state);
  if (modes.empty()) return 0.0;
  double of_load = causes.cut_finder().failed_share_if_healthy(service, snapshot.state);
  for (const Part& part : parts_) {
    if (part.root_fault >= causes.model().failure_modes.size()) of_load -= part.share;
  }
  const double of_failures = rise - std::clamp(of_load, 0.0, rise);
  for (const std::uint32_t mode : modes) add(mode, of_failures / static_cast<double>(modes.size()));
  return of_failures;
}

void FailedShare::lower(const ObserverRunView& snapshot, const Model& model, double share) {
  const auto root_fault = static_cast<std::uint32_t>(snapshot.root_cause);
  const auto own = std::ranges::find(parts_, root_fault, &Part::root_fault);
  const bool is_repaired = root_fault < model.failure_modes.size() &&
                           !snapshot.state.has_failed(FailureModeId(root_fault));
  double fall = total_ - share;
  const auto take_from = [&](Part& part) {
    const double taken = std::min(fall, part.share);
    part.share -= taken;
    fall -= taken;
  };
  if (own != parts_.end()) take_from(*own);
  if (own != parts_.end() && is_repaired && parts_.size() > 1) own->share = 0.0;
  std::for_each(parts_.rbegin(), parts_.rend(), take_from);
  std::erase_if(parts_, [&](const Part& part) { return part.share < 1e-9 * share; });
  if (parts_.empty()) return add(root_fault, share);
  double sum = 0.0;
  for (const Part& part : parts_) sum += part.share;
  for (Part& part : parts_) part.share *= share / sum;
}

EventSourceId FailedShare::largest_cause() const {
  return parts_.empty()
             ? kNone<EventSourceId>
             : EventSourceId(std::ranges::max_element(parts_, {}, &Part::share)->root_fault);
}

bool is_load_change(const Model& model, EventSourceId event) {
  const std::size_t timer = index(event) - index(model.event_source(TimerId{}));
  return timer < model.timers.size() && (model.timers[timer].role == TimerRole::load_profile ||
                                         model.timers[timer].role == TimerRole::load_growth);
}

CutSet cut_set_of_partial_outage(const Model& model, std::uint32_t root_fault) {
  if (root_fault < model.failure_modes.size())
    return {static_cast<std::uint32_t>(model.failure_modes[root_fault].component), kPartialOutage};
  const auto event = EventSourceId(root_fault);
  const bool is_load = event == kNone<EventSourceId> || is_load_change(model, event) ||
                       cause_of(model, event).kind == Cause::Kind::load_surge;
  return is_load ? CutSet{} : CutSet{kPartialOutage};
}

}  // namespace nines
