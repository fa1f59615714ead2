#include "studies/planning/review/review.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>
#include <tuple>
#include <utility>

#include "engine/base/lists.hpp"
#include "studies/planning/review/change_trials.hpp"
#include "studies/planning/review/incident_fixes.hpp"
#include "studies/planning/review/rate_reversal.hpp"

namespace nines {
namespace {

constexpr double kBudgetShareOfSingleChanges = 0.7;
constexpr double kBudgetShareOfLikeChanges = 0.1;
constexpr double kShareOfRestPerCombination = 0.3;

/// Returns the changes that `change` follows, first to last. Ignores unknown ids and cycles.
std::vector<CandidateChange> prerequisites_of(const CandidateChange& change,
                                              const std::vector<CandidateChange>& all) {
  std::vector<CandidateChange> chain;
  for (std::string id = change.follows; !id.empty() && id != change.id;) {
    const auto earlier = std::ranges::find(all, id, &CandidateChange::id);
    if (earlier == all.end() || std::ranges::count(chain, id, &CandidateChange::id) > 0) break;
    chain.insert(chain.begin(), *earlier);
    id = earlier->follows;
  }
  return chain;
}

/// Returns the indices of `figures`, by decreasing value.
std::vector<std::size_t> indices_by_value(const std::vector<Estimate>& figures) {
  std::vector<std::size_t> order(figures.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, std::greater<>(),
                           [&](std::size_t i) { return figures[i].value; });
  return order;
}

double main_saving_s(const ReviewedChange& change) {
  return change.saved_s.empty() ? 0.0 : change.saved_s[change.main_entry].value;
}

/// Measures each change alone. Then, best first, adds each worthwhile change to the advised ones,
/// if a run of them together shows that it still saves enough.
class Reviewer {
 public:
  Reviewer(const ImportResult& imported, const ReviewOptions& options,
           const OnReviewProgress& on_progress)
      : imported_(imported), options_(options), trials_(imported, options, on_progress) {
    for (const CandidateChange& change : imported.candidate_changes) {
      candidates_.push_back(
          {{.change = change,
            .prerequisites = prerequisites_of(change, imported.candidate_changes)}});
    }
  }

  Review run() {
    measure_each_change();
    if (trials_.is_measured(kOriginalVariant)) {
      for (Candidate& candidate : candidates_) update_savings(candidate);
      combine_like_changes();
      std::ranges::stable_sort(candidates_, std::greater<>(),
                               [](const Candidate& c) { return main_saving_s(c.result); });
      prefer_cheaper_equivalents();
      for (Candidate& candidate : candidates_) decide_after_prerequisites(candidate);
      trials_.measure({{kOriginalVariant, advised_variant_}}, RefinementGoal::totals, budget_s_);
    }
    Review review = make_review();
    if (review.is_complete) review.data_changes = advise_data_changes();
    if (review.is_complete) review.rate_reversal = check_first_advice();
    if (review.is_complete && imported_.topology_folder) review.missed_incidents = fix_incidents();
    review.original = review.is_complete && imported_.topology_folder
                          ? trials_.assess_original_with_typical_values()
                          : trials_.assessment(kOriginalVariant);
    review.lost_writes = total_lost_writes(review.original);
    return review;
  }

 private:
  struct Candidate {
    ReviewedChange result;
    VariantPair alone = {};  ///< with its prerequisites only, and with the change too
    bool is_decided = false;
    ChangeIds parts = {};  ///< empty unless it stands for several like changes
  };

