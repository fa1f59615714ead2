#include "studies/study/answer.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "engine/base/lists.hpp"
#include "engine/base/text.hpp"
#include "studies/estimate/figures.hpp"
#include "studies/estimate/undersampled.hpp"
#include "studies/run/run_campaign.hpp"
#include "studies/version/version.hpp"

namespace nines {

namespace {

Estimates without_warnings(Estimates estimates) {
  for (ServiceEstimates& service : estimates.services) {
    service.seldom.clear();
    service.explained = true;
    service.carried_by_runs = kNever;
    service.unlisted_share = {0.0, 0.0, 0.0};
  }
  for (GroupEstimates& group : estimates.groups) {
    if (group.losses) group.losses->seldom.clear();
  }
  return estimates;
}

}  // namespace

StudyAnswer answer_of(CompiledDesigns& designs, const Store& store,
                      const std::function<void(const AnsweredDesign&, const DesignResult&)>& each) {
  if (const Shard shard = store.shard(); shard.of > 1) {
    throw StoreError(fmt::format(
        "{}: has part {} of {} of its study\nhint: nines study merge all.db {} … puts the parts "
        "together",
        store.path(), shard.i, shard.of, shell_path(store.path())));
  }
  // A check of plain runs takes some tenths of a second, at each export.
  constexpr std::size_t kMostChecked = 16;
  const bool widens = store.texts().warnings_widen_differences;
  StudyAnswer answer;
  std::unique_ptr<DesignResult> first;
  Estimates first_estimates;
  for (const StoredDesign& stored : store.designs()) {
    const std::size_t d = stored.number;
    AnsweredDesign& design = answer.designs.emplace_back();
    design.number = d;
    if (stored.simulator != version_with_commit()) design.other_simulator = stored.simulator;
    std::unique_ptr<DesignResult> result;
    try {
      result = std::make_unique<DesignResult>(designs.get(d));
    } catch (const BadDesign& bad) {
      design.problem = bad.reason();
      design.complete = true;
      continue;
    }
    result->add_all(store, static_cast<std::uint32_t>(d));
    design.runs = result->summary().runs;
    design.complete = result->done();
    design.stopped_by = result->stopped_by();
    answer.complete = answer.complete && design.complete;
    if (design.runs > 0) {
      const CompiledDesign& of = result->compiled();
      design.estimates = result->estimates();
      if (widens && design.complete && designs.size() <= kMostChecked) {
        warn_of_rare_causes(*of.topology, *of.system, of.campaign, result->outcome(),
                            design.estimates);
      } else {
        note_seldom_seen(*of.topology, *of.system, of.campaign, result->summary(),
                         design.estimates);
      }
    }
    const Estimates compared = widens ? design.estimates : without_warnings(design.estimates);
    if (first && design.runs > 0 && first->blocks() > 0) {
      design.differences =
          differences({*first->compiled().system, first_estimates, first->series()},
                      {*result->compiled().system, compared, result->series()},
                      designs.study().campaign.confidence);
    }
    if (each) each(design, *result);
    if (!first) {
      first = std::move(result);
      first_estimates = compared;
    }
  }
  tell_alike(answer.designs);
  return answer;
}

std::size_t StudyAnswer::reference() const {
  const auto first =
      std::ranges::find_if(designs, [](const AnsweredDesign& d) { return d.problem.empty(); });
  return first == designs.end() ? 0 : first->number;
}

std::string StudyAnswer::other_simulators() const {
  std::vector<std::string> names;
  for (const AnsweredDesign& design : designs) {
    const std::string& name = design.other_simulator;
    if (!name.empty() && !contains(names, name)) names.push_back(name);
  }
  return fmt::format("{}", fmt::join(names, "; "));
}

bool tells(const Study& study, const std::string& measure) {
  const auto is_of = [&](const std::string& told) {
    return measure == told || measure == told + "_p50" || measure == told + "_p95" ||
           measure == told + "_p99" || measure.starts_with(told + ":");
  };
  return study.measures.empty() || is_of(kSeldomSeen) ||
         std::ranges::any_of(study.measures, [&](const std::string& told) {
           return is_of(told) || is_of(of_a_run(told).value_or(told));
         });
}

std::vector<std::optional<std::string>> labels_of(const Study& study, std::size_t design) {
  std::vector<std::optional<std::string>> labels;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const auto& level = study.designs[design].levels[f];
    labels.push_back(level ? std::optional(study.factors[f].levels[*level].label) : std::nullopt);
  }
  return labels;
}

std::vector<TornadoBar> tornado_of(const Study& study, const StudyAnswer& answer, Compared measure,
                                   const std::string& service) {
  std::vector<TornadoBar> bars;
  if (!answer.designs.front().problem.empty()) return bars;
  for (std::size_t f = 0; f < study.factors.size(); ++f) {
    const TornadoBar::End same{"as it is", {0.0, 0.0, 0.0}};
    TornadoBar bar{study.factors[f].name, same, same};
    for (const AnsweredDesign& design : answer.designs) {
      const auto& level = study.designs[design.number].levels[f];
      if (!level) continue;
      for (const Difference& d : design.differences) {
        if (d.measure != measure || (d.service != service && !d.service.empty())) continue;
        const TornadoBar::End end{study.factors[f].levels[*level].label, d.difference};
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
