#include "studies/estimate/objectives.hpp"

#include <algorithm>
#include <array>

#include "models/mechanisms/experiment.hpp"

namespace nines {
namespace {

/// In service hours, where only these count.
double counted_availability(const ServiceEstimates& s) {
  const auto in_hours =
      std::ranges::find(s.figures, &kAvailabilityInServiceHours, &FigureEstimate::measure);
  return s.none_seen                   ? 1.0
         : in_hours != s.figures.end() ? in_hours->estimate.value
                                       : s.availability.value;
}

std::uint64_t runs_in(const FigureSums& figures, const std::string& key, std::uint32_t part) {
  const auto parts = figures.find(key);
  if (parts == figures.end()) return 0;
  const auto sums = parts->second.find(part);
  return sums == parts->second.end() ? 0 : sums->second.added;
}

std::uint64_t runs_that(Miss missed, const ServiceSummary& service) {
  return runs_in(service.figures, kMissedRuns, static_cast<std::uint32_t>(missed));
}

std::optional<bool> is_met_on_average(const ObjectiveEstimate& objective,
                                      const Questions& questions,
                                      const std::vector<ServiceEstimates>& services) {
  const bool of_time = objective.name == "availability";
  if (!of_time && objective.name != "requests") return std::nullopt;
  return std::ranges::all_of(services, [&](const ServiceEstimates& s) {
    if (s.part_of || (!objective.of.empty() && s.name != objective.of)) return true;
    const ServiceObjectives asked = questions.of(s.name);
    if (of_time) return counted_availability(s) >= asked.availability.value_or(0.0);
    return !s.request_availability || s.request_availability->value >= asked.requests.value_or(0.0);
  });
}

}  // namespace

bool do_requests_miss(double target, double unavailability, double failed_share) {
  const double allowed = 1.0 - target;
  return failed_share > allowed &&
         (unavailability <= allowed || failed_share - unavailability > allowed);
}

void judge_means(const Questions& questions, const std::vector<ServiceEstimates>& services,
                 ObjectiveEstimate& objective) {
  objective.met_on_average = is_met_on_average(objective, questions, services);
  // The mean share of failed requests is that of all hours.
  if (objective.name != "availability" || questions.hours) return;
  objective.requests_miss_on_average =
      std::ranges::any_of(services, [&](const ServiceEstimates& s) {
        const std::optional<double> target = questions.of(s.name).availability;
        const std::optional<Estimate> failed = failed_share_of(s);
        return (objective.of.empty() || objective.of == s.name) && target && failed &&
               s.counts_failed_requests && fails_requests_while_up(s) &&
               do_requests_miss(*target, s.unavailability.value, failed->value);
      });
}

const char* name_of(ObjectiveStatus status) {
  constexpr std::array kNames{"met", "missed_on_average", "missed", "missed_by_requests"};
  return kNames.at(static_cast<std::size_t>(status));
}

ObjectiveStatus status_of(const ObjectiveEstimate& objective, double gate) {
  if (objective.met.value < gate) return ObjectiveStatus::missed;
  if (objective.requests_miss_on_average ||
      objective.met_counting_requests.value_or(objective.met).value < gate)
    return ObjectiveStatus::missed_by_requests;
  return objective.met_on_average.value_or(true) ? ObjectiveStatus::met
                                                 : ObjectiveStatus::missed_on_average;
}

std::vector<ObjectiveEstimate> judge_objectives(const System& system, const Campaign& campaign,
                                                const RunsSummary& summary,
                                                const std::vector<ServiceEstimates>& services) {
  const Questions& questions = campaign.questions;
  std::vector<ObjectiveEstimate> all;
  const auto add = [&](const char* name, std::optional<double> target, std::uint64_t missed,
                       const std::string& of, std::uint64_t missed_only_by_requests = 0) {
    if (!target) return;
    const auto runs = static_cast<double>(summary.runs);
    all.push_back(
        {name, *target, share(runs - static_cast<double>(missed), runs, campaign.confidence), of});
    judge_means(questions, services, all.back());
    if (missed_only_by_requests == 0) return;
    all.back().met_counting_requests = share(
        runs - static_cast<double>(missed + missed_only_by_requests), runs, campaign.confidence);
  };
  const ServiceSummary& first = summary.services.front();
  add("availability", questions.availability_objective, summary.missed_availability, "",
      runs_that(Miss::only_by_requests_of_any, first));
  add("requests", questions.requests_objective, runs_that(Miss::requests_of_any, first), "");
  add("rto_s", questions.rto_s, summary.missed_rto, "");
  add("rpo_writes", questions.rpo_writes, summary.missed_rpo_writes, "");
  add("rpo_s", questions.rpo_s, summary.missed_rpo_s, "");
  for (std::size_t g = 0; g < system.groups.size(); ++g) {
    const bool tested = std::ranges::any_of(
        system.groups[g].counted, [](const auto& of) { return of.first == &kExperimentsFailed; });
    if (!tested) continue;
    add("experiments", 1.0,
        runs_in(summary.groups[g].figures, std::string(kExperimentsFailed.key), 0),
        system.groups[g].name);
  }
  const auto wholes = std::ranges::count_if(services, [](const auto& s) { return !s.part_of; });
  if (runs_that(Miss::judged, first) != summary.runs || (wholes == 1 && questions.own.empty()))
    return all;
  for (std::size_t s = 0; s < services.size(); ++s) {
    if (services[s].part_of) continue;
    const std::string& name = services[s].name;
    const ServiceObjectives asked = questions.of(name);
    const ServiceSummary& seen = summary.services[s];
    add("availability", asked.availability, runs_that(Miss::availability, seen), name,
        runs_that(Miss::only_by_requests, seen));
    if (system.services[s].with_load)
      add("requests", asked.requests, runs_that(Miss::requests, seen), name);
    add("rto_s", asked.rto_s, runs_that(Miss::rto, seen), name);
  }
  return all;
}

}  // namespace nines
