#include "models/measures/slo_windows.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "engine/base/lists.hpp"

namespace nines {

std::size_t whole_window_count(double horizon_s, double window_s) {
  constexpr double kRoundingAllowance = 1e-9;
  return static_cast<std::size_t>(horizon_s / window_s + kRoundingAllowance);
}

SloWindows::SloWindows(double window_s, std::vector<ServiceObjectives> services,
                       std::shared_ptr<const ServiceHours> service_hours)
    : window_s_(window_s),
      services_(std::move(services)),
      service_hours_(std::move(service_hours)),
      totals_(services_.size()) {}

void SloWindows::start_run(double start_s) {
  start_s_ = start_s;
  for (std::vector<WindowTotals>& windows : totals_) windows.clear();
}

double SloWindows::window_start_s(std::size_t window) const {
  return start_s_ + static_cast<double>(window) * window_s_;
}

double SloWindows::counted_time_s(double from_s, double to_s) const {
  return service_hours_ ? service_hours_->time_in_service_hours_s(from_s, to_s) : to_s - from_s;
}

template <class Add>
void SloWindows::split_over_windows(std::size_t service, double from_s, double to_s, Add add) {
  if (!services_[service].any_set()) return;
  std::vector<WindowTotals>& windows = totals_[service];
  auto window = static_cast<std::size_t>(std::max(0.0, from_s - start_s_) / window_s_);
  for (; window_start_s(window) < to_s; ++window) {
    if (windows.size() <= window) windows.resize(window + 1);
    const double begin_s = std::max(from_s, window_start_s(window));
    const double end_s = std::min(to_s, window_start_s(window + 1));
    if (end_s > begin_s) add(windows[window], begin_s, end_s);
  }
}

void SloWindows::add_outage(std::size_t service, double from_s, double to_s, double share_down) {
  split_over_windows(service, from_s, to_s,
                     [&](WindowTotals& totals, double begin_s, double end_s) {
                       totals.downtime_s += share_down * counted_time_s(begin_s, end_s);
                     });
}

void SloWindows::add_requests(std::size_t service, double from_s, double to_s, double offered_per_s,
                              double failed_per_s) {
  if (!services_[service].min_served_share) return;
  split_over_windows(service, from_s, to_s,
                     [&](WindowTotals& totals, double begin_s, double end_s) {
                       totals.offered += offered_per_s * (end_s - begin_s);
                       totals.failed += failed_per_s * (end_s - begin_s);
                     });
}

std::vector<SloWindows::BreachCount> SloWindows::count_breaches(std::size_t first,
                                                                std::size_t end) const {
  std::map<std::pair<std::size_t, ViolationKind>, std::size_t> counts;
  const auto count = [&](bool is_breached, std::size_t service, ViolationKind kind) {
    if (is_breached) ++counts[{service, kind}];
    return is_breached;
  };
  for (std::size_t window = first; window < end; ++window) {
    bool by_downtime = false;
    bool by_requests = false;
    for (std::size_t s = 0; s < services_.size(); ++s) {
      if (window >= totals_[s].size()) continue;
      const WindowTotals& totals = totals_[s][window];
      const ServiceObjectives& slos = services_[s];
      const double time_s = counted_time_s(window_start_s(window), window_start_s(window + 1));
      by_downtime |= count(
          slos.availability && totals.downtime_s > error_budget_of(*slos.availability, time_s), s,
          ViolationKind::availability);
      by_requests |=
          count(slos.min_served_share &&
                    totals.failed > error_budget_of(*slos.min_served_share, totals.offered),
                s, ViolationKind::requests);
    }
    count(by_downtime, 0, ViolationKind::availability_any_service);
    count(by_requests, 0, ViolationKind::requests_any_service);
  }
  std::vector<BreachCount> breaches;
  for (const auto& [key, windows] : counts) breaches.push_back({key.first, key.second, windows});
  return breaches;
}

void SloWindows::add_downtimes_to(QuantileSketch& downtimes_s, std::size_t service,
                                  std::size_t window_count) const {
  for (const WindowTotals& window : first_n(totals_[service], window_count)) {
    if (window.downtime_s > 0) downtimes_s.add(window.downtime_s);
  }
}

}  // namespace nines