  void measure_each_change() {
    std::vector<ChangeIds> change_sets;
    for (const Candidate& candidate : candidates_) {
      change_sets.push_back(with_changes_of(candidate, {}));
      change_sets.push_back(change_sets.back());
      change_sets.back().pop_back();
    }
    const std::vector<VariantId> ids = trials_.load(change_sets);
    std::vector<VariantPair> pairs;
    for (Candidate& candidate : candidates_) {
      candidate.alone = {.before = ids[2 * pairs.size() + 1], .after = ids[2 * pairs.size()]};
      pairs.push_back(candidate.alone);
    }
    for (const CandidateChange& change : imported_.data_changes) {
      const ChangeIds before = change.follows.empty() ? ChangeIds{} : ChangeIds{change.follows};
      ChangeIds after = before;
      after.push_back(change.id);
      const std::vector<VariantId> both = trials_.load({before, after});
      data_pairs_.push_back({both[0], both[1]});
    }
    append(pairs, data_pairs_);
    trials_.measure({{kOriginalVariant, kOriginalVariant}}, RefinementGoal::totals, 0.0);
    if (!trials_.is_measured(kOriginalVariant)) return;
    trials_.measure(pairs, RefinementGoal::savings, kBudgetShareOfSingleChanges * budget_s_);
    // If no change is worthwhile so far, there are no combinations to keep the rest for.
    const auto is_worthwhile = [&](VariantPair pair) {
      return judge(savings_of(pair)).first == ChangeVerdict::advised;
    };
    if (std::ranges::none_of(pairs, is_worthwhile))
      trials_.measure(pairs, RefinementGoal::savings, budget_s_);
  }

  /// The more weak points a system has, the smaller the share of each. So like changes that each
  /// save minutes, but too small a share, become one. Of those for one subject, only the best does.
  void combine_like_changes() {
    std::map<std::string, std::map<std::string, ReviewedChange>> by_likeness_and_subject;
    for (const Candidate& candidate : candidates_) {
      const ReviewedChange& result = candidate.result;
      const double saving_s = main_saving_s(result);
      if (result.change.likeness.empty() || saving_s < kMinWorthwhileSaving_s ||
          saving_s >= worthwhile_saving_s(result.main_entry))
        continue;
      ReviewedChange& best = by_likeness_and_subject[result.change.likeness][result.change.subject];
      if (saving_s > main_saving_s(best)) best = result;
    }
    for (const auto& [likeness, by_subject] : by_likeness_and_subject) {
      Candidate together;
      for (const auto& [subject, result] : by_subject) together.parts.push_back(result.change.id);
      if (together.parts.size() < 2) continue;
      together.alone = {kOriginalVariant, trials_.load({together.parts}).front()};
      trials_.measure({together.alone}, RefinementGoal::savings,
                      trials_.total_cpu_s() + kBudgetShareOfLikeChanges * budget_s_);
      if (judge(savings_of(together.alone)).first != ChangeVerdict::advised) continue;
      together.result.change = imported_.combine_changes(together.parts);
      update_savings(together);
      std::erase_if(candidates_, [&](const Candidate& c) {
        return contains(together.parts, c.result.change.id);
      });
      candidates_.push_back(std::move(together));
    }
  }

  /// Of changes that save about as much, the cheapest goes first, so that it is the one advised.
  void prefer_cheaper_equivalents() {
    for (auto first = candidates_.begin(); first != candidates_.end(); ++first) {
      const auto end = std::find_if(first + 1, candidates_.end(), [&](const Candidate& c) {
        return main_saving_s(c.result) <
               (1.0 - kWorthwhileShareOfOriginal) * main_saving_s(first->result);
      });
      const auto cheapest = std::ranges::min_element(first, end, {}, [](const Candidate& c) {
        return c.result.change.price_per_year.value_or(kNever);
      });
      std::rotate(first, cheapest, cheapest + 1);
    }
  }

  std::optional<RateReversal> check_first_advice() const {
    std::vector<const Candidate*> advised;
    for (const Candidate& candidate : candidates_) {
      if (candidate.result.verdict == ChangeVerdict::advised) advised.push_back(&candidate);
    }
    if (advised.empty()) return std::nullopt;
    std::ranges::stable_sort(advised, std::greater<>(),
                             [](const Candidate* c) { return main_saving_s(c->result); });
    std::vector<ComparedAdvice> advice;
    for (const Candidate* const candidate : advised) {
      if (candidate->alone.before == kOriginalVariant || advice.empty())
        advice.push_back({&candidate->result.change, candidate->alone});
    }
    return find_rate_reversal(trials_, advice, advised.front()->result.main_entry);
  }

