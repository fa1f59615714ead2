// Forcing: runs one branch, and makes the missing parts of a failure set fail while the holder's
// parts are still impaired. The holder's parts are "followed".
#pragma once

#include <cstdint>
#include <vector>

#include "studies/rare_events/choices.hpp"
#include "studies/rare_events/rare_draws.hpp"

namespace nines {

class Forcing {
 public:
  /// `branch` and its observer `harm` are reused for every branch.
  Forcing(const Model& model, const SourceList& sources, const FailureSets& sets, Simulator& branch,
          HarmAttribution& harm);

  /// Simulates a branch that was just split off after an onset, until it can own no more harm or
  /// `end_s` is reached.
  void run_from_onset(std::uint64_t key, double end_s, const std::atomic<bool>& cancelled);
  /// The same for a branch that was split off before a rare draw. It counts nothing if that draw
  /// begins no episode because it falls within another one.
  void run_from_rare_draw(const RareDraw& draw, double end_s, const std::atomic<bool>& cancelled);
  /// Number of parts and modes that all choices so far have looked at: a measure of effort.
  std::uint64_t parts_seen() const { return parts_seen_; }

 private:
  /// The sets that lack equally many parts within one window.
  struct Gap {
    double window_s = 0.0;
    std::size_t missing = 0;
    FailureSets::Modes modes{};
    std::vector<std::uint32_t> parts;  ///< that any of these sets lacks
    std::vector<double> overlap;       ///< by component; below 0: it is none of `parts`
    std::vector<double> share;         ///< by component
  };
  void run(std::uint64_t key, double end_s, const std::atomic<bool>& cancelled);
  void look();
  void begin_anew(double natural);
  void survey(std::optional<std::uint32_t> with);
  void force(double natural);
  void force_crowded_host();
  bool may_empty_stock() const;
  bool is_user_back_soon(const RandomSources::Stock& stock, double window_s) const;
  void force_use_of_spares();
  double consider(const FailureSets::Set& set);
  double add_to_gap(const FailureSets::Set& set, Gap& gap, double matters);
  Gap& gap_of(double window_s, std::size_t missing, FailureSets::Modes modes);
  double add_choices(const Gap& gap, double soon_s);
  double left_s(std::size_t slot) const;
  /// Triggers can be forced, so no window may depend on when they fire.
  bool is_delay(std::size_t slot) const {
    return !sources_.is_trigger(SlotId(static_cast<std::uint32_t>(slot)));
  }
  std::optional<double> rest_s(const ImpairedParts::Part& part) const;
  double guessed_rest_s(const ImpairedParts::Part& part) const;
  double known_wait_s(const ImpairedParts::Part& part) const;
  double next_timer_s() const;
  std::uint64_t next_address() { return path_ = mix(path_); }

  const Model& model_;
  const SourceList& sources_;
  const FailureSets& sets_;
  Simulator& branch_;
  HarmAttribution& harm_;
  const ImpairedParts& impaired_;
  FailureChoices choices_;
  BiasedDraws draws_;
  std::vector<std::uint8_t> destroys_;  ///< by onset: it counts towards a loss of data
  std::vector<std::size_t> largest_;    ///< by part: the size of its largest set
  std::uint64_t parts_seen_ = 0;
  // Of the current branch. Each forcing step multiplies its weight, so their number is limited.
  std::size_t choices_left_ = 0;
  std::size_t adoptions_ = 0;  ///< of later parts, which are then followed too
  int spares_forced_at_ = 0;   ///< the number of pending orders at the last forced use of a spare
  Owner holder_ = 0.0;
  double again_s_ = 0.0;  ///< time at which the windows of the last choice end
  double end_s_ = 0.0;
  bool is_crowded_ = false;
  std::uint64_t path_ = 0;
  std::vector<ImpairedParts::Part> last_;
  double first_prospect_ = 0.0;                     ///< of the last choice among all sets
  std::vector<std::pair<SlotId, double>> dormant_;  ///< modes to force that age slowly: how slowly
  // Of the survey.
  double dormant_share_ = 0.0;  ///< of the choices
  double lasts_s_ = 0.0;        ///< time for which the followed parts stay as they are
  double after_s_ = 0.0;        ///< time for which they are impaired after that, on average
  double widest_s_ = 0.0;       ///< of all windows
  double prospect_ = 0.0;       ///< about the harm to expect, as it matters
  bool is_guess_ = false;       ///< of some window
  struct Rest {
    double lasts_s = 0.0;
    bool destroys = false;
  };
  std::vector<Rest> rest_;  ///< by impaired component
  std::vector<Gap> gaps_;   ///< the first `gap_count_` are in use
  std::size_t gap_count_ = 0;
  double complete_ = 0.0;  ///< how much a set matters all of which has failed, at most
  double open_ = 0.0;      ///< the same of a set of which more may fail
};

}  // namespace nines
