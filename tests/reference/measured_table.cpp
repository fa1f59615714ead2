// Prints docs/trust/measured.md, which compares measurements of real software with simulations.
#include <cstdio>
#include <exception>

#include <fmt/format.h>

#include "tests/paths.hpp"
#include "tests/reference/measured_alerts.hpp"

namespace nines::test {
namespace {

void print_table() {
  fmt::print(R"(# Measured and simulated

Trials with HAProxy 2.6, keepalived, etcd, Redis 7.0 with Sentinel, PostgreSQL, and Prometheus 2.42
with Alertmanager 0.25, each with a fault at a random time, beside 20,000 simulated faults in
topologies that state the same configuration (`tests/reference/measured`). `nines_measured` writes
this page. Measured values enter no topology, except the time from death to promotion in the
PostgreSQL trials, which their script set.

| column | meaning |
|---|---|
| distance | between the two distributions (Kolmogorov and Smirnov) |
| with tolerance | the same, with 20 ms or one request allowed for the load of the machine |
| limit | distance above which a test at 1 % rejects that both are the same |

Where packets were dropped, the fault did not end at a random phase of the checks: none of 59 was
detected between 0.38 s and 0.45 s. One median is therefore 63 ms off.

| trial | quantity | trials | median measured | simulated )"
             "| range measured | simulated | distance | with tolerance | limit |\n"
             "|---|---|---|---|---|---|---|---|---|---|\n");
  const std::string directory = source_path("tests/reference/measured");
  std::vector<MeasuredVsSimulatedSamples> all = compare_with_measured(directory);
  std::ranges::copy(compare_with_measured_alerts(directory), std::back_inserter(all));
  for (const MeasuredVsSimulatedSamples& c : all) {
    const auto range = [&](const std::vector<double>& values) {
      const auto [low, high] = std::minmax_element(values.begin(), values.end());
      return c.is_count() ? fmt::format("{:.0f} – {:.0f}", *low, *high)
                          : fmt::format("{:.3f} – {:.3f}", *low, *high);
    };
    const auto number = [&](double value) {
      return c.is_count() ? fmt::format("{:.0f}", value) : fmt::format("{:.3f}", value);
    };
    fmt::print("| {} | {} | {} | {} | {} | {} | {} | {:.3f} | {:.3f} | {:.3f} |\n", c.scenario,
               c.quantity_name, c.measured.size(), number(median(c.measured)),
               number(median(c.simulated)), range(c.measured), range(c.simulated),
               ks_distance(c.measured, c.simulated), c.ks_statistic(), c.ks_critical_value());
  }
}

}  // namespace
}  // namespace nines::test

int main() {
  try {
    nines::test::print_table();
  } catch (const std::exception& error) {
    std::fprintf(stderr, "nines_measured: %s\n", error.what());
    return 1;
  }
}
