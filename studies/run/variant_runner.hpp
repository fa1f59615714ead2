// Simulates variants of a design under common random numbers, assesses them, and gives their
// differences. Comparisons, reviews and purchase reports use it; each decides how much to simulate.
#pragma once

#include <deque>

#include "studies/incidents/single_events.hpp"
#include "studies/run/compare.hpp"

namespace nines {

class VariantRunner {
 public:
  using Id = std::size_t;  ///< counts from 0, in the order of `add`

  struct Options {
    std::uint32_t runs_per_replication = kRunsPerBlock;  ///< must divide a block
    EstimateDetail detail = EstimateDetail::all;
    /// Receives the share of the current call that is done, from one thread at a time.
    std::function<void(double share)> progress = {};
  };

  VariantRunner(Campaign campaign, Options options)
      : campaign_(std::move(campaign)), options_(std::move(options)) {}

  /// Throws as `check_campaign_and_find_warm_up` does.
  Id add(const DesignToCompare& design);

  /// Simulates variants that have equally many runs side by side, so that they still do after an
  /// interrupt. Rounds `total_runs` up to whole replications.
  void extend_plain_runs(const std::vector<Id>& ids, std::uint64_t total_runs);
  /// Begins rare-event sampling as the campaign says, or doubles it if it has begun.
  void extend_rare_event_sampling(const std::vector<Id>& ids);
  /// Adds a table of incidents to their assessments.
  void add_event_trials(const std::vector<Id>& ids);

  const CampaignOutcome& outcome(Id id) const { return variants_[id].outcome; }
  const Assessment& assessment(Id id) const;
  /// Returns `alternative` minus `baseline`; see `compute_measure_differences`.
  std::vector<DesignDifference> differences(Id baseline, Id alternative) const;

 private:
  struct Variant {
    DesignToCompare design;
    Campaign campaign;  ///< the common one, perhaps with other objectives
    CampaignOutcome outcome = {};
    BlockMeanSeries blocks = {};
    mutable std::optional<Assessment> assessment = {};  ///< of all blocks so far, once needed
    std::optional<SingleEvents> single_events = {};
  };

  void sample_rare_events(Variant& variant, unsigned threads) const;

  Campaign campaign_;
  Options options_;
  std::deque<Variant> variants_;
};

}  // namespace nines
