#include "studies/report/run/lifetime_fit.hpp"

#include <algorithm>
#include <cmath>

#include "studies/records/format.hpp"

namespace nines::report {
namespace {

std::ptrdiff_t count_uncensored(const std::vector<Lifetime>& lifetimes) {
  return std::ranges::count_if(lifetimes, &Lifetime::is_uncensored);
}

std::string observed_times_text(const Localiser& i18n, const LifetimeFit& fit) {
  const auto count = std::ssize(fit.lifetimes);
  const auto uncensored = count_uncensored(fit.lifetimes);
  std::string text = i18n("{} observed times", count);
  if (uncensored < count) {
    text += i18n(fit.time == FittedTime::to_repair ? ", {} resolved, {} censored as still open"
                                                   : ", {} failed, {} censored without a failure",
                 uncensored, count - uncensored);
  }
  const auto delayed = std::ranges::count_if(
      fit.lifetimes, [](const Lifetime& l) { return l.left_truncation_age_s > 0; });
  return delayed > 0 ? text + i18n(", {} left-truncated by a delayed entry", delayed) : text;
}

Table distributions_table(const Localiser& i18n, const LifetimeFit& result) {
  Table table{{{i18n("Distribution"), Table::Align::left},
               {i18n("Mean")},
               {i18n("{} CI", i18n.exact_percent(result.confidence)), Table::Align::left},
               {i18n("Shape"), Table::Align::left},
               {i18n("AIC above the best")}}};
  const auto digits = [](double x) { return fmt::format("{:.3g}", x); };
  for (const DistributionFit& fit : result.fits) {
    const std::string low = format_fitted_time(fit.mean_s.low);
    const std::string interval = std::isinf(fit.mean_s.high)
                                     ? i18n("{} or more", low)
                                     : i18n("{} to {}", low, format_fitted_time(fit.mean_s.high));
    const Text shape =
        fit.shape ? Text(fit.shape_parameter_name + " " + digits(fit.shape->value), Tone::plain,
                         i18n("{} to {}", digits(fit.shape->low), digits(fit.shape->high)))
                  : Text();
    table.rows.push_back(
        {{fit.family, format_fitted_time(fit.mean_s.value), Text(interval, Tone::faint), shape,
          &fit == result.fits.data() ? i18n("best fit")
                                     : fmt::format("{:+.1f}", fit.aic - result.fits[0].aic)}});
  }
  return table;
}

/// Explains why the fit with the lowest AIC is not recommended; "" if it is.
std::string reason_for_recommendation(const Localiser& i18n, const LifetimeFit& result) {
  const FitRecommendation& advice = result.recommendation;
  const DistributionFit& best = result.fits.front();
  const bool is_repair = result.time == FittedTime::to_repair;
  if (const DistributionFit* const rejected = advice.rejected_extrapolating_fit) {
    return i18n(
        "{} fits better, but its mean, {}, is far beyond the observed data (longest time "
        "{}, one event every {})",
        rejected->family, format_fitted_time(rejected->mean_s.value),
        format_fitted_time(advice.longest_lifetime_s),
        format_fitted_time(advice.time_at_risk_per_failure_s));
  }
  if (advice.fit == &best) return {};
  if (advice.fit->family == "exponential") {
    return i18n(
        is_repair ? "{} fits better, but there are too few repairs to justify its extra parameter"
                  : "{} fits better, but there are too few failures to justify its extra parameter",
        best.family);
  }
  return i18n(is_repair ? "{} fits about as well as {}, and is the usual choice for repair times"
                        : "{} fits about as well as {}, and is the usual choice for failure times",
              advice.fit->family, best.family);
}

std::string extrapolation_note(const Localiser& i18n, const FitRecommendation& advice) {
  const double mean_s = advice.fit->mean_s.value;
  if (advice.rejected_extrapolating_fit != nullptr) return {};
  if (mean_s > 2.0 * advice.time_at_risk_per_failure_s) {
    return i18n("the fitted mean is more than twice the observed average of one event every {}",
                format_fitted_time(advice.time_at_risk_per_failure_s));
  }
  if (mean_s <= 2.0 * advice.longest_lifetime_s) return {};
  return i18n(
      "the mean is extrapolated beyond the longest observed time, {}, so it depends on the "
      "choice of distribution",
      format_fitted_time(advice.longest_lifetime_s));
}

std::string censoring_note(const Localiser& i18n, const LifetimeFit& result) {
  const auto uncensored = count_uncensored(result.lifetimes);
  if (uncensored == std::ssize(result.lifetimes)) return {};
  double sum_s = 0.0;
  for (const Lifetime& lifetime : result.lifetimes)
    sum_s += lifetime.is_uncensored ? lifetime.time_s : 0.0;
  const double naive_mean_s = sum_s / static_cast<double>(uncensored);
  if (result.time == FittedTime::to_repair) {
    return i18n("without the incidents that are still open, the mean would be {}",
                format_fitted_time(naive_mean_s));
  }
  const double ratio = result.recommendation.fit->mean_s.value / naive_mean_s;
  if (ratio <= 1.0) return {};
  return i18n(
      "without the units that have not failed, the mean would be {} ({:.1f} times the "
      "failure rate)",
      format_fitted_time(naive_mean_s), ratio);
}

}  // namespace

std::string too_few_times_text(const Localiser& i18n, const std::vector<Lifetime>& lifetimes) {
  return i18n(
      "too few completed (uncensored) times to fit a distribution: {} of {}, but at least "
      "2 are needed",
      count_uncensored(lifetimes), lifetimes.size());
}

Section lifetime_fit_section(const Localiser& i18n, const LifetimeFit& fit) {
  Section section{(fit.group.empty() ? "" : fit.group + ": ") +
                  i18n(fit.time == FittedTime::to_repair ? "Time to repair" : "Time to failure")};
  if (fit.fits.empty()) return section.add(Text(too_few_times_text(i18n, fit.lifetimes)));
  section.note = observed_times_text(i18n, fit);
  const Action yaml{
      fmt::format("{}: {}", key_of(fit.time), fit.recommendation.fit->yaml_expression)};
  const std::string note = i18n("Note");
  return section.add(distributions_table(i18n, fit))
      .add(LabelledLines{{i18n("Recommended"), {}, {yaml}},
                         {note, reason_for_recommendation(i18n, fit)},
                         {note, extrapolation_note(i18n, fit.recommendation)},
                         {note, censoring_note(i18n, fit)}});
}

}  // namespace nines::report
