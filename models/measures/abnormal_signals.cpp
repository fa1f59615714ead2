#include "models/measures/abnormal_signals.hpp"

#include <algorithm>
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
    if (add_watch(signal, list, position) != signals[position].normal_value)
      list.abnormal.toggle(position);
  }
  lists_.push_back(std::move(list));
  return lists_.size() - 1;
}

bool AbnormalSignalTracker::add_watch(SignalId signal, List& list, std::uint32_t position) {
  constexpr int kMaxListsUpdatedAtOnce = 8;
  const auto list_index = static_cast<std::uint32_t>(lists_.size());
  std::uint8_t& flags = flags_[index(signal)];
  flags |= kIsWatched;
  if ((flags & kIsCommon) == 0) {
    std::uint32_t& first = first_watch_[index(signal)];
    int count = 0;
    for (std::uint32_t w = first; w != kNoLink; w = watches_[w].next) ++count;
    if (count < kMaxListsUpdatedAtOnce) {
      watches_.push_back({list_index, position, first});
      first = static_cast<std::uint32_t>(watches_.size() - 1);
      return value(signal);
    }
    flags |= kIsCommon;
    common_index_by_signal_.resize(flags_.size());
    common_index_by_signal_[index(signal)] = static_cast<std::uint32_t>(common_signals_.size());
    common_signals_.push_back({value(signal)});
  }
  CommonSignal& common = common_signals_[common_index_by_signal_[index(signal)]];
  common.places.emplace_back(list_index, position);
  list.has_common_signals = true;
  return common.base_value;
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

inline void AbnormalSignalTracker::notify_subscribers(List& list) {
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
  for (std::uint32_t w = first_watch_[index(signal)]; w != kNoLink; w = watches_[w].next) {
    List& list = lists_[watches_[w].list];
    list.abnormal.toggle(watches_[w].position);
    notify_subscribers(list);
  }
  if ((flags & kIsCommon) != 0) flip_common(signal);
}

void AbnormalSignalTracker::flip_common(SignalId signal) {
  const std::uint32_t common = common_index_by_signal_[index(signal)];
  if (std::erase(flipped_common_signals_, common) == 0) flipped_common_signals_.push_back(common);
  ++common_flip_count_;
  for (const std::size_t list : lists_awaiting_common_flip_) {
    lists_[list].awaits_common_flip = false;
    notify_subscribers(lists_[list]);
  }
  lists_awaiting_common_flip_.clear();
}

void AbnormalSignalTracker::apply_common_flips(std::size_t list_index) {
  List& list = lists_[list_index];
  if (std::exchange(list.applied_common_flip_count, common_flip_count_) == common_flip_count_)
    return;
  for (const std::uint32_t position : list.flipped_common_positions) list.abnormal.toggle(position);
  list.flipped_common_positions.clear();
  const std::pair first_place(static_cast<std::uint32_t>(list_index), 0U);
  for (const std::uint32_t common : flipped_common_signals_) {
    const auto& places = common_signals_[common].places;
    for (auto it = std::lower_bound(places.begin(), places.end(), first_place);
         it != places.end() && it->first == list_index; ++it) {
      list.abnormal.toggle(it->second);
      list.flipped_common_positions.push_back(it->second);
    }
  }
}

void AbnormalSignalTracker::set_abnormal(std::size_t list, std::size_t position, bool is_abnormal) {
  if (lists_[list].abnormal.contains(position) == is_abnormal) return;
  lists_[list].abnormal.toggle(position);
  notify_subscribers(lists_[list]);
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
  List& list = lists_[renewed.list];
  if (list.has_common_signals && !std::exchange(list.awaits_common_flip, true))
    lists_awaiting_common_flip_.push_back(renewed.list);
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
