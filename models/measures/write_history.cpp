#include "models/measures/write_history.hpp"

#include <algorithm>

namespace nines {

void WriteHistory::reset(double t_s) {
  changes_.clear();
  ++generation_;
  split_per_s_ = 0.0;
  reset_split_writes(t_s);
}

void WriteHistory::copy_from(const WriteHistory& other) {
  changes_.resize(generation_ == other.generation_ ? final_count_ : 0);
  changes_.insert(changes_.end(), other.changes_.begin() + std::ssize(changes_),
                  other.changes_.end());
  // `set_rate` may replace the last entry
  final_count_ = changes_.empty() ? 0 : changes_.size() - 1;
  generation_ = other.generation_;
  split_writes_ = other.split_writes_;
  split_updated_s_ = other.split_updated_s_;
  split_per_s_ = other.split_per_s_;
}

void WriteHistory::set_rate(double t_s, double writes_per_s) {
  if (!changes_.empty()) {
    if (changes_.back().writes_per_s == writes_per_s) return;
    if (changes_.back().t_s == t_s) changes_.pop_back();
  }
  changes_.push_back({t_s, writes_per_s});
}

double WriteHistory::recovery_point_s(double amount, double t_s) const {
  auto it = std::partition_point(changes_.begin(), changes_.end(),
                                 [&](const RateChange& change) { return change.t_s < t_s; });
  if (it == changes_.begin()) return 0.0;
  --it;
  double end_s = t_s;
  while (it->writes_per_s == 0 && it != changes_.begin()) end_s = (it--)->t_s;
  const double last_s = end_s;
  for (double remaining = amount;; --it) {
    const double written = it->writes_per_s * (end_s - it->t_s);
    if (written >= remaining && it->writes_per_s > 0)
      return last_s - (end_s - remaining / it->writes_per_s);
    remaining -= written;
    end_s = it->t_s;
    if (it == changes_.begin()) return last_s - end_s;
  }
}

void WriteHistory::set_split_rate(double t_s, double writes_per_s) {
  split_writes_ = split_writes(t_s);
  split_updated_s_ = t_s;
  split_per_s_ = writes_per_s;
}

void WriteHistory::reset_split_writes(double t_s) {
  split_writes_ = 0.0;
  split_updated_s_ = t_s;
}

}  // namespace nines
