#include "models/measures/abnormal_signals.hpp"

#include <utility>

namespace nines {

void PositionSet::toggle(std::size_t position) {
  const std::size_t word = position / 64;
  words_[word] ^= std::uint64_t{1} << (position % 64);
  const std::uint64_t mask = std::uint64_t{1} << (word % 64);
  std::uint64_t& used = used_words_[word / 64];
  used = words_[word] != 0 ? used | mask : used & ~mask;
}

std::size_t PositionSet::next_used_word(std::size_t from) const {
  std::size_t i = from / 64;
  std::uint64_t bits = used_words_[i] & (~std::uint64_t{0} << (from % 64));
  while (bits == 0) {
    if (++i == used_words_.size()) return kEnd;
    bits = used_words_[i];
  }
  return 64 * i + static_cast<std::size_t>(std::countr_zero(bits));
}

bool PositionSet::append_key(std::vector<std::uint32_t>& key, std::size_t max_size) const {
  for (std::size_t word = next_used_word(0); word != kEnd; word = next_used_word(word + 1)) {
    if (key.size() >= max_size) return false;
    key.push_back(static_cast<std::uint32_t>(word + 1));
    key.push_back(static_cast<std::uint32_t>(words_[word]));
    key.push_back(static_cast<std::uint32_t>(words_[word] >> 32U));
  }
  key.push_back(0);  // marks the end, so that another key can follow
  return true;
}

AbnormalSignalTracker::AbnormalSignalTracker(const Model& model, std::size_t subscriber_count)
    : flags_(model.initial_state.signal_values),
      first_watch_(model.signals.size(), kNoLink),
      subscribers_(subscriber_count) {}

std::size_t AbnormalSignalTracker::add_list(std::span<const WatchedSignal> signals) {
  List list{{}, PositionSet(signals.size())};
  for (std::uint32_t position = 0; position < signals.size(); ++position) {
    const SignalId signal = signals[position].signal;
    if (signal == kNone<SignalId>) continue;
    list.signals.push_back(signal);
    if (value(signal) != signals[position].normal_value) list.abnormal.toggle(position);
    flags_[index(signal)] |= kIsWatched;
    const std::uint32_t next =
        std::exchange(first_watch_[index(signal)], static_cast<std::uint32_t>(watches_.size()));
    watches_.push_back({static_cast<std::uint32_t>(lists_.size()), position, next});
  }
  lists_.push_back(std::move(list));
  return lists_.size() - 1;
}

void AbnormalSignalTracker::follow(const StateView& state) {
  const auto read_if_watched = [&](std::uint32_t i) {
    const auto signal = SignalId(i);
    if ((flags_[i] & kIsWatched) != 0 && state.value(signal) != value(signal)) flip(signal);
  };
  const SignalFlipLog* const log = state.signal_flip_log();
  if (log == nullptr) cursor_ = {};
  if (log == nullptr || !log->read(cursor_, read_if_watched)) ++gap_count_;
}

void AbnormalSignalTracker::scan(List& list, const StateView& state) {
  list.scanned_after_gap = gap_count_;
  for (const SignalId signal : list.signals) {
    if (state.value(signal) != value(signal)) flip(signal);
  }
}

inline void AbnormalSignalTracker::toggle(List& list, std::size_t position) {
  list.abnormal.toggle(position);
  for (; list.first_subscription != kNoLink;
       list.first_subscription = subscriptions_[list.first_subscription].next) {
    subscriptions_[list.first_subscription].is_renewed = false;
    notify(subscriptions_[list.first_subscription].subscriber);
  }
}

void AbnormalSignalTracker::flip(SignalId signal) {
  std::uint8_t& flags = flags_[index(signal)];
  if ((flags & kIsListedAsChanged) == 0) changed_signals_.push_back(signal);
  flags ^= kIsTrue;
  flags |= kIsListedAsChanged;
  for (std::uint32_t w = first_watch_[index(signal)]; w != kNoLink; w = watches_[w].next)
    toggle(lists_[watches_[w].list], watches_[w].position);
}

void AbnormalSignalTracker::set_abnormal(std::size_t list, std::size_t position, bool is_abnormal) {
  if (lists_[list].abnormal.contains(position) != is_abnormal) toggle(lists_[list], position);
}

void AbnormalSignalTracker::forget_changes() {
  for (const SignalId signal : changed_signals_) flags_[index(signal)] ^= kIsListedAsChanged;
  changed_signals_.clear();
}

std::size_t AbnormalSignalTracker::add_subscription(std::size_t list, std::size_t subscriber) {
  subscriptions_.push_back({list, subscriber});
  return subscriptions_.size() - 1;
}

void AbnormalSignalTracker::renew(std::size_t subscription) {
  Subscription& renewed = subscriptions_[subscription];
  if (std::exchange(renewed.is_renewed, true)) return;
  renewed.next = std::exchange(lists_[renewed.list].first_subscription,
                               static_cast<std::uint32_t>(subscription));
}

void AbnormalSignalTracker::notify(std::size_t subscriber) {
  if (!subscribers_[subscriber].is_listed) notified_subscribers_.push_back(subscriber);
  subscribers_[subscriber] = {.is_notified = true, .is_listed = true};
}

void AbnormalSignalTracker::list_notified(std::vector<std::size_t>& notified) {
  notified.clear();
  notified.swap(notified_subscribers_);
  for (const std::size_t subscriber : notified) subscribers_[subscriber].is_listed = false;
}

}  // namespace nines
