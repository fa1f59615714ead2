// One service's result for diagrams and the GUI: the phrases of the summary, as structured data.
#pragma once

#include <map>
#include <optional>

#include "studies/report/summary/summary.hpp"

namespace nines::report {

struct LabelledDowntimeCause {
  std::string label;
  Estimate share;  ///< fraction of the downtime; merged causes add up their confidence limits
  std::string downtime = {};        ///< such as "12 min"; empty unless `add_downtimes` has set it
  std::vector<Cause> example = {};  ///< the largest of the cut sets or triggers with this label
};
/// Sets the time that each share stands for, in the period for which `service` is scaled.
void add_downtimes(const Localiser& i18n, const ServiceEstimates& service,
                   std::vector<LabelledDowntimeCause>& causes);
/// Returns "12 min (30 %)".
std::string downtime_and_share_text(const Localiser& i18n, const LabelledDowntimeCause& cause);

struct ObjectiveVerdict {
  std::string objective_text;  ///< such as "RTO 1 h"
  std::string outcome_text;    ///< such as "met in 91 % of years"
  Verdict verdict = Verdict::not_shown;
};

struct ServiceHeadline {
  std::string sentence;  ///< such as "The shop service is down 1.7 h a year. …"
  std::vector<LabelledDowntimeCause> causes;  ///< largest share first
};

/// Returns the headline of the service with this index in `Estimates::services`.
ServiceHeadline make_headline(const RunReportData& report, Language language, std::size_t service);

/// Returns the yearly downtime under each label that a cause of `make_headline` can have.
std::map<std::string, double> downtime_s_by_label(const RunReportData& report, Language language,
                                                  std::size_t service);

/// Returns a line for each objective and rule, the missed ones first. The text names the service if
/// there are several.
SummaryLines list_verdicts(const RunReportData& report, Language language);

/// The share of a service's downtime that involves each component. A cut set is attributed to each
/// of its components, a group's failover or other delay to each member, overload to the client.
struct DowntimeAttribution {
  std::map<std::size_t, Estimate> share_by_component;
  struct ComponentPair {
    std::size_t first = 0;
    std::size_t second = 0;
    double share = 0.0;
  };
  std::vector<ComponentPair>
      two_component_cut_sets;  ///< cut sets of two components, largest share first
  struct AttributedCutSet {
    std::vector<std::size_t> components;
    LabelledDowntimeCause cause;
  };
  std::vector<AttributedCutSet> cut_sets;

  /// Returns the total share of the cut sets with any of `components`, labelled as the largest one.
  LabelledDowntimeCause total_share_involving(const std::vector<std::size_t>& components) const;
};
DowntimeAttribution attribute_downtime(const RunReportData& report, Language language,
                                       std::size_t service);

/// Returns a downtime share's heat-map colour: 0 below 1 %, 1 below 10 %, 2 to 50 %, else 3.
inline std::size_t heat_level_of_share(double share) {
  return share < 0.01 ? 0 : share < 0.1 ? 1 : share <= 0.5 ? 2 : 3;
}

}  // namespace nines::report
