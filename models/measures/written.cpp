#include "models/measures/written.hpp"

#include <algorithm>

namespace nines {

void WrittenOverTime::begin(double t_s) {
  history_.clear();
  ++runs_;
  doomed_per_s_ = 0.0;
  forget_doomed(t_s);
}

void WrittenOverTime::copy_from(const WrittenOverTime& other) {
  history_.resize(runs_ == other.runs_ ? copied_ : 0);
  history_.insert(history_.end(), other.history_.begin() + std::ssize(history_),
                  other.history_.end());
  copied_ = history_.empty() ? 0 : history_.size() - 1;  // `write` may replace the last entry
  runs_ = other.runs_;
  doomed_ = other.doomed_;
  doomed_s_ = other.doomed_s_;
  doomed_per_s_ = other.doomed_per_s_;
}

void WrittenOverTime::write(double t_s, double per_s) {
  if (!history_.empty()) {
    if (history_.back().per_s == per_s) return;
    if (history_.back().t_s == t_s) history_.pop_back();
  }
  history_.push_back({t_s, per_s});
}

double WrittenOverTime::reach_s(double amount, double t_s) const {
  auto at = std::partition_point(history_.begin(), history_.end(),
                                 [&](const Break& each) { return each.t_s < t_s; });
  if (at == history_.begin()) return 0.0;
  --at;
  double end_s = t_s;
  while (at->per_s == 0 && at != history_.begin()) end_s = (at--)->t_s;
  const double last_s = end_s;
  for (double left = amount;; --at) {
    const double written = at->per_s * (end_s - at->t_s);
    if (written >= left && at->per_s > 0) return last_s - (end_s - left / at->per_s);
    left -= written;
    end_s = at->t_s;
    if (at == history_.begin()) return last_s - end_s;
  }
}

void WrittenOverTime::doom(double t_s, double per_s) {
  doomed_ = doomed(t_s);
  doomed_s_ = t_s;
  doomed_per_s_ = per_s;
}

void WrittenOverTime::forget_doomed(double t_s) {
  doomed_ = 0.0;
  doomed_s_ = t_s;
}

}  // namespace nines
