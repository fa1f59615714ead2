// Prints tests/reference/measured.md, which compares measurements of real software with
// simulations.
#include <cstdio>
#include <exception>

#include <fmt/format.h>

#include "tests/reference/measured_alerts.hpp"
#include "tests/support/paths.hpp"

namespace nines::test {
namespace {

void print_table() {
  fmt::print(R"(# Comparison with real software

This page compares nines with measurements of HAProxy 2.6, keepalived, etcd, Redis 7.0 with
Sentinel, PostgreSQL, and Prometheus 2.42 with Alertmanager 0.25. Each trial injected a fault at a
random time. nines simulated 20,000 faults in a topology with the same configuration
(`tests/reference/measured`). No measured value is used as an input, except the promotion delay
that the PostgreSQL trial script set. `nines_measured` writes this page.

| Column | Meaning |
|---|---|
| distance | Kolmogorov–Smirnov distance between the measured and simulated distributions |
| with tolerance | The same distance after allowing 20 ms or one request for machine load |
| limit | Critical distance at the 1 % significance level |

In the trials that dropped packets, the end of the fault was not independent of the health check
timer: none of the 59 recoveries was detected after 0.38 to 0.45 s. One median therefore differs
by 63 ms.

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
