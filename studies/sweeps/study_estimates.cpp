#include "studies/sweeps/study_estimates.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/simulation/estimate/named_estimates.hpp"
#include "studies/simulation/run/simulate.hpp"
#include "studies/simulation/run/stopping.hpp"
#include "studies/simulation/version/version.hpp"
#include "studies/sweeps/stored_design.hpp"

namespace nines {

namespace {

// Larger studies skip the check for rare causes, which takes tenths of a second per design at
// every export.
constexpr std::size_t kMaxDesignsForRareCauseCheck = 16;

std::vector<DesignDifference> exact_differences(const Estimates& reference,
                                                const Estimates& design) {
  std::vector<DesignDifference> differences;
  for (const ServiceEstimates& s : design.services) {
    const auto before = std::ranges::find(reference.services, s.name, &ServiceEstimates::name);
    if (before == reference.services.end() || s.parent_service_index) continue;
    const double change = s.unavailability.value - before->unavailability.value;
    differences.push_back({ComparedMeasure::unavailability,
                           s.name,
                           before->unavailability,
                           s.unavailability,
                           {change, change, change},
                           {}});
  }
  return differences;
}

/// Returns `saved` in the order of `derived`. Of the rows that only `derived` has, it adds the
/// sampling warnings, because a store does not keep them all.
std::vector<NamedEstimate> saved_rows_in_order_of(const std::vector<NamedEstimate>& saved,
                                                  const std::vector<NamedEstimate>& derived) {
  std::map<std::pair<std::string, std::string>, NamedEstimate> unlisted;
  for (const NamedEstimate& row : saved) unlisted[{row.service_or_group, row.measure}] = row;
  std::vector<NamedEstimate> rows;
  for (const NamedEstimate& row : derived) {
    if (auto found = unlisted.extract({row.service_or_group, row.measure})) {
      rows.push_back(std::move(found.mapped()));
    } else if (row.measure.starts_with(kSamplingWarningKey)) {
      rows.push_back(row);
    }
  }
  for (auto& [key, row] : unlisted) rows.push_back(std::move(row));
  return rows;
}

}  // namespace

StudyEstimates estimate_study(
    DesignCache& designs, const Store& store,
    const std::function<void(const EstimatedDesign&, const DesignDriver&)>& on_design,
    FinishedEstimates finished) {
  if (const StoreShard shard = store.shard(); shard.count > 1) {
    throw StoreError(
        fmt::format("{}: holds only shard {} of {} of its study\n"
                    "hint: nines study merge all.db {} … combines the shards",
                    store.path(), shard.number, shard.count, shell_quote_path(store.path())));
  }
  StudyEstimates study_estimates;
  std::unique_ptr<DesignDriver> reference;
  Estimates reference_estimates;
  for (const StoredDesignMetadata& stored : store.designs()) {
    const std::size_t d = stored.index;
    EstimatedDesign& design = study_estimates.designs.emplace_back();
    design.index = d;
    if (stored.simulator_versions != version_with_commit())
      design.other_simulator_versions = stored.simulator_versions;
    design.is_of_this_release = stored.is_of_this_release();
    std::unique_ptr<DesignDriver> result;
    try {
      result = std::make_unique<DesignDriver>(designs.get(d));
      design.is_complete = resume_study_design(*result, store, static_cast<std::uint32_t>(d));
      result->stop(StopReason::interrupt);
      if (designs.study().solved_form && result->has_figures())
        design.estimates = result->assessment();
    } catch (const InvalidDesignError& error) {
      design.invalid_reason = error.reason();
      design.is_complete = true;
      continue;
    }
    design.runs = result->summary().runs;
    if (design.is_complete) design.stop_reason = result->outcome().stop_reason;
    study_estimates.is_complete = study_estimates.is_complete && design.is_complete;
    if (design.runs > 0) {
      const CompiledDesign& compiled = result->design();
      if (design.is_complete && designs.size() <= kMaxDesignsForRareCauseCheck) {
        result->request_rare_cause_check();
        run_drivers({result.get()}, {});
      }
      if (design.is_complete) simulate_earlier_stages(*result, compiled.campaign);
      design.estimates = result->assessment();
      if (stored.stop_reason && finished == FinishedEstimates::as_saved) {
        std::vector<NamedEstimate> saved = store.saved_estimates(stored.index);
        restore_estimates(*compiled.system->model, saved, design.estimates);
        if (!design.other_simulator_versions.empty()) design.saved_rows = std::move(saved);
      }
    }
    const Estimates& compared = design.estimates;
    if (reference && design.runs > 0 && reference->summary().runs > 0) {
      design.differences_from_reference = compute_measure_differences(
          {*reference->design().system, reference_estimates, reference->block_means()},
          {*result->design().system, compared, result->block_means()},
          designs.study().campaign.confidence);
    }
    if (reference && designs.study().solved_form)
      design.differences_from_reference = exact_differences(reference_estimates, compared);
    if (on_design) on_design(design, *result);
    if (!reference) {
      reference = std::move(result);
      reference_estimates = compared;
    }
  }
  use_same_rate_basis(study_estimates.designs);
  return study_estimates;
}

std::size_t StudyEstimates::reference_design_index() const {
  const auto first = std::ranges::find_if(
      designs, [](const EstimatedDesign& d) { return d.invalid_reason.empty(); });
  return first == designs.end() ? 0 : first->index;
}

std::string StudyEstimates::format_other_simulator_versions() const {
  std::vector<std::string> names;
  for (const EstimatedDesign& design : designs) {
    const std::string& name = design.other_simulator_versions;
    if (!name.empty() && !contains(names, name)) names.push_back(name);
  }
  return fmt::format("{}", fmt::join(names, "; "));
}

std::vector<NamedEstimate> rows_to_store(const DesignCache& designs, const DesignDriver& result) {
  const CompiledDesign& compiled = result.design();
  std::optional<CampaignOutcome> check;
  if (designs.size() <= kMaxDesignsForRareCauseCheck &&
      should_check_for_rare_causes(*compiled.system, compiled.campaign, result.outcome()))
    check.emplace(result.outcome()).rare_event_sampling = RareEventSampling::nothing_to_force;
  return flatten_assessment(result.assessment(EstimateDetail::all, check));
}

std::vector<NamedEstimate> rows_to_export(const Study& study, const EstimatedDesign& design) {
  std::vector<NamedEstimate> rows = flatten_assessment(design.estimates);
  if (!design.saved_rows.empty()) rows = saved_rows_in_order_of(design.saved_rows, rows);
  std::erase_if(rows,
                [&](const NamedEstimate& row) { return !reports_measure(study, row.measure); });
  return rows;
}

bool reports_measure(const Study& study, const std::string& measure) {
  const auto matches = [&](const std::string& selected) {
    return measure == selected || measure == selected + "_p50" || measure == selected + "_p95" ||
           measure == selected + "_p99" || measure.starts_with(selected + ":") ||
           measure == "typical:" + selected;
  };
  return study.reported_measures.empty() || matches(kSamplingWarningKey) || matches("shown") ||
         matches("assumed") || matches("not_checked") ||
         std::ranges::any_of(study.reported_measures, [&](const std::string& selected) {
           return matches(selected) || matches(per_run_key(selected).value_or(selected));
         });
}

std::vector<std::optional<std::string>> level_labels(const Study& study, std::size_t design) {
  std::vector<std::optional<std::string>> labels;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const auto& level = study.designs[design].level_index_by_factor[f];
    labels.push_back(level ? std::optional(study.factors[f].levels[*level].label) : std::nullopt);
  }
  return labels;
}