  /// Returns the changes that significantly reduce lost writes. An availability change that is not
  /// advised for its downtime is included only if it halves the lost writes.
  std::vector<ReviewedDataChange> advise_data_changes() const {
    std::vector<ReviewedDataChange> measured;
    const auto consider = [&](const CandidateChange& change, VariantPair pair, double min_share) {
      if (savings_of(pair).empty()) return;
      const ReviewedDataChange effect = effect_on_data(change, pair);
      const double before = effect.lost_writes_before.value;
      const bool saves_enough =
          effect.saved_writes.low > 0 &&
          std::min(effect.saved_writes.value, before - effect.lost_writes_after.value) >
              min_share * before;
      if (!change.effect.empty() || saves_enough) measured.push_back(effect);
    };
    for (std::size_t i = 0; i < data_pairs_.size(); ++i)
      consider(imported_.data_changes[i], data_pairs_[i], kWorthwhileShareOfOriginal);
    if (!imported_.topology_folder) return measured;
    for (const Candidate& c : candidates_) {
      if (c.result.verdict != ChangeVerdict::advised && c.result.verdict != ChangeVerdict::overlaps)
        consider(c.result.change, c.alone, 0.5);
    }
    // Of changes that save nearly the same writes, the one with the least downtime goes first.
    std::ranges::stable_sort(measured, {}, [](const ReviewedDataChange& c) {
      const double step = kWorthwhileShareOfOriginal * c.lost_writes_before.value;
      return std::pair(step > 0 ? std::floor(c.lost_writes_after.value / step) : 0.0,
                       -c.saved_s.value);
    });
    return measured;
  }

  ReviewedDataChange effect_on_data(const CandidateChange& change, VariantPair pair) const {
    const Savings saved = trials_.savings(pair);
    return {change,
            trials_.lost_writes(pair.before).value_or(Estimate{}),
            trials_.lost_writes(pair.after).value_or(Estimate{}),
            saved.failed_s.empty() ? Estimate{}
                                   : std::ranges::min(saved.failed_s, {}, &Estimate::value),
            saved.lost_writes,
            may_lack_rare_causes(trials_.assessment(pair.after)),
            describe_variant(pair.after)};
  }

  std::vector<MissedIncident> fix_incidents() const {
    const std::vector<ChangeToTry> changes = valid_single_changes();
    std::vector<MissedIncident> missed = find_incident_fixes(trials_, changes, options_);
    for (MissedIncident& incident : missed) {
      for (MissedIncident::Fix& fix : incident.fixes | std::views::take(1)) {
        const auto tried = std::ranges::find(changes, fix.change.id,
                                             [](const ChangeToTry& c) { return c.change->id; });
        fix.effect = effect_on_data(fix.change, {kOriginalVariant, tried->variant});
      }
    }
    return missed;
  }

  ReviewedVariant describe_variant(VariantId id) const {
    if (!imported_.topology_folder || !trials_.is_measured(id)) return {};
    return {trials_.change_ids(id), trials_.shared_topology(id),
            std::make_shared<const Assessment>(trials_.assessment(id))};
  }

  std::vector<ChangeToTry> valid_single_changes() const {
    std::vector<ChangeToTry> changes;
    for (const Candidate& c : candidates_) changes.push_back({&c.result.change, c.alone.after});
    for (std::size_t i = 0; i < data_pairs_.size(); ++i)
      changes.push_back({&imported_.data_changes[i], data_pairs_[i].after});
    std::erase_if(changes, [&](const ChangeToTry& c) { return !trials_.is_measured(c.variant); });
    return changes;
  }

  /// Returns `ids`, then the candidate's prerequisites, then the candidate.
  static ChangeIds with_changes_of(const Candidate& candidate, ChangeIds ids) {
    for (const CandidateChange& earlier : candidate.result.prerequisites)
      add_unique(ids, earlier.id);
    if (candidate.parts.empty()) add_unique(ids, candidate.result.change.id);
    append(ids, candidate.parts);
    return ids;
  }

