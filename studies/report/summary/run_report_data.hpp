// The result of a run with its inputs, from which its summary, charts and reports are made.
#pragma once

#include "studies/estimate/objectives.hpp"
#include "studies/exact/exact.hpp"
#include "studies/report/format/text.hpp"
#include "studies/uncertainty/uncertainty.hpp"

namespace nines::report {

struct RunReportData {
  const Topology& topology;
  const Campaign& campaign;
  const CampaignOutcome& outcome;
  const Estimates& estimates;
  bool uses_exponential_distributions = false;
  const ExactSolution* exact_solution = nullptr;        ///< null without `--check-exact`
  const InputUncertainty* input_uncertainty = nullptr;  ///< null without `--input-uncertainty`
  double required_pass_fraction = kDefaultRequiredShareOfRuns;
};

}  // namespace nines::report
