#include "models/measures/write_history.hpp"

#include <algorithm>

namespace nines {

void WriteRateHistory::reset(double t_s) {
  partial_loss_ = {};
  rate_changes_.clear();
  ++version_;
  source_ = nullptr;
  last_split_brain_ = {};
  split_brain_writes_per_s_ = 0.0;
  reset_split_brain_writes(t_s);
}

void WriteRateHistory::copy_from(const WriteRateHistory& other) {
  partial_loss_ = {};
  const bool continues = source_ == &other && source_version_ == other.version_;
  rate_changes_.resize(continues ? immutable_prefix_size_ : 0);
  rate_changes_.insert(rate_changes_.end(), other.rate_changes_.begin() + std::ssize(rate_changes_),
                       other.rate_changes_.end());
  // The last entry is not final, because `set_write_rate` may replace it.
  immutable_prefix_size_ = rate_changes_.empty() ? 0 : rate_changes_.size() - 1;
  source_ = &other;
  source_version_ = other.version_;
  ++version_;
  last_split_brain_ = other.last_split_brain_;
  split_brain_writes_ = other.split_brain_writes_;
  split_brain_counted_until_s_ = other.split_brain_counted_until_s_;
  split_brain_writes_per_s_ = other.split_brain_writes_per_s_;
}

void WriteRateHistory::set_write_rate(double t_s, double writes_per_s) {
  if (!rate_changes_.empty()) {
    if (rate_changes_.back().writes_per_s == writes_per_s) return;
    if (rate_changes_.back().t_s == t_s) rate_changes_.pop_back();
  }
  rate_changes_.push_back({t_s, writes_per_s});
}

double WriteRateHistory::recovery_point_s(double lost_write_count, double t_s) const {
  if (t_s == partial_loss_.t_s) lost_write_count /= partial_loss_.key_share;
  auto it = std::partition_point(rate_changes_.begin(), rate_changes_.end(),
                                 [&](const RateChange& change) { return change.t_s < t_s; });
  if (it == rate_changes_.begin()) return 0.0;
  --it;
  double end_s = t_s;
  while (it->writes_per_s == 0 && it != rate_changes_.begin()) end_s = (it--)->t_s;
  const double last_s = end_s;
  const double last_per_s = it->writes_per_s;  // stands for the rate before the run
  for (double remaining = lost_write_count;; --it) {
    const double written = it->writes_per_s * (end_s - it->t_s);
    if (written >= remaining && it->writes_per_s > 0)
      return last_s - (end_s - remaining / it->writes_per_s);
    remaining -= written;
    end_s = it->t_s;
    if (it == rate_changes_.begin())
      return last_s - end_s + (last_per_s > 0 ? remaining / last_per_s : 0.0);
  }
}

void WriteRateHistory::set_split_brain_write_rate(double t_s, double writes_per_s) {
  split_brain_writes_ = split_brain_writes(t_s);
  split_brain_counted_until_s_ = t_s;
  split_brain_writes_per_s_ = writes_per_s;
}

void WriteRateHistory::reset_split_brain_writes(double t_s) {
  split_brain_writes_ = 0.0;
  split_brain_counted_until_s_ = t_s;
}

void WriteRateHistory::note_split_brain(double t_s, bool is_split) {
  if (is_split == last_split_brain_.is_ongoing) return;
  last_split_brain_ = {is_split, t_s, is_split ? std::nullopt : last_split_brain_.incident};
}

WriteLoss WriteRateHistory::add_loss(double t_s, double write_count,
                                     const CompiledGroup::ReplicationMeasures& group) {
  const WriteLoss loss{t_s, write_count, recovery_point_s(write_count, t_s)};
  auto& [is_ongoing, ended_at_s, incident] = last_split_brain_;
  if (!is_ongoing && t_s > ended_at_s) return loss;
  if (!incident) return incident.emplace(loss).total();
  incident->add(loss, group);
  return incident->total();
}

}  // namespace nines