  /// Returns what `pair.after` saves each entry; nothing if a variant is not measured.
  std::vector<Estimate> savings_of(VariantPair pair) const {
    return trials_.savings(pair).failed_s;
  }

  void update_savings(Candidate& candidate) const {
    ReviewedChange& result = candidate.result;
    result.saved_s = savings_of(candidate.alone);
    result.error = trials_.error(candidate.alone.after);
    if (result.saved_s.empty()) return;
    result.may_lack_rare_causes = may_lack_rare_causes(trials_.assessment(candidate.alone.after));
    if (imported_.topology_folder) result.lost_writes = trials_.lost_writes(candidate.alone.after);
    if (candidate.is_decided) return;
    result.main_entry = static_cast<std::size_t>(
        std::ranges::max_element(result.saved_s, {}, &Estimate::value) - result.saved_s.begin());
  }

  double worthwhile_saving_s(std::size_t entry) const {
    const double original_s = trials_.failed_s(kOriginalVariant, entry).value;
    const double rest_s = trials_.failed_s(advised_variant_, entry).value;
    return std::max(kMinWorthwhileSaving_s, std::min(kWorthwhileShareOfOriginal * original_s,
                                                     kWorthwhileShareOfRest * rest_s));
  }

  /// Returns the verdict on these savings by themselves, and the entry that decides it.
  std::pair<ChangeVerdict, std::size_t> judge(const std::vector<Estimate>& saved_s) const {
    if (saved_s.empty()) return {ChangeVerdict::not_measured, 0};
    const std::vector<std::size_t> entries = indices_by_value(saved_s);
    // Much harm to one entry outweighs any gain of another.
    for (const std::size_t entry : entries) {
      if (saved_s[entry].high < 0 && -saved_s[entry].value >= worthwhile_saving_s(entry))
        return {ChangeVerdict::worse, entry};
    }
    for (const std::size_t entry : entries) {
      if (saved_s[entry].low > 0 && saved_s[entry].value >= worthwhile_saving_s(entry))
        return {ChangeVerdict::advised, entry};
    }
    for (const std::size_t entry : entries) {
      if (saved_s[entry].low <= 0 && saved_s[entry].high >= worthwhile_saving_s(entry))
        return {ChangeVerdict::unclear, entry};
    }
    const Estimate& least = saved_s[entries.back()];
    if (least.high < 0 && -least.value >= kMinWorthwhileSaving_s)
      return {ChangeVerdict::worse, entries.back()};
    return {ChangeVerdict::little_gain, entries.front()};
  }

  void decide_after_prerequisites(Candidate& candidate) {
    for (const CandidateChange& earlier : candidate.result.prerequisites) {
      decide(*std::ranges::find(candidates_, earlier.id,
                                [](const Candidate& c) { return c.result.change.id; }));
    }
    decide(candidate);
  }

  void decide(Candidate& candidate) {
    if (std::exchange(candidate.is_decided, true)) return;
    ReviewedChange& result = candidate.result;
    update_savings(candidate);
    std::tie(result.verdict, result.main_entry) = judge(result.saved_s);
    const bool lacks_prerequisite =
        !result.prerequisites.empty() && !contains(advised_ids_, result.prerequisites.back().id);
    if (result.verdict == ChangeVerdict::advised && lacks_prerequisite) {
      result.includes_prerequisites = true;
      candidate.alone.before = kOriginalVariant;
      trials_.measure({candidate.alone}, RefinementGoal::savings, 0.0);
      update_savings(candidate);
      std::tie(result.verdict, result.main_entry) = judge(result.saved_s);
    }
    if (result.verdict == ChangeVerdict::advised) add_to_advised_changes(candidate);
  }

