// Forcing: in a copy of a run, what is still missing of a failure set is made to fail while the
// rest lasts, and the copy counts by how likely that was.
#pragma once

#include <cstdint>
#include <vector>

#include "studies/copies/choices.hpp"
#include "studies/copies/owned/owned.hpp"

namespace nines {

class Forcing {
 public:
  /// `copy` and its observer `harm` are those of each copy in turn.
  Forcing(const Model& model, const FailureSets& sets, Simulator& copy, OwnedHarm& harm);

  /// Simulates a copy that has just been made, until it owns nothing more or the horizon ends it.
  /// `address`: where its choices are drawn.
  void follow(std::uint64_t address, double end_s, const std::atomic<bool>& cancelled);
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
  void look();
  void lengthen(ModeId mode, std::size_t parts);
  void lengthen_repairs();
  void begin_anew();
  void survey(std::optional<std::uint32_t> with);
  void force(double natural);
  void force_crowded_host();
  double consider(const FailureSets::Set& set);
  double add_to_gap(const FailureSets::Set& set, Gap& gap, double matters);
  Gap& gap_of(double window_s, std::size_t missing, FailureSets::Modes modes);
  double add_choices(const Gap& gap, double soon_s);
  double left_s(std::size_t slot) const;
  std::optional<double> rest_s(const UnwellParts::Part& part) const;
  double guessed_rest_s(const UnwellParts::Part& part) const;
  double next_timer_s() const;
  bool is_near(std::uint32_t component) const;
  std::uint64_t next_address() { return path_ = mix(path_); }

  const Model& model_;
  const FailureSets& sets_;
  Simulator& copy_;
  OwnedHarm& harm_;
  const UnwellParts& unwell_;
  FailureChoices choices_;
  enum class Lengthened : std::uint8_t { never, usually, with_tail };
  std::vector<Lengthened> lengthened_;  ///< by mode: its repair
  std::vector<std::uint8_t> destroys_;  ///< by onset: it counts towards a loss of data
  /// Numbers of parts of the sets of a component.
  struct SetSizes {
    std::size_t largest = 0;
    std::size_t usual = 0;  ///< of the set that does most harm
    double most_harm = 0.0;
  };
  std::vector<SetSizes> sizes_;  ///< by component
  std::uint64_t parts_seen_ = 0;
  // Of the copy. Each change multiplies its weight: in a long copy they must come to an end.
  std::size_t choices_left_ = 0;
  std::size_t repairs_left_ = 0;
  std::size_t usual_left_ = 0;  ///< parts of the usual set whose repairs have not begun
  double failed_s_ = 0.0;       ///< time of the onsets that are followed
  double again_s_ = 0.0;        ///< time at which the windows of the last choice end
  double end_s_ = 0.0;
  bool is_crowded_ = false;
  std::uint64_t path_ = 0;
  std::vector<UnwellParts::Part> last_;
  double first_prospect_ = 0.0;                     ///< of the last choice among all sets
  std::vector<std::pair<ModeId, double>> dormant_;  ///< modes to force that age slowly: how slowly
  // Of the survey.
  double dormant_share_ = 0.0;  ///< of the choices
  double lasts_s_ = 0.0;        ///< time for which the followed parts stay as they are
  double after_s_ = 0.0;        ///< time for which they are unwell after that, on average
  double widest_s_ = 0.0;       ///< of all windows
  double prospect_ = 0.0;       ///< about the harm to expect, as it matters
  bool is_guess_ = false;       ///< of some window
  struct Rest {
    double lasts_s = 0.0;
    bool destroys = false;
  };
  std::vector<Rest> rest_;  ///< by unwell component
  std::vector<Gap> gaps_;   ///< the first `gap_count_` are in use
  std::size_t gap_count_ = 0;
  double complete_ = 0.0;  ///< how much a set matters all of which has failed, at most
  double open_ = 0.0;      ///< the same of a set of which more may fail
};

}  // namespace nines
