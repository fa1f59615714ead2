#include "models/measures/years.hpp"

namespace nines {
namespace {

const std::string kYearlyTotals = "yearly_totals";  // a string, so that a look-up does not allocate

}  // namespace

BivariateRunSums sums_for_key(const KeyedSums& keyed_sums, std::string_view key,
                              std::uint32_t sub_key) {
  const auto entry = keyed_sums.find(std::string(key));
  return entry != keyed_sums.end() && entry->second.contains(sub_key) ? entry->second.at(sub_key)
                                                                      : BivariateRunSums{};
}

std::size_t Years::at(double t_s) const {
  return are_several() ? std::min(count - 1, static_cast<std::size_t>(t_s / length_s)) : 0;
}

void YearlyTotals::add(const Years& years, Quantity quantity, double from_s, double to_s,
                       double per_s, const ServiceHours* hours) {
  if (!years.are_several()) return;
  totals_.resize(years.count * kCount);
  for (std::size_t year = years.at(from_s), last = years.at(to_s); year <= last; ++year) {
    const double begin_s = std::max(from_s, years.start_s(year));
    const double end_s = year == last ? to_s : years.start_s(year + 1);
    if (!(end_s > begin_s)) continue;
    totals_[year * kCount + quantity] +=
        per_s *
        (hours != nullptr ? hours->time_in_service_hours_s(begin_s, end_s) : end_s - begin_s);
  }
}

void YearlyTotals::add_downtime(const Years& years, double from_s, double to_s, double share,
                                const ServiceHours* hours) {
  add(years, downtime, from_s, to_s, share);
  if (hours != nullptr) add(years, downtime_in_service_hours, from_s, to_s, share, hours);
}

void YearlyTotals::add(const YearlyTotals& other, double weight) {
  totals_.resize(std::max(totals_.size(), other.totals_.size()));
  for (std::size_t i = 0; i < other.totals_.size(); ++i) totals_[i] += weight * other.totals_[i];
}

double YearlyTotals::get(Quantity quantity, std::size_t year) const {
  return totals_.empty() ? 0.0 : totals_[year * kCount + quantity];
}

void YearlyTotals::add_to(KeyedSums& sums) const {
  if (totals_.empty()) return;
  auto& by_year = sums[kYearlyTotals];
  for (std::uint32_t i = 0; i < totals_.size(); ++i) {
    if (totals_[i] > 0) by_year[i].add(totals_[i], 0.0);
  }
}

BivariateRunSums YearlyTotals::read(const KeyedSums& sums, Quantity quantity, std::size_t year) {
  return sums_for_key(sums, kYearlyTotals, static_cast<std::uint32_t>(year * kCount + quantity));
}

}  // namespace nines
