// The section on input uncertainty in the detailed output of `nines run`.
#include <algorithm>

#include <fmt/format.h>

#include "studies/report/run/text_sections.hpp"

namespace nines::report {
namespace {

std::string input_range_text(const RunReportData& report, const AnsiStyle& style) {
  const std::vector<ServiceUncertainty>& services = report.input_uncertainty->services;
  const RateReportingPeriod& basis = report.estimates.rate_basis;
  const double period_s = basis.period_years() * kYear_s;
  std::string out = "\n" + style.bold("Input uncertainty") + "\n";
  for (const ServiceUncertainty& service : services) {
    const ServiceEstimates& nominal =
        *std::ranges::find(report.estimates.services, service.service, &ServiceEstimates::name);
    const auto [low, high] = range_with_input_uncertainty(service, nominal);
    out +=
        labelled_line("90 % range", fmt::format("{}{} to {} of downtime {}",
                                                services.size() > 1 ? service.service + ": " : "",

                                                format_duration(low * period_s),
                                                format_duration(high * period_s), basis.label()));
  }
  return out;
}

}  // namespace

std::string input_uncertainty_text(const RunReportData& report, const AnsiStyle& style) {
  const InputUncertainty& uncertainty = *report.input_uncertainty;
  if (uncertainty.is_only_a_range) return input_range_text(report, style);
  const RateReportingPeriod& basis = report.estimates.rate_basis;
  const std::string downtime = std::string("downtime ") + basis.label();
  std::string out = "\n" + style.bold("Input uncertainty") +
                    style.faint(fmt::format(
                        "  {} drawn {} times from the ranges given, {} runs per sample",
                        format_count(report.topology.uncertainty_ranges.size(), "input"),
                        uncertainty.sample_count, format_integer(uncertainty.runs_per_sample))) +
                    "\n";
  for (const ServiceUncertainty& service : uncertainty.services) {
    const MeasureUncertainty& u = service.unavailability;
    const auto downtime_of = [&](double share) {
      return format_duration(share * basis.period_years() * kYear_s);
    };
    const std::string name = uncertainty.services.size() > 1 ? service.service + ": " : "";
    if (!(u.mean > 0)) {
      out += labelled_line(downtime,
                           name + "none seen in any sample; too few runs to estimate a range");
      continue;
    }
    out += labelled_line(downtime, fmt::format("{}{} on average, standard error {}", name,
                                               downtime_of(u.mean), downtime_of(u.standard_error)));
    out += labelled_line("90 % range",
                         fmt::format("{} to {}", downtime_of(u.p05), downtime_of(u.p95)));
    out += labelled_line("from inputs", "standard deviation " + downtime_of(u.input_sd));
    out += labelled_line("from simulation",
                         fmt::format("standard deviation {} (random error of one sample)",
                                     downtime_of(u.simulation_sd)));
  }
  return out;
}

}  // namespace nines::report
