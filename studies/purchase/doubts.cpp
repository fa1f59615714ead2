// How sure the choice is: the plan again, with one input shifted at a time.
#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "studies/purchase/accounts.hpp"
#include "studies/purchase/assumptions.hpp"
#include "studies/study/runner.hpp"
#include "topologies/language/quantity.hpp"

namespace nines {
namespace {

constexpr double kEffortOfTrials_s = 90.0;  // no further input is begun beyond it
constexpr double kEffortOfTrial_s = 5.0;    // about, for one design that stays undecided

/// "1.01 %" of "1.0101010101 %".
std::string to_four_digits(const std::string& text) {
  const std::size_t digits = number_length(text);
  const double value = parse_number(text.substr(0, digits)).value.value_or(0.0);
  return value > 0 && value < 1e4 ? fmt::format("{:.4g}{}", value, text.substr(digits)) : text;
}

class DoubtTrier {
 public:
  DoubtTrier(const Purchase& purchase, std::size_t lead, LoadedStudy loaded,
             const PurchaseWork& work)
      : purchase_(purchase), lead_(lead), loaded_(std::move(loaded)), work_(work) {}

  bool may_go_on() const { return !stopped() && spent_s_ < kEffortOfTrials_s; }

  /// `topology`: of a design that has the input.
  void try_out(Assumption& assumption, const Topology& topology) {
    const auto changes_choice = [&](double factor) {
      std::optional<DoubtTrial> trial = plan_with({shared_path(assumption.input.path), factor});
      if (!trial) return false;
      trial->text = to_four_digits(shifted_text(topology, assumption.input, factor));
      assumption.trials.push_back(*trial);
      return trial->chosen != purchase_.chosen;
    };
    if (assumption.kind != Assumption::Kind::load || assumption.has_range) {
      changes_choice(0.5);
      changes_choice(2.0);
    } else {
      changes_choice(0.8);
      // If a quarter more changes the choice, the smallest step that does so is sought.
      static_cast<void>(changes_choice(1.25) &&
                        (changes_choice(1.05) || changes_choice(1.1) || changes_choice(1.2)));
    }
    std::ranges::sort(assumption.trials, {}, &DoubtTrial::factor);
    assumption.is_tried = !stopped() && !assumption.trials.empty();
  }

 private:
  const std::atomic<bool>& stopped() const {
    return work_.interrupted != nullptr ? *work_.interrupted : never_;
  }

  /// None: the shifted value is not valid, or the work was interrupted.
  std::optional<DoubtTrial> plan_with(const Shift& shift) {
    if (stopped() || !loaded_.study || !loaded_.base) return std::nullopt;
    loaded_.study->shift = shift;
    const Loaded lead = design_document(*loaded_.study, *loaded_.base, lead_);
    if (!lead.topology && !lead.never_stands) return std::nullopt;
    DoubtTrial trial{shift.factor, {}, std::nullopt, true};
    CompiledDesigns designs(loaded_);
    std::optional<PlanLeader> leader;
    try {
      leader.emplace(designs, nullptr);
    } catch (const std::invalid_argument&) {
      return trial;  // no design works
    }
    if (!run_on_threads(*leader, designs, work_.threads, stopped())) return std::nullopt;
    const PlanResult result = leader->result();
    spent_s_ += result.effort_s;
    trial.chosen = result.chosen;
    trial.sure = result.sure;
    if (const PlannedDesign& then = result.designs[lead_]; then.runs > 0) {
      trial.down_s = service_of(purchase_, then.estimates).downtime_per_year_s;
    }
    return trial;
  }

  const Purchase& purchase_;
  std::size_t lead_;
  LoadedStudy loaded_;
  const PurchaseWork& work_;
  std::atomic<bool> never_ = false;
  double spent_s_ = 0.0;
};

/// A trial near the point where the choice changes would take all the runs that it may have.
std::uint64_t runs_of_a_trial(const Purchase& purchase) {
  const auto of_plan = static_cast<double>(purchase.runs_of_plan);
  const double fit = kEffortOfTrial_s * of_plan / std::max(1e-6, purchase.effort_of_plan_s);
  return std::min(purchase.asked.runs_at_most,
                  static_cast<std::uint64_t>(std::max({1280.0, of_plan, fit})));
}

}  // namespace

void try_doubts(Purchase& purchase, const LoadedStudy& loaded, const PurchaseWork& work) {
  if (!purchase.lead || !loaded.study || !loaded.base) return;
  const std::size_t lead = *purchase.lead;
  std::vector<std::size_t> designs{lead};
  for (const Candidate& design : purchase.designs) {
    const std::size_t number = design.planned.number;
    if (design.is_compared && number != lead) designs.push_back(number);
  }
  std::vector<Assumption>& all = purchase.assumptions;
  all.clear();
  std::vector<PreparedPtr> owners;  // by assumption
  for (const std::size_t design : designs) {
    const PreparedPtr topology =
        design_with_all_parts(*loaded.study, *loaded.base, design).topology;
    if (topology) add_assumptions(*topology, all);
    owners.resize(all.size(), topology);
  }
  if (!purchase.sure || (!purchase.chosen && purchase.designs.size() > 1)) return;
  std::vector<std::size_t> order;
  for (std::size_t a = 0; a < all.size(); ++a) {
    if (all[a].is_doubted()) order.push_back(a);
  }
  std::ranges::stable_sort(order, {}, [&](std::size_t a) {
    return std::pair(all[a].kind != Assumption::Kind::load, all[a].input.is_published());
  });
  LoadedStudy bounded = loaded;
  if (bounded.study) bounded.study->plan.runs_at_most = runs_of_a_trial(purchase);
  DoubtTrier trier(purchase, lead, std::move(bounded), work);
  for (std::size_t i = 0; i < order.size() && trier.may_go_on(); ++i) {
    const double share = static_cast<double>(i) / static_cast<double>(order.size());
    if (work.progress) work.progress(PurchaseWork::Stage::doubts, share);
    trier.try_out(all[order[i]], *owners[order[i]]);
  }
}

}  // namespace nines