std::vector<TornadoBar> make_tornado_bars(const Study& study, const StudyEstimates& estimates,
                                          ComparedMeasure measure, const std::string& service) {
  std::vector<TornadoBar> bars;
  if (!estimates.designs.front().invalid_reason.empty()) return bars;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const TornadoBar::BarEnd no_change{"as it is", {0.0, 0.0, 0.0}};
    TornadoBar bar{study.factors[f].name, no_change, no_change};
    for (const EstimatedDesign& design : estimates.designs) {
      const auto& level = study.designs[design.index].level_index_by_factor[f];
      if (!level) continue;
      for (const DesignDifference& d : design.differences_from_reference) {
        if (d.measure != measure || (d.service != service && !d.service.empty())) continue;
        const TornadoBar::BarEnd end{study.factors[f].levels[*level].label, d.difference};
        if (d.difference.value < bar.low.difference.value) bar.low = end;
        if (d.difference.value > bar.high.difference.value) bar.high = end;
      }
    }
    bars.push_back(std::move(bar));
  }
  std::ranges::stable_sort(bars, [](const TornadoBar& a, const TornadoBar& b) {
    return a.high.difference.value - a.low.difference.value >
           b.high.difference.value - b.low.difference.value;
  });
  return bars;
}

}  // namespace nines
