#include "studies/report/review/fixes.hpp"

#include <algorithm>
#include <cmath>

#include "studies/report/summary/headline.hpp"
#include "studies/report/summary/incident_text.hpp"
#include "studies/simulation/estimate/period.hpp"
#include "topologies/editing/changes/tiers.hpp"

namespace nines::report {
namespace {

constexpr double kMajorCauseShare = 0.2;

std::size_t index_of_service(const Estimates& estimates, const std::string& name) {
  return static_cast<std::size_t>(
      std::ranges::find(estimates.services, name, &ServiceEstimates::name) -
      estimates.services.begin());
}

std::optional<Estimate> measurable_harm(const Estimate& saved_s) {
  return saved_s.high < 0 ? std::optional(map_decreasing(saved_s, std::negate<>())) : std::nullopt;
}

Fix fix_of(const Review& review, const ReviewedChange& change) {
  const auto least = std::ranges::min_element(change.saved_s, {}, &Estimate::value);
  return {change.change,
          change.variant,
          review.entries[change.main_entry].name,
          change.saved_s[change.main_entry],
          measurable_harm(*least),
          review.entries[static_cast<std::size_t>(least - change.saved_s.begin())].name,
          change.lost_writes.value_or(Estimate{})};
}

Fix fix_of(const Review& review, const ReviewedDataChange& change) {
  const bool has_one_service = review.entries.size() == 1;
  return {.change = change.change,
          .variant = change.variant,
          .service = has_one_service ? review.entries.front().name : "",
          .saved_s = has_one_service ? change.saved_s : Estimate{},
          .added_s = measurable_harm(change.saved_s),
          .lost_writes = change.lost_writes_after};
}

/// Without a rate of writes, only the losses can be counted.
bool loses_writes(const Estimates& estimates) {
  return std::ranges::any_of(estimates.groups, [](const GroupEstimates& group) {
    return group.losses && group.losses->write_loss_events_per_year.value > 0;
  });
}

/// Says why no change of the hardware helps against `cause`.
std::string reason_by_kind(const Localiser& i18n, const Topology& topology, const Cause& cause) {
  switch (cause.kind) {
    case Cause::Kind::phase:
    case Cause::Kind::failover:
      return i18n("it is the time that {} takes to react, which no further component shortens",
                  cause.subject);
    case Cause::Kind::maintenance:
    case Cause::Kind::partial_outage:
      return i18n("it follows from how planned work is done, which a review does not vary");
    case Cause::Kind::load_only:
    case Cause::Kind::load_surge:
      return i18n("the load exceeds the capacity by more than one further member adds");
    default:
      break;
  }
  const TopologyComponent* const component = find_component(topology, cause.subject);
  if (component != nullptr && !why_not_cloned(topology, *component).empty()) {
    return i18n(
        "the design does not say how a second one would work; draw one, or make this rarer");
  }
  return i18n(
      "no single change that nines tried halves it; what remains is to make it rarer or to repair "
      "it sooner");
}

class MajorCauseFinder {
 public:
  MajorCauseFinder(const Review& review, Language language)
      : review_(review), language_(language), i18n_(language) {}

  std::vector<MajorCause> find(const RankedFixes& fixes) const {
    const ServiceHeadline headline =
        make_headline({*review_.topology, campaign_, outcome_, review_.original}, language_,
                      index_of_service(review_.original, service_));
    std::vector<MajorCause> causes;
    for (const LabelledDowntimeCause& cause : headline.causes) {
      if (cause.share.value <= kMajorCauseShare || cause.example.empty()) continue;
      MajorCause& major = causes.emplace_back(MajorCause{cause.label, cause.share.value});
      if (cause.example.front().has_element_as_subject())
        major.subject = cause.example.front().subject;
      const auto halves_it = [&](const Fix& fix) { return halves(fix, cause); };
      const auto advised = std::ranges::find_if(fixes.advised, halves_it);
      if (advised != fixes.advised.end()) {
        major.fix = advised - fixes.advised.begin();
      } else if (downtime_s(cause) < kMinWorthwhileSaving_s) {
        major.why_no_fix = i18n_("it takes under a minute a year, which is not worth a change");
      } else if (const auto other = std::ranges::find_if(fixes.others, halves_it);
                 other != fixes.others.end()) {
        major.why_no_fix = i18n_("to {} would halve it, but gains too little in all, or does harm",
                                 i18n_(other->change.title));
      } else {
        major.why_no_fix = reason_by_kind(i18n_, *review_.topology, cause.example.front());
      }
    }
    return causes;
  }

 private:
  double downtime_s(const LabelledDowntimeCause& cause) const {
    return cause.share.value * review_.entries.front().failed_s.value;
  }

  /// A change may only rename a cause, so the whole downtime must fall too.
  bool halves(const Fix& fix, const LabelledDowntimeCause& cause) const {
    const Assessment& after = *fix.variant.estimates;
    const std::size_t service = index_of_service(after, service_);
    const double saved_s =
        review_.entries.front().failed_s.value - after.services[service].downtime_per_year_s.value;
    return saved_s > 0.25 * downtime_s(cause) &&
           downtime_s_by_label({*fix.variant.topology, campaign_, outcome_, after}, language_,
                               service)[cause.label] < 0.5 * downtime_s(cause);
  }

