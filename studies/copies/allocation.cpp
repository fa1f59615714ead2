#include "studies/copies/allocation.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace nines {
namespace {

constexpr double kFewestCopies = 0.02;  // of those of the onset that matters most
constexpr double kMostCopies = 50.0;
// Effort of all copies over that of the runs. Trials are too short to be trusted beyond.
constexpr double kLeastEffort = 0.5;
constexpr double kMostEffort = 5.0;
constexpr double kLeastAttention = 0.1;

/// Divides by the largest value.
void scale_to_one(std::vector<double>& values) {
  const double most = *std::max_element(values.begin(), values.end());
  for (double& value : values) value = most > 0 ? value / most : 0.0;
}

}  // namespace

CopyTrials::CopyTrials(const System& system)
    : onsets_(onset_count(*system.model)),
      of_copies_(Harms(system).count()),
      runs_(of_copies_.size()) {}

void CopyTrials::add_copy(std::uint32_t onset, double copies, const std::vector<double>& before,
                          const std::vector<double>& after, double effort_us) {
  Onset& of = onsets_[onset];
  of.count += 1.0 / copies;
  of.effort_us += effort_us / copies;
  of.sum.resize(runs_.size());
  of.squares.resize(runs_.size());
  for (std::size_t harm = 0; harm < runs_.size(); ++harm) {
    const double found = after[harm] - before[harm];
    of.sum[harm] += found;
    of.squares[harm] += copies * found * found;
    of_copies_[harm] += found;
  }
}

void CopyTrials::add_run(const std::vector<double>& amounts, double effort_us) {
  effort_us_ += effort_us;
  for (std::size_t harm = 0; harm < runs_.size(); ++harm) {
    runs_[harm].add(amounts[harm] - std::exchange(of_copies_[harm], 0.0), amounts[harm]);
  }
}

std::vector<double> CopyTrials::copies(const FailureSets& sets) const {
  // Variances relative to the square of each harm.
  std::vector<double> of_onset(onsets_.size());
  double of_runs = 0.0;  // which no number of copies lessens
  for (std::size_t harm = 0; harm < runs_.size(); ++harm) {
    const PairSums& runs = runs_[harm];
    if (!(runs.y > 0)) continue;
    const double scale = std::pow(sets.attention(harm) / runs.y, 2);
    of_runs += scale * std::max(0.0, runs.xx - runs.x * runs.x / static_cast<double>(runs.added));
    for (std::size_t i = 0; i < onsets_.size(); ++i) {
      const Onset& onset = onsets_[i];
      if (onset.sum.empty()) continue;
      of_onset[i] += scale * onset.squares[harm];
      of_runs += scale * onset.sum[harm] * onset.sum[harm] / onset.count;
    }
  }
  std::vector<double> copies(onsets_.size());
  std::vector<double> expected(onsets_.size());
  for (std::uint32_t i = 0; i < onsets_.size(); ++i) {
    if (of_onset[i] > 0) copies[i] = std::sqrt(of_onset[i] / onsets_[i].effort_us);
    expected[i] = sets.follows(i);
  }
  scale_to_one(copies);
  scale_to_one(expected);
  double effort_us = 0.0;
  double of_copies = 0.0;
  for (std::size_t i = 0; i < onsets_.size(); ++i) {
    copies[i] = std::max({copies[i], expected[i], kFewestCopies});
    effort_us += copies[i] * onsets_[i].effort_us;
    of_copies += of_onset[i] / copies[i];
  }
  if (!(effort_us > 0)) return copies;
  const double even = effort_us_ / effort_us;  // times, for equal effort
  const double best = of_runs > 0 ? std::sqrt(even * of_copies / of_runs) : even;
  const double times =
      std::min(std::clamp(best, kLeastEffort * even, kMostEffort * even), kMostCopies);
  for (double& each : copies) each *= times;
  return copies;
}

void CopyTrials::attend(FailureSets& sets) const {
  for (std::size_t harm = 0; harm < runs_.size(); ++harm) {
    const PairSums& runs = runs_[harm];
    if (runs.y > 0) sets.attend(harm, std::max(kLeastAttention, 1.0 - runs.x / runs.y));
  }
}

}  // namespace nines