  /// Advises a change that is worthwhile alone, or else gives it the verdict that says why not.
  void add_to_advised_changes(Candidate& candidate) {
    ReviewedChange& result = candidate.result;
    if (advised_count_ == kMaxAdvisedChanges) {
      result.verdict = ChangeVerdict::over_limit;
      return;
    }
    const ChangeIds ids = with_changes_of(candidate, advised_ids_);
    const VariantPair added{advised_variant_, trials_.load({ids}).front()};
    const double spent_s = trials_.total_cpu_s();
    trials_.measure({added}, RefinementGoal::savings,
                    spent_s + kShareOfRestPerCombination * (budget_s_ - spent_s));
    result.error = trials_.error(added.after);
    if (!result.error.empty()) {
      result.verdict = ChangeVerdict::not_measured;
    } else if (!savings_of(added).empty() && !keep_entry_that_still_gains(result, added)) {
      const double original_s = trials_.failed_s(kOriginalVariant, result.main_entry).value;
      result.verdict = main_saving_s(result) < kWorthwhileShareOfOriginal * original_s
                           ? ChangeVerdict::little_gain
                           : ChangeVerdict::overlaps;
    } else {
      advised_ids_ = ids;
      ++advised_count_;
      if (trials_.is_measured(added.after)) advised_variant_ = added.after;
    }
  }

  /// Considers the entries for which the change is still worthwhile on top of the advised changes
  /// (`added`), and sets `main_entry` to the entry with the largest saving from the change alone.
  /// Returns false if there is no such entry, or if the combination does harm.
  bool keep_entry_that_still_gains(ReviewedChange& result, VariantPair added) const {
    const std::vector<Estimate> on_top_s = savings_of(added);
    if (judge(on_top_s).first == ChangeVerdict::worse) return false;
    for (const std::size_t entry : indices_by_value(result.saved_s)) {
      if (result.saved_s[entry].low > 0 && on_top_s[entry].value >= worthwhile_saving_s(entry)) {
        result.main_entry = entry;
        return true;
      }
    }
    return false;
  }

  Review make_review() {
    Review review{.options = options_,
                  .simulated_years = trials_.runs(kOriginalVariant),
                  .is_complete = !trials_.is_interrupted()};
    review.options.workers = {};
    review.topology = trials_.shared_topology(kOriginalVariant);

    std::vector<Estimate> failed_s;
    if (trials_.is_measured(kOriginalVariant)) {
      for (std::size_t entry = 0; entry < trials_.entry_names().size(); ++entry)
        failed_s.push_back(trials_.failed_s(kOriginalVariant, entry));
    }
    const std::vector<std::size_t> worst_first = indices_by_value(failed_s);
    for (const std::size_t entry : worst_first) {
      review.entries.push_back({trials_.entry_names()[entry], failed_s[entry]});
      if (advised_count_ > 0 && review.is_complete)
        review.entries.back().failed_with_changes_s = trials_.failed_s(advised_variant_, entry);
    }
    for (Candidate& candidate : candidates_) {
      // Runs that were added after the verdict narrow the intervals of the advice.
      if (candidate.result.verdict == ChangeVerdict::advised) update_savings(candidate);
      ReviewedChange& change = review.changes.emplace_back(candidate.result);
      change.variant = describe_variant(candidate.alone.after);
      for (std::size_t place = 0; place < change.saved_s.size(); ++place) {
        change.saved_s[place] = candidate.result.saved_s[worst_first[place]];
        if (worst_first[place] == candidate.result.main_entry) change.main_entry = place;
      }
    }
    std::ranges::stable_sort(review.changes, {}, [](const ReviewedChange& change) {
      return std::pair(change.verdict, -main_saving_s(change));
    });
    return review;
  }

  const ImportResult& imported_;
  const ReviewOptions& options_;
  ChangeTrials trials_;
  double budget_s_ = trials_.budget_s();
  std::vector<VariantPair> data_pairs_;  ///< parallel to `imported_.data_changes`
  std::vector<Candidate> candidates_;
  ChangeIds advised_ids_;  ///< includes prerequisites
  std::size_t advised_count_ = 0;
  VariantId advised_variant_ = kOriginalVariant;
};

}  // namespace

Review review_configuration(const ImportResult& imported, const ReviewOptions& options,
                            const OnReviewProgress& on_progress) {
  return Reviewer(imported, options, on_progress).run();
}

}  // namespace nines