  const Review& review_;
  Language language_;
  Localiser i18n_;
  std::string service_ = review_.entries.front().name;
  Campaign campaign_ = default_campaign(*review_.topology);
  CampaignOutcome outcome_ = {};  ///< the labels of causes do not depend on it
};

}  // namespace

RankedFixes rank_fixes(const Review& review, const ImportResult& reviewed, Language language) {
  RankedFixes fixes;
  if (review.entries.empty() || !reviewed.topology_folder) return fixes;
  const auto find_in = [](std::vector<Fix>& list, const std::string& id) {
    return std::ranges::find(list, id, [](const Fix& fix) { return fix.change.id; });
  };
  for (const ReviewedChange& change : review.changes) {
    if (!change.variant.topology || change.saved_s.empty()) continue;
    (change.verdict <= ChangeVerdict::over_limit ? fixes.advised : fixes.others)
        .push_back(fix_of(review, change));
  }
  const auto advise = [&](const std::string& id) {
    const auto other = find_in(fixes.others, id);
    if (other == fixes.others.end()) return;
    fixes.advised.push_back(std::move(*other));
    fixes.others.erase(other);
  };
  std::vector<std::string> protected_subjects;
  for (const ReviewedDataChange& change : review.data_changes) {
    if (change.change.protects_data) fixes.others.push_back(fix_of(review, change));
    // Two changes to the replication of one group exclude each other.
    const std::string subject = change.change.likeness + change.change.subject;
    if (!contains(protected_subjects, subject)) advise(change.change.id);
    protected_subjects.push_back(subject);
  }
  for (const MissedIncident& incident : review.missed_incidents) {
    const auto is_advised = [&](const MissedIncident::Fix& fix) {
      return find_in(fixes.advised, fix.change.id) != fixes.advised.end();
    };
    if (incident.fixes.empty() || std::ranges::any_of(incident.fixes, is_advised)) continue;
    const MissedIncident::Fix& best = incident.fixes.front();
    if (find_in(fixes.others, best.change.id) == fixes.others.end())
      fixes.others.push_back(fix_of(review, best.effect));
    advise(best.change.id);
    fixes.advised.back().cured_incident =
        incident_label(Localiser(language), *incident.verdict.worst);
  }
  fixes.major_causes = MajorCauseFinder(review, language).find(fixes);
  return fixes;
}

Text gain_text(const Localiser& i18n, const Review& review, const Fix& fix) {
  const auto of_service = [&](const std::string& amount, const std::string& service) {
    return review.entries.size() == 1 || service.empty() ? amount
                                                         : i18n("{} for {}", amount, service);
  };
  const Estimate before = review.lost_writes.value_or(Estimate{});
  const std::string writes = format_two_significant_digits(fix.lost_writes.value);
  // No loss at all has a wide interval, but the review lists only what protects measurably.
  const bool saves_writes =
      (fix.change.protects_data ? fix.lost_writes.value : fix.lost_writes.high) < before.low;
  std::vector<std::string> harms;
  if (fix.added_s) {
    harms.push_back(of_service(i18n("{} more downtime", i18n.rough_duration(fix.added_s->value)),
                               fix.harmed_service));
  }
  if (fix.lost_writes.low > before.high) harms.push_back(i18n("{} lost writes a year", writes));
  if (before.high == 0 && loses_writes(*fix.variant.estimates) && !loses_writes(review.original))
    harms.push_back(i18n("a failover can lose the latest writes"));
  if (!fix.change.not_counted.empty()) harms.push_back(i18n(fix.change.not_counted));

  Text text("", Tone::strong);
  if (!fix.cured_incident.empty()) {
    text.words = i18n("Survives {}", fix.cured_incident);
  } else if (fix.saved_s.low > 0 &&
             (!saves_writes || fix.saved_s.value >= kMinWorthwhileSaving_s)) {
    text.words =
        of_service(i18n("{} less downtime", i18n.rough_duration(fix.saved_s.value)), fix.service);
    const Assessment& after = *fix.variant.estimates;
    text.note =
        i18n("leaves {} a year",
             i18n.rough_duration(
                 after.services[index_of_service(after, fix.service)].downtime_per_year_s.value));
  } else if (saves_writes) {
    text.words = i18n("{0} lost writes a year, not {1}", writes,
                      format_two_significant_digits(before.value));
  } else {
    text = {i18n("No measurable gain"), Tone::faint};
  }
  if (!harms.empty()) text.note = i18n("but {}", join(harms, "; "));
  return text;
}

LabelledLines unfixed_cause_lines(const Localiser& i18n, const RankedFixes& fixes) {
  LabelledLines lines;
  for (const MajorCause& cause : fixes.major_causes) {
    if (cause.fix) continue;
    lines.push_back({i18n("No fix"), i18n("{0} ({1}): {2}", cause.label,
                                          i18n.rounded_percent(cause.share), cause.why_no_fix)});
  }
  return lines;
}

}  // namespace nines::report
