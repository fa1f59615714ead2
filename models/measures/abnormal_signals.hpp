// Tracks which signals differ from their normal values. The cost of an update grows with the number
// of signals that flipped, not with the size of the model.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "engine/contract/model.hpp"
#include "engine/statistics/signal_flip_log.hpp"

namespace nines {

/// A set of positions in a list, stored as bits. A second level of bits skips empty words.
class PositionSet {
 public:
  static constexpr std::size_t kEnd = ~std::size_t{0};

  explicit PositionSet(std::size_t size) : words_(size / 64 + 1), used_words_(size / 4096 + 2) {}

  bool contains(std::size_t position) const {
    return ((words_[position / 64] >> (position % 64)) & 1U) != 0;
  }
  void toggle(std::size_t position);
  /// Returns the first member that is at least `from`, or kEnd. `from` is at most the list's size.
  std::size_t next(std::size_t from) const {
    std::size_t word = from / 64;
    std::uint64_t bits = words_[word] & (~std::uint64_t{0} << (from % 64));
    if (bits == 0) {
      word = next_used_word(word + 1);
      if (word == kEnd) return kEnd;
      bits = words_[word];
    }
    return 64 * word + static_cast<std::size_t>(std::countr_zero(bits));
  }
  /// Appends numbers that identify the set. Stops and returns false if `key` would get longer than
  /// about `max_size`.
  bool append_key(std::vector<std::uint32_t>& key, std::size_t max_size = kEnd) const;

 private:
  std::size_t next_used_word(std::size_t from) const;

  std::vector<std::uint64_t> words_;
  std::vector<std::uint64_t> used_words_;  ///< bit w: `words_[w]` is not 0
};

/// Watches lists of signals by following the `SignalFlipLog` of a state. Without a log, or after a
/// gap in it, a list is scanned when it is next needed. Subscribers learn when a list has changed.
class AbnormalSignalTracker {
 public:
  struct WatchedSignal {
    SignalId signal = kNone<SignalId>;  ///< kNone: the caller sets this position by `set_abnormal`
    bool normal_value = true;
  };

  AbnormalSignalTracker(const Model& model, std::size_t subscriber_count);

  /// Returns the index of the new list.
  std::size_t add_list(std::span<const WatchedSignal> signals);
  /// Reads the flips since the previous call. Then call `complete` for each list that is needed.
  void follow(const StateView& state);
  void complete(std::size_t list, const StateView& state) {
    if (lists_[list].scanned_after_gap != gap_count_) scan(lists_[list], state);
    if (lists_[list].has_common_signals) apply_common_flips(list);
  }
  /// Returns a number that grows whenever `follow` may have missed flips.
  std::uint64_t gap_count() const { return gap_count_; }
  void set_abnormal(std::size_t list, std::size_t position, bool is_abnormal);

  /// Returns the positions in `list` whose signals differ from their normal values.
  const PositionSet& abnormal(std::size_t list) const { return lists_[list].abnormal; }
  /// Returns the value that a watched signal had when it was last read.
  bool value(SignalId signal) const { return (flags_[index(signal)] & kIsTrue) != 0; }
  /// Returns the signals whose `value` has changed since `forget_changes`, each once.
  std::span<const SignalId> changed_signals() const { return changed_signals_; }
  void forget_changes();

  /// Returns the index of a new subscription, which has no effect until it is renewed.
  std::size_t add_subscription(std::size_t list, std::size_t subscriber);
  /// Makes the next change of the subscription's list call `notify`.
  void renew(std::size_t subscription);
  void notify(std::size_t subscriber);
  /// True at the first call, and if the subscriber was notified since the previous call.
  bool take_notification(std::size_t subscriber) {
    return std::exchange(subscribers_[subscriber].is_notified, false);
  }
  /// Replaces `notified` with the subscribers that were notified since the previous call.
  void list_notified(std::vector<std::size_t>& notified);

 private:
  static constexpr std::uint8_t kIsTrue = 1;
  static constexpr std::uint8_t kIsWatched = 2;
  static constexpr std::uint8_t kIsListedAsChanged = 4;
  static constexpr std::uint8_t kIsCommon = 8;  ///< has an entry in `common_index_by_signal_`
  static constexpr std::uint32_t kNoLink = 0xFFFFFFFFU;
  struct List {
    std::vector<SignalId> signals;
    PositionSet abnormal;
    std::uint64_t scanned_after_gap = 0;         ///< `gap_count_` when all `signals` were last read
    std::uint32_t first_subscription = kNoLink;  ///< of those that were renewed
    bool has_common_signals = false;
    bool awaits_common_flip = false;  ///< in `lists_awaiting_common_flip_`
    std::uint64_t applied_common_flip_count = 0;
    std::vector<std::uint32_t> flipped_common_positions = {};
  };
  /// A signal that is in many lists, such as a switch that all services use. A flip updates only
  /// the first few lists at once. The others catch up in `complete`, since most are not needed.
  struct CommonSignal {
    bool base_value;  ///< the signal counts as flipped while it differs from this
    std::vector<std::pair<std::uint32_t, std::uint32_t>> places = {};  ///< (list, position), sorted
  };
  /// One place of a signal in a list. The places of a signal are linked by `next`.
  struct Watch {
    std::uint32_t list;
    std::uint32_t position;
    std::uint32_t next;
  };
  struct Subscription {
    std::size_t list;
    std::size_t subscriber;
    bool is_renewed = false;
    std::uint32_t next = kNoLink;
  };
  struct Subscriber {
    bool is_notified = true;
    bool is_listed = false;  ///< in `notified_subscribers_`
  };
  void scan(List& list, const StateView& state);
  void flip(SignalId signal);
  void notify_subscribers(List& list);
  /// Returns the signal's value as the list's bit should first reflect it.
  bool add_watch(SignalId signal, List& list, std::uint32_t position);
  void flip_common(SignalId signal);
  void apply_common_flips(std::size_t list_index);

  std::vector<List> lists_;
  std::vector<std::uint8_t> flags_;         ///< by signal
  std::vector<std::uint32_t> first_watch_;  ///< by signal: index into `watches_`
  std::vector<Watch> watches_;
  std::vector<SignalId> changed_signals_;
  SignalFlipLog::Cursor cursor_;
  std::uint64_t gap_count_ = 1;
  std::vector<CommonSignal> common_signals_;
  std::vector<std::uint32_t> common_index_by_signal_;  ///< empty without common signals
  std::vector<std::uint32_t> flipped_common_signals_;  ///< indices into `common_signals_`
  std::uint64_t common_flip_count_ = 1;
  std::vector<std::size_t> lists_awaiting_common_flip_;  ///< have common signals and a subscriber
  std::vector<Subscription> subscriptions_;
  std::vector<Subscriber> subscribers_;
  std::vector<std::size_t> notified_subscribers_;
};

}  // namespace nines
